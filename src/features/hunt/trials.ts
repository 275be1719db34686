/** Draws the trials of a hunt: a seed, a small network, settings from the scenario's `sweep`, and faults. */
import * as fc from "fast-check";
import { bits32, streamKey } from "../../../models/base/random.ts";
import { parametersAt } from "../../loader/sweep/cells.ts";
import { compileExclusions } from "../../loader/sweep/exclusion.ts";
import { createDice, drawFaults } from "./fault-schedule.ts";
import { MAX_NODES, type SearchSpace, type Setup, type Trial } from "./search-space.ts";

/** Our choice: mostly two to five sensing nodes, which have cycles and relays and run fast. */
const SIZES = [1, 2, 2, 3, 3, 3, 4, 4, 4, 5, 6, MAX_NODES];
/** Cells drawn until one suits the protocol. Few, so that a value that nothing accepts still shows up as refused runs. */
const CELL_ATTEMPTS = 5;

/**
 * The trials of a scenario.
 * @param turn selects the protocol, modulo their number; drawn if omitted
 * @param isDense whether they have many short faults
 */
export function trialArbitrary(space: SearchSpace, turn?: number, isDense = false): fc.Arbitrary<Trial> {
  const { axes, except } = space.sweep;
  const isExcluded = compileExclusions(axes, except);
  return fc.gen().map((generate) => {
    const dice = createDice(generate);
    const protocol = turn ?? dice.below(2 ** 20);
    const size = dice.pick(SIZES);
    let setup: Setup | undefined;
    for (let attempts = 0; setup?.site === undefined && attempts < CELL_ATTEMPTS;) {
      const steps = axes.map((axis) => dice.below(axis.steps.length));
      if (isExcluded(steps)) continue;
      setup = space.setup(parametersAt(axes, steps), protocol, size);
      attempts++;
    }
    if (setup!.site === undefined) return setup!.trial;
    const { faults: own = [], ...trial } = setup!.trial;
    // The scenario's own faults may last into the recovery phase, so half of the trials go without.
    const faults = [...(dice.oneIn(2) ? own : []), ...drawFaults(dice, setup!.site, isDense)];
    const seed = `s${dice.below(2 ** 31)}`;
    return { ...trial, seed, ...(dice.oneIn(4) && { tieShuffle: 1 }), ...(faults.length > 0 && { faults }) };
  });
}

/** Trial number `index` of a hunt, which depends on no other trial. Protocols take turns, and half of the trials are dense. */
export async function drawTrial(space: SearchSpace, seed: string, index: number): Promise<Trial> {
  const trialSeed = bits32(streamKey(seed, "faults"), index) | 0;
  const trials = trialArbitrary(space, index, trialSeed < 0);
  const [trial] = await fc.sample<Trial>(trials, { seed: trialSeed, numRuns: 1, plugins: [fc.unbiased()] });
  return trial;
}
