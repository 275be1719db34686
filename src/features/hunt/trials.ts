/** Draws the trials of a hunt: a seed, a small network, settings from the scenario's `sweep`, and faults. */
import fc from "fast-check";
import { bits32, streamKey } from "../../../models/base/random.ts";
import { compileExclusions, parametersAt } from "../../scenario/sweep/cells.ts";
import { oneIn, scheduleArbitrary } from "./fault-schedule.ts";
import { MAX_NODES, type SearchSpace, type Setup, type Trial } from "./search-space.ts";

/** Our choice: mostly three to five nodes, which have cycles and relays and run fast. */
const SIZES = [1, 2, 3, 3, 4, 4, 4, 5, 5, 6, 7, MAX_NODES];
/** Cells drawn until one suits the protocol. Few, so that a value that nothing accepts still shows up as refused runs. */
const CELL_ATTEMPTS = 5;

/**
 * The trials of a scenario.
 * @param turn selects the protocol, modulo their number; drawn if omitted
 */
export function trialArbitrary(space: SearchSpace, turn?: number): fc.Arbitrary<Trial> {
  const { axes, except } = space.sweep;
  const isExcluded = compileExclusions(axes, except);
  const cell = fc
    .tuple(...axes.map(({ steps }) => fc.nat(steps.length - 1)))
    .filter((steps) => !isExcluded(steps))
    .map((steps) => parametersAt(axes, steps));
  const cells = fc.array(cell, { minLength: CELL_ATTEMPTS, maxLength: CELL_ATTEMPTS });
  const protocol = turn === undefined ? fc.nat() : fc.constant(turn);
  return fc.tuple(cells, protocol, fc.constantFrom(...SIZES)).chain(([drawn, index, size]) => {
    const setups = drawn.values().map((parameters) => space.setup(parameters, index, size));
    return completeTrial(setups.find(({ site }) => site !== undefined) ?? space.setup(drawn[0], index, size));
  });
}

/** Adds the seed and the faults. The scenario's own faults, which may last into the recovery phase, are in half of the trials. */
function completeTrial({ trial: { faults: own = [], ...trial }, site }: Setup): fc.Arbitrary<Trial> {
  // Without a site the trial will be refused, and its own faults may be the reason.
  if (site === undefined) return fc.constant({ ...trial, faults: own });
  return fc.tuple(fc.nat(), oneIn(4), oneIn(2), scheduleArbitrary(site)).map(([seed, shuffles, hasOwn, drawn]) => {
    const faults = [...(hasOwn ? own : []), ...drawn];
    return { ...trial, seed: `s${seed}`, ...(shuffles && { tieShuffle: 1 }), ...(faults.length > 0 && { faults }) };
  });
}

/** Trial number `index` of a hunt, which depends on no other trial. Protocols take turns. */
export function drawTrial(space: SearchSpace, seed: string, index: number): Trial {
  const options = { seed: bits32(streamKey(seed, "faults"), index) | 0, numRuns: 1, unbiased: true };
  return fc.sample(trialArbitrary(space, index), options)[0];
}
