import type { Parameters } from "../../scenario/sweep/axis.ts";
import { formatAssignment } from "../../scenario/sweep/format-value.ts";
import { findTuning } from "../../scenario/tune/tuning.ts";
import { ownerOf, ownSettings, parametersOf } from "../../study/study.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";

type Row = Pick<ArmSummary, "arm">;

/**
 * Returns `--set` overrides that give each protocol its best setting. For shared settings the overall best wins.
 * @param best best first
 */
export function bestSettingOverrides(best: readonly Row[]): readonly string[] {
  const chosen = best.toReversed().map(({ arm }) => parametersOf(arm));
  // An arm also has the settings of other protocols that `together` ties to its own.
  const own = best
    .toReversed()
    .flatMap(({ arm }) => Object.entries(arm.choices).filter(([path]) => ownerOf(path) === arm.protocol));
  const settings: Parameters = Object.assign({}, ...chosen, Object.fromEntries(own));
  const outerFirst = Object.keys(settings).toSorted((a, b) => a.length - b.length);
  return outerFirst.map((path) => formatAssignment(path, settings[path]!));
}

/** The further overrides for protocols whose best radio or RPL settings differ from those of the overall best. */
function ownNetworkOverrides([first, ...others]: readonly Row[]): readonly string[] {
  return others.flatMap(({ arm }) =>
    Object.entries(arm.protocol === first.arm.protocol ? {} : ownSettings(arm))
      .filter(([path, value]) => findTuning(path.split(".")) !== undefined && value !== first.arm.choices[path])
      .map(([path, value]) => formatAssignment(`protocols.${arm.protocol}.${path}`, value)),
  );
}

/** The overrides that repeat a sweep's runs of these settings. */
export function chosenRunOverrides(best: readonly Row[]): readonly string[] {
  return [...bestSettingOverrides(best), ...ownNetworkOverrides(best)];
}
