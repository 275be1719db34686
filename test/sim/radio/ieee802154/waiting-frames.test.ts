/**
 * Frames queued for sleeping receivers: bursts, per-neighbour queues and learnt wake phases.
 * A strobe repeats a frame until its receiver wakes; the log's "copies" entry marks its end.
 * `Harness` runs the MAC, given the SNR of each link in dB and the MAC mode of each node; `of(kind, node)` queries its event log.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Mac } from "../../../../sim/radio/ieee802154/mac.ts";
import { ALWAYS_ON, copiesOf, Harness, SILENT, send } from "./harness.ts";

const INTERVAL_US = 1_000_000;
const LPL = {
  kind: "lpl",
  intervalUs: INTERVAL_US,
  guardUs: 12_400,
  phase: "independent",
  spreadUs: 0,
  clockTolerancePpm: 20,
} as const;
/** The time from one copy of the default frame to the next. */
const COPY_PERIOD_US = 2544;
const strongSnrDb = (): number => 20;

/** Queues four frames for an LPL node with a known phase. Returns the time from the first to the last delivery, µs. */
function burstDurationUs(): number {
  const harness = new Harness(strongSnrDb, [ALWAYS_ON, LPL]);
  // A first frame, from whose ACK the sender learns the phase.
  send(harness, { atUs: 0, from: 0, to: 1, token: 9 });
  for (let token = 0; token < 4; token++) send(harness, { atUs: 5_000_000, from: 0, to: 1, bytes: 100, token });
  harness.run(20_000_000);
  const delivered = harness.of("delivered", 1).slice(1);
  expect(delivered.map(({ detail }) => detail)).toEqual(["0", "1", "2", "3"]);
  expect(harness.count("ended", "acknowledged")).toBe(5);
  return delivered[3].atUs - delivered[0].atUs;
}

describe("a burst", () => {
  test("delivers all frames queued for a neighbour within one wake-up", () => {
    // Three more frames of 3.7 ms, each with its acknowledgement and spacing.
    expect(burstDurationUs()).toBeLessThan(20_000);
  });

  test.each([
    ["locked", 0],
    ["independent", 3],
  ] as const)("of broadcasts to %s phases needs %d further wake-ups", (phase, wakeUps) => {
    const policy = { ...LPL, phase };
    const harness = new Harness(strongSnrDb, [policy, policy, policy]);
    for (let token = 0; token < 4; token++) send(harness, { atUs: 500_000, from: 0, bytes: 100, token });
    harness.run(20_000_000);
    for (const node of [1, 2]) {
      const delivered = harness.of("delivered", node);
      expect(delivered).toHaveLength(4);
      expect(Math.round((delivered[3].atUs - delivered[0].atUs) / INTERVAL_US)).toBe(wakeUps);
    }
  });

  test("needs one wake-up per frame without the frame-pending bit (negative control)", () => {
    const { hasMoreFrames } = Mac.prototype;
    Mac.prototype.hasMoreFrames = () => false;
    try {
      expect(burstDurationUs()).toBeGreaterThan(2 * INTERVAL_US);
    } finally {
      Mac.prototype.hasMoreFrames = hasMoreFrames;
    }
  });

  test("keeps its receiver on for 31 ms if the next frame does not arrive", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, LPL]);
    send(harness, { atUs: 0, from: 0, to: 1, token: 1 });
    send(harness, { atUs: 0, from: 0, to: 1, token: 2 });
    harness.run(2_000_000);
    const inBurstUs = harness.spentUs(1, "listen");
    const cut = new Harness(strongSnrDb, [ALWAYS_ON, LPL]);
    send(cut, { atUs: 0, from: 0, to: 1, token: 1 });
    send(cut, { atUs: 0, from: 0, to: 1, token: 2 });
    cut.at(harness.of("delivered", 1)[0].atUs + 800, () => cut.medium.powerDown(0));
    cut.run(2_000_000);
    expect(cut.of("delivered", 1)).toHaveLength(1);
    expect(cut.spentUs(1, "listen") - inBurstUs).toBeGreaterThan(25_000);
    expect(cut.spentUs(1, "listen")).toBeLessThan(31_250 + 10_000);
  });
});

describe("frames for several neighbours", () => {
  test("have no head-of-line blocking", () => {
    // Node 2 sleeps, and its frame is queued first; node 3 is always on.
    const snrDb = (from: number, to: number) => (from === 1 || to === 1 ? SILENT : 20);
    const harness = new Harness(snrDb, [ALWAYS_ON, LPL, LPL, ALWAYS_ON]);
    send(harness, { atUs: 0, from: 0, to: 2 });
    send(harness, { atUs: 3_000_000, from: 0, to: 2, token: 2 });
    send(harness, { atUs: 3_000_001, from: 0, to: 3, token: 3 });
    harness.run(10_000_000);
    const [, toSleeper] = harness.of("delivered", 2);
    const [toAwake] = harness.of("delivered", 3);
    expect(toAwake.atUs).toBeLessThan(3_010_000);
    expect(toSleeper.atUs).toBeGreaterThan(toAwake.atUs);
  });

  test("are not starved by a busy neighbour that wakes just before their receiver", () => {
    // With these seeds node 2 wakes 16, 13, 20 and 10 ms after node 1, for which there is a frame at every wake.
    for (const seed of ["20", "37", "65", "67"]) {
      const harness = new Harness(strongSnrDb, [ALWAYS_ON, LPL, LPL], { seed });
      for (const node of [1, 2]) send(harness, { atUs: 0, from: 0, to: node });
      for (let atUs = 5_000_000; atUs < 30_000_000; atUs += INTERVAL_US / 2) send(harness, { atUs, from: 0, to: 1 });
      send(harness, { atUs: 10_000_000, from: 0, to: 2, token: 9 });
      harness.run(30_000_000);
      const [arrived] = harness.of("delivered", 2).filter(({ detail }) => detail === "9");
      expect(arrived.atUs).toBeLessThan(10_000_000 + 2 * INTERVAL_US);
    }
  });

  test("arrive at most once and in order for each neighbour, whatever is sent to others", async () => {
    const policies = [ALWAYS_ON, LPL, LPL, ALWAYS_ON, LPL];
    const call = fc.record({ at: fc.nat(2_000_000), node: fc.nat(4), to: fc.nat(4) });
    const inOrder = (snrDb: () => number, calls: readonly { at: number; node: number; to: number }[]): boolean => {
      const harness = new Harness(snrDb, policies, { queueFrames: 40 });
      const sent = calls.filter(({ node, to }) => node !== to).sort((a, b) => a.at - b.at);
      for (const [token, { at, node, to }] of sent.entries()) send(harness, { atUs: at, from: node, to, token });
      harness.run(60_000_000);
      const lastTokenByLink = new Map<string, number>();
      return harness.of("delivered").every(({ node: receiver, other: sender, detail: token }) => {
        const link = `${sender} to ${receiver}`;
        const lastToken = lastTokenByLink.get(link) ?? -1;
        lastTokenByLink.set(link, Number(token));
        return Number(token) > lastToken;
      });
    };
    const calls = fc.array(call, { maxLength: 30 });
    await fc.assert(
      fc.property(calls, (all) => inOrder(strongSnrDb, all)),
      { numRuns: 60 },
    );
    // At 2 dB frames and acknowledgements get lost, and are repeated.
    await fc.assert(
      fc.property(calls, (all) => inOrder(() => 2, all)),
      { numRuns: 60 },
    );
  });
});

describe("a learnt wake phase", () => {
  test("survives a missed ACK, so the next strobe is still short", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, LPL]);
    send(harness, { atUs: 0, from: 0, to: 1 });
    harness.at(4_000_000, () => harness.medium.powerDown(1));
    send(harness, { atUs: 5_000_000, from: 0, to: 1 });
    harness.run(60_000_000);
    const strobes = copiesOf(harness, 0).slice(1);
    // One attempt and three retries, each far shorter than the interval of 1 s.
    expect(strobes).toHaveLength(4);
    for (const copies of strobes) expect(copies * COPY_PERIOD_US).toBeLessThan(30_000);
  });

  test("is discarded after 30 s of missed ACKs", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, LPL]);
    send(harness, { atUs: 0, from: 0, to: 1 });
    harness.at(4_000_000, () => harness.medium.powerDown(1));
    send(harness, { atUs: 5_000_000, from: 0, to: 1 });
    send(harness, { atUs: 50_000_000, from: 0, to: 1 });
    harness.run(100_000_000);
    const whole = copiesOf(harness, 0).filter((copies) => copies * COPY_PERIOD_US > INTERVAL_US);
    // The second frame's first attempt is still short, because the phase is discarded only on a miss.
    expect(whole).toHaveLength(3);
  });

  test("is refreshed only by that neighbour's ACKs", () => {
    const harness = new Harness(strongSnrDb, [LPL, LPL, ALWAYS_ON]);
    send(harness, { atUs: 0, from: 0, to: 1 });
    // ACKs from an always-on receiver do not refresh the phase of the LPL node, whose clock keeps drifting.
    for (let s = 1; s < 1500; s++) send(harness, { atUs: s * 10_000_000, from: 0, to: 2 });
    send(harness, { atUs: 15_000_000_000, from: 0, to: 1 });
    harness.run(15_010_000_000);
    const lastStrobeUs = copiesOf(harness, 0).at(-1)! * COPY_PERIOD_US;
    // Both clocks may be off by 20 ppm: after 15,000 s a wake may be anywhere, and the strobe lasts until it comes.
    expect(lastStrobeUs).toBeGreaterThan(400_000);
  });
});

describe("a channel that strobes keep busy", () => {
  /** The outcome of a frame to an always-on receiver while another node strobes for five full intervals. */
  function besideStrobes() {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, ALWAYS_ON, ALWAYS_ON, LPL]);
    for (let i = 0; i < 5; i++) send(harness, { atUs: 0, from: 0 });
    send(harness, { atUs: 100_000, from: 1, to: 2 });
    harness.run(60_000_000);
    return harness.of("ended", 1)[0];
  }

  test("delays a frame, and does not lose it", () => {
    const { detail, atUs } = besideStrobes();
    expect(detail).toBe("acknowledged");
    expect(atUs).toBeGreaterThan(INTERVAL_US);
  });

  test("drops the frame if the sender only backs off for milliseconds (negative control)", () => {
    const { isDeferrable } = Mac.prototype;
    Mac.prototype.isDeferrable = () => false;
    try {
      expect(besideStrobes().detail).toBe("dropped");
    } finally {
      Mac.prototype.isDeferrable = isDeferrable;
    }
  });
});
