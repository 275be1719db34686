/** Times the beginning of a simulation by its thread's processor time, which the load of the machine hardly changes. */

import { US_PER_MIN, US_PER_S } from "../../../models/base/units.ts";
import type { JobTiming, ProbeLimits } from "../../study/job.ts";

/** A network's first minutes can cost a hundred times its later pace, so a probe covers this time. Our choice. */
const SETTLED_US = 120 * US_PER_MIN;
/** A probe that does not reach `SETTLED_US` covers this share of the run. Our choice. */
const SETTLED_SHARE = 0.2;

/** The simulated times at which a probe may end, from a millisecond to a century. One slice of a long run could take hours. */
export const PROBED_TIMES_US = Array.from({ length: 600 }, (_, step) => Math.round(1000 * 1.05 ** step));

function threadSeconds(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / US_PER_S;
}

/** Records the processor time at which a run reaches each simulated time. */
export class RunTimer {
  readonly #limits: ProbeLimits;
  readonly #spentS: () => number;
  readonly #marks: Omit<JobTiming, "steadyS">[] = [];
  #isSettled = false;
  #isCutOff = false;

  constructor(limits: ProbeLimits, clockS = threadSeconds) {
    const startS = clockS();
    this.#limits = limits;
    this.#spentS = () => clockS() - startS;
  }

  /** Records a simulated time, and returns whether the probe ends there. */
  reach(atUs: number, durationUs: number): boolean {
    const { enoughS, maxS, cutOffS } = this.#limits;
    const done = atUs / durationUs;
    const spentS = this.#spentS();
    this.#isSettled = atUs >= SETTLED_US || done >= SETTLED_SHARE;
    this.#marks.push({ done, spentS });
    this.#isCutOff = spentS > cutOffS;
    return this.#isCutOff || (this.#isSettled && spentS > maxS) || spentS < enoughS * done;
  }

  /** The timing so far. @param hasEnded whether the run ended before the probe did */
  timing(hasEnded: boolean): JobTiming {
    const last = this.#marks.at(-1);
    const middle = last && this.#marks.findLast(({ done }) => done <= last.done / 2);
    const steadyS = middle ? (last.spentS - middle.spentS) / (last.done - middle.done) : 0;
    return {
      done: last && !hasEnded ? last.done : 1,
      spentS: this.#spentS(),
      steadyS,
      ...(this.#isCutOff && !this.#isSettled && { isOfStartup: true }),
    };
  }
}
