/** Miss rates of alarms, on synthetic results. An arm is one protocol at one setting; `worlds` holds its metrics by seed. */
import { describe, expect, it } from "vitest";
import type { AlarmOutcome } from "../../../src/run/result/result.ts";
import {
  absoluteMissLimit,
  bestReliability,
  sumReliability,
} from "../../../src/study/conclusion/reliability-target.ts";
import { aggregateLoggedAlarms, missStatistics } from "../../../src/study/missed-alarms.ts";
import type { Arm } from "../../../src/study/study.ts";
import { studyOf } from "./made-study.ts";

/** One alarm at one node; a delay of null means that it was missed. An arm's `fates` list these by seed. */
const outcome = (node: string, { startMs, delayS }: Pick<AlarmOutcome, "startMs" | "delayS">): AlarmOutcome => ({
  node,
  source: "",
  startMs,
  lastsS: 60,
  delayS,
  staleS: delayS === null ? null : 5,
});

/** Eight nodes that replay one log with two alarms, over ten seeds. @param missing whether a node misses the second alarm */
function armOf(missing: (seed: number, node: number) => boolean): Arm {
  const [arm] = studyOf([{ protocol: "mqtt", energyJ: 1, world: () => ({ events: 16, trueEvents: 16 }) }], 10).arms;
  const fates = arm!.worlds.map((_, seed) =>
    Array.from({ length: 8 }, (_, node) => [
      outcome(`n${node}`, { startMs: 1000, delayS: 3 }),
      outcome(`n${node}`, { startMs: 2000, delayS: missing(seed, node) ? null : 7 }),
    ]).flat(),
  );
  const worlds = arm!.worlds.map((world, i) => ({
    ...world!,
    missedEvents: fates[i]!.filter(({ delayS }) => delayS === null).length,
  }));
  return { ...arm!, worlds, fates };
}

describe("alarms from a recorded log", () => {
  it("count once, however many nodes and seeds replay them", () => {
    const none = missStatistics(armOf(() => false))!;
    // 2 alarms × 8 nodes × 10 seeds = 160 events.
    expect(none).toMatchObject({ missed: 0, events: 160, alarms: 2, everMissed: 0 });
    // Two distinct alarms give a wide interval; 160 independent ones would give a narrow one.
    expect(none.interval!.high).toBeGreaterThan(0.6);
    const asIndependent = missStatistics({ ...armOf(() => false), fates: [] })!;
    expect(asIndependent.interval!.high).toBeLessThan(0.03);
  });

  it("are aggregated with their worst delay and their number of misses", () => {
    const arm = armOf((seed, node) => seed === 3 && node === 2);
    expect(aggregateLoggedAlarms(arm)).toEqual([
      { source: "", startMs: 1000, lastsS: 60, times: 80, missed: 0, delayS: 3, staleS: 5 },
      { source: "", startMs: 2000, lastsS: 60, times: 80, missed: 1, delayS: 7, staleS: 5 },
    ]);
    expect(missStatistics(arm)).toMatchObject({ missed: 1, alarms: 2, everMissed: 1 });
  });
});

it("an arm with an accuracy metric may miss 20 percentage points more than the best, unless verdict.mayMiss is set", () => {
  const limitOf = ({ mayMiss, ...metrics }) => {
    const world = () => ({ events: 100, trueEvents: 100, missedEvents: 30, ...metrics });
    const totals = sumReliability(studyOf([{ protocol: "mqtt", energyJ: 1, world }], 5).arms[0]);
    return absoluteMissLimit(totals, bestReliability([totals]), mayMiss);
  };
  // The arm misses 30 %, and is itself the best. Without an accuracy metric the limit is fixed at 10 %.
  expect(limitOf({})).toBe(0.1);
  expect(limitOf({ accuracy: 0.8 })).toBe(0.3 + 0.2);
  expect(limitOf({ accuracy: 0.8, mayMiss: 0.2 })).toBe(0.2);
});
