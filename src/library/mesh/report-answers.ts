import { count } from "../../../reports/number.ts";
import { capital } from "../../../reports/protocols/words.ts";
import type { Arm, Measures } from "../../experiment/sweep/study.ts";
import { busy, compared, delivered, shareWords, sure, unsure, verdictOf, WORTH } from "./compared.ts";
import { ALARM_WORDS } from "./draft-mesh.ts";

/** Above this channel load, Meshtastic's firmware sends no telemetry (`isTxAllowedChannelUtil` in src/airtime.cpp). */
const BUSY = 0.25;

/** `EnvironmentTelemetryModule::runOnce` checks only the time since the last reading, not its value. */
const CLOCK_ONLY = " (which Meshtastic's firmware cannot: it sends readings by the clock)";

/** Arms that report every 15 min, hourly, and on change. */
export interface RareReports {
  readonly often: Arm;
  readonly hourly: Arm;
  readonly changes: Arm;
}

export function lessOften({ often, hourly, changes }: RareReports): string | undefined {
  const share = compared(hourly, often, delivered);
  const load = compared(hourly, often, busy);
  if (share === undefined || load === undefined) return undefined;
  const arrived = `of hourly readings ${shareWords(share.one)} arrive, of those sent every 15 min ${shareWords(share.other)}`;
  const channel = `The channel is busy for ${shareWords(load.one)} instead of ${shareWords(load.other)} of the time.`;
  const isMore = verdictOf(share) === 1;
  const first = `${isMore ? "Yes" : "Hardly"}: ${arrived}${isMore ? sure(share.worlds) : unsure(share)}. ${channel}`;
  const [byClock, byHour, onChange] = [often, hourly, changes].map(missedIn) as [Missed, Missed, Missed];
  if (byClock.events === 0) return first;
  const missed = `of ${count(byClock.events)} alarms, ${count(byHour.missed)} are missed with hourly readings, ${count(byClock.missed)} with one every 15 min, and ${count(onChange.missed)} if nodes send changes only${changes.kind === "meshtastic" ? CLOCK_ONLY : ""}`;
  if (!isFewer(byClock, byHour)) return `${first} ${capital(missed)}. ${ALARM_WORDS}`;
  const rest = isMore ? `More of them arrive, though: ${arrived}${sure(share.worlds)}.` : `${capital(arrived)}.`;
  return `No: ${missed}. ${rest} ${channel} ${ALARM_WORDS}`;
}

/** Whether reporting every 5 min (`more`) is better than every 15 min (`often`). */
export function moreOften(more: Arm, often: Arm): string | undefined {
  const load = compared(more, often, busy);
  const most = compared(more, more, ({ channelLoad }) => channelLoad?.max);
  const [many, few] = [missedIn(often), missedIn(more)];
  if (load === undefined || most === undefined || many.events === 0) return undefined;
  const missed = `with a reading every 5 min, ${count(few.missed)} of ${count(few.events)} alarms ${few.missed === 1 ? "is" : "are"} missed, and ${count(many.missed)} with one every 15 min`;
  const limit = more.kind === "meshtastic" ? `; Meshtastic holds reports back from ${shareWords(BUSY)} on` : "";
  const channel = `busy for ${shareWords(load.one)} instead of ${shareWords(load.other)} of the time, and for ${shareWords(most.one)} at the busiest node${limit}`;
  const hasRoom = most.one < BUSY;
  if (!isFewer(few, many)) {
    const isLess = many.missed - few.missed > WORTH * many.events;
    return `${isLess ? "Perhaps" : "Hardly"}: ${missed}${isLess ? ", which may be random variation" : ""}. The channel is ${channel}.`;
  }
  return hasRoom
    ? `Yes: ${missed}. The channel has room for it: it is ${channel}.`
    : `Only in a mesh with less traffic: ${missed}, but the channel is ${channel}.`;
}

interface Missed {
  readonly events: number;
  readonly missed: number;
}

function missedIn({ worlds }: Arm): Missed {
  const known = worlds.filter((world) => world !== undefined);
  const sum = (of: (world: Measures) => number | null) => known.reduce((total, world) => total + (of(world) ?? 0), 0);
  return { events: sum(({ events }) => events), missed: sum(({ missedEvents }) => missedEvents) };
}

/** Significant means more than two standard deviations of the difference of two counts. */
function isFewer(one: Missed, other: Missed): boolean {
  const more = other.missed - one.missed;
  return more > 0 && more ** 2 > 4 * (one.missed + other.missed);
}
