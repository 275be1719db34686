/** Explains the traffic in an interval of a trace: the cause of each frame, and why a node sent its readings. */

import { formatCountOf } from "../../../models/base/number-format.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import { NO_ROW, type Trace, type TraceRow } from "../../../sim/trace/trace.ts";
import type { BuiltWorld } from "../../run/plan/built-world.ts";
import { formatFigure, formatReading } from "../../run/text/text-format.ts";
import { hasFault } from "./active-faults.ts";
import { MAX_MESSAGE_AGE_US } from "./message-journeys.ts";
import type { AlarmStart, RunRecorder } from "./run-recorder.ts";

/** Cause name for frames from a babbling node. */
const BABBLE = "babble";
/** Minimum length of a babble frame; acknowledgements and polls are shorter. See sim/net/babble-faults.ts. */
const BABBLE_BYTES = 64;
/** Name prefix of RPL routing events. */
const RPL_PREFIX = "rpl";

/** Text for root events; others are shown by name. */
const CAUSE_LABELS: { readonly [event: string]: string } = {
  [BABBLE]: "a fault that makes nodes transmit continuously",
  boot: "booting nodes",
  "late frame": "frames that a fault delayed",
  [RPL_PREFIX]: "route discovery and maintenance",
  received: "frames received earlier",
  replay: "a fault that makes nodes replay old messages",
  "stream timer": "TCP retransmissions",
  timer: "protocol timers",
};

/** Counts the frames in an interval, of one sender or all: readings by origin, empty ones (ACKs, polls), and others by root event. */
function classifyTraffic({ trace, built }: RunRecorder, fromUs: number, untilUs: number, node?: number) {
  const kindOf = ({ kind }: TraceRow) => trace.kinds[kind].name;
  const readings = new Map<number, number>();
  const others = new Map<string, number>();
  const queuedRows = new Set<number>();
  let frames = 0;
  let empty = 0;
  let retransmissions = 0;
  let forwarded = 0;
  const end = trace.firstFrom(untilUs);
  for (let row = trace.firstFrom(fromUs); row < end; row++) {
    const sent = trace.row(row);
    if (kindOf(sent) !== FRAME_KINDS.onAir || (node !== undefined && sent.node !== node)) continue;
    frames++;
    if (sent.cause === NO_ROW) {
      add(others, "earlier events");
      continue;
    }
    if (kindOf(trace.row(sent.cause)) !== FRAME_KINDS.queued) {
      if (sent.a >= BABBLE_BYTES && hasFault(built.world.faults, "babble", sent.node, sent.timeUs)) add(others, BABBLE);
      else empty++;
      continue;
    }
    if (queuedRows.has(sent.cause)) retransmissions++;
    queuedRows.add(sent.cause);
    const root = findRootCause(trace, sent, kindOf);
    if (kindOf(root) !== NODE_KINDS.published)
      add(others, kindOf(root).startsWith(RPL_PREFIX) ? RPL_PREFIX : kindOf(root));
    else {
      add(readings, root.node);
      if (root.node !== sent.node) forwarded++;
    }
  }
  return { frames, empty, retransmissions, readings, forwarded, others };
}

/** Finds the reading that caused a frame, or else its earliest cause. */
function findRootCause(trace: Trace, sent: TraceRow, kindOf: (row: TraceRow) => string): TraceRow {
  let at = sent;
  while (at.cause !== NO_ROW) {
    const before = trace.row(at.cause);
    if (sent.timeUs - before.timeUs > MAX_MESSAGE_AGE_US) return at;
    at = before;
    if (kindOf(at) === NODE_KINDS.published) return at;
  }
  return at;
}

function add<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

/** Describes the frames in an interval, of one sender or all, one sentence per class of cause. */
export function describeTraffic(recorder: RunRecorder, fromUs: number, untilUs: number, sender?: number): string[] {
  const traffic = classifyTraffic(recorder, fromUs, untilUs, sender);
  const { frames, empty, retransmissions, readings, forwarded, others } = traffic;
  if (frames === 0) return ["Nothing was sent."];
  const byOrigin = [...readings].sort((a, b) => b[1] - a[1]);
  const dataFrames = sumBy(byOrigin, ([, count]) => count);
  const top = byOrigin.slice(0, 3).map(([node, count]) => `${recorder.names[node]} (${count.toLocaleString("en")})`);
  const rest = [...others]
    .sort((a, b) => b[1] - a[1])
    .map(([kind, count]) => `${CAUSE_LABELS[kind] ?? kind} (${count.toLocaleString("en")})`);
  const originsText =
    byOrigin.length > 3
      ? `${formatCountOf(byOrigin.length, "node")}, mostly ${formatNameList(top)}`
      : formatNameList(top);
  const forwardedText = forwarded === 0 ? "" : `; others sent ${forwarded.toLocaleString("en")} to forward or reply`;
  const were = (count: number) => (count === 1 ? "was" : "were");
  const otherFrames = frames - dataFrames - empty;
  const noun = recorder.built.world.nodes.some(({ sensor }) => sensor?.traffic) ? "messages" : "readings";
  const classes = [
    [dataFrames, `${were(dataFrames)} caused by ${noun} of ${originsText}${forwardedText}`],
    [retransmissions, retransmissions === 1 ? "was a retransmission" : "were retransmissions"],
    [empty, "carried no payload: acknowledgements and polls"],
    [otherFrames, `${were(otherFrames)} caused not by ${noun} but by: ${formatNameList(rest)}`],
  ] as const;
  const sentences = classes.flatMap(([count, what]) => (count === 0 ? [] : `${count.toLocaleString("en")} ${what}.`));
  return [`${formatCountOf(frames, "frame")} went on the air.`, ...sentences];
}

// Why a node sent its readings.

/** Intervals with more readings are not examined. Our choice: one per 60 ms. */
const SAMPLES_MAX = 1000;
/** Further readings are only counted. Our choice. */
const MAX_READINGS_SHOWN = 3;

/** Lists a node's readings in an interval; empty if there are too many to explain individually. */
export function listReadings({ world }: BuiltWorld, node: number, fromUs: number, untilUs: number): AlarmStart[] {
  const { sensor } = world.nodes[node];
  if (sensor === undefined) return [];
  const first = sensor.countBefore(fromUs);
  const count = sensor.countBefore(untilUs) - first;
  if (count > SAMPLES_MAX) return [];
  return Array.from({ length: count }, (_, i) => ({ node, beginUs: sensor.timeUs(first + i) }));
}

/**
 * Describes why a node sent its readings.
 * @param readings those probed for their difference from the last value sent
 */
export function describeSendReasons(recorder: RunRecorder, readings: readonly AlarmStart[]): readonly string[] {
  const { built, trace, timePhrases: when } = recorder;
  if (readings.length === 0) return [];
  const { node, beginUs: fromUs } = readings[0];
  const sensor = built.world.nodes[node].sensor!;
  if (sensor.traffic !== undefined) return [`Its traffic generator made ${formatCountOf(readings.length, "message")}.`];
  const byOrdinal = new Map(readings.map((reading) => [sensor.countBefore(reading.beginUs), reading]));
  const sentences: string[] = [];
  let uncompared = 0;
  let timed = 0;
  for (const { ordinal, isTimed } of findPublications(trace, node, fromUs)) {
    const reading = byOrdinal.get(ordinal);
    const comparison = reading && recorder.comparisonOf(reading);
    if (isTimed) timed++;
    else if (reading === undefined || comparison === undefined) uncompared++;
    else {
      const [value] = recorder.readingsOf(reading);
      const what = value === undefined ? "" : `, ${formatReading(value, built)},`;
      const { found, limit } = comparison;
      const change =
        found > limit
          ? `it exceeded the threshold (${formatFigure(found)} > ${formatFigure(limit)})`
          : "why is not known";
      sentences.push(`It sent its reading taken ${when.at(reading.beginUs)}${what} since ${change}.`);
    }
  }
  const hiddenCount = sentences.length - MAX_READINGS_SHOWN;
  return [
    ...sentences.slice(0, MAX_READINGS_SHOWN),
    ...(hiddenCount > 0 ? [`The same holds for ${formatCountOf(hiddenCount, "more reading")}.`] : []),
    ...(uncompared > 0
      ? [`It sent ${formatCountOf(uncompared, "reading")} without a recorded comparison with earlier ones.`]
      : []),
    ...(timed > 0 ? [`It sent ${formatCountOf(timed, "reading")} on a timer: as a heartbeat, or in a batch.`] : []),
  ];
}

function findPublications(trace: Trace, node: number, fromUs: number) {
  const published = trace.kind(NODE_KINDS.published, "message");
  const publications: { readonly ordinal: number; readonly isTimed: boolean }[] = [];
  for (let at = trace.firstFrom(fromUs); at < trace.length; at++) {
    if (trace.kindOf(at) !== published || trace.row(at).node !== node) continue;
    let cause = trace.causeOf(at);
    while (cause !== NO_ROW && trace.kindOf(cause) === published) cause = trace.causeOf(cause);
    const isTimed = cause !== NO_ROW && trace.kinds[trace.kindOf(cause)].name === "timer";
    publications.push({ ordinal: trace.row(at).a, isTimed });
  }
  return publications;
}
