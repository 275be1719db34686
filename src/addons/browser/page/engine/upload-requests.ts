/** Handles requests about uploaded logs and meshes: the page's `resonance inspect` and `resonance advise`. */

import { parse } from "yaml";
import { count, duration } from "../../../../../models/base/number-format.ts";
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { toLogText } from "../../../../../models/data/table/sample.ts";
import { answerText } from "../../../../../reports/answer/terminal.ts";
import { bestSettingOverrides } from "../../../../features/answer/best-settings.ts";
import { adviceCsv } from "../../../../features/answer/summary-csv.ts";
import { logErrorSentences } from "../../../../input/log/log-error.ts";
import { respellText } from "../../../../loader/respell.ts";
import { rewriteYaml } from "../../../../loader/rewrite-yaml.ts";
import { ScenarioError } from "../../../../platform/node/load-scenario.ts";
import type { SweepProgress } from "../../../../study/progress.ts";
import type { ResultCache } from "../../../../study/store/memory-store.ts";
import {
  type AdviceResult,
  adviceTable,
  buildPageAdvice,
  inspectLogText,
  NothingKnownError,
  OptionError,
  openLogQuestion,
  parseAdviceInput,
  problemSentences,
  readLog,
  recommendProtocol,
  type Stage,
  tableColumns,
} from "../../../advise/page-api.ts";
import { type LogSummary, OpenQuestionsError, type TextLogInspection } from "../../../importers/api.ts";
import { pageScenario } from "../../embed/page-scenario.ts";
import { setFiles } from "../../platform/node/fs.ts";
import { Refusal } from "../../platform/refusal.ts";
import type {
  AdviceRequest,
  AdviceView,
  EngineResponse,
  LogDescription,
  UploadedLog,
  UploadRequest,
  WithoutId,
} from "../messages.ts";
import { describeAdviceSubject } from "./advice-subject.ts";
import { describeUploadedMesh } from "./describe-mesh.ts";
import { parallelExecutor } from "./executor.ts";
import { MemoryStageRunner, type RoundsOptions } from "./memory-rounds.ts";
import { toProblemMessages } from "./run-requests.ts";
import { missedAlarmScene } from "./scenes.ts";
import { suppressionScene } from "./suppression-scene.ts";
import { unpackUpload } from "./unpack.ts";

type Respond = (body: WithoutId<EngineResponse>) => void;

/**
 * Sends all responses to a request. Never throws.
 * @param end aborting it finishes advice with the results so far
 */
export async function handleUploadRequest(
  request: UploadRequest,
  onAnswer: (answer: EngineResponse) => void,
  end = new AbortController(),
): Promise<void> {
  const { id } = request;
  const respond: Respond = (body) => onAnswer({ id, ...body } as EngineResponse);
  try {
    if (request.kind === "files") respond({ kind: "files", ...listScenarioFiles(request.scenario) });
    else if (request.kind === "unpack") respond({ kind: "unpacked", ...(await unpackUpload(request.file)) });
    else if (request.kind === "inspect") respond({ kind: "inspected", ...inspect(request.log) });
    else if (request.kind === "mesh") {
      const found = describeUploadedMesh(request.mesh);
      if (found !== undefined) respond({ kind: "mesh", ...found });
    } else await advise(request, respond, end);
    respond({ kind: "done" });
  } catch (error) {
    const questions = error instanceof OpenQuestionsError && { questions: error.questions };
    respond({ kind: "refused", problems: toProblemMessages(asRefusal(error)), ...questions });
  }
}

/** Returns no files for an invalid scenario; its errors are reported when it is simulated. */
function listScenarioFiles(text: string) {
  const request = { file: "scenario.yaml", set: [], seed: undefined };
  const { scenario, missing: names } = pageScenario(text, request, () => undefined) ?? { scenario: text, missing: [] };
  if (names.length === 0) return { scenario: text, names };
  // Only the paths change: the text keeps its `sweep` and `repeat`, and gains no seed.
  const { seed: _, ...settings } = parse(scenario);
  const respelt = respellText(text);
  return { scenario: rewriteYaml(respelt, { ...parse(respelt), ...settings }), names };
}

function inspect({ name, text, hints }: UploadedLog): LogDescription {
  const { data: summary, answer, warnings: notes } = inspectLogText(toLogText(text), name, hints);
  return {
    text: answerText(answer),
    notes,
    ...("texts" in summary ? summarizeTexts(summary) : summarizeReadings(summary)),
  };
}

function summarizeReadings(log: LogSummary): Omit<LogDescription, "text" | "notes"> {
  const { rows, nodes, value, unit, metric, spanS, periodS, min, max } = log;
  const sensors = nodes.length;
  const subject = sensors > 1 ? `${count(sensors)} sensors` : (metric ?? value);
  const inUnit = unit === null ? "" : ` ${unit}`;
  const span = duration(spanS < 3600 ? spanS : Math.round(spanS / 60) * 60);
  // The column is named already if it is the subject; several columns are one sensor each.
  const column = sensors > 1 && log.node !== null ? ` The column read is “${value}”.` : "";
  return {
    gist: `${count(rows)} readings of ${subject} over ${span}, ${log.holdsValues ? "each held until the next" : `one every ${duration(periodS)}`}, from ${min} to ${max}${inUnit}.${column}`,
    quantity: metric ?? value,
    ...(sensors > 0 && { sensors }),
  };
}

function summarizeTexts({ rows, nodes }: TextLogInspection): Pick<LogDescription, "gist" | "sensors"> {
  const who = nodes > 1 ? ` of ${count(nodes)} sensors` : "";
  return { gist: `${count(rows)} messages${who}.`, ...(nodes > 1 && { sensors: nodes }) };
}

/** Results for the most recent log, so that interrupted advice can resume. */
let last: { readonly text: string; readonly cache: ResultCache } | undefined;

function cacheForLog({ text }: UploadedLog): ResultCache {
  if (last?.text !== text) last = { text, cache: new Map() };
  return last.cache;
}

/** Recommends a protocol and settings, sending progressively better answers. */
async function advise({ log, input, unit }: AdviceRequest, respond: Respond, end: AbortController): Promise<void> {
  const parsed = parseAdviceInput(input);
  // No default time limit: the user can stop it.
  if (input.time !== undefined) setTimeout(() => end.abort(), parsed.timeS * 1000);
  const source = { path: log.name, text: log.text, hints: log.hints, unit, folder: "/" };
  // The page has already shown how the log was parsed.
  const draft = readLog(source, () => {});
  const question = openLogQuestion(draft, parsed, (words) => respond({ kind: "found", words }));
  setFiles({ [log.name]: log.text });
  const runner = new MemoryStageRunner({
    executor: parallelExecutor({ [log.name]: log.text }),
    cache: cacheForLog(log),
    end: end.signal,
    onProgress: createStepReporter((words) => respond({ kind: "doing", words })),
  });
  const subject = describeAdviceSubject({ log, input }, question.drafted);
  const show = (advice: AdviceResult, about: Pick<AdviceView, "isFinal"> = {}): void =>
    respond({ kind: "advised", subject, ...toAdviceView(advice, log, runner), ...about });
  const result = await recommendProtocol(question, runner, { onFirst: show, onSoFar: show });
  show(result, { isFinal: !end.signal.aborted || isComplete(result) });
}

/** Whether the advice is complete, apart from the sensitivity analysis. */
function isComplete({ missing, onBatteries }: AdviceResult): boolean {
  return missing === undefined && onBatteries !== "unknown" && onBatteries?.missing === undefined;
}

const STAGE_TEXTS: { readonly [stage in Stage]: (done: SweepProgress) => string } = {
  look: ({ simulationsDone, simulations }) => `trying settings, simulation ${simulationsDone} of ${simulations}`,
  judge: ({ seedsDone }) => `confirming with further seeds, ${seedsDone} done so far`,
  vary: () => "running the sensitivity analysis",
  break: () => "injecting faults",
};

/** Stages repeat for other settings and without mains power, so steps are numbered to show progress. */
function createStepReporter(report: (words: string) => void): RoundsOptions["onProgress"] {
  let step = 0;
  let last = "";
  return (stage, done, isAside) => {
    const now = `${stage} ${isAside}`;
    if (now !== last) step++;
    last = now;
    report(`Step ${step}${isAside ? ", without mains-powered relays" : ""}: ${STAGE_TEXTS[stage](done)}`);
  };
}

function toAdviceView(advice: AdviceResult, log: UploadedLog, runner: MemoryStageRunner): Omit<AdviceView, "subject"> {
  // For a preview, the number of pending simulations would not describe its basis.
  const missing = advice.isUnconfirmed && advice.missing ? "it is not yet confirmed" : advice.missing;
  const pageAdvice = buildPageAdvice({ ...advice, missing });
  const { headline, sentences: notes, validation } = pageAdvice;
  const sentences = validation === undefined ? notes : [...notes, validation.text];
  const text = runner.scenarioOf(advice.isUnconfirmed ? "look" : "judge")!;
  const request = { file: "scenario.yaml", seed: advice.study.seeds[0], set: bestSettingOverrides(advice.best) };
  const { scenario, files } = pageScenario(text, request, () => log.text)!;
  const spec = { scenario, files };
  const simulated = { asked: spec, seeds: advice.study.seeds };
  const scenes = tableColumns(advice).map((summary) => missedAlarmScene(summary, advice.best, simulated));
  const silence = suppressionScene(advice, simulated);
  const csv = adviceCsv(advice.conclusion, pageAdvice);
  return { headline, sentences, table: adviceTable(advice), csv, scenes, silence, asked: spec };
}

/** Converts input errors to a `Refusal`; returns other errors unchanged. */
function asRefusal(error: unknown): unknown {
  if (error instanceof OptionError || error instanceof NothingKnownError) return new Refusal([error.message]);
  if (error instanceof ScenarioError) return new Refusal(problemSentences(error.problems));
  return error instanceof SettingError ? new Refusal(logErrorSentences(error)) : error;
}
