/** Arms and studies with made-up figures, for the tests of the comparison. */
import { compareStudy } from "../../../src/study/comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { compareSides } from "../../../src/study/versus/versus.ts";
import { studyOf } from "../conclusion/made-study.ts";

/** An arm whose figures are constants, or functions of the seed. */
export function arm(protocol, figures = {}, more = {}) {
  const world = (seed) => {
    const read = Object.entries(figures).map(([key, one]) => [key, typeof one === "function" ? one(seed) : one]);
    const { days = 100, pdr = 1, atShelfLife = false, ...rest } = Object.fromEntries(read);
    return {
      lifeDays: { firstDead: days, tenthDead: days, median: days, projected: true, atShelfLife },
      ...{
        deliveryRatio: pdr,
        settledDeliveryRatio: pdr,
        nrmse: 0.02,
        updates: rest.transmissions ?? 100,
        bytesOnAir: 1000,
        meanCurrentA: 1,
      },
      ...rest,
    };
  };
  return { protocol, energyJ: 1, world, ...more };
}

/** A study of four seeds without a question. */
export function studyWith(arms, parts) {
  const { verdict: _, ...made } = studyOf(arms, 4);
  return {
    ...made,
    arms: made.arms.map((one, i) => ({ ...one, filter: arms[i].filter, fates: arms[i].fates })),
    ...parts,
  };
}

export function compare(arms, parts = {}) {
  const study = studyWith(arms, parts);
  return compareSides(concludeStudy(study), compareStudy(study));
}

/** A side of a comparison, whose arm has its four runs. */
export const sideWith = (figures = {}, protocol = "resonance", more = {}) => ({
  arm: studyWith([arm(protocol, figures, more)]).arms[0],
});

/** A figure that takes one of two values in turn over the seeds. */
export const alternating = (even, odd) => (seed) => (seed % 2 ? odd : even);
