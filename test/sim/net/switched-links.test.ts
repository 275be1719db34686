import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createBernoulli } from "../../../models/link/loss-catalogue.ts";
import type { FrameLossFault } from "../../../sim/faults/fault.ts";
import type { LinkMediumSpec } from "../../../sim/net/link-spec.ts";
import type { SwitchedChoice } from "../../../src/run/setup/link-network.ts";
import { type Act, switchedSpec, type Told, toldOf } from "./switched-network.ts";

const MACHINES = 4;
const MINUTE_US = 60e6;

type Message = Extract<Act, { readonly from: number }>;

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
  buffer: fc.constantFrom(undefined, 1538, 8000, 60_000),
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

/** What TCP promises: every message arrives once, whole, and in the order in which it was sent to that machine. */
function brokenPromises({ arrived }: Told, sent: readonly Message[]): string[] {
  const broken: string[] = [];
  const order = sent.map((_, i) => i).sort((a, b) => sent[a]!.atUs - sent[b]!.atUs || a - b);
  for (let from = 0; from < MACHINES; from++) {
    for (let to = 0; to < MACHINES; to++) {
      const due = order.filter((i) => sent[i]!.from === from && sent[i]!.to === to);
      const got = arrived.filter(({ act }) => due.includes(act));
      if (got.length !== due.length) broken.push("missing");
      else if (got.some(({ act }, i) => act !== due[i])) broken.push("out of order");
      if (got.some(({ act, bytes }) => bytes !== sent[act]!.bytes)) broken.push("in pieces");
    }
  }
  return broken;
}

describe("a local network", () => {
  // Wire: bytes and 78 of headers for each packet of 1,460, 8 ns a byte; the switch passes a packet on once it has it; half of 250 µs.
  it.each([
    [2, 126.28],
    [1460, 149.608],
    [4096, 171.944],
    [1_000_000, 8564.744],
  ])("takes a message of %i bytes over gigabit Ethernet in %d µs", (bytes, us) => {
    const { arrived } = toldOf(switchedSpec(2), [{ atUs: 0, from: 0, to: 1, bytes }]);
    expect(arrived).toEqual([{ atUs: Math.ceil(us), act: 0, to: 1, bytes }]);
  });

  it("keeps what TCP promises, whatever is lost on the way", () => {
    fc.assert(
      fc.property(link, messages, losses, (choice, sent, faults) => {
        expect(brokenPromises(toldOf(switchedSpec(MACHINES, choice), sent, faults), sent)).toEqual([]);
      }),
    );
  });

  it("would be caught losing messages, and mixing them up, as links without TCP do", () => {
    const bare: LinkMediumSpec = { ...switchedSpec(MACHINES), switched: undefined };
    const sent = Array.from({ length: 40 }, (_, i) => ({ atUs: i, from: 0, to: 1, bytes: 100 }));
    const lossy = toldOf({ ...bare, loss: createBernoulli(0.2) }, sent);
    expect(brokenPromises(lossy, sent)).toEqual(["missing"]);
    const jittery = toldOf({ ...bare, latencyUs: [100, 5000] }, sent);
    expect(brokenPromises(jittery, sent)).toEqual(["out of order"]);
  });

  it("says of each transmission what became of it, and of each message once that it has left", () => {
    fc.assert(
      fc.property(link, messages, losses, (choice, sent, faults) => {
        const told = toldOf(switchedSpec(MACHINES, choice), sent, faults);
        expect(told.outcomes).toHaveLength(told.onAir.length);
        expect(told.outcomes.filter(({ what }) => what === "received")).toHaveLength(sent.length);
        expect(told.sent.map(({ act }) => act).sort((a, b) => a - b)).toEqual(sent.map((_, i) => i));
      }),
    );
  });

  it("never carries more over a port than its rate allows", () => {
    const sent = Array.from({ length: 60 }, (_, i) => ({ atUs: 0, from: 1 + (i % 3), to: 0, bytes: 14_600 }));
    const { arrived, outcomes } = toldOf(switchedSpec(MACHINES), sent);
    const last = Math.max(...arrived.map(({ atUs }) => atUs));
    // However much each has to say, three connections with ten packets under way fit the buffer of a cheap switch.
    expect(outcomes.every(({ what }) => what === "received")).toBe(true);
    // 60 messages of ten packets, one packet of store and forward, and half of 250 µs.
    expect(last).toBe(Math.ceil(60 * 10 * 1538 * 0.008 + 1538 * 0.008 + 125));
  });

  it("shares the channel of Wi-Fi among all, and passes it twice", () => {
    const pair = { atUs: 0, bytes: 1460 };
    const spec = switchedSpec(MACHINES, { network: "wifi", roundTrip: 2000, bitRate: 8e6 });
    const { arrived } = toldOf(spec, [
      { ...pair, from: 0, to: 1 },
      { ...pair, from: 2, to: 3 },
    ]);
    expect(arrived.map(({ atUs }) => atUs)).toEqual([2 * 1538 + 1000, 4 * 1538 + 1000]);
  });

  describe("whose switch has little room", () => {
    const burst = (bytes: number) => [1, 2, 3].map((from) => ({ atUs: 0, from, to: 0, bytes }));
    const lastUs = ({ arrived }: Told) => Math.max(...arrived.map(({ atUs }) => atUs));
    const lostBy = ({ outcomes }: Told) => outcomes.filter(({ what }) => what === "switch-full").length;

    it("drops what three send at once where it does not fit, and nothing where it does", () => {
      expect(lostBy(toldOf(switchedSpec(MACHINES, { buffer: 2 * 15_380 }), burst(14_600)))).toBe(1);
      expect(lostBy(toldOf(switchedSpec(MACHINES, { buffer: 2 * 15_380 + 1538 }), burst(14_600)))).toBe(0);
    });

    it("lets a lone packet wait for the timeout, and the end of several for a probe", () => {
      const lone = toldOf(switchedSpec(MACHINES, { buffer: 1538 }), burst(1460));
      expect(lostBy(lone)).toBeGreaterThan(0);
      expect(lastUs(lone)).toBeGreaterThan(200_000);
      const several = toldOf(switchedSpec(MACHINES, { buffer: 1538 }), burst(14_600).slice(0, 2));
      expect(lostBy(several)).toBe(1);
      expect(lastUs(several)).toBeGreaterThan(8000);
      expect(lastUs(several)).toBeLessThan(20_000);
    });

    it("loses no more of a long message than its sender may send unheard, and notices soon", () => {
      const told = toldOf(switchedSpec(MACHINES, { buffer: 12 * 1538 }), burst(1_000_000));
      expect(lostBy(told)).toBe(1);
      // Each sends ten packets at once, of which twelve find room beside the one that goes on.
      expect(told.onAir.slice(3).map(({ bytes }) => bytes)).toEqual([9 * 1538]);
      // Three messages take the port 25.3 ms.
      expect(lastUs(told)).toBeLessThan(26_000);
    });

    it("recovers within round trips where something later gets through", () => {
      const later = { atUs: 1000, from: 2, to: 0, bytes: 1460 };
      const told = toldOf(switchedSpec(MACHINES, { buffer: 1538 }), [...burst(1460).slice(0, 2), later]);
      expect(lostBy(told)).toBe(1);
      expect(lastUs(told)).toBeLessThan(2000);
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

    it("delivers after a cut what was sent during it, once TCP tries again", () => {
      const sent = [0, 1000, 500_000].map((atUs) => ({ atUs, from: 0, to: 1, bytes: 1000 }));
      const { arrived } = toldOf(switchedSpec(2), sent, [cut]);
      expect(arrived.map(({ act }) => act)).toEqual([0, 1, 2]);
      // Tries after 0.2, 0.6 and 1.4 s.
      expect(Math.floor(arrived[0]!.atUs / 1000)).toBe(1400);
      expect(arrived[2]!.atUs - arrived[0]!.atUs).toBeLessThan(2000);
    });

    it("loses what a machine had not sent when it went down, and what comes to one that is down", () => {
      const { arrived, outcomes } = toldOf(switchedSpec(3), [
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
