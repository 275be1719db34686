/**
 * Made-up sweeps with a known truth. A filter at delta d has a mean error of d / 100 and uses cost / d joules.
 * Noise is keyed by seed and kind, so a copy of a protocol has the same runs. `sweepOf` runs a grid and the runs that limits add.
 */
import * as fc from "fast-check";
import seedrandom from "seedrandom";
import { sweepAnswer } from "../../../src/features/answer/index.ts";
import { toStudyResult } from "../../../src/features/sweep/study-report.ts";
import { addRuns, freshSeeds } from "../../../src/study/conclusion/added-runs.ts";
import { concludeStudy, needsAddedRuns } from "../../../src/study/conclusion/conclusion.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { mqttMetrics } from "../../reports/sample.ts";
import { axisOf, madeStudy } from "../../support/studies.ts";

export const LIMIT = 0.04;
export const REQUIRE = [`nrmse <= ${LIMIT}`];
export const pathOf = (name) => `protocols.${name}.delta`;

/** A factor around 1, roughly normal. */
export function noise(key, size) {
  const draw = seedrandom(key);
  return 1 + size * (draw() + draw() + draw() - 1.5);
}

export function armOf({ name, kind, cost, change = () => ({}) }, delta, seeds) {
  const worlds = seeds.map((seed) => ({
    ...mqttMetrics,
    missedEvents: 0,
    nrmse: (delta / 100) * noise(`error ${seed}`, 0.1) * noise(`error ${seed} ${kind} ${delta}`, 0.01),
    energyJ: (cost / delta) * noise(`energy ${seed}`, 0.3) * noise(`energy ${seed} ${kind} ${delta}`, 0.04),
    ...change(delta, seed),
  }));
  const choices = { [pathOf(name)]: delta };
  return { id: `${name} ${delta}`, protocol: name, kind, readsTruth: false, choices, circumstances: {}, worlds };
}

export async function sweepOf(
  protocols,
  { seed = "s", require = REQUIRE, refines = true, confirmsOn = freshSeeds } = {},
) {
  const seeds = [1, 2, 3, 4, 5].map((i) => `${seed}/${i}`);
  const grid = madeStudy({
    seeds,
    axes: protocols.map(({ name, deltas }) => axisOf(pathOf(name), deltas, true)),
    arms: protocols.flatMap((one) => one.deltas.map((delta) => armOf(one, delta, seeds))),
    verdict: { by: "energy", require },
  });
  if (!needsAddedRuns(grid)) return grid;
  const added = { choosingSeeds: seeds.length, refined: [], retried: [], seeds: confirmsOn(seeds), confirmed: [] };
  const simulate = (cells, on) =>
    cells.map(({ protocol, parameters }) =>
      armOf(
        protocols.find(({ name }) => name === protocol),
        parameters[pathOf(protocol)],
        on,
      ),
    );
  await addRuns(grid, seeds.length, {
    isAllowed: () => refines,
    async refine(cells) {
      added.refined.push(...simulate(cells, seeds));
      return { ...grid, added };
    },
    async retry(cells, on) {
      added.retried.push({ seeds: on, arms: simulate(cells, on) });
      return { ...grid, added };
    },
    confirm: async (cells) => added.confirmed.push(...simulate(cells, added.seeds)),
  });
  return { ...grid, added };
}

const tenths = (min, max) => fc.integer({ min: 10 * min, max: 10 * max }).map((value) => value / 10);
export const anyGrid = fc.uniqueArray(tenths(1, 9), { minLength: 2, maxLength: 4 });
/** A grid with a value on each side of the limit. */
export const bracket = fc.tuple(tenths(1, 3), tenths(5, 12));
export const protocol = (kind, deltas, name = kind) =>
  fc.record({ deltas, cost: tenths(9, 12) }).map((one) => ({ name, kind, ...one }));
export const rivals = (deltas) => fc.tuple(protocol("mqtt-deadband", deltas), protocol("resonance", deltas));
export const NAMES = ["mqtt-deadband", "resonance"];
export const anyOptions = fc.record({ seed: fc.nat().map(String), require: fc.constantFrom([], REQUIRE) });

export function resultOf(study) {
  const decision = concludeStudy(study);
  const view = buildStudyView(study, decision);
  return toStudyResult({ decision, view, answer: sweepAnswer(study, decision, view) }, study);
}
