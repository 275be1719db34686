/** Finds the stored results that no longer match their scenario or the models. */
import type { ResultChange } from "../../run/result-changes.ts";
import { has } from "../project.ts";
import { changesAffecting, partsUsedBy } from "./affected.ts";
import type { Mode, Provenance, Variation } from "./definition.ts";
import { hashTuning, planMeasurement, planRow } from "./question-plan.ts";
import { choiceFor, type Measurement, readQuestion } from "./question-summary.ts";
import { QUESTIONS, STUDIES } from "./studies.ts";
import {
  hashStudy,
  missingRecording,
  readSummary,
  SOURCES,
  type Sources,
  SUMMARY_NAMES,
  type SummaryName,
  summaryPath,
} from "./summary.ts";

type Cause =
  | { readonly cause: "missing" | "scenario" }
  | { readonly cause: "resultChanges"; readonly changes: readonly ResultChange[] };

export type Stale = Cause & {
  readonly name: string;
  /** What brings it up to date. */
  readonly mode: Mode;
  /** The row and protocol of a question. */
  readonly part?: string;
};

/**
 * Why a stored result is stale; empty if it is not.
 * @param parts the parts of the models that it uses; `undefined` if any change can affect it
 */
export function findCauses(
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
  if (!has(summaryPath(name))) return [{ name, mode: "confirm", cause: "missing" }];
  const { provenance, files } = readSummary(name);
  // The claims' trials change their scenarios in code, so any change can affect them.
  const study = name === "claims" ? undefined : STUDIES[name];
  const hash = hashStudy(name, study === undefined ? files : [study.file], sources);
  // Loading a grid is slow, and needless without later changes.
  const parts = study && provenance.changeCount < sources.changes.length ? partsUsedBy(study) : undefined;
  return findCauses(provenance, hash, parts, sources).map((cause) => ({ name, mode: "confirm", ...cause }));
}

function checkQuestion(name: string, sources: Sources): readonly Stale[] {
  const [question, { rows }] = [QUESTIONS[name], readQuestion(name, QUESTIONS[name])];
  return Object.entries(question.rows).flatMap(([rowName, row]) => {
    const plan = planRow(question, row, sources.read(question.file));
    return plan.protocols.flatMap((protocol) => {
      const stale = (mode: Mode, cause: Cause): Stale => ({ name, mode, ...cause, part: `${rowName}, ${protocol}` });
      const { tuning } = rows[row.settingsOf ?? rowName]?.[protocol] ?? {};
      const { confirmed, varied } = rows[rowName]?.[protocol] ?? {};
      const check = (mode: Mode, variation: Variation, stored: Measurement | undefined) => {
        const choice = choiceFor(tuning, variation);
        if (choice === undefined) return [stale("tune", { cause: "missing" }), stale(mode, { cause: "missing" })];
        if (stored === undefined) return [stale(mode, { cause: "missing" })];
        const { hash, parts } = planMeasurement(plan, protocol, choice.settings, variation);
        return findCauses(stored.provenance, hash, parts, sources).map((cause) => stale(mode, cause));
      };
      // The stored settings may not even load with a changed scenario.
      if (tuning !== undefined && row.settingsOf === undefined && tuning.hash !== hashTuning(plan, protocol))
        return [stale("tune", { cause: "scenario" })];
      const variations = Object.entries(row.variations ?? {}).filter(
        ([, { only }]) => only?.includes(protocol) ?? true,
      );
      return [
        ...check("confirm", {}, confirmed),
        ...variations.flatMap(([label, one]) => check("vary", one, varied?.[label])),
      ];
    });
  });
}

/** The results that are missing or stale, each with the cause. */
export function findStale(
  names: readonly string[] = [...Object.keys(QUESTIONS), ...SUMMARY_NAMES],
  sources = SOURCES,
): readonly Stale[] {
  return names.flatMap((name) =>
    name in QUESTIONS ? checkQuestion(name, sources) : checkStudy(name as SummaryName, sources),
  );
}

/** Leaves out what a contributor without the recording cannot rerun, unless its scenario has changed. */
export function keepActionable(stale: readonly Stale[], sources = SOURCES): readonly Stale[] {
  return stale.filter(({ name, cause }) => cause !== "resultChanges" || !missingRecording(name, sources));
}

/** The commands that bring stale results up to date, in their order. */
export function remedies(stale: readonly Stale[]): readonly string[] {
  return Object.entries({ tune: " --tune", confirm: "", vary: " --vary" }).flatMap(([mode, flag]) => {
    const names = new Set(stale.flatMap((one) => (one.mode === mode ? one.name : [])));
    return names.size === 0 ? [] : `npm run findings -- ${[...names].join(" ")}${flag} --stale`;
  });
}
