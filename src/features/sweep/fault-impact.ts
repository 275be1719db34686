/** Compares a protocol's runs with and without each injected fault, on the same seeds. */

import type { CommonFault } from "../../run/common-faults/common-faults.ts";
import type { ProtocolFaultImpact } from "../../run/common-faults/fault-impact.ts";
import { measureFaultImpact } from "../../study/conclusion/fault-impact.ts";
import type { Arm, Study } from "../../study/study.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";

/**
 * Computes the impact of each fault on a protocol.
 * @param faulted the study repeated with each fault
 */
export function computeFaultImpacts(
  one: ArmSummary,
  faults: readonly CommonFault[],
  study: Study,
  faulted: Study,
): ProtocolFaultImpact["harms"] {
  const baseline = restrictToSeeds(one, study, faulted);
  const harms = faults.flatMap(({ name, strikes }, index) => {
    const arm = findFaultedArm(faulted, one, index);
    const harm =
      arm && measureFaultImpact(arm, baseline, { strikes, durationS: study.durationS - (study.warmupS ?? 0) });
    return harm === undefined ? [] : [[name, harm]];
  });
  return Object.fromEntries(harms);
}

function findFaultedArm({ arms, axes }: Study, { arm }: ArmSummary, index: number): Arm | undefined {
  const written = axes.find(({ paths }) => paths[0] === "faults")?.steps[index]?.[0];
  return arms.find(({ protocol, circumstances }) => protocol === arm.protocol && circumstances.faults === written);
}

/** An arm's results for the seeds of another study. */
function restrictToSeeds({ arm }: ArmSummary, own: Study, { seeds }: Study): Pick<Arm, "worlds" | "fates"> {
  const indices = seeds.map((seed) => own.seeds.indexOf(seed));
  return {
    worlds: indices.map((index) => arm.worlds[index]),
    ...(arm.fates && { fates: indices.map((index) => arm.fates![index]) }),
  };
}
