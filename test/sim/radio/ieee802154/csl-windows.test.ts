/**
 * Coordinated sampled listening (CSL): hand-derived windows, and invariants of frames between a parent and its leaves.
 * A leaf listens in a short window once per period, and widens it for clock drift since the last contact with its parent, node 0.
 * The harness takes SNRs in dB and MAC modes. `sendAt(µs, from, to, bytes, token)` broadcasts if `to` is −1 or omitted.
 * In the log, "delivered" has the token as `detail`, "ended" has it as `other`, and the `detail` of "air" ends with the bytes on air.
 */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type ListeningPolicy, WakeSchedule } from "../../../../sim/radio/ieee802154/wake-schedule.ts";
import { ALWAYS_ON, Harness } from "./harness.ts";
import { radioKeys } from "./ns3-grid.ts";

const S = 1_000_000;
const ACK_US = 352;
const TURN_US = 192;
const CCA_US = 128;
/** 50 bytes of payload. */
const FRAME_US = 2144;
/** The parent may miss a window while it is busy with an earlier frame: its last ACK, and a poll for the next. */
const BUSY_US = 30_000;
const LEAF: ListeningPolicy = { kind: "csl", periodUs: S, timeoutUs: 20 * S, clockTolerancePpm: 20, parent: 0 };
const loud = (): number => 20;

/** The start of a leaf's next window, for {@link Harness}'s default seed. */
function windowUs(policies: readonly ListeningPolicy[], leaf: number, fromUs: number): number {
  return new WakeSchedule(policies, radioKeys("test", policies.length).listeningPhase).nextWindowUs(leaf, fromUs);
}

describe("a CSL leaf", () => {
  test("needs no simulation event for an idle window", () => {
    const harness = new Harness(loud, [ALWAYS_ON, LEAF]).run(18 * S);
    expect(harness.kernel.fired).toBe(0);
    expect(harness.spentUs(1, "sampling")).toBe(18 * S);
  });

  test("polls one second before the CSL timeout, and is then charged for its window widening", () => {
    const harness = new Harness(loud, [ALWAYS_ON, LEAF]).run(20 * S);
    const polls = harness.of("air", 1);
    expect(polls).toHaveLength(1);
    expect(polls[0].atUs).toBeGreaterThan(19 * S);
    expect(polls[0].atUs).toBeLessThan(19 * S + 3000);
    // 40 ppm of each window's age, before and after: 19 windows, the first `first` µs after the start.
    const first = windowUs([ALWAYS_ON, LEAF], 1, 1);
    const longerUs = Math.round(2 * 40e-6 * (19 * first + (S * 19 * 18) / 2));
    expect(harness.medium.windows!.widenedUs(1)).toBe(longerUs);
    expect(harness.spentUs(1, "listen")).toBe(longerUs + CCA_US + 2 * TURN_US + ACK_US);
  });

  test("sends at any time, which makes the keep-alive poll unnecessary", () => {
    const harness = new Harness(loud, [ALWAYS_ON, LEAF]);
    for (let at = 10 * S; at < 60 * S; at += 10 * S) harness.sendAt(at, 1, 0);
    harness.run(60 * S);
    expect(harness.count("ended", "acknowledged")).toBe(5);
    expect(harness.of("air", 1)).toHaveLength(5);
  });

  test("receives a frame in its next window, without a poll or a strobe, and is charged for that window once", () => {
    const harness = new Harness(loud, [ALWAYS_ON, LEAF]);
    harness.sendAt(100_000, 0, 1, 50, 7);
    harness.run(5 * S);
    const atUs = windowUs([ALWAYS_ON, LEAF], 1, 100_000 + CCA_US + TURN_US);
    expect(harness.of("air", 0)).toMatchObject([{ atUs }]);
    expect(harness.of("delivered")).toMatchObject([{ node: 1, other: 0, detail: "7", atUs: atUs + FRAME_US }]);
    expect(harness.of("air", 1)).toHaveLength(1);
    const driftUs = 40e-6 * (atUs - TURN_US);
    const restUs = Math.round(TURN_US + 192 + 240 + driftUs);
    const longerUs = harness.medium.windows!.widenedUs(1);
    // From the parent's CCA on, minus the rest of the window, which is charged like any idle window.
    expect(harness.spentUs(1, "listen")).toBe(TURN_US + FRAME_US + TURN_US - restUs + longerUs);
  });

  test("polls at once for further pending frames", () => {
    const harness = new Harness(loud, [ALWAYS_ON, LEAF]);
    for (let token = 0; token < 5; token++) harness.sendAt(100_000, 0, 1, 116, token);
    harness.run(5 * S);
    const delivered = harness.of("delivered", 1);
    expect(delivered.map(({ detail }) => detail)).toEqual(["0", "1", "2", "3", "4"]);
    expect(delivered[4].atUs - delivered[0].atUs).toBeLessThan(100_000);
    // Four data requests; the last frame has its frame-pending bit cleared.
    expect(harness.of("air", 1).filter(({ detail }) => detail.endsWith(" 18"))).toHaveLength(4);
  });

  test("receives no broadcasts, and no frames except from its parent", () => {
    const harness = new Harness(loud, [ALWAYS_ON, LEAF, ALWAYS_ON]);
    harness.sendAt(100_000, 0);
    harness.sendAt(200_000, 2, 1);
    harness.run(5 * S);
    expect(harness.of("delivered", 1)).toEqual([]);
    expect(harness.of("ended")).toMatchObject([
      { node: 0, detail: "sent" },
      { node: 2, detail: "lost" },
    ]);
  });

  test("has its own queue at its parent, of the same capacity", () => {
    const harness = new Harness(loud, [ALWAYS_ON, LEAF, LEAF, ALWAYS_ON], { queueFrames: 2 });
    for (const [token, to] of [1, 1, 1, 2, 2, 3, 3, 3].entries()) harness.sendAt(100_000, 0, to, 50, token);
    harness.run(5 * S);
    const dropped = harness.of("ended", 0).filter(({ detail }) => detail === "dropped");
    // The tokens of the third frame for leaf 1 and the third for node 3.
    expect(dropped.map(({ other }) => other)).toEqual([2, 7]);
    expect(harness.of("delivered")).toHaveLength(6);
  });

  test("repeats an unanswered poll three times at intervals of 1 s, then searches for its parent with back-off", () => {
    const harness = new Harness(loud, [ALWAYS_ON, LEAF]);
    harness.at(1000, () => harness.medium.powerDown(0));
    harness.run(42 * S);
    // Each poll is transmitted up to four times within a few ms.
    const seconds = new Set(harness.of("air", 1).map(({ atUs }) => Math.floor(atUs / S)));
    expect([...seconds]).toEqual([19, 20, 21, 22, 24, 26, 29, 33, 39]);
  });
});

/** A parent, leaves with a common period, and downlink frames at least 1 ms apart. */
const family = fc.record({
  periodUs: fc.constantFrom(50_000, 500_000, S),
  seed: fc.string({ maxLength: 4 }),
  leaves: fc.integer({ min: 1, max: 4 }),
  sends: fc.uniqueArray(fc.record({ atMs: fc.integer({ min: 1, max: 15_000 }), leaf: fc.nat(3) }), {
    selector: ({ atMs }) => atMs,
    minLength: 1,
    maxLength: 12,
  }),
});

function familyOf(
  { periodUs, seed, leaves, sends }: typeof family extends fc.Arbitrary<infer T> ? T : never,
  snrDb: number,
) {
  const policies = [ALWAYS_ON, ...Array.from({ length: leaves }, () => ({ ...LEAF, periodUs }))];
  const harness = new Harness(() => snrDb, policies, { seed, queueFrames: 12 });
  for (const [token, { atMs, leaf }] of sends.entries()) harness.sendAt(atMs * 1000, 0, 1 + (leaf % leaves), 40, token);
  return harness.run(70 * S);
}

describe("frames for CSL leaves", () => {
  test("reach a single leaf within a period, each once", () => {
    let longestPeriods = 0;
    fc.assert(
      fc.property(family, (recipe) => {
        const harness = familyOf({ ...recipe, leaves: 1 }, 20);
        const delivered = harness.of("delivered", 1);
        expect(delivered.map(({ detail }) => detail).sort()).toEqual(recipe.sends.map((_, i) => String(i)).sort());
        for (const { detail, atUs } of delivered) {
          const waitedUs = atUs - recipe.sends[Number(detail)].atMs * 1000;
          expect(waitedUs).toBeLessThanOrEqual(recipe.periodUs + BUSY_US);
          longestPeriods = Math.max(longestPeriods, waitedUs / recipe.periodUs);
        }
      }),
    );
    // The bound is tight: some frame waits for more than three quarters of a period.
    expect(longestPeriods).toBeGreaterThan(0.75);
  });

  test("are delivered at most once over lossy links, and always if acknowledged", () => {
    let lost = 0;
    fc.assert(
      fc.property(family, fc.constantFrom(-3, -2.5, 20), (recipe, snrDb) => {
        const harness = familyOf(recipe, snrDb);
        const delivered = harness.of("delivered").map(({ detail }) => detail);
        const ended = harness.of("ended", 0);
        expect(new Set(delivered).size).toBe(delivered.length);
        expect(ended).toHaveLength(recipe.sends.length);
        for (const { other, detail } of ended)
          if (detail === "acknowledged") expect(delivered).toContain(String(other));
        lost += ended.filter(({ detail }) => detail === "lost").length;
      }),
    );
    expect(lost).toBeGreaterThan(0);
  });
});
