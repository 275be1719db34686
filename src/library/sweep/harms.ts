/** Compares a protocol's runs with and without each injected fault, on the same seeds. */
import type { Summary } from "../../../reports/protocols/summary.ts";
import type { CommonFault } from "../../experiment/common-faults/faults.ts";
import type { HarmedProtocol } from "../../experiment/common-faults/told.ts";
import type { Arm, Study } from "../../experiment/sweep/study.ts";
import { harmOf } from "../../verdict/harm.ts";

/**
 * Computes the impact of each fault on a protocol.
 * @param faulted the study repeated with each fault
 */
export function harmsTo(
  one: Summary,
  faults: readonly CommonFault[],
  study: Study,
  struck: Study,
): HarmedProtocol["harms"] {
  const usual = inWorldsOf(one, study, struck);
  const harms = faults.flatMap(({ name, strikes }, place) => {
    const arm = armWith(struck, one, place);
    const harm = arm && harmOf(arm, usual, { strikes, durationS: study.durationS - (study.warmupS ?? 0) });
    return harm === undefined ? [] : [[name, harm]];
  });
  return Object.fromEntries(harms);
}

function armWith({ arms, axes }: Study, { arm }: Summary, place: number): Arm | undefined {
  const written = axes.find(({ paths }) => paths[0] === "faults")?.steps[place]?.[0];
  return arms.find(({ protocol, circumstances }) => protocol === arm.protocol && circumstances.faults === written);
}

/** An arm's results for the seeds of another study. */
function inWorldsOf({ arm }: Summary, own: Study, { seeds }: Study): Pick<Arm, "worlds" | "fates"> {
  const places = seeds.map((seed) => own.seeds.indexOf(seed));
  return {
    worlds: places.map((place) => arm.worlds[place]),
    ...(arm.fates && { fates: places.map((place) => arm.fates![place]) }),
  };
}
