/** How far work is: on a terminal one line that replaces itself, elsewhere a line now and then. */
import { count } from "../../reports/number.ts";
import { Pace } from "./pace.ts";
import type { Stage } from "./port.ts";

const CLEAR_LINE = "\r\u001b[K";
/** Enough to look alive, too little to cost anything. */
const SHORTEST_INTERVAL_MS = 100;
/** Between lines in a log: a short run writes none. */
const LINE_INTERVAL_MS = 30_000;
/** To build a world of so many nodes takes long enough (some ten seconds by radio) that a log says so. Own choice. */
const MANY_NODES = 50_000;

type Stream = Pick<NodeJS.WriteStream, "isTTY" | "write">;

/** Where work says how far it is. @param now milliseconds of any clock */
export function progressLine(stream: Stream = process.stderr, now = () => performance.now()) {
  const { isTTY } = stream;
  let shownMs = isTTY ? Number.NEGATIVE_INFINITY : now();
  /** On a terminal only. */
  const replace = (text: string): void => {
    shownMs = now();
    if (isTTY) stream.write(`${CLEAR_LINE}${text}`);
  };
  /** Writes a sentence that stays. */
  const say = (sentence: string): void => void stream.write(`${isTTY ? CLEAR_LINE : ""}${sentence}\n`);
  /** Replaces the line, or writes one to the log, unless the last one is too recent. */
  const atTimes = (text: () => string): void => {
    if (now() - shownMs < (isTTY ? SHORTEST_INTERVAL_MS : LINE_INTERVAL_MS)) return;
    shownMs = now();
    (isTTY ? replace : say)(text());
  };
  return { replace, say, atTimes, clear: () => replace("") };
}

export interface Progress {
  show(stage: Stage): void;
  clear(): void;
}

/** Progress for the stream. @param now milliseconds of any clock */
export function progressOn(stream: Stream, now: () => number): Progress {
  const line = progressLine(stream, now);
  let pace = new Pace(now());
  let protocol: string | undefined;
  const show = (stage: Stage): void => {
    if (stage.name === "simulating") {
      // Neither the time spent building nor the pace of one protocol predicts the pace of the next.
      if (stage.done === 0 || stage.protocol?.name !== protocol) pace = new Pace(now());
      else pace.note(now(), (stage.protocol ?? stage).done);
      protocol = stage.protocol?.name;
      line.atTimes(() => (stream.isTTY ? stageText(stage, pace.leftMs) : `Done: ${stageText(stage, pace.leftMs)}.`));
    } else if (stream.isTTY) line.replace(stageText(stage));
    else if (stage.name === "building" && (stage.nodes ?? 0) >= MANY_NODES) line.say(`Now ${stageText(stage)}.`);
  };
  return { show, clear: line.clear };
}

/** "42 %, about 7 s left". @param leftMs remaining time, if known: of the current protocol, if the stage names one */
export function stageText(stage: Stage, leftMs?: number): string {
  if (stage.name === "building")
    return stage.nodes === undefined ? "building the network" : `building a network of ${count(stage.nodes)} nodes`;
  if (stage.name === "drawing") return "rendering the page";
  const percent = `${Math.floor(stage.done * 100)} %`;
  if (leftMs === undefined) return percent;
  const leftS = Math.ceil(leftMs / 1000);
  const scope = stage.protocol?.isLast === false ? ` for ${stage.protocol.name}` : "";
  return `${percent}, about ${leftS < 120 ? `${leftS} s` : `${Math.round(leftS / 60)} min`} left${scope}`;
}
