/**
 * A stream's control frames carry JSON documents: HEAD opens the stream, TAIL ends it, "fec" carries parity, and ACK and NACK answer it.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import {
  ackDocument,
  headDocument,
  nackDocument,
  parityDocument,
  readControl,
  type StreamControl,
  tailDocument,
} from "../../../../../src/addons/language-models/protocol/vstream/control-frames.ts";
import { StreamError } from "../../../../../src/addons/language-models/protocol/vstream/stream-error.ts";

const hexDigits = (length: number) =>
  fc.array(fc.constantFrom(..."0123456789abcdef"), { minLength: length, maxLength: length }).map((all) => all.join(""));
const count = fc.maxSafeInteger().map((n) => Math.abs(n));
const range = fc
  .tuple(count, fc.nat(99))
  .map(([first, more]) => [first, Math.min(first + more, Number.MAX_SAFE_INTEGER)] as const);
const extensionFields = fc.dictionary(
  hexDigits(3).map((name) => `x-${name}`),
  fc.jsonValue(),
  { minKeys: 1, maxKeys: 2 },
);
const head = fc.record(
  {
    totalBytes: count,
    frames: count,
    xxh3: hexDigits(16),
    md5: hexDigits(32),
    direction: fc.constantFrom("initiator" as const, "responder" as const),
    extensions: extensionFields.map((fields) => fields as JsonObject),
  },
  { requiredKeys: ["totalBytes", "frames", "xxh3", "direction"] },
);
const tail = fc.record({ frames: count, xxh3: hexDigits(16) }, { requiredKeys: ["frames"] });
const parity = fc.record({ first: count, count, index: count, shard: fc.uint8Array({ maxLength: 20 }) });

/** A round trip through JSON text. */
const viaJson = (document: JsonObject): JsonObject => JSON.parse(JSON.stringify(document));
/** A control message, the document that encodes it, and for parity the shard that accompanies the document. */
const controls: fc.Arbitrary<{ control: StreamControl; document: JsonObject; shard?: Uint8Array }> = fc.oneof(
  head.map((head) => ({ control: { kind: "head", head }, document: headDocument(head) })),
  tail.map((tail) => ({ control: { kind: "tail", tail }, document: tailDocument(tail) })),
  parity.map((parity) => ({
    control: { kind: "parity", parity },
    document: parityDocument(parity),
    shard: parity.shard,
  })),
  fc
    .array(range, { maxLength: 5 })
    .map((missing) => ({ control: { kind: "nack", missing }, document: nackDocument(missing) })),
  fc.constant({ control: { kind: "ack" }, document: ackDocument() }),
);

describe("a control frame's document", () => {
  it("survives a round trip", async () => {
    await fc.assert(
      fc.property(controls, ({ control, document, shard }) => {
        const decoded = readControl(viaJson(document), shard === undefined ? [] : [byteSlice(shard)]);
        expect(decoded).toEqual(control);
      }),
      { numRuns: 300 },
    );
  });

  it("with arbitrary fields is parsed, ignored or rejected with a StreamError", async () => {
    const fields = ["total_len", "frames", "xxh3_64", "md5", "direction", "first", "count", "index", "missing"];
    const methods = fc.constantFrom("head", "tail", "fec", "nack", "ack", "ping", 7);
    await fc.assert(
      fc.property(
        controls,
        methods,
        fc.constantFrom(...fields),
        fc.jsonValue(),
        ({ document }, method, name, value) => {
          try {
            readControl({ ...viaJson(document), method, [name]: value } as JsonObject, []);
          } catch (error) {
            expect(error).toBeInstanceOf(StreamError);
          }
        },
      ),
      { numRuns: 500 },
    );
    expect(readControl({ method: "ping" }, [])).toBeUndefined();
    // A range is [first, last], so this one is reversed.
    expect(() => readControl({ method: "nack", missing: [[3, 2]] }, [])).toThrow(StreamError);
  });
});
