/** Finds the stored results that no longer match their scenario or the models. */
import { has } from "../project.ts";
import type { Mode, Variation } from "./definition.ts";
import { hashTuning, planMeasurement, planRow } from "./question-plan.ts";
import { choiceFor, type Hashes, type Measurement, readQuestion } from "./question-summary.ts";
import { QUESTIONS, STUDIES } from "./studies.ts";
import {
  computeHashes,
  missingRecording,
  readSummary,
  SOURCES,
  type Sources,
  SUMMARY_NAMES,
  type SummaryName,
  summaryPath,
} from "./summary.ts";

export interface Stale {
  readonly name: string;
  /** What brings it up to date. */
  readonly mode: Mode;
  readonly cause: keyof Hashes | "missing";
  /** The row and protocol of a question. */
  readonly part?: string;
}

const differences = (stored: Hashes, current: Hashes) =>
  (["scenario", "resultChanges"] as const).filter((cause) => stored[cause] !== current[cause]);

function checkStudy(name: SummaryName, sources: Sources): readonly Stale[] {
  if (!has(summaryPath(name))) return [{ name, mode: "confirm", cause: "missing" }];
  const { hashes, files } = readSummary(name);
  const current = computeHashes(name, name === "claims" ? files : [STUDIES[name].file], sources);
  return differences(hashes, current).map((cause) => ({ name, mode: "confirm", cause }));
}

function checkQuestion(name: string, sources: Sources): readonly Stale[] {
  const [question, { rows }] = [QUESTIONS[name], readQuestion(name, QUESTIONS[name])];
  return Object.entries(question.rows).flatMap(([rowName, row]) => {
    const plan = planRow(question, row, sources.read(question.file));
    return plan.protocols.flatMap((protocol) => {
      const stale = (mode: Mode, cause: Stale["cause"]): Stale => ({
        name,
        mode,
        cause,
        part: `${rowName}, ${protocol}`,
      });
      const { tuning } = rows[row.settingsOf ?? rowName]?.[protocol] ?? {};
      const { confirmed, varied } = rows[rowName]?.[protocol] ?? {};
      const check = (mode: Mode, variation: Variation, stored: Measurement | undefined) => {
        const choice = choiceFor(tuning, variation);
        if (choice === undefined) return [stale("tune", "missing"), stale(mode, "missing")];
        if (stored === undefined) return [stale(mode, "missing")];
        const { hashes } = planMeasurement(plan, protocol, choice.settings, variation, sources.changes);
        return differences(stored.hashes, hashes).map((cause) => stale(mode, cause));
      };
      // The stored settings may not even load with a changed scenario.
      if (tuning !== undefined && row.settingsOf === undefined && tuning.hash !== hashTuning(plan, protocol))
        return [stale("tune", "scenario")];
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
  const stale = names.flatMap((name) =>
    name in QUESTIONS ? checkQuestion(name, sources) : checkStudy(name as SummaryName, sources),
  );
  // A contributor without the recording cannot rerun its study, and must still be able to change a model.
  return stale.filter(({ name, cause }) => cause !== "resultChanges" || !missingRecording(name, sources));
}

/** The commands that bring stale results up to date, in their order. */
export function remedies(stale: readonly Stale[]): readonly string[] {
  return Object.entries({ tune: " --tune", confirm: "", vary: " --vary" }).flatMap(([mode, flag]) => {
    const names = new Set(stale.flatMap((one) => (one.mode === mode ? one.name : [])));
    return names.size === 0 ? [] : `npm run findings -- ${[...names].join(" ")}${flag} --stale`;
  });
}
