/** Streams a protocol's trace from the engine into a recording, with estimates of the remaining time. */
import type { Engine, RunSpec } from "../messages.ts";
import type { Recording } from "./recording.ts";

export interface RecordingSession {
  readonly recording: Recording;
  /** Time since the request. */
  readonly waitedMs: () => number;
  /** How far the engine has come, which may be ahead of the recording. */
  readonly simulatedUs: () => number;
  /** Estimated time until an instant is simulated; `undefined` if not yet known. */
  readonly msUntil: (atUs: number) => number | undefined;
  /** Estimated time to simulate from the start to an instant; NaN if not yet known. */
  readonly msToRerun: (atUs: number) => number;
  /** The engine's errors, if it rejected the request. */
  readonly problems: () => readonly string[];
  readonly stop: () => void;
}

/** Recent responses used for the estimate, since the first are slower. Our choice. */
const RATE_WINDOW = 8;

/** The share of the way that is simulated before the rest is estimated, since a network's start-up can be a hundred times slower. Our choice. */
const MEASURED_SHARE_MIN = 0.1;

export function startRecording(
  engine: Engine,
  spec: RunSpec,
  protocol: string,
  recording: Recording,
): RecordingSession {
  let problems: readonly string[] = [];
  const requestedMs = performance.now();
  let startMs: number | undefined;
  let elapsedMs = Number.NaN;
  /** Arrival time and simulated end of the recent responses. */
  const recent: (readonly [ms: number, untilUs: number])[] = [];
  const stop = engine.ask({ kind: "film", asked: spec, protocol }, (answer) => {
    const nowMs = performance.now();
    startMs ??= nowMs;
    if (answer.kind === "reel") {
      recording.add(answer);
      elapsedMs = nowMs - startMs;
      recent.push([nowMs, answer.untilUs]);
    }
    if (answer.kind === "progress") recent.push([nowMs, answer.done * recording.durationUs]);
    if (recent.length > RATE_WINDOW) recent.shift();
    if (answer.kind === "refused") problems = answer.problems;
  });
  const msToRerun = (atUs: number) => (elapsedMs / recording.untilUs) * atUs;
  const msUntil = (atUs: number) => {
    if (atUs <= recording.untilUs) return 0;
    const [fromMs, fromUs] = recent[0] ?? [0, 0];
    const [toMs, toUs] = recent.at(-1) ?? [0, 0];
    const isKnown = toUs > fromUs && toUs >= MEASURED_SHARE_MIN * atUs;
    return isKnown ? ((toMs - fromMs) / (toUs - fromUs)) * Math.max(0, atUs - toUs) : undefined;
  };
  const waitedMs = () => performance.now() - requestedMs;
  const simulatedUs = () => recent.at(-1)?.[1] ?? 0;
  return { recording, waitedMs, simulatedUs, msUntil, msToRerun, problems: () => problems, stop };
}
