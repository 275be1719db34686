import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { encodeEnvelope } from "../../../sim/protocol/resonance/alignment/session-routes.ts";
import { decodeBeacon, encodeBeacon } from "../../../sim/protocol/resonance/phase-locking/beacon.ts";
import { decodeEvent, encodeEvent } from "../../../sim/protocol/resonance/semantic-event.ts";
import { encodeOnStream } from "../../../sim/protocol/resonance/stream-ids.ts";
import { think } from "../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice } from "../../../sim/protocol/resonance/v-frames/tensor.ts";
import { framings } from "../../../sim/protocol/resonance/v-frames/v-frames.ts";
import { read } from "../../../src/tools/project.ts";
import { HAS_TSHARK } from "../../support/tshark.ts";
import { DISSECTOR, dissect, hex, sampleVFrames } from "./dissect.ts";

const withLength = (text: string) => hex(Uint8Array.of(Buffer.byteLength(text), ...Buffer.from(text)));

const text = fc.stringMatching(/^[a-zé温0-9 %-]{1,12}$/);
const events = (
  await fc.sample(
    fc.record({
      nodeId: text,
      timestampMs: fc.maxSafeInteger(),
      vector: fc.uint8Array({ maxLength: 300 }),
      dimensions: fc.nat(0xffffffff),
      ttl: fc.nat(2),
      label: fc.oneof(fc.constant(""), text),
      meta: fc.uniqueArray(fc.tuple(text, fc.oneof(fc.constant(""), text)), { maxLength: 2, selector: ([key]) => key }),
    }),
    { seed: 1, numRuns: 40 },
  )
).map(encodeEvent);

it("ships the dissector in the package", () => {
  expect(JSON.parse(read("package.json")).files).toContain(DISSECTOR);
});

describe.runIf(HAS_TSHARK)("the dissector", () => {
  it("reads semantic events, bare and in V-Frames", () => {
    const expected = events
      .map(decodeEvent)
      .map(({ nodeId, timestampMs, vector, dimensions, ttl, label, meta }) => [
        ...[nodeId, `${timestampMs || ""}`, hex(vector), `${dimensions || ""}`, `${ttl || ""}`, label],
        meta.map(([key, value]) => `0a${withLength(key)}12${withLength(value)}`).join("|"),
      ]);
    const names = ["node_id", "timestamp", "vector", "dimensions", "ttl", "label", "meta"].map((one) => `event.${one}`);
    const framed = events.map((event) => framings["v-frame"].wrap(event, 7));
    expect(dissect([...events, ...framed], names)).toEqual([...expected, ...expected]);
  });

  it("reads V-Frames, also in an envelope", () => {
    const { frames, expected, fields } = sampleVFrames();
    const payloads = [
      ...frames,
      ...frames.map((frame) => encodeEnvelope({ isToGateway: true, hops: 3, name: "node-1", frame })),
    ];
    const found = dissect(payloads, fields);
    expect(found).toEqual([...expected, ...expected]);
  });

  it("reads PoR beacons, and mistakes no other payload for a beacon or an event", () => {
    const beacons = [0, 0.25, 1352.047492, 4e9 + 0.5].map((cycles, ordinal) =>
      encodeBeacon(
        { cycles, wantsReply: ordinal % 2 === 1, ordinal, ...(ordinal > 1 && { clock: { us: 7, rate: 1e-5 } }) },
        5,
      ),
    );
    const others = [
      ...[1, 3].map((stream) => encodeOnStream(think(byteSlice(new Uint8Array(13))), stream, 0, 5)),
      ...[[], [0], [1], [2], [10], [10, 200], [2, 0, 255, 255, 0]].map((bytes) => Uint8Array.from(bytes)),
      beacons[1].subarray(0, 40),
      events[0].subarray(0, 2),
    ];
    const found = dissect([...beacons, ...others], ["por.cycles", "por.wants_reply", "event.node_id"]);
    for (const [i, { cycles, wantsReply }] of beacons.map((bytes) => decodeBeacon(bytes, 5)).entries()) {
      expect(Number.parseFloat(found[i][0]!)).toBeCloseTo(cycles, 9);
      expect(["1", "True"].includes(found[i][1]!)).toBe(wantsReply);
    }
    expect(found.slice(beacons.length)).toEqual(others.map(() => ["", "", ""]));
  });
});
