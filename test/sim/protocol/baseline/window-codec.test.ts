// A window is a short stretch of a multi-channel signal; a reading's `value` is its index. The setting `of` selects its description on the
// air: its samples (`channels`), `features`, `vector` or `label`. The receiver decodes that to a state: the class of the window.
// SIGNAL is synthetic, with three states; `madeUpModel` is a small classifier for it, and `expectedMessages` applies that directly.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { stateOfValue, stateValue } from "../../../../models/base/signal-windows.ts";
import {
  decodeReadings,
  encodeReadings,
  resolvePayloadFormat,
  untimedPayloadValue,
} from "../../../../sim/protocol/baseline/payload.ts";
import { resolveWindowCodec } from "../../../../sim/protocol/baseline/window-codec.ts";
import { ProtocolSettingError } from "../../../../sim/protocol/framework/protocol-model.ts";
import { encodeScalar, opaqueMessageCodec } from "../../../../sim/protocol/gossip/scalar-message.ts";
import { damagedOrGarbage } from "../../../support/damaged-bytes.ts";
import { expectedMessages, madeUpModel, SIGNAL } from "../../../support/made-up-windows.ts";
import { assertProperty, reach } from "../../../support/properties.ts";
import { damagedPayloads } from "./damaged-payloads.ts";

const model = madeUpModel();
const context = { signal: SIGNAL, encoder: { windowModel: model } };
const FORMS = ["json", "compact", "value", "binary", "float"];
const anyWindow = fc.nat(SIGNAL.count - 1);
const isState = (value) => SIGNAL.states[stateOfValue(value)] !== undefined;

describe.each([
  // [description, its length in bytes]
  ["channels", 8],
  ["features", 2],
  ["vector", 2],
  ["label", 1],
])("a window as its %s", (of, descriptionBytes) => {
  const stateOfWindow = (window) => {
    const [[_ordinal, stateAsValue]] = expectedMessages(model, SIGNAL, [window], { of });
    return stateAsValue;
  };
  const codec = resolveWindowCodec({ of }, context);

  it.each(FORMS)(
    "decodes to the classifier's state in the form %s, and garbage to a state or nothing",
    async (payload) => {
      const format = resolvePayloadFormat({ of, payload }, context);
      const payloadOf = (value) => encodeReadings([{ origin: "a", timestampMs: 7, value }], format).slice();
      const decode = (bytes) => decodeReadings(bytes, format, "a", () => 7);
      await fc.assert(
        fc.property(anyWindow, (value) => {
          expect(decode(payloadOf(value))).toEqual([{ origin: "a", timestampMs: 7, value: stateOfWindow(value) }]);
        }),
      );
      await assertProperty(
        ["the bytes decode", "the bytes are refused"],
        fc.property(damagedPayloads(anyWindow.map(payloadOf), 16), (bytes) => {
          const readings = decode(bytes);
          reach(readings === undefined ? "the bytes are refused" : "the bytes decode");
          expect((readings ?? []).every((one) => isState(one.value))).toBe(true);
        }),
        { numRuns: 400 },
      );
    },
  );

  it("crosses relays in a raw message of 8 bytes plus name and description, with its batch", async () => {
    const { decode, forwardedCopy } = opaqueMessageCodec(codec);
    await fc.assert(
      fc.property(anyWindow, anyWindow, (value, before) => {
        const draft = { nodeId: "pump", timestampMs: 99, ttl: 3, value, earlier: [{ agoMs: 5, value: before }] };
        const frame = encodeScalar(draft, codec);
        // Header, "pump", description; then age and description of the earlier reading.
        expect(frame.length).toBe(8 + 4 + descriptionBytes + 4 + descriptionBytes);
        const copy = forwardedCopy(decode(frame)).slice();
        expect(copy).toEqual(encodeScalar({ ...draft, ttl: 2 }, codec));
        const earlier = [{ agoMs: 5, value: stateOfWindow(before) }];
        expect(decode(copy)).toMatchObject({ ...draft, ttl: 2, value: stateOfWindow(value), earlier });
      }),
    );
  });

  it("decodes a garbled raw message to a state or nothing", async () => {
    const { decode } = opaqueMessageCodec(codec);
    const frames = fc.tuple(anyWindow, fc.array(anyWindow, { maxLength: 2 })).map(([value, before]) => {
      const earlier = before.map((one, i) => ({ agoMs: 9 - i, value: one }));
      return encodeScalar({ nodeId: "pump", timestampMs: 99, ttl: 3, value, earlier }, codec);
    });
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(damagedOrGarbage(frames, 40), (bytes) => {
        const message = decode(bytes);
        reach(message === undefined ? "the bytes are refused" : "the bytes decode");
        if (message !== undefined)
          expect([message, ...message.earlier].every(({ value }) => isState(value))).toBe(true);
      }),
      { numRuns: 1000 },
    );
  });
});

describe("the window codec", () => {
  it("sends the view's bytes, and rejects labels and components that do not exist", () => {
    const [features, label] = ["features", "label"].map((of) => resolveWindowCodec({ of }, context));
    expect(new Int8Array(features.bytes(30))).toEqual(model.features(0).describe(30));
    const decodeLabel = (byte) => label.decodeBare(Uint8Array.of(byte), false);
    expect(decodeLabel(2)).toEqual(stateValue(2));
    for (const unknownState of [3, 255]) expect(decodeLabel(unknownState)).toBeUndefined();
    for (const json of [[1], [1, 128], [1, 0.5], [1, "2"], null]) expect(features.fromJson(json)).toBeUndefined();
  });

  it("distinguishes untagged messages of one state, so that a loss does not shift later latencies", () => {
    const format = resolvePayloadFormat({ of: "features", payload: "float" }, context);
    // Windows 0 and 1 have the same state but different features. A key's index stands in for the recovered timestamp.
    const keys = [0, 1].map((window) => untimedPayloadValue(window, format));
    const [first, second] = [0, 1].map((value) => {
      const payload = encodeReadings([{ origin: "a", timestampMs: 0, value }], format).slice();
      return decodeReadings(payload, format, "a", (_, key) => keys.indexOf(key))[0];
    });
    expect(first.timestampMs).toBe(0);
    expect(second.timestampMs).toBe(1);
    expect(second.value).toBe(first.value);
  });

  it("counts the work per window, adds a comparison if there is a deadband, and assigns the classifier to the accelerator", () => {
    const workOf = (settings) => resolveWindowCodec(settings, context).work;
    // The test model takes 10 operations for channels, 100 for features and 1,000 for the label. The rest is the comparison.
    expect(workOf({})).toEqual({ operations: 10, bytes: 0 });
    expect(workOf({ of: "features", delta: 1 })).toEqual({ operations: 106, bytes: 4 });
    expect(workOf({ of: "label", delta: 0.5 })).toEqual({ operations: 1003, bytes: 2, forAccelerator: true });
  });

  it.each([
    ["`of` without windows", { of: "features" }, {}],
    ["windows without a trained encoder", {}, { signal: SIGNAL }],
    ["a margin above 1", { of: "label", delta: 2 }, context],
    ["a margin above 1 for features", { of: "feature-label", delta: 2 }, context],
    ["a cosine distance above 2", { of: "vector", delta: 2.1 }, context],
    ["a delta with a unit", { delta: 2 }, { ...context, sensorUnit: "g" }],
  ])("refuses %s", (_, settings, where) => {
    expect(() => resolveWindowCodec(settings, where)).toThrow(ProtocolSettingError);
  });
});
