/**
 * A `StreamLink` receives interleaved streams from one peer. A "wire" is an encoded frame, and a Sync frame carries a JSON document.
 * The fixture has streams 1, 2 and 3, of 300, 0 and 1000 bytes, in chunks of 100 bytes.
 */
import { expect, it } from "vitest";
import { readHeader } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { StreamSender } from "../../../../../src/addons/language-models/protocol/vstream/sender.ts";
import { FEEDBACK_BASE } from "../../../../../src/addons/language-models/protocol/vstream/sequence-spaces.ts";
import {
  LINK_LIMITS,
  StreamLink,
} from "../../../../../src/addons/language-models/protocol/vstream/stream-multiplexer.ts";
import { chunked, contentOf } from "./chunked.ts";

const FRAME_TYPE = 1;
const common = { spaceHash32: 1, modality: 0, direction: "initiator" } as const;
const content = [300, 0, 1000].map((length, n) => Uint8Array.from({ length }, (_, i) => i * (n + 3)));
const senders = () =>
  content.map((bytes, n) => new StreamSender(chunked(bytes, FRAME_TYPE, 100), { ...common, streamId: n + 1 }));
const syncFrame = (document: Parameters<typeof sync>[0], { streamId, frameSeq }) =>
  encodeFrame({ ...common, ...sync(document), streamId, frameSeq });

it("interleaved streams are demultiplexed, also across a snapshot", () => {
  const all = senders();
  let link = new StreamLink();
  for (let round = 0; all.some(({ hasMore }) => hasMore); round++) {
    for (const sender of all.filter(({ hasMore }) => hasMore))
      expect(link.receive(sender.next()!)).toEqual({ kind: "stream", streamId: sender.streamId, outcome: "accepted" });
    if (round === 2) link = new StreamLink(LINK_LIMITS, {}, structuredClone(link.state));
  }
  expect(link.streamIds).toEqual([1, 2, 3]);
  content.forEach((bytes, n) => {
    expect(contentOf(link.receiver(n + 1)!)).toEqual(bytes);
  });
  link.close(2);
  expect(link.streamIds).toEqual([1, 3]);
});

it("non-stream messages and feedback are passed to the caller", () => {
  const link = new StreamLink();
  expect(link.receive(syncFrame({ method: "ping" }, { streamId: 9, frameSeq: 0n }))).toMatchObject({
    kind: "message",
    frame: { streamId: 9 },
  });
  expect(
    link.receive(syncFrame({ method: "nack", missing: [[1, 2]] }, { streamId: 9, frameSeq: FEEDBACK_BASE })),
  ).toEqual({
    kind: "feedback",
    streamId: 9,
    control: { kind: "nack", missing: [[1, 2]] },
  });
  expect(link.streamIds).toEqual([]);
});

it("a link enforces its limit on open streams", () => {
  const [one, two, three] = senders();
  const narrow = new StreamLink({ ...LINK_LIMITS, streamsMax: 2 });
  narrow.receive(one.next()!);
  narrow.receive(two.next()!);
  expect(narrow.receive(three.next()!)).toMatchObject({ outcome: "refused" });
  narrow.close(1);
  expect(narrow.receive(three.next()!)).toMatchObject({ outcome: "accepted" });
});

it("a link enforces its limit on buffered bytes", () => {
  const small = new StreamLink({ ...LINK_LIMITS, bytesMax: 500 });
  const outcomes: string[] = [];
  for (const sender of senders())
    for (let wire = sender.next(); wire !== undefined; wire = sender.next()) {
      try {
        const arrival = small.receive(wire);
        outcomes.push(arrival.kind === "stream" ? arrival.outcome : arrival.kind);
      } catch {
        outcomes.push("too long");
      }
    }
  expect(outcomes).toContain("accepted");
  expect(outcomes).toContain("refused");
  const held = small.streamIds.reduce((sum, id) => sum + small.receiver(id)!.heldBytes, 0);
  expect(held).toBeLessThanOrEqual(500);
});

it("parity frames are released once the stream is complete, even if they were used for recovery", () => {
  const sender = new StreamSender(chunked(content[0], FRAME_TYPE, 50), {
    ...common,
    streamId: 1,
    parity: { data: 4, parity: 2 },
  });
  const link = new StreamLink();
  const wires: Uint8Array[] = [];
  for (let wire = sender.next(); wire !== undefined; wire = sender.next()) wires.push(wire);
  // The two top bits of a sequence number are 01 for parity.
  const isParity = (wire: Uint8Array) => readHeader(wire).frameSeq >> 62n === 1n;
  const lost = wires.find((wire) => readHeader(wire).frameSeq === 2n)!;
  for (const wire of wires) if (wire !== lost) link.receive(wire);
  const receiver = link.receiver(1)!;
  expect(receiver.report()).toMatchObject({ state: "complete", recovered: 1 });
  const bytesOf = (some: readonly Uint8Array[]) => some.reduce((sum, { length }) => sum + length, 0);
  expect(receiver.heldBytes).toBe(bytesOf(wires.filter((wire) => !isParity(wire))));
  expect(bytesOf(wires)).toBeGreaterThan(receiver.heldBytes);
});

it("received frames are copied, so the caller can reuse its buffer", () => {
  const [sender] = senders();
  const link = new StreamLink();
  for (let wire = sender.next(); wire !== undefined; wire = sender.next()) {
    const lent = wire.slice();
    link.receive(lent);
    lent.fill(0);
  }
  expect(contentOf(link.receiver(1)!)).toEqual(content[0]);
});
