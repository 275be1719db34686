/** Public API implementation of advice on a log. */
import { join } from "node:path";
import { DATE_ORDERS, type LogHints } from "../../input/log/log-hints.ts";
import { ScenarioError } from "../../platform/node/load-scenario.ts";
import type { SweepProgress } from "../../study/progress.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import type { StudyAdvice } from "../../views/study/advice.ts";
import { readMeshFile } from "../mesh/mesh-summary.ts";
import { buildStudyReport } from "../sweep/study-report.ts";
import { writePageOrWarn } from "../sweep/write-page.ts";
import { saveAdvice } from "./advice-file.ts";
import { type AdviceInput, parseAdviceInput, problemSentences, SaidError } from "./advice-options.ts";
import { compareForLog, type LogComparison, readLog, recommendForLog } from "./log-answer.ts";
import { reconcileWithLog } from "./log-draft.ts";
import type { Stage } from "./stages.ts";

/** Progress of an advice run. */
export interface AdviseProgress extends SweepProgress {
  /** Search, confirmation, sensitivity analysis or faults. Stages can repeat. */
  readonly stage: Stage;
}

/** The options of `resonance advise` for logs, with the same names and syntax. */
export interface AdviseOptions<Radio extends string = string>
  extends Omit<AdviceInput, "radio">,
    Pick<LogHints, "timestamp" | "value" | "event" | "timezone" | "decimal"> {
  /** "wifi", "lora", "ble" or "ieee802154"; "any" compares all radios. */
  readonly radio?: Radio | undefined;
  /** Column with the node names. */
  readonly node?: string | undefined;
  /** The quantity to read, if one column holds several. */
  readonly metric?: string | undefined;
  /** Whether 03/04 is in April ("dmy") or in March ("mdy"). */
  readonly dateOrder?: keyof typeof DATE_ORDERS | undefined;
  /** The unit of the readings: "°C". */
  readonly unit?: string | undefined;
  /** Folder for scenario, results and page; advice stored there is resumed. By default nothing is saved. */
  readonly out?: string | undefined;
  /** Whether to include the log with the page. */
  readonly withLog?: boolean | undefined;
  /** Called after each simulation. */
  readonly onProgress?: ((progress: AdviseProgress) => void) | undefined;
  /** Called with each status message of the command, such as how the log was parsed or a preliminary answer. */
  readonly onNote?: ((sentence: string) => void) | undefined;
  /** Stops the workers. Finished runs stay in `out`, and the same call resumes from them. To get an answer by a deadline, use `time`. */
  readonly signal?: AbortSignal | undefined;
}

type ComparisonJson = LogComparison["document"];

/** All radios compared on one log, best first. */
export interface RadioComparison extends Omit<ComparisonJson, "radios"> {
  readonly radios: readonly (Omit<ComparisonJson["radios"][number], "scenario"> & {
    /** Its file in `out`; `null` if nothing was saved. */
    readonly scenario: string | null;
  })[];
}

interface AdviseCall {
  readonly options: AdviseOptions;
  readonly folder: string;
  /** `performance.now()` at the call, so that reading the log counts towards the time limit. */
  readonly startMs: number;
}

/**
 * Reads a log and recommends a protocol or compares radios.
 * @throws {SaidError | SettingError | SweepStoreError | NothingKnownError}
 */
export async function adviseOnLog(
  log: string,
  { options, folder, startMs }: AdviseCall,
): Promise<StudyAdvice | RadioComparison> {
  const { out, withLog, signal, unit, nodes, dateOrder, onProgress, onNote: tell = () => {} } = options;
  const said = parseAdviceInput(options);
  const mesh = readMeshFile(log);
  if (mesh !== undefined)
    throw new SaidError(
      `${log} holds no readings: it is ${mesh.kind}. The command resonance advise answers for meshes.`,
    );
  const asked = { log, folder, unit, nodes, wishes: { ...options, dateOrder: dateOrder && DATE_ORDERS[dateOrder] } };
  const question = reconcileWithLog(said, readLog(asked, tell), () => readLog(asked, tell, "all"), tell);
  const runs = {
    ...{ folder, signal, tell, timeS: said.timeS - (performance.now() - startMs) / 1000 },
    ...(onProgress && { onProgress: (stage, progress) => onProgress({ stage, ...progress }) }),
  } satisfies Parameters<typeof recommendForLog>[1];
  try {
    if (said.isAnyRadio) {
      const { document } = await compareForLog(question, runs);
      signal?.throwIfAborted();
      if (out !== undefined) return document;
      return { ...document, radios: document.radios.map((radio) => ({ ...radio, scenario: null })) };
    }
    const { advised, advice } = await recommendForLog(question, runs);
    signal?.throwIfAborted();
    if (out !== undefined) {
      saveAdvice(folder, advice);
      const logsOf = withLog ? join(folder, SCENARIO_FILE) : undefined;
      await writePageOrWarn(folder, buildStudyReport(folder, advised.study).view, { logsOf }, tell);
    }
    return advice;
  } catch (error) {
    // The user has not seen the generated scenario, so refer to options.
    throw error instanceof ScenarioError ? new SaidError(problemSentences(error.problems).join("\n")) : error;
  }
}
