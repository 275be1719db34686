/**
 * A wired or Wi-Fi LAN that carries messages over an abstract model of TCP. A full packet is 1,538 bytes on the wire, 1,460 of them data.
 * The RTO is 200 ms. `switchedSpec(machines, link)` is gigabit Ethernet by default, and `runActions` sends messages over it for an hour.
 * In its log, `act` is a message's index among the actions.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createBernoulli } from "../../../../models/link/loss-catalogue.ts";
import type { FrameLossFault } from "../../../../sim/faults/fault.ts";
import type { LinkMediumSpec } from "../../../../sim/net/link-spec.ts";
import type { SwitchedChoice } from "../../../../src/addons/language-models/net/switched-link-kind.ts";
import { type Action, type NetworkLog, runActions, switchedSpec } from "./switched-network.ts";

const MACHINES = 4;
const PACKET_BYTES = 1538;
const DATA_BYTES = 1460;
const MINUTE_US = 60e6;

type Message = Extract<Action, { readonly from: number }>;

const messages: fc.Arbitrary<Message[]> = fc.array(
  fc
    .record({
      atUs: fc.nat(3000),
      from: fc.nat(MACHINES - 1),
      step: fc.integer({ min: 1, max: MACHINES - 1 }),
      bytes: fc.oneof(fc.integer({ min: 2, max: 5000 }), fc.integer({ min: 2, max: 200_000 })),
    })
    .map(({ atUs, from, step, bytes }) => ({ atUs, from, to: (from + step) % MACHINES, bytes })),
  { maxLength: 40 },
);

const link: fc.Arbitrary<Partial<SwitchedChoice>> = fc.record({
  network: fc.constantFrom("gigabit", "200-gigabit", "wifi", "thunderbolt"),
  buffer: fc.constantFrom(undefined, PACKET_BYTES, 8000, 60_000),
});

const losses: fc.Arbitrary<FrameLossFault[]> = fc.array(
  fc.record({
    kind: fc.constant("loss"),
    atUs: fc.nat(3000),
    untilUs: fc.integer({ min: 3000, max: MINUTE_US }),
    nodes: fc.constantFrom([0], [1, 2]),
    others: fc.constantFrom("all", "rest"),
    isInwards: fc.boolean(),
    isOutwards: fc.boolean(),
    share: fc.constantFrom(0.3, 1),
  }),
  { maxLength: 2 },
) as fc.Arbitrary<FrameLossFault[]>;

/** Violations of TCP's guarantees: each message arrives once, complete, and in order for each pair of machines. */
function tcpViolations({ arrived }: NetworkLog, sent: readonly Message[]): string[] {
  const violations: string[] = [];
  const order = sent.map((_, i) => i).sort((a, b) => sent[a]!.atUs - sent[b]!.atUs || a - b);
  for (let from = 0; from < MACHINES; from++) {
    for (let to = 0; to < MACHINES; to++) {
      const due = order.filter((i) => sent[i]!.from === from && sent[i]!.to === to);
      const got = arrived.filter(({ act }) => due.includes(act));
      if (got.length !== due.length) violations.push("missing");
      else if (got.some(({ act }, i) => act !== due[i])) violations.push("out of order");
      if (got.some(({ act, bytes }) => bytes !== sent[act]!.bytes)) violations.push("in pieces");
    }
  }
  return violations;
}

describe("a switched LAN", () => {
  // 78 header bytes per 1,460-byte packet, 8 ns per byte, store-and-forward switching, and half the RTT of 250 µs.
  it.each([
    { bytes: 2, us: 126.28 },
    { bytes: DATA_BYTES, us: 149.608 },
    { bytes: 4096, us: 171.944 },
    { bytes: 1_000_000, us: 8564.744 },
  ])("delivers a message of $bytes bytes over gigabit Ethernet in $us µs", ({ bytes, us }) => {
    const { arrived } = runActions(switchedSpec(2), [{ atUs: 0, from: 0, to: 1, bytes }]);
    expect(arrived).toEqual([{ atUs: Math.ceil(us), act: 0, to: 1, bytes }]);
  });

  it("delivers reliably and in order under any loss", async () => {
    await fc.assert(
      fc.property(link, messages, losses, (choice, sent, faults) => {
        expect(tcpViolations(runActions(switchedSpec(MACHINES, choice), sent, faults), sent)).toEqual([]);
      }),
    );
  });

  it("the check detects loss and reordering on links without TCP", () => {
    const bare: LinkMediumSpec = { ...switchedSpec(MACHINES), transport: undefined };
    const sent = Array.from({ length: 40 }, (_, i) => ({ atUs: i, from: 0, to: 1, bytes: 100 }));
    const lossy = runActions({ ...bare, loss: createBernoulli(0.2) }, sent);
    expect(tcpViolations(lossy, sent)).toEqual(["missing"]);
    const jittery = runActions({ ...bare, latencyUs: [100, 5000] }, sent);
    expect(tcpViolations(jittery, sent)).toEqual(["out of order"]);
  });

  it("reports one outcome per transmission and one send completion per message", async () => {
    await fc.assert(
      fc.property(link, messages, losses, (choice, sent, faults) => {
        const log = runActions(switchedSpec(MACHINES, choice), sent, faults);
        expect(log.outcomes).toHaveLength(log.onAir.length);
        expect(log.outcomes.filter(({ what }) => what === "received")).toHaveLength(sent.length);
        expect(log.sent.map(({ act }) => act).sort((a, b) => a - b)).toEqual(sent.map((_, i) => i));
      }),
    );
  });

  it("never carries more over a port than its rate allows", () => {
    const sent = Array.from({ length: 60 }, (_, i) => ({ atUs: 0, from: 1 + (i % 3), to: 0, bytes: 10 * DATA_BYTES }));
    const { arrived, outcomes } = runActions(switchedSpec(MACHINES), sent);
    const last = Math.max(...arrived.map(({ atUs }) => atUs));
    // Three connections with ten packets in flight each fit the buffer of a cheap switch, whatever their backlog.
    expect(outcomes.every(({ what }) => what === "received")).toBe(true);
    // 60 messages of ten packets, one packet of store and forward, and half of 250 µs.
    const packetUs = PACKET_BYTES * 0.008;
    expect(last).toBe(Math.ceil(60 * 10 * packetUs + packetUs + 125));
  });

  it("shares one Wi-Fi channel among all machines, which each message crosses twice", () => {
    const pair = { atUs: 0, bytes: DATA_BYTES };
    const spec = switchedSpec(MACHINES, { network: "wifi", roundTrip: 2000, bitRate: 8e6 });
    const { arrived } = runActions(spec, [
      { ...pair, from: 0, to: 1 },
      { ...pair, from: 2, to: 3 },
    ]);
    // 1 µs per byte at 8 Mbit/s, and half the RTT.
    expect(arrived.map(({ atUs }) => atUs)).toEqual([2 * PACKET_BYTES + 1000, 4 * PACKET_BYTES + 1000]);
  });

  describe("with a small switch buffer", () => {
    /** Three machines each send machine 0 a message at once. */
    const burst = (bytes: number) => [1, 2, 3].map((from) => ({ atUs: 0, from, to: 0, bytes }));
    const lastUs = ({ arrived }: NetworkLog) => Math.max(...arrived.map(({ atUs }) => atUs));
    const lostBy = ({ outcomes }: NetworkLog) => outcomes.filter(({ what }) => what === "switch-full").length;

    it("drops part of a burst from three senders only if it exceeds the buffer", () => {
      const lossesWith = (buffer: number) =>
        lostBy(runActions(switchedSpec(MACHINES, { buffer }), burst(10 * DATA_BYTES)));
      expect(lossesWith(20 * PACKET_BYTES)).toBe(1);
      expect(lossesWith(21 * PACKET_BYTES)).toBe(0);
    });

    it("recovers a single packet after the RTO", () => {
      const lone = runActions(switchedSpec(MACHINES, { buffer: PACKET_BYTES }), burst(DATA_BYTES));
      expect(lostBy(lone)).toBeGreaterThan(0);
      expect(lastUs(lone)).toBeGreaterThan(200_000);
    });

    it("recovers a tail loss after a probe", () => {
      const several = runActions(switchedSpec(MACHINES, { buffer: PACKET_BYTES }), burst(10 * DATA_BYTES).slice(0, 2));
      expect(lostBy(several)).toBe(1);
      expect(lastUs(several)).toBeGreaterThan(8000);
      expect(lastUs(several)).toBeLessThan(20_000);
    });

    it("loses at most one window of a long message, and recovers quickly", () => {
      const log = runActions(switchedSpec(MACHINES, { buffer: 12 * PACKET_BYTES }), burst(1_000_000));
      expect(lostBy(log)).toBe(1);
      // Each sends ten packets at once; the buffer holds twelve besides the one being forwarded.
      expect(log.onAir.slice(3).map(({ bytes }) => bytes)).toEqual([9 * PACKET_BYTES]);
      // Three messages take the port 25.3 ms.
      expect(lastUs(log)).toBeLessThan(26_000);
    });

    it("recovers within a few RTTs if a later packet gets through", () => {
      const later = { atUs: 1000, from: 2, to: 0, bytes: DATA_BYTES };
      const log = runActions(switchedSpec(MACHINES, { buffer: PACKET_BYTES }), [
        ...burst(DATA_BYTES).slice(0, 2),
        later,
      ]);
      expect(lostBy(log)).toBe(1);
      expect(lastUs(log)).toBeLessThan(2000);
    });
  });

  describe("with faults", () => {
    const cut: FrameLossFault = {
      kind: "loss",
      atUs: 0,
      untilUs: 1e6,
      nodes: [0],
      others: "all",
      isInwards: true,
      isOutwards: true,
      share: 1,
    };

    it("delivers messages sent during a link outage at the next TCP retransmission after it", () => {
      const sent = [0, 1000, 500_000].map((atUs) => ({ atUs, from: 0, to: 1, bytes: 1000 }));
      const { arrived } = runActions(switchedSpec(2), sent, [cut]);
      expect(arrived.map(({ act }) => act)).toEqual([0, 1, 2]);
      // Retransmissions after 0.2, 0.6 and 1.4 s.
      expect(Math.floor(arrived[0]!.atUs / 1000)).toBe(1400);
      expect(arrived[2]!.atUs - arrived[0]!.atUs).toBeLessThan(2000);
    });

    it("loses the unsent data of a machine that goes down, and messages to a machine that is down", () => {
      const { arrived, outcomes } = runActions(switchedSpec(3), [
        { atUs: 0, from: 0, to: 1, bytes: 1_000_000 },
        { atUs: 100, turns: "down", node: 0 },
        { atUs: 200, turns: "up", node: 0 },
        { atUs: 300, from: 0, to: 1, bytes: 500 },
        { atUs: 100_000, turns: "down", node: 2 },
        { atUs: 200_000, from: 0, to: 2, bytes: 500 },
      ]);
      expect(arrived.map(({ act }) => act)).toEqual([3]);
      expect(outcomes.map(({ what }) => what)).toEqual(["link-loss", "received", "receiver-down"]);
    });
  });
});
