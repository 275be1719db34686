/** `resonance init`: drafts a scenario for a log file or for labelled recordings, and checks that it loads. */

import { existsSync } from "node:fs";
import { dirname, join, parse, resolve } from "node:path";
import { diagnosticLines } from "../../../../models/base/diagnostics/diagnostic.ts";
import { count } from "../../../../models/base/number-format.ts";
import { MAX_NEURAL_TEXTS } from "../../../../models/encoder/text-kinds.ts";
import { printable } from "../../../../reports/terminal-text.ts";
import { canTrainOn } from "../../../features/train/index.ts";
import { LogError } from "../../../input/log/log-error.ts";
import { parseScenario } from "../../../loader/load.ts";
import { openLog } from "../../../platform/node/open-log.ts";
import { inputReader } from "../../../platform/node/scenario-file.ts";
import { InputError } from "../../../run/input-error.ts";
import { formatProblem } from "../../../scenario/problem.ts";
import { OpenQuestionsError, type RecordingHints } from "../../importers/api.ts";
import { OptionError } from "../logs/advice-options.ts";
import { type DraftOptions, draftScenario } from "./draft-scenario.ts";
import { inspectTracks } from "./inspect-tracks.ts";
import { openRecordings, summariseRecordings, summariseSplit, windowsOn } from "./open-recordings.ts";
import { sampleMessageFrames, suggestRunLength } from "./signal-settings.ts";
import { NO_SAMPLES_NOTE, renderSignalStudy } from "./signal-template.ts";
import { distilledFlags, draftTextComparison, MINILM_FLAGS } from "./text-comparison.ts";
import { formatYamlString } from "./yaml-text.ts";

const UNNAMED_FILE = "scenario.yaml";
const TOO_MANY_TEXTS_NOTE = `Note: MiniLM takes at most ${count(MAX_NEURAL_TEXTS)} different texts. To try it, draft a part of the log.`;

/** What `resonance init --json` prints. */
export interface DraftResult {
  /** The scenario as YAML. */
  readonly scenario: string;
  /** Its path; `null` if it is not meant for a file. */
  readonly file: string | null;
  /** How the log was parsed, then any warnings. */
  readonly notes: readonly string[];
  /** For a log of messages: the flags with which `sweep` runs it with MiniLM; `null` if it has too many texts for that. */
  readonly minilmFlags?: readonly string[] | null;
  /** Present if a message may wait for MiniLM longer than the drafted grace, so that those flags lengthen it. */
  readonly minilmWarning?: string;
  /** The flags with which `sweep` distils an encoder from the log and runs it; present if the log has enough texts. */
  readonly distilledFlags?: readonly string[];
}

const formatLatenessWarning = (graceS: number): string =>
  `Warning: On this board, a message might wait for MiniLM longer than the drafted grace. That command allows ${graceS} s, so that its misses are the filter's; its latency shows the wait.`;

/**
 * Drafts a scenario whose paths are relative to `out`, or else to the working directory. Writes nothing.
 * @throws {SettingError | OptionError} if the log cannot be replayed
 */
export function draftForLog(log: string, out: string | undefined, options: Omit<DraftOptions, "folder">): DraftResult {
  const folder = folderOf(out);
  const draft = unlessTracks(log, () =>
    draftScenario(log, openLog(log), { ...options, folder, comparesFilters: true }),
  );
  const { text, sentences, texts = [], minilmRunS, minilmGraceS } = draft;
  if (draft.isTextLog) {
    const scenario = text + draftTextComparison(text, out ?? UNNAMED_FILE);
    checkDraft(scenario, out);
    const outFlags = (encoder: string) => ["--out", `out/sweep-${parse(out ?? UNNAMED_FILE).name}-${encoder}`];
    const distilled = canTrainOn(texts) && { distilledFlags: [...distilledFlags(log), ...outFlags("distilled")] };
    if (texts.length > MAX_NEURAL_TEXTS)
      return {
        scenario,
        file: out ?? null,
        notes: [...sentences, TOO_MANY_TEXTS_NOTE],
        minilmFlags: null,
        ...distilled,
      };
    const longerRun = minilmRunS === undefined ? [] : ["--set", `duration=${minilmRunS}s`];
    const longerGrace = minilmGraceS === undefined ? [] : ["--set", `audience.grace=${minilmGraceS}s`];
    const minilmFlags = [...MINILM_FLAGS, ...longerRun, ...longerGrace, ...outFlags("minilm")];
    const lateness = minilmGraceS === undefined ? {} : { minilmWarning: formatLatenessWarning(minilmGraceS) };
    return { scenario, file: out ?? null, notes: sentences, minilmFlags, ...lateness, ...distilled };
  }
  checkDraft(text, out);
  return { scenario: text, file: out ?? null, notes: sentences };
}

/**
 * Like {@link draftForLog}, for labelled recordings; `undefined` if the source is a log of single readings.
 * @throws {SettingError | InputError} if they are unreadable or ambiguous
 */
export function draftForRecordings(
  sources: readonly string[],
  out: string | undefined,
  hints: RecordingHints,
): DraftResult | undefined {
  const opened = openRecordings(sources, hints, folderOf(out));
  if (opened === undefined) return undefined;
  const summary = summariseRecordings(opened);
  const length = suggestRunLength(windowsOn("heldOut", opened), opened.window.periodS);
  const sampleFrames = sampleMessageFrames(opened.window, opened.sensor.channels.length);
  const scenario = renderSignalStudy({
    name: opened.name,
    summary,
    sensor: opened.yaml,
    model: newModelName(out),
    sampleFrames,
    ...length,
  });
  checkDraft(scenario, out);
  const warnings = diagnosticLines(opened.diagnostics).map((line) => `Note: ${line}`);
  if (sampleFrames === undefined) warnings.push(`Note: ${NO_SAMPLES_NOTE}`);
  return {
    scenario,
    file: out ?? null,
    notes: [summary, ...opened.notes, summariseSplit(opened), ...warnings].map(printable),
  };
}

/** Names a file of tracks that is no log, and the setting that takes it. */
function unlessTracks<Draft>(file: string, draft: () => Draft): Draft {
  try {
    return draft();
  } catch (error) {
    if (!(error instanceof LogError) || error instanceof OpenQuestionsError || !inspectTracks(file, false)) throw error;
    throw new InputError(
      `${printable(file)} contains no readings: it holds the tracks of moving nodes.`,
      `Name it in a scenario: nodes: { mobility: { kind: file, path: ${formatYamlString(file)} } }`,
    );
  }
}

const folderOf = (out: string | undefined): string => (out === undefined ? process.cwd() : dirname(resolve(out)));

/** An existing model may belong to other recordings, and a sweep does not replace it. */
function newModelName(out: string | undefined): string {
  const stem = `${parse(out ?? "study").name}-model`;
  let name = `${stem}.json`;
  for (let number = 2; existsSync(join(folderOf(out), name)); number++) name = `${stem}-${number}.json`;
  return name;
}

function checkDraft(text: string, out: string | undefined): void {
  const loaded = parseScenario(text, { file: out ?? UNNAMED_FILE, read: inputReader() });
  if (!loaded.ok)
    throw new OptionError(["No scenario could be generated:", ...loaded.problems.map(formatProblem)].join("\n"));
}
