/** Progress display with time estimates: a self-replacing line on a terminal, occasional lines elsewhere. */
import { count } from "../../reports/number.ts";
import { EtaEstimator } from "./pace.ts";
import type { JobStage } from "./port.ts";

const CLEAR_LINE = "\r\u001b[K";
/** Frequent enough to look live, at negligible cost. */
const SHORTEST_INTERVAL_MS = 100;
/** Interval of log lines; a short run writes none. */
const LINE_INTERVAL_MS = 30_000;
/** Networks this large take long enough to build (about 10 s with radios) to deserve a log line. Our choice. */
const MANY_NODES = 50_000;

type Stream = Pick<NodeJS.WriteStream, "isTTY" | "write">;

/**
 * Creates a rate-limited status line.
 * @param now any clock, in ms
 */
export function progressLine(stream: Stream = process.stderr, now = () => performance.now()) {
  const { isTTY } = stream;
  let shownMs = isTTY ? Number.NEGATIVE_INFINITY : now();
  /** On a terminal only. */
  const replace = (text: string): void => {
    shownMs = now();
    if (isTTY) stream.write(`${CLEAR_LINE}${text}`);
  };
  /** Writes a permanent line. */
  const say = (sentence: string): void => void stream.write(`${isTTY ? CLEAR_LINE : ""}${sentence}\n`);
  /** Updates the line or logs one, unless the last update was too recent. */
  const atTimes = (text: () => string): void => {
    if (now() - shownMs < (isTTY ? SHORTEST_INTERVAL_MS : LINE_INTERVAL_MS)) return;
    shownMs = now();
    (isTTY ? replace : say)(text());
  };
  return { replace, say, atTimes, clear: () => replace("") };
}

export interface Progress {
  show(stage: JobStage): void;
  clear(): void;
}

/**
 * Creates a display of job stages on a stream.
 * @param now any clock, in ms
 */
export function createProgress(stream: Stream, now: () => number): Progress {
  const line = progressLine(stream, now);
  let pace = new EtaEstimator(now());
  let protocol: string | undefined;
  const show = (stage: JobStage): void => {
    if (stage.name === "simulating") {
      // Neither the time spent building nor the pace of one protocol predicts the pace of the next.
      if (stage.done === 0 || stage.protocol?.name !== protocol) pace = new EtaEstimator(now());
      else pace.note(now(), (stage.protocol ?? stage).done);
      protocol = stage.protocol?.name;
      line.atTimes(() => (stream.isTTY ? stageText(stage, pace.leftMs) : `Done: ${stageText(stage, pace.leftMs)}.`));
    } else if (stream.isTTY) line.replace(stageText(stage));
    else if (stage.name === "building" && (stage.nodes ?? 0) >= MANY_NODES) line.say(`Now ${stageText(stage)}.`);
  };
  return { show, clear: line.clear };
}

/**
 * "42 %, about 7 s left".
 * @param leftMs remaining time, if known: of the current protocol, if the stage names one
 */
export function stageText(stage: JobStage, leftMs?: number): string {
  if (stage.name === "building")
    return stage.nodes === undefined ? "building the network" : `building a network of ${count(stage.nodes)} nodes`;
  if (stage.name === "drawing") return "rendering the page";
  const percent = `${Math.floor(stage.done * 100)} %`;
  if (leftMs === undefined) return percent;
  const leftS = Math.ceil(leftMs / 1000);
  const scope = stage.protocol?.isLast === false ? ` for ${stage.protocol.name}` : "";
  return `${percent}, about ${leftS < 120 ? `${leftS} s` : `${Math.round(leftS / 60)} min`} left${scope}`;
}
