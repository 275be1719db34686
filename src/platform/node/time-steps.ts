/** Times the beginning of a simulation by its thread's processor time, which the load of the machine hardly changes. */

import { US_PER_S } from "../../../models/base/units.ts";
import type { JobTiming, SweepJob } from "../../study/job.ts";

function threadSeconds(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / US_PER_S;
}

/** Takes steps until the simulation ends, or until the probe's limits do. */
export function timeSteps(
  steps: Iterable<{ readonly done: number }>,
  { enoughS, maxS }: NonNullable<SweepJob["probe"]>,
  clockS = threadSeconds,
): JobTiming {
  const startS = clockS();
  const marks: Omit<JobTiming, "steadyS">[] = [];
  const timing = (): JobTiming => {
    const [middle, last] = [marks[Math.floor((marks.length - 1) / 2)], marks.at(-1)!];
    return {
      ...last,
      steadyS: last.done > middle.done ? (last.spentS - middle.spentS) / (last.done - middle.done) : 0,
    };
  };
  for (const { done } of steps) {
    const spentS = clockS() - startS;
    // The first step includes the set-up, so a pace needs two.
    if (marks.push({ done, spentS }) > 1 && (spentS > maxS || spentS < enoughS * done)) return timing();
  }
  return { done: 1, spentS: clockS() - startS, steadyS: marks.length > 0 ? timing().steadyS : 0 };
}
