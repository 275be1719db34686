/**
 * Low-power listening (LPL) and sleepy leaves.
 * A strobe repeats a frame until its receiver wakes; the log's "copies" entry marks its end.
 * `Harness` runs the MAC, given the SNR of each link in dB and the MAC mode of each node; `of(kind, node)` queries its event log.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { telosb } from "../../../../models/board/telosb.ts";
import { TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { CCA_ON_US, CHECK_US, COPY_GAP_US, samplingFraction } from "../../../../sim/radio/ieee802154/lpl-timing.ts";
import { type ListeningPolicy, WakeSchedule } from "../../../../sim/radio/ieee802154/wake-schedule.ts";
import { checkOnUs } from "../../../../sim/radio/ieee802154/wake-up-charge.ts";
import { ALWAYS_ON, copiesOf, Harness, SILENT, send } from "./harness.ts";
import { radioKeys } from "./ns3-grid.ts";

const INTERVAL_US = 125_000;
const LPL = {
  kind: "lpl",
  intervalUs: INTERVAL_US,
  guardUs: 1000,
  phase: "independent",
  spreadUs: 0,
  clockTolerancePpm: 20,
} as const;
const LOCKED: ListeningPolicy = {
  kind: "lpl",
  intervalUs: INTERVAL_US,
  guardUs: 1000,
  phase: "locked",
  spreadUs: 500,
  clockTolerancePpm: 20,
};
const LEAF: ListeningPolicy = { kind: "sleepy-leaf", pollIntervalUs: 1_000_000, parent: 0 };
/** Airtime of one copy of the default frame, and the time from one copy to the next. */
const COPY_US = 2144;
const COPY_PERIOD_US = 2544;
const strongSnrDb = (): number => 20;

describe("LPL wake-ups", () => {
  test("occur once per interval at a fixed phase, and next and last wake-up times agree", async () => {
    const schedule = new WakeSchedule([LPL], radioKeys("w", 1).listeningPhase);
    await fc.assert(
      fc.property(fc.nat(1e9), (atUs) => {
        const next = schedule.nextWakeUs(0, atUs);
        expect(next).toBeGreaterThanOrEqual(atUs);
        expect(next).toBeLessThan(atUs + INTERVAL_US);
        expect(schedule.sinceWakeUs(0, next)).toBe(0);
        expect(schedule.sinceWakeUs(0, next - 1)).toBe(INTERVAL_US - 1);
        expect(schedule.nextWakeUs(0, next + 1)).toBe(next + INTERVAL_US);
      }),
    );
  });

  test("follow each node's own interval, which is zero for nodes without LPL", () => {
    const intervals = [20_000, 0, INTERVAL_US, 20_000, 0];
    const policies = intervals.map((intervalUs, i): ListeningPolicy => {
      if (intervalUs > 0) return { ...LPL, intervalUs };
      return i === 1 ? ALWAYS_ON : LEAF;
    });
    const schedule = new WakeSchedule(policies, radioKeys("w", intervals.length).listeningPhase);
    expect(intervals.map((_, node) => schedule.intervalOf(node))).toEqual(intervals);
    for (const node of [0, 2, 3]) {
      const next = schedule.nextWakeUs(node, 1_000_000);
      expect(schedule.nextWakeUs(node, next + 1)).toBe(next + intervals[node]);
    }
    const alike = new WakeSchedule([ALWAYS_ON, LPL, LPL], radioKeys("w", 3).listeningPhase);
    expect([0, 1, 2].map((node) => alike.intervalOf(node))).toEqual([0, INTERVAL_US, INTERVAL_US]);
  });

  test("need a guard time that covers the phase spread of a phase-locked network", () => {
    const policy: ListeningPolicy = { ...LOCKED, spreadUs: 2000 };
    expect(() => new WakeSchedule([policy], radioKeys("w", 1).listeningPhase)).toThrow(RangeError);
  });
});

describe("strobing to sleeping receivers", () => {
  test("a broadcast reaches all neighbours, each at its own wake-up", () => {
    const harness = new Harness(strongSnrDb, new Array(6).fill(LPL));
    for (let i = 0; i < 20; i++) send(harness, { atUs: i * 500_000, from: i % 6, token: i });
    harness.run(11_000_000);
    expect(harness.of("delivered")).toHaveLength(20 * 5);
    expect(harness.count("ended", "sent")).toBe(20);
    // A whole interval and two checks, in copies of 2,144 µs and gaps of 400 µs.
    const copies = Math.ceil((INTERVAL_US + 2488 + COPY_GAP_US) / COPY_PERIOD_US);
    expect(copiesOf(harness)).toEqual(new Array(20).fill(copies));
    const schedule = new WakeSchedule(new Array(6).fill(LPL), radioKeys("test", 6).listeningPhase);
    for (const { node, atUs } of harness.of("delivered"))
      expect(schedule.sinceWakeUs(node, atUs)).toBeLessThanOrEqual(CHECK_US + COPY_PERIOD_US + COPY_US);
  });

  test("unicasts after the first use the learnt phase, and need at most four copies", () => {
    const harness = new Harness(strongSnrDb, [LPL, LPL]);
    for (let i = 0; i < 40; i++) send(harness, { atUs: i * 1_000_000 + 7919 * i, from: 0, to: 1 });
    harness.run(45_000_000);
    expect(harness.count("ended", "acknowledged")).toBe(40);
    const copies = copiesOf(harness, 0);
    expect(copies).toHaveLength(40);
    // Backoff up to 2.24 ms, guard 1 ms, check and one copy: at most four copies of 2.5 ms.
    expect(Math.max(...copies.slice(1))).toBeLessThanOrEqual(4);
  });

  test("without a learnt phase, a strobe lasts half an interval on average", () => {
    let copies = 0;
    for (let run = 0; run < 40; run++) {
      const harness = new Harness(strongSnrDb, [LPL, LPL], { seed: `first-${run}` });
      send(harness, { atUs: 0, from: 0, to: 1 });
      harness.run(1_000_000);
      expect(harness.count("ended", "acknowledged")).toBe(1);
      copies += copiesOf(harness, 0)[0];
    }
    const meanUs = (copies / 40) * COPY_PERIOD_US;
    expect(meanUs).toBeGreaterThan(0.35 * INTERVAL_US);
    expect(meanUs).toBeLessThan(0.65 * INTERVAL_US);
  });

  test("in a phase-locked network, a broadcast strobe only spans the guard time", () => {
    const harness = new Harness(strongSnrDb, new Array(6).fill(LOCKED));
    for (let i = 0; i < 20; i++) send(harness, { atUs: i * 500_000 + 1234 * i, from: i % 6, token: i });
    harness.run(11_000_000);
    expect(harness.of("delivered")).toHaveLength(20 * 5);
    expect(copiesOf(harness)).toHaveLength(20);
    expect(Math.max(...copiesOf(harness))).toBeLessThanOrEqual(5);
  });

  test("short frames are padded to 51 bytes on air, so that a channel check cannot miss them", () => {
    const harness = new Harness(strongSnrDb, [LPL, LPL]);
    send(harness, { atUs: 0, from: 0, bytes: 1 });
    harness.run(500_000);
    const [, airtimeUs, bytesOnAir] = harness.of("air")[0].detail.split(" ").map(Number);
    expect({ airtimeUs, bytesOnAir }).toEqual({ airtimeUs: 1632, bytesOnAir: 51 });
  });

  test("always-on receivers get the first copy; always-on addressees are not strobed", () => {
    const harness = new Harness(strongSnrDb, [LPL, ALWAYS_ON, LPL]);
    send(harness, { atUs: 0, from: 0 });
    send(harness, { atUs: 500_000, from: 0, to: 1 });
    harness.run(1_000_000);
    const [broadcast] = harness.of("air");
    expect(harness.of("delivered", 1)[0].atUs).toBe(broadcast.atUs + COPY_US);
    expect(harness.of("delivered", 2)).toHaveLength(1);
    expect(harness.of("copies")).toHaveLength(1);
    expect(harness.count("ended", "acknowledged")).toBe(1);
  });

  test("other senders defer to a strobe and transmit after it", () => {
    const harness = new Harness(strongSnrDb, [LPL, LPL, LPL]);
    send(harness, { atUs: 0, from: 0, token: 1 });
    send(harness, { atUs: 20_000, from: 1, token: 2 });
    harness.run(2_000_000);
    expect(harness.of("delivered")).toHaveLength(4);
    const [first, second] = harness.of("air");
    expect(second.atUs - first.atUs).toBeGreaterThan(INTERVAL_US);
  });

  test("a unicast to a dead receiver is reported as lost after four strobes", () => {
    const harness = new Harness(strongSnrDb, [LPL, LPL]);
    harness.at(0, () => harness.medium.powerDown(1));
    send(harness, { atUs: 1, from: 0, to: 1 });
    harness.run(3_000_000);
    expect(harness.of("ended")[0].detail).toBe("lost");
    expect(harness.of("copies", 0)).toHaveLength(4);
  });

  test("nothing is delivered after the sender dies in mid-strobe", () => {
    const deliveries = ({ diesAtUs }) => {
      const harness = new Harness(strongSnrDb, [LPL, LPL]);
      send(harness, { atUs: 0, from: 0 });
      harness.at(diesAtUs, () => harness.medium.powerDown(0));
      harness.run(1_000_000);
      expect(harness.of("air")).toHaveLength(1);
      return harness.of("delivered");
    };
    const [{ atUs }] = deliveries({ diesAtUs: 900_000 });
    expect(atUs).toBeGreaterThan(8000);
    expect(deliveries({ diesAtUs: 8000 })).toEqual([]);
  });

  test("every send completes and the radios return to sampling, for any traffic", async () => {
    const policies = [LPL, LPL, LPL, ALWAYS_ON];
    const call = fc.record({ at: fc.nat(3_000_000), node: fc.nat(3), to: fc.integer({ min: -1, max: 3 }) });
    await fc.assert(
      fc.property(fc.array(call, { maxLength: 20 }), (calls) => {
        const harness = new Harness(strongSnrDb, policies);
        const sent = calls.filter(({ node, to }) => to !== node);
        for (const { at, node, to } of sent) send(harness, { atUs: at, from: node, to });
        harness.run(30_000_000);
        expect(harness.of("ended")).toHaveLength(sent.length);
        // Throughout one more second, the LPL radios sample and the other one listens.
        const idleUs = () =>
          policies.map((policy, node) => harness.spentUs(node, policy === LPL ? "sampling" : "listen"));
        const beforeUs = idleUs();
        harness.run(31_000_000);
        expect(idleUs()).toEqual(beforeUs.map((us) => us + 1_000_000));
      }),
      { numRuns: 60 },
    );
  });
});

// Expected times follow from the constants in contiki-os/contiki 01239c5, core/net/mac/contikimac/contikimac.c.
describe("radio time against ContikiMAC's timing", () => {
  /** CHECK_TIME: CCA_COUNT_MAX · (CCA_CHECK_TIME + CCA_SLEEP_TIME). */
  const CHECK_TIME_US = 2 * (1e6 / 8192 + 1e6 / 2000);
  /** 11 bytes of 32 µs. */
  const ACK_US = 352;
  const FRAMES = 201;
  const RECEIVER = 1;
  /** Mean times per frame of the sender and the receiver, over all phases, excluding idle wake-ups. */
  const exchange = (to: number, policy: ListeningPolicy = LPL) => {
    const harness = new Harness(strongSnrDb, [policy, policy]);
    for (let i = 0; i < FRAMES; i++) send(harness, { atUs: i * 1_000_000 + 7919 * i, from: 0, to });
    harness.run(210_000_000);
    const timesOf = (node: number) => ({
      listenUs: harness.spentUs(node, "listen") / FRAMES,
      transmitUs: harness.spentUs(node, "transmit") / FRAMES,
    });
    return { sender: timesOf(0), receiver: timesOf(RECEIVER) };
  };

  test("a broadcast's receiver waits half a period for the next copy, and receives it", () => {
    const { listenUs, transmitUs } = exchange(TO_ALL).receiver;
    expect(Math.abs(listenUs - (COPY_PERIOD_US / 2 + COPY_US))).toBeLessThan(CHECK_TIME_US / 2);
    expect(transmitUs).toBe(0);
  });

  test("a unicast's receiver listens for one to two copies, and sends one ACK", () => {
    const { listenUs, transmitUs } = exchange(RECEIVER).receiver;
    expect(listenUs).toBeGreaterThan(COPY_US);
    expect(listenUs).toBeLessThan(2 * COPY_PERIOD_US);
    expect(transmitUs).toBe(ACK_US);
  });

  test("a unicast to a known phase takes a copy to wake the receiver, one to deliver, and less than one for the guard", () => {
    const { listenUs, transmitUs } = exchange(RECEIVER).sender;
    expect(transmitUs).toBeGreaterThan(COPY_US);
    expect(transmitUs).toBeLessThan(3 * COPY_US);
    // Six CCAs (CCA_COUNT_MAX_TX), the gaps and the ACK.
    expect(listenUs).toBeLessThan(6 * CCA_ON_US + 3 * COPY_GAP_US + ACK_US);
  });

  test.each([125_000, 31_250])("a broadcast fills STROBE_TIME with copies, at an interval of %i µs", (intervalUs) => {
    const copies = Math.ceil((intervalUs + 2 * CHECK_TIME_US) / COPY_PERIOD_US);
    expect(exchange(TO_ALL, { ...LPL, intervalUs }).sender.transmitUs).toBe(copies * COPY_US);
  });

  // Contiki's commit log (core/net/mac at f8c804e) reports that the radio is off 99.2 to 99.6 % of the time.
  test("an idle radio is on 0.51 % of the time at 8 checks a second, without an event", () => {
    // 640 µs per check, every 125 ms.
    expect(samplingFraction(INTERVAL_US, checkOnUs(telosb))).toBeCloseTo(0.00512, 5);
    const harness = new Harness(strongSnrDb, [LPL]).run(1_000_000);
    expect(harness.kernel.fired).toBe(0);
  });

  test("a neighbour that wakes during a broadcast listens for one to two copies", () => {
    const harness = new Harness(strongSnrDb, [LPL, LPL, LPL]);
    for (let i = 0; i < 100; i++) send(harness, { atUs: i * 1_000_000, from: 0 });
    harness.run(100_000_000);
    const perBroadcastUs = harness.spentUs(2, "listen") / 100;
    expect(perBroadcastUs).toBeGreaterThan(COPY_US);
    expect(perBroadcastUs).toBeLessThan(COPY_US + COPY_PERIOD_US + CHECK_US + 200);
  });
});

describe("sleepy leaves", () => {
  test("send at any time and sleep otherwise", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, LEAF]);
    send(harness, { atUs: 100_000, from: 1, to: 0 });
    harness.run(900_000);
    expect(harness.count("ended", "acknowledged")).toBe(1);
    // CCA, two turnarounds and the ACK.
    expect(harness.spentUs(1, "listen")).toBe(128 + 192 + 192 + 352);
    expect(harness.spentUs(1, "transmit")).toBe(COPY_US);
  });

  test("receive pending frames when they poll, and no broadcasts", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, LEAF]);
    send(harness, { atUs: 100_000, from: 0, to: 1, token: 7 });
    send(harness, { atUs: 200_000, from: 0, token: 8 });
    harness.run(2_000_000);
    expect(harness.of("delivered")).toMatchObject([{ node: 1, other: 0, detail: "7" }]);
    expect(harness.of("delivered")[0].atUs).toBeGreaterThan(1_000_000);
    expect(harness.of("ended").map(({ other, detail }) => ({ token: other, outcome: detail }))).toEqual([
      { token: 8, outcome: "sent" },
      { token: 7, outcome: "acknowledged" },
    ]);
    expect(harness.count("outcome", "not-listening")).toBe(1);
    expect(harness.spentUs(1, "off")).toBeGreaterThan(1_980_000);
  });

  test("have their pending frames dropped after 240 s without a poll", () => {
    const harness = new Harness((from, to) => (from === 1 && to === 0 ? SILENT : 20), [ALWAYS_ON, LEAF]);
    send(harness, { atUs: 100_000, from: 0, to: 1 });
    harness.run(250_000_000);
    expect(harness.of("ended", 0)).toMatchObject([{ atUs: 240_000_000, detail: "lost" }]);
  });
});
