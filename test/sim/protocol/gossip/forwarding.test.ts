// To whom a gossip relay forwards. A fake host returns the given `draws` as its random numbers, and records the frames `sent` and the
// counters incremented (`notes`). `onAccepted` hands the relay a new message and the neighbour that sent it.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fanoutForwarding, flooding, Gossip, probabilisticForwarding } from "../../../../sim/protocol/gossip/gossip.ts";
import type { Message, MessageCodec } from "../../../../sim/protocol/gossip/relay.ts";
import { FakeHost } from "../../../support/fake-host.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

const SENDER = 5;
const frame = Uint8Array.of(7);
const draw = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });

describe("fanout forwarding", () => {
  it("selects distinct neighbours other than the sender, up to the fanout", async () => {
    const neighbours = fc.uniqueArray(fc.nat(15), { maxLength: 12 }).map((all) => all.toSorted((a, b) => a - b));
    await assertProperty(
      ["the sender is a neighbour, and the fanout leaves a choice", "the fanout exceeds the candidates"],
      fc.property(
        neighbours,
        fc.integer({ min: 1, max: 6 }),
        fc.array(draw, { minLength: 1 }),
        fc.nat(15),
        (all, peers, draws, from) => {
          const host = new FakeHost({ neighbours: all, draws });
          fanoutForwarding(peers).send(host, frame, from);
          const to = host.sent.map((one) => one.to!);
          const candidates = all.filter((neighbour) => neighbour !== from);
          reach(
            "the sender is a neighbour, and the fanout leaves a choice",
            all.includes(from) && candidates.length > peers,
          );
          reach("the fanout exceeds the candidates", peers > candidates.length);
          expect(new Set(to).size).toBe(to.length);
          expect(to.length).toBe(Math.min(peers, candidates.length));
          for (const one of to) expect(candidates).toContain(one);
        },
      ),
    );
  });

  it("selects each neighbour other than the sender equally often", () => {
    const counts = new Map<number, number>();
    const steps = 24;
    // Enumerates all pairs of draws, so the counts are exact.
    for (let a = 0; a < steps; a++)
      for (let b = 0; b < steps; b++) {
        const host = new FakeHost({ neighbours: [1, 3, 4, 6, 9], draws: [(a + 0.5) / steps, (b + 0.5) / steps] });
        fanoutForwarding(2).send(host, frame, 4);
        for (const { to } of host.sent) counts.set(to!, (counts.get(to!) ?? 0) + 1);
      }
    // 24² pairs × 2 peers ÷ 4 candidates = 288. Neighbour 4 is the sender.
    expect(Object.fromEntries(counts)).toEqual({ 1: 288, 3: 288, 6: 288, 9: 288 });
  });
});

describe("the forwarding probability", () => {
  const codec: MessageCodec<Message> = { decode: () => undefined, forwardedCopy: () => frame };
  const message: Message = { nodeId: "other", timestampMs: 1, identity: "1/other", ttl: 1 };

  it("applies to relayed messages, and not to a node's own", () => {
    // Only a draw below the probability of 0.3 forwards.
    const host = new FakeHost({ draws: [0.3, 0.31, 0.29] });
    const relay = new Gossip(host, codec, { ttl: 3, jitter: 0 }, probabilisticForwarding(0.3));
    relay.originate(frame);
    expect(host.sent).toHaveLength(1);
    expect(host.notes).toEqual([]);
    for (let copy = 0; copy < 3; copy++) relay.onAccepted(message, SENDER);
    expect(host.notes).toEqual(["withheld", "withheld", "forwarded"]);
    // The node's own message excludes no neighbour; the relayed one excludes its sender.
    expect(host.sent.map(({ except }) => except)).toEqual([undefined, SENDER]);
  });

  it("does not apply to flooding", () => {
    const host = new FakeHost({ draws: [0.999] });
    const relay = new Gossip(host, codec, { ttl: 3, jitter: 0 }, flooding);
    relay.onAccepted(message, SENDER);
    relay.onAccepted({ ...message, ttl: 0 }, SENDER);
    expect(host.notes).toEqual(["forwarded", "ttl-expired"]);
  });
});
