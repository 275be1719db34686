/** Finds the stored results that no longer match their scenario or the models. */

import { changesAffecting } from "../../run/result/affected-results.ts";
import type { ResultChange } from "../../run/result/result-changes.ts";
import { has } from "../project.ts";
import type { Provenance } from "./definition.ts";
import { STUDIES } from "./studies.ts";
import { partsUsedBy } from "./study-parts.ts";
import {
  hashStudy,
  missingRecording,
  SOURCES,
  type Sources,
  SUMMARY_NAMES,
  type SummaryName,
  summaryPath,
} from "./summary.ts";

type Cause =
  | { readonly cause: "missing" | "scenario" }
  | { readonly cause: "resultChanges"; readonly changes: readonly ResultChange[] };

export type Stale = Cause & { readonly name: string };

/**
 * Why a stored result is stale; empty if it is not.
 * @param parts the parts of the models that it uses; `undefined` if any change can affect it
 */
function findCauses(
  stored: Provenance,
  scenarioHash: string,
  parts: ReadonlySet<string> | undefined,
  sources = SOURCES,
): readonly Cause[] {
  const later = sources.changes.slice(stored.changeCount);
  const changes = parts === undefined ? later : changesAffecting(later, parts);
  const causes: Cause[] = [];
  if (stored.scenario !== scenarioHash) causes.push({ cause: "scenario" });
  if (changes.length > 0) causes.push({ cause: "resultChanges", changes });
  return causes;
}

function checkStudy(name: SummaryName, sources: Sources): readonly Stale[] {
  if (!has(summaryPath(name))) return [{ name, cause: "missing" }];
  const { provenance, files } = sources.readSummary(name);
  // The claims' trials change their scenarios in code, so any change can affect them.
  const study = name === "claims" ? undefined : STUDIES[name];
  const hash = hashStudy(name, study === undefined ? files : [study.file], sources);
  // Loading a grid is slow, and needless without later changes.
  const parts = study && provenance.changeCount < sources.changes.length ? partsUsedBy(study) : undefined;
  return findCauses(provenance, hash, parts, sources).map((cause) => ({ name, ...cause }));
}

/** The results that are missing or stale, each with the cause. */
export function findStale(names: readonly string[] = SUMMARY_NAMES, sources = SOURCES): readonly Stale[] {
  return names.flatMap((name) => checkStudy(name as SummaryName, sources));
}

/** Leaves out what a contributor without the recording cannot rerun, unless its scenario has changed. */
export function keepActionable(stale: readonly Stale[], sources = SOURCES): readonly Stale[] {
  return stale.filter(({ name, cause }) => cause !== "resultChanges" || !missingRecording(name, sources));
}

/** The command that brings stale results up to date. */
export function remedy(stale: readonly Stale[]): string {
  return `npm run findings -- ${[...new Set(stale.map(({ name }) => name))].join(" ")} --stale`;
}
