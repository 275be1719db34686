/** Warnings that depend on all results of a study. */

import { idleListeningWarnings } from "../run/metrics/idle-listening-warning.ts";
import { groupByFactors } from "./conclusion/factor-groups.ts";
import { completedRuns } from "./conclusion/quartiles.ts";
import type { RunMetadata } from "./job.ts";
import { type Arm, parametersOf, type Study } from "./study.ts";

type Diagnoses = NonNullable<RunMetadata["diagnoses"]>;

/** Merges a study's repeated warnings, and adds those about diagnoses, unused settings and idle listening. */
export function withStudyWarnings({
  settingWarnings = [],
  diagnoses = [],
  ...study
}: Study & { readonly settingWarnings?: readonly string[]; readonly diagnoses?: Diagnoses }): Study {
  const results = groupByFactors(study.arms).map((arms) => arms.flatMap(completedRuns));
  const withResults = results.filter(({ length }) => length > 0);
  const idle = idleListeningWarnings(withResults, study.radio);
  const merged = mergeWarnings({ ...study, warnings: [...describeDiagnoses(diagnoses, study), ...study.warnings] });
  return { ...study, warnings: [...merged, ...settingWarnings, ...idle] };
}

/** Returns the first World's metadata, with the diagnoses of all Worlds. These are taken out of its warnings. */
export function mergeMetadata(first: RunMetadata, others: Iterable<RunMetadata>): RunMetadata {
  const all = [first, ...others].flatMap(({ diagnoses = [] }) => diagnoses);
  if (all.length === 0) return first;
  return {
    ...first,
    warnings: first.warnings.filter((one) => !first.diagnoses?.some(({ text }) => one.endsWith(`: ${text}`))),
    diagnoses: [...new Map(all.map((one) => [`${one.arm} ${one.text}`, one])).values()],
  };
}

/** One warning per protocol and kind. Unless it holds for all of the protocol's rows, it names the swept values of the first. */
function describeDiagnoses(diagnoses: Diagnoses, { arms, flip }: Study): string[] {
  const byId = new Map(arms.map((arm) => [arm.id, arm]));
  return [...Map.groupBy(diagnoses, ({ protocol, kind }) => `${kind} ${protocol}`).values()].flatMap((group) => {
    const own = group.filter(({ arm }) => byId.has(arm));
    const { protocol, kind, text, arm } = own[0] ?? group[0];
    if (own.length === 0) return [`${protocol}: with some of the ${flip ? "varied" : "swept"} values, ${text}`];
    const affected = new Set(own.map((one) => one.arm)).size;
    const rows = arms.filter((one) => one.protocol === protocol).length;
    // The set-up has warned of nodes that are always out of range.
    if (affected >= rows && kind === "out-of-range") return [];
    if (affected >= rows && (rows <= 1 || own.every((one) => one.text === text))) return [`${protocol}: ${text}`];
    const others = affected === 1 ? "" : ` (similarly in ${affected - 1} more of its ${rows} rows)`;
    return [`${protocol}: with ${describeValues(byId.get(arm)!)}${others}, ${text}`];
  });
}

function describeValues(arm: Arm): string {
  return Object.entries(parametersOf(arm))
    .map(([path, value]) => {
      const text = typeof value === "string" ? value : JSON.stringify(value);
      return `${path.replace(`protocols.${arm.protocol}.`, "")}=${text}`;
    })
    .join(" and ");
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
