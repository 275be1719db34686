/** Handles requests about uploaded logs and meshes: the page's `resonance inspect` and `resonance advise`. */
import { count, duration } from "../../../reports/number.ts";
import { SettingError } from "../../../sim/base/setting-error.ts";
import { textOf } from "../../files/table/sample.ts";
import { type Advised, advised } from "../../library/advise/advised.ts";
import { assumedOf } from "../../library/advise/assumed.ts";
import { draftedWith, logQuestion } from "../../library/advise/drafted.ts";
import { NothingKnownError } from "../../library/advise/judge.ts";
import { tabled } from "../../library/advise/recommendation.ts";
import type { Stage } from "../../library/advise/rounds.ts";
import { problemSentences, SaidError, understood } from "../../library/advise/said.ts";
import { adviceTable } from "../../library/advise/text.ts";
import { pageAdviceOf } from "../../library/advise/words.ts";
import { draftScenario } from "../../library/draft/draft.ts";
import { inspectedText, inspectionOf } from "../../library/draft/inspection.ts";
import type { LogSummary } from "../../library/draft/log-summary.ts";
import { type InspectedTexts, textsText } from "../../library/draft/texts-summary.ts";
import { ScenarioError } from "../../library/load-scenario.ts";
import { pageScenario } from "../../library/page-scenario.ts";
import { bestSettings } from "../../library/sweep/best-settings.ts";
import type {
  AdviceShown,
  AdviceWanted,
  Answer,
  GivenLog,
  GivenMesh,
  GivenPacked,
  LogShown,
  OnLog,
  Unpacked,
  WithoutId,
} from "../messages.ts";
import { problemsOf } from "./answers.ts";
import { meshShown } from "./mesh.ts";
import { setFiles } from "./node/fs.ts";
import type { WorkerRequest } from "./port.ts";
import { Refusal } from "./refusal.ts";
import { type Kept, type RoundProgress, RoundsInMemory } from "./rounds.ts";
import { sceneOf, silenceIn } from "./scenes.ts";
import { simulated, startPool } from "./simulate.ts";
import { unpackedFile } from "./unpack.ts";

type Said = WithoutId<Answer>;
type Tell = (said: Said) => void;

export function isOnLog(request: WorkerRequest): request is OnLog {
  return ["files", "unpack", "inspect", "mesh", "advise", "simulate"].includes(request.kind);
}

/**
 * Sends all responses to a request. Never throws.
 * @param end aborting it finishes advice with the results so far
 */
export async function answerOnLog(
  request: OnLog,
  onAnswer: (answer: Answer) => void,
  end = new AbortController(),
): Promise<void> {
  const { id } = request;
  const tell = (said: Said) => onAnswer({ id, ...said } as Answer);
  try {
    if (request.kind === "files") tell({ kind: "files", ...filesIn(request.scenario) });
    else if (request.kind === "unpack") tell({ kind: "unpacked", ...(await unpack(request.file)) });
    else if (request.kind === "inspect") inspect(request.log, tell);
    else if (request.kind === "mesh") mesh(request.mesh, tell);
    else if (request.kind === "advise") await advise(request, tell, end);
    else tell({ kind: "simulated", answers: simulated(request) });
    tell({ kind: "done" });
  } catch (error) {
    tell({ kind: "refused", problems: problemsOf(error) });
  }
}

/** Returns no files for an invalid scenario; its errors are reported when it is simulated. */
function filesIn(text: string) {
  const request = { file: "scenario.yaml", set: [], seed: undefined };
  const { scenario, missing: names } = pageScenario(text, request, () => undefined) ?? { scenario: text, missing: [] };
  return { scenario: names.length === 0 ? text : scenario, names };
}

/** @throws {Refusal} */
async function unpack(file: GivenPacked): Promise<Unpacked> {
  try {
    return await unpackedFile(file);
  } catch (error) {
    throw inSentences(error);
  }
}

/**
 * Sends nothing if the files describe no mesh.
 * @throws {Refusal}
 */
function mesh(given: GivenMesh, tell: Tell): void {
  const found = read(() => meshShown(given));
  if (found !== undefined) tell({ kind: "mesh", ...found });
}

/** @throws {Refusal} */
function inspect({ name, text, wishes }: GivenLog, tell: Tell): void {
  const log = read(() => inspectionOf(textOf(text), name, wishes));
  if ("texts" in log) tell({ kind: "inspected", text: textsText(log), notes: [], ...gistOfTexts(log) });
  else tell({ kind: "inspected", text: inspectedText(log), notes: log.warnings, ...gistOf(log) });
}

function gistOf(log: LogSummary): Pick<LogShown, "gist" | "sensors"> {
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

function gistOfTexts({ rows, nodes }: InspectedTexts): Pick<LogShown, "gist" | "sensors"> {
  const who = nodes > 1 ? ` of ${count(nodes)} sensors` : "";
  return { gist: `${count(rows)} messages${who}.`, ...(nodes > 1 && { sensors: nodes }) };
}

/** Results for the most recent log, so that interrupted advice can resume. */
let last: { readonly text: string; readonly kept: Kept } | undefined;

function keptFor({ text }: GivenLog): Kept {
  if (last?.text !== text) last = { text, kept: new Map() };
  return last.kept;
}

/**
 * Recommends a protocol and settings, sending progressively better answers.
 * @throws {Refusal}
 */
async function advise({ log, said, unit, script }: AdviceWanted, tell: Tell, end: AbortController): Promise<void> {
  const asSaid = read(() => understood(said));
  // No default time limit: the user can stop it.
  if (said.time !== undefined) setTimeout(() => end.abort(), asSaid.timeS * 1000);
  const draft = (value = log.wishes.value) =>
    draftedWith(draftScenario(log.name, log.text, { wishes: { ...log.wishes, value }, unit, folder: "/" }), log.name);
  const { drafted, alike, deployment, mayMiss } = read(() =>
    logQuestion(
      asSaid,
      draft(),
      () => draft("all"),
      (words) => tell({ kind: "found", words }),
    ),
  );
  setFiles({ [log.name]: log.text });
  const pool = startPool({ [log.name]: log.text }, script);
  const options = { ...pool, end: end.signal, onProgress: stepsTo((words) => tell({ kind: "doing", words })) };
  const rounds = new RoundsInMemory(options, keptFor(log));
  try {
    const show = (advice: Advised, about: Pick<AdviceShown, "isFinal"> = {}): void => {
      const assumed = assumedOf(advice.question, deployment, alike).map(([words]) => words);
      tell({ kind: "advised", ...shown(advice, assumed, log, rounds), ...about });
    };
    const asked = { deployment, mayMiss, onFirst: show, onSoFar: show };
    const found = await advised(drafted, asked, rounds);
    show(found, { isFinal: !end.signal.aborted || isWhole(found) });
  } catch (error) {
    throw inSentences(error);
  } finally {
    pool.end();
  }
}

/** Whether the advice is complete, apart from the sensitivity analysis. */
function isWhole({ missing, withoutSockets }: Advised): boolean {
  return missing === undefined && withoutSockets !== "unknown" && withoutSockets?.missing === undefined;
}

const DOING: { readonly [stage in Stage]: (done: RoundProgress) => string } = {
  look: ({ simulations, of }) => `trying settings, simulation ${simulations} of ${of}`,
  judge: ({ worlds }) => `confirming with further seeds, ${worlds} done so far`,
  vary: () => "trying what would change the answer",
  break: () => "trying what happens if something breaks",
};

/** Stages repeat for other settings and without mains power, so steps are numbered to show progress. */
function stepsTo(say: (words: string) => void): (stage: Stage, done: RoundProgress) => void {
  let step = 0;
  let last = "";
  return (stage, done) => {
    const now = `${stage} ${done.isAside}`;
    if (now !== last) step++;
    last = now;
    say(`Step ${step}${done.isAside ? ", without mains-powered relays" : ""}: ${DOING[stage](done)}`);
  };
}

function shown(advice: Advised, assumed: readonly string[], log: GivenLog, rounds: RoundsInMemory): AdviceShown {
  // For a preview, the number of pending simulations would not describe its basis.
  const missing = advice.isFirstLook && advice.missing ? "it rests on a first look" : advice.missing;
  const { headline, sentences } = pageAdviceOf({ ...advice, missing }, assumed);
  const text = rounds.writtenOf(advice.isFirstLook ? "look" : "judge")!;
  const request = { file: "scenario.yaml", seed: advice.study.seeds[0], set: bestSettings(advice.best) };
  const { scenario, files } = pageScenario(text, request, () => log.text)!;
  const asked = { scenario, files };
  const simulated = { asked, seeds: advice.study.seeds };
  const scenes = tabled(advice).map((one) => sceneOf(one, advice.best, simulated));
  return { headline, sentences, table: adviceTable(advice), scenes, silence: silenceIn(advice, simulated), asked };
}

function read<A>(act: () => A): A {
  try {
    return act();
  } catch (error) {
    throw inSentences(error);
  }
}

/** Converts input errors to a `Refusal`; returns other errors unchanged. */
function inSentences(error: unknown): unknown {
  if (error instanceof SaidError || error instanceof NothingKnownError) return new Refusal([error.message]);
  if (error instanceof ScenarioError) return new Refusal(problemSentences(error.problems));
  if (!(error instanceof SettingError)) return error;
  if ("sentences" in error) return new Refusal(error.sentences as readonly string[]);
  return new Refusal([`Found ${error.found}.`, error.hint ?? `Expected ${error.expected}.`]);
}
