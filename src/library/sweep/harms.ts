/** What faults do to a protocol: its worlds without them, beside the same worlds with each. */
import type { Summary } from "../../../reports/protocols/summary.ts";
import type { CommonFault } from "../../experiment/common-faults/faults.ts";
import type { HarmedProtocol } from "../../experiment/common-faults/told.ts";
import type { Arm, Study } from "../../experiment/sweep/study.ts";
import { harmOf } from "../../verdict/harm.ts";

/** What each fault does to a protocol. @param struck has its worlds again, with each of the faults */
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

/** The arm of a protocol with the fault at this place. */
function armWith({ arms, axes }: Study, { arm }: Summary, place: number): Arm | undefined {
  const written = axes.find(({ paths }) => paths[0] === "faults")?.steps[place]?.[0];
  return arms.find(({ protocol, circumstances }) => protocol === arm.protocol && circumstances.faults === written);
}

/** What an arm came to in the worlds of another study. */
function inWorldsOf({ arm }: Summary, own: Study, { seeds }: Study): Pick<Arm, "worlds" | "fates"> {
  const places = seeds.map((seed) => own.seeds.indexOf(seed));
  return {
    worlds: places.map((place) => arm.worlds[place]),
    ...(arm.fates && { fates: places.map((place) => arm.fates![place]) }),
  };
}
