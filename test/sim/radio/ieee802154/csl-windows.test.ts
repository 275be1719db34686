/**
 * Coordinated sampled listening (CSL): hand-derived windows, and invariants of frames between a parent and its leaves.
 * A leaf listens in a short window once per period, and widens it for clock drift since the last contact with its parent, node 0.
 * The harness takes SNRs in dB and MAC modes. `sendAt(µs, from, to, bytes, token)` broadcasts if `to` is −1 or omitted.
 * In the log, "delivered" has the token as `detail`, "ended" has it as `other`, and the `detail` of "air" ends with the bytes on air.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type ListeningPolicy, WakeSchedule } from "../../../../sim/radio/ieee802154/wake-schedule.ts";
import { ALWAYS_ON, Harness } from "./harness.ts";
import { radioKeys } from "./ns3-grid.ts";

const SECOND = 1_000_000;
const [PARENT, LEAF] = [0, 1];
const ACK_US = 352;
const TURN_US = 192;
const CCA_US = 128;
/** 50 bytes of payload. */
const FRAME_US = 2144;
/** The parent may miss a window while it is busy with an earlier frame: its last ACK, and a poll for the next. */
const BUSY_US = 30_000;
const CSL: ListeningPolicy = {
  kind: "csl",
  periodUs: SECOND,
  timeoutUs: 20 * SECOND,
  clockTolerancePpm: 20,
  parent: 0,
};
const strongSnrDb = (): number => 20;

/** The start of a leaf's next window, for {@link Harness}'s default seed. */
function windowUs(policies: readonly ListeningPolicy[], leaf: number, fromUs: number): number {
  return new WakeSchedule(policies, radioKeys("test", policies.length).listeningPhase).nextWindowUs(leaf, fromUs);
}

describe("a CSL leaf", () => {
  test("needs no simulation event for an idle window", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, CSL]).run(18 * SECOND);
    expect(harness.kernel.fired).toBe(0);
    expect(harness.spentUs(LEAF, "sampling")).toBe(18 * SECOND);
  });

  test("polls one second before the CSL timeout, and is then charged for its window widening", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, CSL]).run(20 * SECOND);
    const polls = harness.of("air", LEAF);
    expect(polls).toHaveLength(1);
    expect(polls[0].atUs).toBeGreaterThan(19 * SECOND);
    expect(polls[0].atUs).toBeLessThan(19 * SECOND + 3000);
    // Each window widens on both sides by 40 ppm (two clocks of 20 ppm) of its age. There are 19 windows, one second apart.
    const firstWindowUs = windowUs([ALWAYS_ON, CSL], LEAF, 1);
    const sumOfAgesUs = 19 * firstWindowUs + (SECOND * 19 * 18) / 2;
    const wideningUs = Math.round(2 * 40e-6 * sumOfAgesUs);
    expect(harness.medium.windows!.widenedUs(LEAF)).toBe(wideningUs);
    expect(harness.spentUs(LEAF, "listen")).toBe(wideningUs + CCA_US + 2 * TURN_US + ACK_US);
  });

  test("sends at any time, which makes the keep-alive poll unnecessary", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, CSL]);
    for (let at = 10 * SECOND; at < 60 * SECOND; at += 10 * SECOND) harness.sendAt(at, LEAF, PARENT);
    harness.run(60 * SECOND);
    expect(harness.count("ended", "acknowledged")).toBe(5);
    expect(harness.of("air", LEAF)).toHaveLength(5);
  });

  test("receives a frame in its next window, without a poll or a strobe, and is charged for that window once", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, CSL]);
    harness.sendAt(100_000, PARENT, LEAF, 50, 7);
    harness.run(5 * SECOND);
    const atUs = windowUs([ALWAYS_ON, CSL], LEAF, 100_000 + CCA_US + TURN_US);
    expect(harness.of("air", PARENT)).toMatchObject([{ atUs }]);
    expect(harness.of("delivered")).toMatchObject([{ node: 1, other: 0, detail: "7", atUs: atUs + FRAME_US }]);
    expect(harness.of("air", LEAF)).toHaveLength(1);
    const driftUs = 40e-6 * (atUs - TURN_US);
    const restUs = Math.round(TURN_US + 192 + 240 + driftUs);
    const wideningUs = harness.medium.windows!.widenedUs(LEAF);
    // From the parent's CCA on, minus the rest of the window, which is charged like any idle window.
    expect(harness.spentUs(LEAF, "listen")).toBe(TURN_US + FRAME_US + TURN_US - restUs + wideningUs);
  });

  test("polls at once for further pending frames", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, CSL]);
    for (let token = 0; token < 5; token++) harness.sendAt(100_000, PARENT, LEAF, 116, token);
    harness.run(5 * SECOND);
    const delivered = harness.of("delivered", LEAF);
    expect(delivered.map(({ detail }) => detail)).toEqual(["0", "1", "2", "3", "4"]);
    expect(delivered[4].atUs - delivered[0].atUs).toBeLessThan(100_000);
    // Four data requests; the last frame has its frame-pending bit cleared.
    expect(harness.of("air", LEAF).filter(({ detail }) => detail.endsWith(" 18"))).toHaveLength(4);
  });

  test("receives no broadcasts, and no frames except from its parent", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, CSL, ALWAYS_ON]);
    harness.sendAt(100_000, PARENT);
    harness.sendAt(200_000, 2, 1);
    harness.run(5 * SECOND);
    expect(harness.of("delivered", LEAF)).toEqual([]);
    expect(harness.of("ended")).toMatchObject([
      { node: 0, detail: "sent" },
      { node: 2, detail: "lost" },
    ]);
  });

  test("has its own queue at its parent, of the same capacity", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, CSL, CSL, ALWAYS_ON], { queueFrames: 2 });
    for (const [token, to] of [1, 1, 1, 2, 2, 3, 3, 3].entries()) harness.sendAt(100_000, PARENT, to, 50, token);
    harness.run(5 * SECOND);
    const dropped = harness.of("ended", PARENT).filter(({ detail }) => detail === "dropped");
    // The tokens of the third frame for leaf 1 and the third for node 3.
    expect(dropped.map(({ other }) => other)).toEqual([2, 7]);
    expect(harness.of("delivered")).toHaveLength(6);
  });

  test("repeats an unanswered poll three times at intervals of 1 s, then searches for its parent with back-off", () => {
    const harness = new Harness(strongSnrDb, [ALWAYS_ON, CSL]);
    harness.at(1000, () => harness.medium.powerDown(PARENT));
    harness.run(42 * SECOND);
    // Each poll is transmitted up to four times within a few ms.
    const seconds = new Set(harness.of("air", LEAF).map(({ atUs }) => Math.floor(atUs / SECOND)));
    expect([...seconds]).toEqual([19, 20, 21, 22, 24, 26, 29, 33, 39]);
  });

  test("widens no window while it is detached, and does again once its parent is back", () => {
    const widenedUs = (untilS: number) => {
      const harness = new Harness(strongSnrDb, [ALWAYS_ON, CSL]);
      harness.at(1000, () => harness.medium.powerDown(PARENT));
      harness.at(500 * SECOND, () => harness.medium.powerUp(PARENT));
      return harness.run(untilS * SECOND).medium.windows!.widenedUs(LEAF);
    };
    // It detaches after 22 windows, and attaches at about 560 s. The 19 windows between two polls widen by 14 to 15 ms.
    expect(widenedUs(23)).toBeGreaterThan(18_000);
    expect(widenedUs(500)).toBe(widenedUs(23));
    expect(widenedUs(610) - widenedUs(500)).toBeGreaterThan(13_000);
    expect(widenedUs(610) - widenedUs(500)).toBeLessThan(50_000);
  });

  test.each([0, 20, 100])("is charged for its widening long before the next contact, at %i ppm", (ppm) => {
    const policies = [ALWAYS_ON, { ...CSL, timeoutUs: 500 * SECOND, clockTolerancePpm: ppm }];
    const firstUs = windowUs(policies, LEAF, 1);
    for (const windows of [30, 100, 450]) {
      const harness = new Harness(strongSnrDb, policies).run(firstUs + (windows - 0.5) * SECOND);
      const drawnUs = Math.round(4e-6 * ppm * (windows * firstUs + (SECOND * windows * (windows - 1)) / 2));
      expect(harness.spentUs(LEAF, "listen")).toBeLessThanOrEqual(drawnUs);
      expect(harness.spentUs(LEAF, "listen")).toBeGreaterThan(drawnUs - 20_000);
    }
  });
});

/** A parent, leaves with a common period, and downlink frames at least 1 ms apart. */
const family = fc.record({
  periodUs: fc.constantFrom(50_000, 500_000, SECOND),
  seed: fc.string({ maxLength: 4 }),
  leaves: fc.integer({ min: 1, max: 4 }),
  sends: fc.uniqueArray(fc.record({ atMs: fc.integer({ min: 1, max: 15_000 }), leaf: fc.nat(3) }), {
    selector: ({ atMs }) => atMs,
    minLength: 1,
    maxLength: 12,
  }),
});

function runFamily(
  { periodUs, seed, leaves, sends }: typeof family extends fc.Arbitrary<infer T> ? T : never,
  snrDb: number,
) {
  const policies = [ALWAYS_ON, ...Array.from({ length: leaves }, () => ({ ...CSL, periodUs }))];
  const harness = new Harness(() => snrDb, policies, { seed, queueFrames: 12 });
  for (const [token, { atMs, leaf }] of sends.entries())
    harness.sendAt(atMs * 1000, PARENT, 1 + (leaf % leaves), 40, token);
  return harness.run(70 * SECOND);
}

describe("frames for CSL leaves", () => {
  test("reach a single leaf within a period, each once", async () => {
    let longestPeriods = 0;
    await fc.assert(
      fc.property(family, (recipe) => {
        const harness = runFamily({ ...recipe, leaves: 1 }, strongSnrDb());
        const delivered = harness.of("delivered", LEAF);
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

  test("are delivered at most once over lossy links, and always if acknowledged", async () => {
    let lost = 0;
    await fc.assert(
      fc.property(family, fc.constantFrom(-3, -2.5, 20), (recipe, snrDb) => {
        const harness = runFamily(recipe, snrDb);
        const delivered = harness.of("delivered").map(({ detail }) => detail);
        const ended = harness.of("ended", PARENT);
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
