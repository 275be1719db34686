/** Progress display with time estimates: a self-replacing line on a terminal, occasional lines elsewhere. */
import { formatCountOf } from "../../models/base/number-format.ts";
import { printable } from "../../reports/terminal-text.ts";
import type { JobStage } from "../features/command-result.ts";
import { observeBlockingCalls } from "../platform/node/blocking-call.ts";
import type { RunResult } from "../run/result/result.ts";
import { runBlocking } from "./interruption.ts";
import { liveStatus, type Stream } from "./live-status.ts";

/** No estimate during JIT warm-up. Our choice. */
const WARM_UP_MS = 3000;
/** Maximum ratio between the rates of the last two quarters for the rate to count as steady. Our choice. */
const STEADY_RATIO = 1.5;
/** Minimum samples per quarter. Our choice. */
const STEPS_MIN = 2;
/**
 * A rate is extrapolated to at most this multiple of the work over which it was measured. A start-up phase (every client connects, every
 * node aligns) can be slow and steady for minutes, yet cover only 1 % of the simulated time. Our choice.
 */
const EXTRAPOLATION_MAX = 10;

/**
 * Estimates a run's remaining time. The rate varies (JIT, alignment phases, different protocols), so only the last half of the elapsed time
 * is used, and only if it was steady.
 */
export class EtaEstimator {
  readonly #startMs: number;
  /** Progress samples in time order. */
  readonly #timesMs: number[];
  readonly #done: number[];

  /** @param startMs start of the run, on any clock */
  constructor(startMs: number) {
    this.#startMs = startMs;
    this.#timesMs = [startMs];
    this.#done = [0];
  }

  /**
   * Adds a sample; times must not decrease.
   * @param done fraction of the run, 0 … 1
   */
  note(nowMs: number, done: number): void {
    this.#timesMs.push(nowMs);
    this.#done.push(done);
  }

  /** Time remaining after the last sample; `undefined` without a reliable estimate. */
  get leftMs(): number | undefined {
    return this.#estimateMs(true);
  }

  /** Like {@link leftMs}, but also while the rate changes. */
  get roughLeftMs(): number | undefined {
    return this.#estimateMs(false);
  }

  #estimateMs(needsSteadyRate: boolean): number | undefined {
    const nowMs = this.#timesMs.at(-1)!;
    const done = this.#done.at(-1)!;
    const quarterMs = (nowMs - this.#startMs) / 4;
    if (4 * quarterMs < WARM_UP_MS) return undefined;
    const end = this.#done.length;
    const middle = this.#firstFrom(nowMs - quarterMs);
    const beginning = this.#firstFrom(nowMs - 2 * quarterMs);
    if (end - middle < STEPS_MIN || middle - beginning < STEPS_MIN) return undefined;
    const earlier = this.#progressAt(nowMs - quarterMs, middle) - this.#progressAt(nowMs - 2 * quarterMs, beginning);
    const later = done - this.#progressAt(nowMs - quarterMs, middle);
    const isSteady = later <= STEADY_RATIO * earlier && earlier <= STEADY_RATIO * later;
    if (!(later > 0) || (needsSteadyRate && !isSteady)) return undefined;
    if (1 - done > EXTRAPOLATION_MAX * (earlier + later)) return undefined;
    return ((1 - done) * 2 * quarterMs) / (earlier + later);
  }

  /** Index of the first sample at or after a time. */
  #firstFrom(atMs: number): number {
    let index = this.#timesMs.length;
    while (index > 0 && this.#timesMs[index - 1] >= atMs) index--;
    return index;
  }

  /** Interpolates progress linearly; `after` is the first sample at or after `atMs`. */
  #progressAt(atMs: number, after: number): number {
    const fromMs = this.#timesMs[after - 1];
    const toMs = this.#timesMs[after];
    const from = this.#done[after - 1];
    const to = this.#done[after];
    return from + (to - from) * ((atMs - fromMs) / (toMs - fromMs));
  }
}

type SimulatingStage = Extract<JobStage, { name: "simulating" }>;

/** Estimates the remaining time of a whole run, whose protocols differ in speed. */
class RunEta {
  readonly #startMs: number;
  readonly #whole: EtaEstimator;
  /** The current protocol's estimator, and its first stage. */
  #own: EtaEstimator;
  #first: SimulatingStage;
  #last: SimulatingStage;
  #nowMs: number;

  constructor(nowMs: number, stage: SimulatingStage) {
    this.#startMs = this.#nowMs = nowMs;
    this.#whole = new EtaEstimator(nowMs);
    this.#own = new EtaEstimator(nowMs);
    this.#first = this.#last = stage;
  }

  note(nowMs: number, stage: SimulatingStage): void {
    this.#whole.note(nowMs, stage.done);
    if (stage.protocol?.name === this.#first.protocol?.name) this.#own.note(nowMs, (stage.protocol ?? stage).done);
    else [this.#own, this.#first] = [new EtaEstimator(nowMs), stage];
    [this.#nowMs, this.#last] = [nowMs, stage];
  }

  /** The current protocol is expected to keep its rate, and the later ones to take as long as the mean of those before. */
  get leftMs(): number | undefined {
    const ownMs = this.#own.leftMs;
    const first = this.#first;
    const last = this.#last;
    const elapsedMs = this.#nowMs - this.#startMs;
    if (ownMs === undefined) {
      // A finished protocol includes its start-up phase, so the mean rate can be extrapolated.
      const hasMean = first.done > 0 && last.done < 1 && elapsedMs >= WARM_UP_MS;
      return this.#whole.roughLeftMs ?? (hasMean ? elapsedMs / last.done - elapsedMs : undefined);
    }
    if (last.protocol?.isLast !== false) return ownMs;
    // Includes what other threads do meanwhile.
    const wholePerOwn = (last.done - first.done) / (last.protocol.done - first.protocol!.done);
    const doneAtItsEnd = Math.min(1, last.done + (1 - last.protocol.done) * wholePerOwn);
    return (elapsedMs + ownMs) / doneAtItsEnd - elapsedMs;
  }
}

/** A run shows provisional rows from this time on. Our choice. */
const ROWS_FROM_MS = 1500;
/** Networks this large take long enough to build (about 10 s with radios) to deserve a log line. Our choice. */
const MANY_NODES = 50_000;

/**
 * Creates a display of job stages on a stream.
 * @param now any clock, in ms
 */
export function createProgress(stream: Stream, now: () => number) {
  const line = liveStatus(stream, now);
  const startMs = now();
  let ended: RunResult | undefined;
  let tables: typeof import("./provisional-lines.ts") | undefined;
  /** The networks in training, in the order of their start. Only the first is shown. */
  const etas = new Map<string, EtaEstimator>();
  let runEta: RunEta | undefined;
  let taskStartMs = 0;
  // A job may build its scenario several times.
  const logged = new Set<string>();
  const logOnce = (text: string): void => {
    if (!logged.has(text)) line.log(text);
    logged.add(text);
  };
  const update = (verb: string, text: () => string) => line.show(stream.isTTY ? text : () => `${verb}: ${text()}.`);
  // The tables' code is loaded only by a run that lasts long enough to show one.
  const showRows = (result: RunResult): void =>
    line.setBelow((width) => {
      if (now() - startMs < ROWS_FROM_MS) return [];
      if (tables === undefined)
        void import("./provisional-lines.ts").then(
          (loaded) => (tables = loaded),
          () => {},
        );
      return tables?.endedProtocolLines(result, width) ?? [];
    });
  const show = (stage: JobStage): void => {
    if (stage.name === "building") for (const warning of stage.warnings ?? []) logOnce(`Warning: ${warning}`);
    if (stage.name === "simulating") {
      // The build time does not predict the rate.
      if (stage.done === 0 || runEta === undefined) runEta = new RunEta(now(), stage);
      else runEta.note(now(), stage);
      update("Simulating", () => stageText(stage, runEta?.leftMs));
    } else if (stage.name === "ended") {
      ended = { ...stage.provisional, protocols: { ...ended?.protocols, ...stage.provisional.protocols } };
      showRows(ended);
    } else if (stage.name === "training") {
      const { network, done } = stage;
      logOnce(`Training ${network}.`);
      if (done === 0) etas.set(network, new EtaEstimator(now()));
      else if (done === 1) etas.delete(network);
      else etas.get(network)?.note(now(), done);
      const [first] = etas.keys();
      if (network === first) update("Training", () => stageText(stage, etas.get(network)!.roughLeftMs));
    } else if (stage.name === "preparing") {
      const { task, done } = stage;
      if (!logged.has(`${task}.`) || done === 0) taskStartMs = now();
      logOnce(`${task}.`);
      if (done === 1) line.clear();
      else if (done !== undefined) line.show(() => progressBar(done, now() - taskStartMs));
    } else if (stage.name === "trained") {
      for (const note of stage.notes) line.log(note);
    } else if (stream.isTTY) line.show(() => stageText(stage), true);
    else if (stage.name === "building" && (stage.nodes ?? 0) >= MANY_NODES) line.log(`Now ${stageText(stage)}.`);
  };
  return { show, clear: line.clear };
}

const BAR_WIDTH = 20;
/** A download begins with small files, which say nothing of its rate. Our choice. */
const MIN_DONE_FOR_ESTIMATE = 0.05;

/** A download or an encoding has an even rate, so the mean so far predicts the rest. */
function progressBar(done: number, elapsedMs: number): string {
  const bar = "#".repeat(Math.floor(done * BAR_WIDTH)).padEnd(BAR_WIDTH, "-");
  const leftS =
    done >= MIN_DONE_FOR_ESTIMATE || (done > 0 && elapsedMs > WARM_UP_MS)
      ? (elapsedMs / done - elapsedMs) / 1000
      : undefined;
  return `[${bar}] ${Math.floor(done * 100)} %, ${timeLeftText(leftS)}`;
}

/** Shows the progress of the calls that block the main thread. */
export function showBlockingCalls(): void {
  let progress: ReturnType<typeof createProgress> | undefined;
  observeBlockingCalls({
    onProgress(task) {
      progress ??= createProgress(process.stderr, () => performance.now());
      progress.show({ name: "preparing", ...task });
    },
    around(wait) {
      runBlocking(wait);
      progress?.clear();
      progress = undefined;
    },
  });
}

/**
 * "42 %, about 7 s left".
 * @param remainingMs remaining time, if known
 */
export function stageText(
  stage: Exclude<JobStage, { name: "trained" | "preparing" | "ended" }>,
  remainingMs?: number,
): string {
  if (stage.name === "building")
    return stage.nodes === undefined
      ? "building the network"
      : `building a network of ${formatCountOf(stage.nodes, "node")}`;
  if (stage.name === "drawing") return "rendering the page";
  const scope = stage.name === "training" && remainingMs !== undefined ? " for this network" : "";
  const { isRepeat, isTrial, overloaded } = stage.name === "simulating" ? stage : {};
  const part = isRepeat ? " of the repeat that checks determinism" : isTrial ? " of the trials" : "";
  return `${Math.floor(stage.done * 100)} %${part}, ${timeLeftText(remainingMs && remainingMs / 1000)}${scope}${overloadText(overloaded)}`;
}

/** "; mqtt overloads the channel", which also explains a slow run. */
export function overloadText(protocol: string | undefined): string {
  return protocol === undefined ? "" : `; ${printable(protocol)} overloads the channel`;
}

/** "about 7 s left". */
export function timeLeftText(seconds: number | undefined, qualifier = "about"): string {
  if (seconds === undefined) return "estimating the time left";
  if (seconds < 120) return `${qualifier} ${Math.ceil(seconds)} s left`;
  return `${qualifier} ${seconds < 7200 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`} left`;
}
