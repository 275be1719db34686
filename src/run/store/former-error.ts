/** Up to 0.17.0, "error" without a value was the share of the readings' range. Stored results keep that meaning. */

import { splitObjective } from "../expect/parse-verdict.ts";
import { findErrorShare } from "../metrics/registry.ts";
import type { ReferenceCurve, VerdictSettings } from "../result/result.ts";
import { precedes } from "../result/result-changes.ts";

/** The fields of a run or a study that store a metric's name as it was written. The others store its path. */
interface WrittenNames {
  readonly version: string;
  readonly verdict?: VerdictSettings | undefined;
  readonly curves?: readonly ReferenceCurve[] | undefined;
}

export function withFormerError<Stored extends WrittenNames>(stored: Stored): Stored {
  const { version, verdict, curves } = stored;
  if (!precedes(version, "0.18.0")) return stored;
  return {
    ...stored,
    ...(verdict && { verdict: { ...verdict, by: upgradeObjective(verdict.by) } }),
    ...(curves && { curves: curves.map(upgradeCurve) }),
  };
}

function upgradeObjective(by: string): string {
  const { name } = splitObjective(by);
  return by.replace(name, () => findErrorShare(name) ?? name);
}

function upgradeCurve(curve: ReferenceCurve): ReferenceCurve {
  const against = curve.against && findErrorShare(curve.against);
  return against ? { ...curve, against } : curve;
}
