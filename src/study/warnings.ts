/** Warnings that depend on all results of a study. */

import { idleListeningWarnings } from "../run/metrics/idle-listening-warning.ts";
import { groupByFactors } from "./conclusion/factor-groups.ts";
import { completedRuns } from "./conclusion/quartiles.ts";
import type { RunMetadata } from "./job.ts";
import type { Study } from "./study.ts";

/** Merges a study's repeated warnings, and adds those about unused settings and idle listening. */
export function withStudyWarnings({
  settingWarnings = [],
  ...study
}: Study & { readonly settingWarnings?: readonly string[] }): Study {
  const results = groupByFactors(study.arms).map((arms) => arms.flatMap(completedRuns));
  const idle = idleListeningWarnings(
    results.filter(({ length }) => length > 0),
    study.radio,
  );
  return { ...study, warnings: [...settingWarnings, ...mergeWarnings(study), ...idle] };
}

/** Returns the first World's metadata. Its warnings gain one example of each diagnosis that only other Worlds have. */
export function mergeMetadata(first: RunMetadata, others: Iterable<RunMetadata>): RunMetadata {
  const seen = new Set(first.diagnoses?.map(({ protocol, kind }) => `${kind} ${protocol}`));
  const warnings = [...first.warnings];
  for (const { diagnoses = [] } of others)
    for (const { protocol, kind, text } of diagnoses) {
      if (!seen.has(`${kind} ${protocol}`)) warnings.push(`${protocol}: with some of the swept values, ${text}`);
      seen.add(`${kind} ${protocol}`);
    }
  return { ...first, warnings };
}

/** A job numbers the settings of a protocol ("gossip-2"). Restores the scenario's names, and states each warning once for all. */
function mergeWarnings({ warnings, arms }: Study): readonly string[] {
  const protocols = new Set(arms.map(({ protocol }) => protocol));
  const split = warnings.map((warning) => {
    const [first] = warning.split(/[: ]/, 1);
    const name = [first, first.replace(/-\d+$/, "")].find((one) => protocols.has(one));
    const rest = warning.slice(first.length);
    return name !== undefined && rest.startsWith(":") ? { name, rest } : { name: "", rest: (name ?? first) + rest };
  });
  return [...Map.groupBy(split, ({ rest }) => rest)].map(
    ([rest, group]) => [...new Set(group.map(({ name }) => name))].join(", ") + rest,
  );
}
