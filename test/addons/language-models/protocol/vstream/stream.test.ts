/**
 * Sending and reassembling one stream. The default stream has 1000 bytes in 12 frames: HEAD (0), ten of data (1 to 10) and TAIL (11). A
 * "wire" is an encoded frame. The two top bits of a sequence number select its counter: 0 stream, 1 parity, 2 heartbeat.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { missingRanges } from "../../../../../sim/protocol/resonance/ranges.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { Opener, Sealer } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import { readJson } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { heart, sync, think } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice, f16Slice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import {
  headDocument,
  parityDocument,
  readControl,
} from "../../../../../src/addons/language-models/protocol/vstream/control-frames.ts";
import {
  RECEIVER_LIMITS,
  StreamReceiver,
} from "../../../../../src/addons/language-models/protocol/vstream/receiver.ts";
import { type StreamOptions, StreamSender } from "../../../../../src/addons/language-models/protocol/vstream/sender.ts";
import type { StreamError } from "../../../../../src/addons/language-models/protocol/vstream/stream-error.ts";
import { chunked, contentOf } from "./chunked.ts";

const options = { streamId: 5, spaceHash32: 1, modality: 0, direction: "initiator" } as const;
const bytes = Uint8Array.from({ length: 1000 }, (_, i) => (i * i) >>> 3);
const session = { key: new Uint8Array(32), salt: new Uint8Array(12), direction: "initiator" } as const;

/** Everything that the sender has to send. */
function drain(sender: StreamSender): Uint8Array[] {
  const wires: Uint8Array[] = [];
  for (let wire = sender.next(); wire !== undefined; wire = sender.next()) wires.push(wire);
  return wires;
}

/** Splits content into messages of 100 bytes, in frames of type 1. */
const messagesOf = (content: Uint8Array) => chunked(content, 1, 100);
const encodeStream = (more: Partial<StreamOptions> = {}, content = bytes) =>
  drain(new StreamSender(messagesOf(content), { ...options, ...more }));

/** Passes frames to a receiver, and returns the outcome of each. `opener` decrypts them. */
function feed(receiver: StreamReceiver, wires: readonly Uint8Array[], opener?: Opener) {
  return wires.map((wire) => receiver.receive(wire, decodeFrame(wire, opener === undefined ? {} : { opener })));
}

/** Frame indices with losses and duplicates, in any order. */
const arrivals = (count: number) => fc.array(fc.nat(count - 1), { maxLength: 3 * count });

describe("a stream", () => {
  it("is HEAD, data and TAIL", () => {
    const wires = encodeStream();
    expect(wires).toHaveLength(12);
    const frames = wires.map((wire) => decodeFrame(wire));
    expect(frames.map(({ frameSeq }) => Number(frameSeq))).toEqual(wires.map((_, i) => i));
    // Flag 4 is "strong tail": the TAIL carries a hash of the content.
    expect(frames.map(({ header }) => header.flags)).toEqual([4, ...new Array(10).fill(0), 4]);
    const receiver = new StreamReceiver();
    feed(receiver, wires);
    expect(receiver.report()).toMatchObject({ state: "complete", missing: [], held: 12 });
    expect(contentOf(receiver)).toEqual(bytes);
    expect(receiver.feedback()).toEqual({ method: "ack" });
  });

  it("may be empty, or consist of tensor messages", () => {
    const receiver = new StreamReceiver();
    feed(receiver, drain(new StreamSender([], options)));
    expect(contentOf(receiver)).toHaveLength(0);
    const states = new StreamReceiver();
    feed(states, drain(new StreamSender([think(f16Slice([1])), think(f16Slice([2, 3]))], options)));
    expect(states.frames().map(({ slices }) => slices[0].shape)).toEqual([[1], [2]]);
  });

  it("is reassembled in any order and reports exactly the missing frames, also across a snapshot", async () => {
    const wires = encodeStream();
    await fc.assert(
      fc.property(arrivals(wires.length), fc.nat(40), (order, snapshotAt) => {
        let receiver = new StreamReceiver();
        const arriving = order.map((i) => wires[i]);
        feed(receiver, arriving.slice(0, snapshotAt));
        receiver = new StreamReceiver(RECEIVER_LIMITS, {}, structuredClone(receiver.state));
        feed(receiver, arriving.slice(snapshotAt));
        const arrived = new Set(order);
        // HEAD and TAIL both state the length. Without them, only gaps below the highest frame are known.
        const isEndKnown = arrived.has(0) || arrived.has(11);
        const end = isEndKnown ? 12 : Math.max(-1, ...arrived) + 1;
        const missing = wires.map((_, i) => i).filter((i) => i < end && !arrived.has(i));
        const report = receiver.report();
        const expandRange = ([first, last]) => Array.from({ length: last - first + 1 }, (_, i) => first + i);
        expect(report.missing.flatMap(expandRange)).toEqual(missing);
        expect(report).toMatchObject({ held: arrived.size, duplicates: order.length - arrived.size });
        if (arrived.size === 12) expect(contentOf(receiver)).toEqual(bytes);
        else expect(() => contentOf(receiver)).toThrow(/missing/);
      }),
    );
  });

  it("is completed by retransmitting only the missing frames", async () => {
    const seq = fc.uniqueArray(fc.nat(11), { maxLength: 12 });
    await fc.assert(
      fc.property(seq, fc.boolean(), (lost, isRestored) => {
        let sender = new StreamSender(messagesOf(bytes), options);
        const receiver = new StreamReceiver();
        feed(
          receiver,
          drain(sender).filter((_, i) => !lost.includes(i)),
        );
        if (isRestored) sender = new StreamSender(structuredClone(sender.state), options);
        for (let round = 0; round < 3 && receiver.report().state !== "complete"; round++) {
          // If the receiver cannot determine the length, the sender's timer retransmits the TAIL.
          const answer = receiver.feedback() ?? { method: "nack", missing: [[11, 11]] };
          sender.onFeedback(readControl(answer, [])!);
          const again = drain(sender);
          expect(again.length).toBeGreaterThan(0);
          expect(feed(receiver, again)).not.toContain("duplicate");
        }
        expect(contentOf(receiver)).toEqual(bytes);
        sender.onFeedback({ kind: "ack" });
        expect(sender.isAcknowledged).toBe(true);
        sender.onFeedback({ kind: "nack", missing: [[0, 11]] });
        expect(sender.next()).toBeUndefined();
      }),
    );
  });

  it("may be encrypted and compressed, and retransmits identical bytes", () => {
    const sender = new StreamSender(messagesOf(bytes), {
      ...options,
      zstd: "always",
      sealer: new Sealer(session),
    });
    const wires = drain(sender);
    sender.onFeedback({ kind: "nack", missing: [[3, 3]] });
    expect(sender.next()).toBe(wires[3]);
    const receiver = new StreamReceiver();
    const sealer = new Sealer(session);
    const heartbeat = (n: bigint) => encodeFrame({ ...options, ...heart(), frameSeq: (2n << 62n) + n }, { sealer });
    const outcomes = feed(receiver, [heartbeat(0n), ...wires, heartbeat(1n)], new Opener(session));
    expect(contentOf(receiver)).toEqual(bytes);
    expect(outcomes).toEqual(["ignored", ...wires.map(() => "accepted"), "ignored"]);
  });

  it("is corrupt if its content does not match the announced hash", () => {
    const other = bytes.slice();
    other[500] ^= 1;
    const [mine, foreign] = [encodeStream(), encodeStream({}, other)];
    const receiver = new StreamReceiver();
    feed(
      receiver,
      mine.map((wire, i) => (i === 6 ? foreign[6] : wire)),
    );
    expect(receiver.report().state).toBe("corrupt");
    expect(() => contentOf(receiver)).toThrow(/announced/);
    expect(receiver.feedback()).toBeUndefined();
  });

  it.each([
    ["HEAD's length", 0, { total_len: 999 }],
    ["HEAD's xxh3-64", 0, { xxh3_64: "0123456789abcdef" }],
    ["HEAD's MD5", 0, { md5: "0123456789abcdef0123456789abcdef" }],
    ["TAIL's xxh3-64", 11, { xxh3_64: "0123456789abcdef" }],
  ])("is corrupt if only %s is wrong", (_, seq, fields) => {
    const wires = encodeStream();
    const { header, slices, ...frame } = decodeFrame(wires[seq]);
    const receiver = new StreamReceiver();
    const changed = encodeFrame({ ...frame, ...sync({ ...readJson(slices[0]), ...fields }) });
    feed(
      receiver,
      wires.map((wire, i) => (i === seq ? changed : wire)),
    );
    expect(receiver.report().state).toBe("corrupt");
  });
});

describe("a receiver", () => {
  const errorCodeOf = (work: () => unknown) => {
    try {
      work();
      return undefined;
    } catch (error) {
      return (error as StreamError).fault;
    }
  };
  /** By default, HEAD announces three data frames, so TAIL belongs at sequence number 4. */
  const head = ({ seq = 0n, ...fields } = {}) => {
    const valid = headDocument({ totalBytes: 1, frames: 3, xxh3: "0".repeat(16), direction: "initiator" });
    return encodeFrame({ ...options, ...sync({ ...valid, ...fields }), frameSeq: seq });
  };
  const tail = ({ seq = 4n, frames = 3, strongTail = false } = {}) =>
    encodeFrame({ ...options, ...sync({ method: "tail", frames }), frameSeq: seq, strongTail });
  const dataFrame = ({ seq, value = 0 }) => encodeFrame({ ...options, ...think(f16Slice([value])), frameSeq: seq });
  /** Parity for three frames, from sequence number `first`. */
  const parityFrame = ({ first }) =>
    encodeFrame({
      ...options,
      ...sync(parityDocument({ first, count: 3, index: 0 }), [byteSlice(new Uint8Array(60))]),
      frameSeq: 1n << 62n,
    });

  it.each([
    // Each row: description, frames, and the error that the last frame causes.
    ["HEAD with a non-zero sequence number", [head({ seq: 1n })], "bad-control"],
    ["data in the place of HEAD", [dataFrame({ seq: 0n })], "bad-control"],
    ["HEAD without a hash", [head({ xxh3_64: "12" })], "bad-control"],
    ["HEAD without a direction", [head({ direction: "up" })], "bad-control"],
    ["HEAD with a negative length", [head({ total_len: -1 })], "bad-control"],
    ["HEAD with too many bytes", [head({ total_len: 1e9 })], "too-long"],
    ["HEAD with too many frames", [head({ frames: 1e9 })], "too-long"],
    ["HEAD with fewer frames than were received", [dataFrame({ seq: 9n }), head()], "conflict"],
    ["two HEADs", [head(), head({ total_len: 2 })], "conflict"],
    ["HEAD and TAIL of different lengths", [head(), tail({ frames: 2, seq: 3n })], "conflict"],
    ["TAIL with the wrong sequence number", [tail({ seq: 3n })], "bad-control"],
    ["a strong TAIL without a hash", [tail({ strongTail: true })], "bad-control"],
    ["data after the TAIL", [tail(), dataFrame({ seq: 5n })], "beyond-end"],
    ["data with a huge sequence number", [dataFrame({ seq: (1n << 62n) - 1n })], "too-long"],
    [
      "different data with the same sequence number",
      [dataFrame({ seq: 1n }), dataFrame({ seq: 1n, value: 2 })],
      "conflict",
    ],
    ["a data frame in the parity sequence space", [dataFrame({ seq: 1n << 62n })], "bad-control"],
    ["parity for huge sequence numbers", [parityFrame({ first: 1e15 })], "too-long"],
    ["parity for frames after the TAIL", [tail(), parityFrame({ first: 3 })], "beyond-end"],
    ["a good parity frame", [tail(), parityFrame({ first: 2 })], undefined],
    ["a good HEAD", [head({ unknown: 1 })], undefined],
  ] as const)("validates %s", (_, wires, fault) => {
    const receiver = new StreamReceiver();
    feed(receiver, wires.slice(0, -1));
    const before = JSON.stringify(receiver.report());
    expect(errorCodeOf(() => feed(receiver, wires.slice(-1)))).toBe(fault);
    if (fault !== undefined) expect(JSON.stringify(receiver.report())).toBe(before);
  });

  it("refuses frames beyond its byte limit", () => {
    const wires = encodeStream();
    const bytesMax = 800;
    const receiver = new StreamReceiver({ bytesMax, framesMax: 100 });
    const data = wires.slice(1);
    expect(feed(receiver, data)).toContain("refused");
    expect(receiver.report().heldBytes).toBeLessThanOrEqual(bytesMax);
    const roomy = new StreamReceiver();
    feed(roomy, data);
    expect(roomy.report().heldBytes).toBeGreaterThan(bytesMax);
  });
});

describe("parity", () => {
  const parity = { data: 4, parity: 2 };

  it("recovers as many lost frames per block as there are parity frames, without feedback", async () => {
    const wires = encodeStream({ parity });
    // Three blocks, each of four stream frames followed by two parity frames.
    expect(wires).toHaveLength(12 + 6);
    await fc.assert(
      fc.property(fc.uniqueArray(fc.nat(17), { maxLength: 8 }), fc.boolean(), (lost, isForwards) => {
        const receiver = new StreamReceiver();
        const arrived = wires.filter((_, i) => !lost.includes(i));
        feed(receiver, isForwards ? arrived : arrived.toReversed());
        const lossesOf = (block: number) => lost.filter((i) => Math.floor(i / 6) === block).length;
        const dataLost = lost.filter((i) => i % 6 < 4);
        const isRecoverable = [0, 1, 2].every((block) => lossesOf(block) <= 2);
        if (isRecoverable) {
          expect(contentOf(receiver)).toEqual(bytes);
          // In reverse order, parity arrives first and recovers frames that were only late.
          if (isForwards) expect(receiver.report().recovered).toBe(dataLost.length);
        }
        const unrecoverable = dataLost.filter((i) => lossesOf(Math.floor(i / 6)) > 2);
        expect(receiver.report().state === "complete").toBe(unrecoverable.length === 0);
      }),
    );
  });

  it("covers encrypted frames, and survives a snapshot", () => {
    const wires = encodeStream({ parity, sealer: new Sealer(session) });
    const opener = new Opener(session);
    const receiver = new StreamReceiver(RECEIVER_LIMITS, { opener });
    feed(receiver, wires.slice(2, 5), opener);
    const after = new StreamReceiver(RECEIVER_LIMITS, { opener }, structuredClone(receiver.state));
    expect(after.report()).toEqual(receiver.report());
    feed(after, wires.slice(5), opener);
    expect(contentOf(after)).toEqual(bytes);
  });

  it("from another stream recovers nothing and corrupts nothing", () => {
    const [mine, foreign] = [encodeStream({ parity }), encodeStream({ parity }, bytes.toReversed())];
    const receiver = new StreamReceiver();
    feed(receiver, [...mine.slice(0, 3), ...foreign.slice(4, 6)]);
    expect(receiver.report()).toMatchObject({ recovered: 0, held: 3 });
    feed(receiver, mine.slice(3));
    expect(contentOf(receiver)).toEqual(bytes);
  });
});

it("missingRanges returns the gaps between the received sequence numbers", () => {
  expect(missingRanges([4, 0, 1, 7, 9], 9)).toEqual([
    [2, 3],
    [5, 6],
    [8, 8],
  ]);
  expect(missingRanges([], 0)).toEqual([]);
  expect(missingRanges([0, 1], 2)).toEqual([]);
});
