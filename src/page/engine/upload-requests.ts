/** Handles requests about uploaded logs and meshes: the page's `resonance inspect` and `resonance advise`. */

import { SettingError } from "../../../models/base/setting-error.ts";
import { toLogText } from "../../../models/data/table/sample.ts";
import { count, duration } from "../../../reports/number-format.ts";
import { parseAdviceInput, problemSentences, SaidError } from "../../features/advise/advice-options.ts";
import { listAssumptions } from "../../features/advise/assumptions.ts";
import { NothingKnownError } from "../../features/advise/evaluation.ts";
import { parseDraft, reconcileWithLog } from "../../features/advise/log-draft.ts";
import { type AdviceResult, computeAdvice } from "../../features/advise/pipeline.ts";
import { tableColumns } from "../../features/advise/recommendation.ts";
import { buildPageAdvice } from "../../features/advise/recommendation-text.ts";
import type { Stage } from "../../features/advise/stages.ts";
import { adviceTable } from "../../features/advise/terminal-text.ts";
import { draftScenario } from "../../features/draft/draft-scenario.ts";
import { formatLogInspection, inspectLogText } from "../../features/draft/inspect-log.ts";
import type { LogSummary } from "../../features/draft/log-summary.ts";
import { formatTextLogInspection, type TextLogInspection } from "../../features/draft/text-log-summary.ts";
import { pageScenario } from "../../features/page/page-scenario.ts";
import { bestSettingOverrides } from "../../features/sweep/best-settings.ts";
import { setFiles } from "../../platform/browser/node/fs.ts";
import { Refusal } from "../../platform/browser/refusal.ts";
import { ScenarioError } from "../../platform/node/load-scenario.ts";
import type { SweepProgress } from "../../study/progress.ts";
import type { ResultCache } from "../../study/store/memory-store.ts";
import type {
  AdviceRequest,
  AdviceView,
  EngineRequest,
  EngineResponse,
  LogDescription,
  UnpackResult,
  UploadedArchive,
  UploadedLog,
  UploadedMesh,
  UploadRequest,
  WithoutId,
} from "../messages.ts";
import { describeUploadedMesh } from "./describe-mesh.ts";
import { parallelExecutor } from "./executor.ts";
import { RoundsInMemory, type RoundsOptions } from "./memory-rounds.ts";
import { toProblemMessages } from "./run-requests.ts";
import { missedAlarmScene, suppressionScene } from "./scenes.ts";
import { unpackUpload } from "./unpack.ts";

type ResponseBody = WithoutId<EngineResponse>;
type Respond = (said: ResponseBody) => void;

export function isUploadRequest(request: EngineRequest): request is UploadRequest {
  return ["files", "unpack", "inspect", "mesh", "advise"].includes(request.kind);
}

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
  const respond = (said: ResponseBody) => onAnswer({ id, ...said } as EngineResponse);
  try {
    if (request.kind === "files") respond({ kind: "files", ...listScenarioFiles(request.scenario) });
    else if (request.kind === "unpack") respond({ kind: "unpacked", ...(await unpack(request.file)) });
    else if (request.kind === "inspect") inspect(request.log, respond);
    else if (request.kind === "mesh") mesh(request.mesh, respond);
    else await advise(request, respond, end);
    respond({ kind: "done" });
  } catch (error) {
    respond({ kind: "refused", problems: toProblemMessages(error) });
  }
}

/** Returns no files for an invalid scenario; its errors are reported when it is simulated. */
function listScenarioFiles(text: string) {
  const request = { file: "scenario.yaml", set: [], seed: undefined };
  const { scenario, missing: names } = pageScenario(text, request, () => undefined) ?? { scenario: text, missing: [] };
  return { scenario: names.length === 0 ? text : scenario, names };
}

/** @throws {Refusal} */
async function unpack(file: UploadedArchive): Promise<UnpackResult> {
  try {
    return await unpackUpload(file);
  } catch (error) {
    throw toRefusal(error);
  }
}

/**
 * Sends nothing if the files describe no mesh.
 * @throws {Refusal}
 */
function mesh(given: UploadedMesh, respond: Respond): void {
  const found = withRefusals(() => describeUploadedMesh(given));
  if (found !== undefined) respond({ kind: "mesh", ...found });
}

/** @throws {Refusal} */
function inspect({ name, text, wishes }: UploadedLog, respond: Respond): void {
  const log = withRefusals(() => inspectLogText(toLogText(text), name, wishes));
  if ("texts" in log)
    respond({ kind: "inspected", text: formatTextLogInspection(log), notes: [], ...summarizeTexts(log) });
  else respond({ kind: "inspected", text: formatLogInspection(log), notes: log.warnings, ...summarizeReadings(log) });
}

function summarizeReadings(log: LogSummary): Pick<LogDescription, "gist" | "sensors"> {
  const { rows, nodes, value, unit, metric, spanS, periodS, min, max } = log;
  const sensors = nodes.length;
  const of = sensors > 1 ? `${count(sensors)} sensors` : (metric ?? value);
  const inUnit = unit === null ? "" : ` ${unit}`;
  const over = duration(spanS < 3600 ? spanS : Math.round(spanS / 60) * 60);
  return {
    gist: `${count(rows)} readings of ${of} over ${over}, one every ${duration(periodS)}, from ${min} to ${max}${inUnit}.`,
    ...(sensors > 0 && { sensors }),
  };
}

function summarizeTexts({ rows, nodes }: TextLogInspection): Pick<LogDescription, "gist" | "sensors"> {
  const who = nodes > 1 ? ` of ${count(nodes)} sensors` : "";
  return { gist: `${count(rows)} messages${who}.`, ...(nodes > 1 && { sensors: nodes }) };
}

/** Results for the most recent log, so that interrupted advice can resume. */
let last: { readonly text: string; readonly kept: ResultCache } | undefined;

function cacheForLog({ text }: UploadedLog): ResultCache {
  if (last?.text !== text) last = { text, kept: new Map() };
  return last.kept;
}

/**
 * Recommends a protocol and settings, sending progressively better answers.
 * @throws {Refusal}
 */
async function advise({ log, said, unit }: AdviceRequest, respond: Respond, end: AbortController): Promise<void> {
  const parsed = withRefusals(() => parseAdviceInput(said));
  // No default time limit: the user can stop it.
  if (said.time !== undefined) setTimeout(() => end.abort(), parsed.timeS * 1000);
  const draft = (value = log.wishes.value) =>
    parseDraft(draftScenario(log.name, log.text, { wishes: { ...log.wishes, value }, unit, folder: "/" }), log.name);
  const { drafted, alike, deployment, mayMiss } = withRefusals(() =>
    reconcileWithLog(
      parsed,
      draft(),
      () => draft("all"),
      (words) => respond({ kind: "found", words }),
    ),
  );
  setFiles({ [log.name]: log.text });
  const rounds = new RoundsInMemory({
    executor: parallelExecutor({ [log.name]: log.text }),
    cache: cacheForLog(log),
    end: end.signal,
    onProgress: createStepReporter((words) => respond({ kind: "doing", words })),
  });
  try {
    const show = (advice: AdviceResult, about: Pick<AdviceView, "isFinal"> = {}): void => {
      const assumed = listAssumptions(advice.question, deployment, alike).map(([words]) => words);
      respond({ kind: "advised", ...toAdviceView(advice, assumed, log, rounds), ...about });
    };
    const asked = { deployment, mayMiss, onFirst: show, onSoFar: show };
    const found = await computeAdvice(drafted, asked, rounds);
    show(found, { isFinal: !end.signal.aborted || isComplete(found) });
  } catch (error) {
    throw toRefusal(error);
  }
}

/** Whether the advice is complete, apart from the sensitivity analysis. */
function isComplete({ missing, withoutSockets }: AdviceResult): boolean {
  return missing === undefined && withoutSockets !== "unknown" && withoutSockets?.missing === undefined;
}

const STAGE_TEXTS: { readonly [stage in Stage]: (done: SweepProgress) => string } = {
  look: ({ simulationsDone, simulations }) => `trying settings, simulation ${simulationsDone} of ${simulations}`,
  judge: ({ seedsDone }) => `confirming with further seeds, ${seedsDone} done so far`,
  vary: () => "trying what would change the answer",
  break: () => "trying what happens if something breaks",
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

function toAdviceView(
  advice: AdviceResult,
  assumed: readonly string[],
  log: UploadedLog,
  rounds: RoundsInMemory,
): AdviceView {
  // For a preview, the number of pending simulations would not describe its basis.
  const missing = advice.isFirstLook && advice.missing ? "it rests on a first look" : advice.missing;
  const { headline, sentences } = buildPageAdvice({ ...advice, missing }, assumed);
  const text = rounds.writtenOf(advice.isFirstLook ? "look" : "judge")!;
  const request = { file: "scenario.yaml", seed: advice.study.seeds[0], set: bestSettingOverrides(advice.best) };
  const { scenario, files } = pageScenario(text, request, () => log.text)!;
  const asked = { scenario, files };
  const simulated = { asked, seeds: advice.study.seeds };
  const scenes = tableColumns(advice).map((one) => missedAlarmScene(one, advice.best, simulated));
  return {
    headline,
    sentences,
    table: adviceTable(advice),
    scenes,
    silence: suppressionScene(advice, simulated),
    asked,
  };
}

function withRefusals<A>(act: () => A): A {
  try {
    return act();
  } catch (error) {
    throw toRefusal(error);
  }
}

/** Converts input errors to a `Refusal`; returns other errors unchanged. */
function toRefusal(error: unknown): unknown {
  if (error instanceof SaidError || error instanceof NothingKnownError) return new Refusal([error.message]);
  if (error instanceof ScenarioError) return new Refusal(problemSentences(error.problems));
  if (!(error instanceof SettingError)) return error;
  if ("sentences" in error) return new Refusal(error.sentences as readonly string[]);
  return new Refusal([`Found ${error.found}.`, error.hint ?? `Expected ${error.expected}.`]);
}
