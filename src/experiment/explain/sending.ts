/** Why a node sent its readings. */
import { NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import { NO_ROW, type Trace } from "../../../sim/trace/trace.ts";
import type { BuiltWorld } from "../build/world.ts";
import type { AlarmStart, RunRecorder } from "./witness.ts";
import { formatCountOf, formatFigure, formatReading } from "./words.ts";

/** Intervals with more readings are not examined. Our choice: one per 60 ms. */
const SAMPLES_MAX = 1000;
/** Further readings are only counted. Our choice. */
const MAX_READINGS_SHOWN = 3;

/** Lists a node's readings in an interval; empty if there are too many to explain individually. */
export function listReadings({ world }: BuiltWorld, node: number, fromUs: number, untilUs: number): readonly AlarmStart[] {
  const { sensor } = world.nodes[node]!;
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
export function describeSendReasons(witness: RunRecorder, readings: readonly AlarmStart[]): readonly string[] {
  const { built, trace, when } = witness;
  const [{ node, beginUs: fromUs } = { node: NO_ROW, beginUs: 0 }] = readings;
  if (node === NO_ROW) return [];
  const sensor = built.world.nodes[node]!.sensor!;
  const byOrdinal = new Map(readings.map((one) => [sensor.countBefore(one.beginUs), one]));
  const news: string[] = [];
  let [uncompared, timed] = [0, 0];
  for (const { ordinal, isTimed } of findPublications(trace, node, fromUs)) {
    const reading = byOrdinal.get(ordinal);
    const comparison = reading && witness.comparisonOf(reading);
    if (isTimed) timed++;
    else if (reading === undefined || comparison === undefined) uncompared++;
    else {
      const [value] = witness.readingsOf(reading);
      const what = value === undefined ? "" : `, ${formatReading(value, built)},`;
      const { found, limit } = comparison;
      const change =
        found > limit ? `it exceeded the threshold (${formatFigure(found)} > ${formatFigure(limit)})` : "why is not known";
      news.push(`It sent its reading taken ${when.at(reading.beginUs)}${what} since ${change}.`);
    }
  }
  const left = news.length - MAX_READINGS_SHOWN;
  return [
    ...news.slice(0, MAX_READINGS_SHOWN),
    ...(left > 0 ? [`The same holds for ${formatCountOf(left, "more reading")}.`] : []),
    ...(uncompared > 0 ? [`It sent ${formatCountOf(uncompared, "reading")} without comparing them with earlier ones.`] : []),
    ...(timed > 0 ? [`It sent ${formatCountOf(timed, "reading")} by a timer: as a heartbeat, or in a batch.`] : []),
  ];
}

function findPublications(trace: Trace, node: number, fromUs: number) {
  const published = trace.kind(NODE_KINDS.published, "message");
  const found: { readonly ordinal: number; readonly isTimed: boolean }[] = [];
  for (let at = trace.firstFrom(fromUs); at < trace.length; at++) {
    if (trace.kindOf(at) !== published || trace.row(at).node !== node) continue;
    let cause = trace.causeOf(at);
    while (cause !== NO_ROW && trace.kindOf(cause) === published) cause = trace.causeOf(cause);
    const isTimed = cause !== NO_ROW && trace.kinds[trace.kindOf(cause)]!.name === "timer";
    found.push({ ordinal: trace.row(at).a, isTimed });
  }
  return found;
}
