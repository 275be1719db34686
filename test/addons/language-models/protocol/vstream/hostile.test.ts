/**
 * A `StreamLink` reassembles streams from encoded frames ("wires"). For any sequence of frames, it must throw only its own error types
 * and stay within its memory limits. The generators favour small numbers, so that frames often refer to the same stream and position.
 */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { StreamSender } from "../../../../../src/addons/language-models/protocol/vstream/sender.ts";
import { StreamError } from "../../../../../src/addons/language-models/protocol/vstream/stream-error.ts";
import {
  LINK_LIMITS,
  StreamLink,
} from "../../../../../src/addons/language-models/protocol/vstream/stream-multiplexer.ts";
import { frames } from "../../../../../src/tools/bench/arbitrary-frames.ts";
import { chunked } from "./chunked.ts";

const limits = { ...LINK_LIMITS, bytesMax: 700, framesMax: 40, streamsMax: 3 };
/** The two top bits of a sequence number select its counter: stream, parity, heartbeat or feedback. */
const smallSeq = fc.tuple(fc.constantFrom(0n, 1n, 2n, 3n), fc.nat(12)).map(([top, seq]) => (top << 62n) + BigInt(seq));
const field = fc.oneof(
  fc.nat(9),
  fc.constantFrom(-1, 1e9, 255, null, "x", "0".repeat(16), "initiator"),
  fc.constant([[0, 3]]),
);
/** The JSON document of a control frame, with plausible and invalid fields. */
const document = fc
  .record(
    {
      method: fc.constantFrom("head", "tail", "fec", "nack", "ack", "ping"),
      ...Object.fromEntries(["total_len", "frames", "first", "count", "index", "missing"].map((name) => [name, field])),
      xxh3_64: fc.constantFrom("0".repeat(16), "2d06800538d394c2", "no"),
      direction: fc.constantFrom("initiator", "responder", "up"),
    },
    { requiredKeys: ["method"] },
  )
  .map((given) => given as unknown as JsonObject);
const header = { frameSeq: smallSeq, streamId: fc.nat(3) };
const controlFrame = fc
  .record({ json: document, shard: fc.uint8Array({ maxLength: 60 }), ...header })
  .map(({ json, frameSeq, streamId, shard }) => {
    const message = sync(json, json.method === "fec" ? [byteSlice(shard)] : []);
    return encodeFrame({ ...message, streamId, frameSeq, spaceHash32: 0, modality: 0 });
  });
const arbitraryFrame = fc
  .record({ frame: frames, ...header })
  .map(({ frame, frameSeq, streamId }) => encodeFrame({ ...frame, frameSeq, streamId }));
/** One valid frame of either of two streams that share an ID. */
const validFrame = fc.nat(9).map((index) => {
  const parity = { data: 3, parity: 2 };
  const common = { streamId: 1, spaceHash32: 0, modality: 0, direction: "initiator" } as const;
  const content = new Uint8Array(50).fill(index % 2);
  const [frameType, chunkBytes] = [1, 10];
  const sender = new StreamSender(chunked(content, frameType, chunkBytes), { ...common, parity });
  const [, wire] = sender.state.frames[index];
  return wire;
});
const arrivals = fc.array(fc.oneof(controlFrame, arbitraryFrame, validFrame, validFrame), { maxLength: 30 });

interface Receiving {
  receive(wire: Uint8Array): unknown;
}

/** Describes the first violation that these frames cause; undefined if there is none. */
function findViolation(link: Receiving & Pick<StreamLink, "streamIds" | "receiver">, wires: readonly Uint8Array[]) {
  for (const wire of wires) {
    try {
      link.receive(wire);
    } catch (error) {
      if (!(error instanceof FrameError || error instanceof StreamError)) return `threw ${error}`;
    }
    const held = link.streamIds.reduce((sum, id) => sum + link.receiver(id)!.report().heldBytes, 0);
    if (held > limits.bytesMax || link.streamIds.length > limits.streamsMax) return `holds ${held} bytes`;
  }
  return undefined;
}

it("a link throws only FrameError or StreamError, and respects its limits, for any frames", async () => {
  await fc.assert(
    fc.property(arrivals, (wires) => {
      expect(findViolation(new StreamLink(limits), wires)).toBeUndefined();
    }),
    { numRuns: 400 },
  );
});

it("the check detects a link without limits, and one that throws other errors", async () => {
  const unlimited = (wires: readonly Uint8Array[]) => findViolation(new StreamLink(), wires);
  const throwing = (wires: readonly Uint8Array[]) => {
    const link = new StreamLink(limits);
    const receive = (wire: Uint8Array) => {
      if (wire.length > 200) throw new RangeError("out of bounds");
      return link.receive(wire);
    };
    return findViolation({ receive, streamIds: [], receiver: () => undefined }, wires);
  };
  const samples = await fc.sample(arrivals, 300);
  expect(samples.some((wires) => unlimited(wires) !== undefined)).toBe(true);
  expect(samples.some((wires) => throwing(wires) !== undefined)).toBe(true);
});
