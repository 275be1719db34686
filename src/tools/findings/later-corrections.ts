/** The text on the versions that measured the findings, and on the corrections since. */
import { changeText } from "../../run/result/result-changes.ts";
import { listAll, table } from "./format.ts";
import type { Stale } from "./staleness.ts";
import { type Results, SOURCES } from "./summary.ts";

const listNames = (names: readonly string[]): string => listAll(names.map((name) => `\`${name}\``));

/** Names the version that measured most studies, and then the exceptions. */
export function describeVersions(versions: Results["versions"]): string {
  const studiesByVersion = Map.groupBy(Object.keys(versions), (name) => versions[name]);
  const [[usual], ...others] = [...studiesByVersion].sort(([, studies], [, other]) => other.length - studies.length);
  const exceptions = others.map(([version, names]) => `${listNames(names)} (${version})`);
  return `The results were measured with resonance-sim ${usual}${others.length > 0 ? `, except for ${listAll(exceptions)}` : ""}.`;
}

/** The corrections that can affect a stored result, each with its studies; `undefined` if there are none. */
export function renderLaterCorrections(stale: readonly Stale[], changes = SOURCES.changes): string | undefined {
  const rows = changes.flatMap((change) => {
    const affected = stale.filter((study) => study.cause === "resultChanges" && study.changes.includes(change));
    const names = [...new Set(affected.map(({ name }) => name))];
    return names.length === 0 ? [] : [[changeText(change), listNames(names)]];
  });
  if (rows.length === 0) return undefined;
  const revised = [...new Set(stale.flatMap(({ name, cause }) => (cause === "scenario" ? name : [])))];
  if (revised.length > 0)
    rows.push([
      "The scenario or its input files were revised. To repeat a study, use the version that measured it.",
      listNames(revised),
    ]);
  return `## Later corrections

These models were corrected after the studies beside them were measured. The effect on their results is not known.

${table(["Correction", "Can affect"], rows)}`;
}
