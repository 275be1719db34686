/** Warns where a leading protocol's worst seed collapses without its busiest relay. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare, formatTwoDigits } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import type { FaultImpactReport, ProtocolFaultImpact } from "../../run/result/fault-impact.ts";
import { isEligible } from "../../study/conclusion/index.ts";
import { armKey, type Study } from "../../study/study.ts";
import { armNames } from "../protocols/arm-names.ts";
import type { FactorGroup } from "../study/factor-groups.ts";

/** Our choice: a relay that takes over another's whole load may lose half its lifetime, which is no collapse. */
const COLLAPSED_LIFETIME_SHARE = 1 / 3;
/** Our choice. */
const COLLAPSED_PDR_SHARE = 1 / 2;

/**
 * Warns once for each site whose winner or tied leaders collapse.
 * Where the ranking is undecided, the first eligible protocol leads.
 */
export function collapseWarnings(
  sites: readonly FactorGroup[],
  broken: FaultImpactReport | undefined,
  study: Study,
): Diagnostic[] {
  const reports = broken === undefined ? [] : [broken, ...(broken.others ?? [])];
  return sites.flatMap(({ decision: { leaders, entries }, best, label }) => {
    const leading = leaders.length > 0 ? leaders : entries.slice(0, 1).filter(isEligible);
    const keys = leading.map(({ simulated }) => armKey(simulated));
    const collapsed = best.flatMap(({ arm }) => {
      const impact = reports.flatMap(({ protocols }) => protocols).find(({ id }) => id === arm.id);
      const collapses = impact && keys.includes(armKey(arm)) && describeLosses(impact).length > 0;
      // The label of a row omits the protocol where there is only one.
      return collapses ? [{ ...impact, label: armNames(study)(arm), protocol: arm.protocol }] : [];
    });
    const isCutOut = reports.some((report) => report.isCutOut && (report.factors ?? "") === label);
    return collapsed.length === 0 ? [] : warn(collapsed, label, isCutOut);
  });
}

/** Empty unless the protocol collapses. */
function describeLosses({ harms }: ProtocolFaultImpact): readonly string[] {
  const { worstLifetimeDays: lifetime, worstPdr: pdr } = harms.relay ?? {};
  return [
    lifetime &&
      lifetime.faulted < COLLAPSED_LIFETIME_SHARE * lifetime.undisturbed &&
      `lifetime falls from ${formatTwoDigits(lifetime.undisturbed)} to ${formatTwoDigits(lifetime.faulted)} days`,
    pdr &&
      pdr.faulted < COLLAPSED_PDR_SHARE * pdr.undisturbed &&
      `PDR falls from ${formatShare(pdr.undisturbed)} to ${formatShare(pdr.faulted)}`,
  ].filter((clause) => typeof clause === "string");
}

/** Quotes the first protocol's figures; the table of faults has the others'. */
function warn(
  group: readonly (ProtocolFaultImpact & { readonly protocol: string })[],
  factors: string,
  isCutOut: boolean,
): Diagnostic {
  const first = group[0];
  const { worstLifetimeDays: lifetime, worstPdr: pdr, strikes } = first.harms.relay!;
  const isAlone = group.length === 1;
  const where = factors === "" ? "" : ` with ${factors}`;
  const claim = isAlone
    ? `${first.label} leads${where}, but collapses when its`
    : `${joinList(group.map(({ label }) => label))} lead${where}, but collapse when their`;
  const scope = strikes === 1 ? "" : `in the worst of ${strikes} seeds, `;
  const losses = `${isAlone ? "its" : `${first.label}'s`} ${describeLosses(first).join(", and its ")}`;
  const caveat = isCutOut ? " This test ran on a cut-out, and the whole site may offer other paths." : "";
  const text = `${claim} busiest relay fails: ${scope}${losses}.${caveat}`;
  const values = {
    protocol: first.protocol,
    ...(!isAlone && { protocols: group.map(({ protocol }) => protocol) }),
    ...(factors !== "" && { factors }),
    ...(lifetime && { lifetimeDays: lifetime.faulted, undisturbedLifetimeDays: lifetime.undisturbed }),
    ...(pdr && { pdr: pdr.faulted, undisturbedPdr: pdr.undisturbed }),
  };
  return diagnose("winner-collapses", text, { path: "faults", values });
}
