/** Converts the errors of shortened runs to the ranges of full ones, and caches those ranges. */

import { buildWorld } from "../../run/setup/world.ts";
import { splitByNetwork } from "../../scenario/network-overrides.ts";
import { variedPaths } from "../../scenario/sweep/axis.ts";
import { measureRanges, withRanges } from "../../study/search/error-range.ts";
import { type Arm, omitPaths, type Parameters, parametersKey } from "../../study/study.ts";
import type { StudyPlan } from "./study-plan.ts";

export class ReadingRanges {
  readonly #plan: StudyPlan;
  /** The ranges of the readings, by seed and parameters. */
  readonly #ranges = new Map<string, readonly number[]>();

  constructor(plan: StudyPlan) {
    this.#plan = plan;
  }

  /** Divides the errors of runs with the parameters `own` by the ranges that the same seeds have with the `wanted` ones. */
  convert(arm: Arm, seeds: readonly string[], own: Parameters, wanted: Parameters): Arm {
    const worlds = arm.worlds.map(
      (run, at) => run && withRanges(run, this.#measure(own, seeds[at]), this.#measure(wanted, seeds[at])),
    );
    return { ...arm, worlds };
  }

  #measure(parameters: Parameters, seed: string): readonly number[] {
    // Neither a protocol nor the channel changes the readings. Swept values stay, since `except` may need them.
    const isSwept = (path: string) => variedPaths(this.#plan.varied.axes).includes(path);
    const site = omitPaths(
      parameters,
      Object.keys(parameters).filter((path) => /^(protocols|channel)\./u.test(path) && !isSwept(path)),
    );
    const key = `${seed} ${parametersKey(site)}`;
    if (!this.#ranges.has(key)) {
      const { scenario, text } = this.#plan.open(site);
      const [network] = splitByNetwork(scenario);
      const settings = { ...network.settings, seed, outOfRange: "simulate" as const };
      this.#ranges.set(key, measureRanges(buildWorld({ ...network, settings }, text)));
    }
    return this.#ranges.get(key)!;
  }
}
