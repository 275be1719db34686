import { count } from "../../../reports/number.ts";
import { capital } from "../../../reports/protocols/words.ts";
import type { Arm, Measures } from "../../experiment/sweep/study.ts";
import { channelLoadMetric, compareArmsBySeed, deliveryRatioMetric, formatSharePercent, formatConsistency, formatInconsistency, significantSign, MIN_RELEVANT_DIFFERENCE } from "./compared.ts";
import { EXAMPLE_ALARM_NOTE } from "./draft-mesh.ts";

/** Above this channel load, Meshtastic's firmware sends no telemetry (`isTxAllowedChannelUtil` in src/airtime.cpp). */
const MAX_CHANNEL_LOAD = 0.25;

/** `EnvironmentTelemetryModule::runOnce` checks only the time since the last reading, not its value. */
const PERIODIC_ONLY_NOTE = " (which Meshtastic's firmware cannot: it sends readings by the clock)";

/** Arms that report every 15 min, hourly, and on change. */
export interface ReportingArms {
  readonly often: Arm;
  readonly hourly: Arm;
  readonly changes: Arm;
}

export function lowerRateAnswer({ often, hourly, changes }: ReportingArms): string | undefined {
  const share = compareArmsBySeed(hourly, often, deliveryRatioMetric);
  const load = compareArmsBySeed(hourly, often, channelLoadMetric);
  if (share === undefined || load === undefined) return undefined;
  const arrived = `of hourly readings ${formatSharePercent(share.one)} arrive, of those sent every 15 min ${formatSharePercent(share.other)}`;
  const channel = `The channel is busy for ${formatSharePercent(load.one)} instead of ${formatSharePercent(load.other)} of the time.`;
  const isMore = significantSign(share) === 1;
  const first = `${isMore ? "Yes" : "Hardly"}: ${arrived}${isMore ? formatConsistency(share.worlds) : formatInconsistency(share)}. ${channel}`;
  const [byClock, byHour, onChange] = [often, hourly, changes].map(countMisses) as [MissCount, MissCount, MissCount];
  if (byClock.events === 0) return first;
  const missed = `of ${count(byClock.events)} alarms, ${count(byHour.missed)} are missed with hourly readings, ${count(byClock.missed)} with one every 15 min, and ${count(onChange.missed)} if nodes send changes only${changes.kind === "meshtastic" ? PERIODIC_ONLY_NOTE : ""}`;
  if (!missesSignificantlyFewer(byClock, byHour)) return `${first} ${capital(missed)}. ${EXAMPLE_ALARM_NOTE}`;
  const rest = isMore ? `More of them arrive, though: ${arrived}${formatConsistency(share.worlds)}.` : `${capital(arrived)}.`;
  return `No: ${missed}. ${rest} ${channel} ${EXAMPLE_ALARM_NOTE}`;
}

/** Whether reporting every 5 min (`more`) is better than every 15 min (`often`). */
export function higherRateAnswer(more: Arm, often: Arm): string | undefined {
  const load = compareArmsBySeed(more, often, channelLoadMetric);
  const most = compareArmsBySeed(more, more, ({ channelLoad }) => channelLoad?.max);
  const [many, few] = [countMisses(often), countMisses(more)];
  if (load === undefined || most === undefined || many.events === 0) return undefined;
  const missed = `with a reading every 5 min, ${count(few.missed)} of ${count(few.events)} alarms ${few.missed === 1 ? "is" : "are"} missed, and ${count(many.missed)} with one every 15 min`;
  const limit = more.kind === "meshtastic" ? `; Meshtastic holds reports back from ${formatSharePercent(MAX_CHANNEL_LOAD)} on` : "";
  const channel = `busy for ${formatSharePercent(load.one)} instead of ${formatSharePercent(load.other)} of the time, and for ${formatSharePercent(most.one)} at the busiest node${limit}`;
  const hasRoom = most.one < MAX_CHANNEL_LOAD;
  if (!missesSignificantlyFewer(few, many)) {
    const isLess = many.missed - few.missed > MIN_RELEVANT_DIFFERENCE * many.events;
    return `${isLess ? "Perhaps" : "Hardly"}: ${missed}${isLess ? ", which may be random variation" : ""}. The channel is ${channel}.`;
  }
  return hasRoom
    ? `Yes: ${missed}. The channel has room for it: it is ${channel}.`
    : `Only in a mesh with less traffic: ${missed}, but the channel is ${channel}.`;
}

interface MissCount {
  readonly events: number;
  readonly missed: number;
}

function countMisses({ worlds }: Arm): MissCount {
  const known = worlds.filter((world) => world !== undefined);
  const sum = (of: (world: Measures) => number | null) => known.reduce((total, world) => total + (of(world) ?? 0), 0);
  return { events: sum(({ events }) => events), missed: sum(({ missedEvents }) => missedEvents) };
}

/** Significant means more than two standard deviations of the difference of two counts. */
function missesSignificantlyFewer(one: MissCount, other: MissCount): boolean {
  const more = other.missed - one.missed;
  return more > 0 && more ** 2 > 4 * (one.missed + other.missed);
}
