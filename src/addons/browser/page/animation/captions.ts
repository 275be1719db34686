/** Captions of the animation, also read by screen readers. */

import { count } from "../../../../../models/base/number-format.ts";
import type { SiteLayout } from "../messages.ts";
import type { RecordedAlarm } from "./alarm-log.ts";
import { countsAt } from "./counters.ts";
import { findCutOffNodes, formatCutOff } from "./cut-off.ts";
import { activeFaultsAt, formatActiveFaults } from "./fault-text.ts";
import { formatClock, formatRoundedDuration, formatSince } from "./format.ts";
import type { Recording } from "./recording.ts";

export interface DisplayedProtocol {
  readonly protocol: string;
  readonly label: string;
  readonly recording: Recording;
}

/**
 * Describes active faults, then the current alarm: "12:03: node-7 is in alarm. MQTT: detected after 0.2 s. Resonance: not detected yet."
 * @param lingerUs how long an alarm stays in the caption after it ends
 */
export function captionAt(
  site: SiteLayout,
  protocols: readonly DisplayedProtocol[],
  atUs: number,
  lingerUs: number,
): string {
  // One protocol may be simulated further than the other.
  const alarms = protocols.map(({ recording }) => recording.alarms.list);
  const latestAlarm = (us: number) =>
    alarms
      .map((list) => list.findLast(({ beginUs, endUs }) => beginUs <= atUs && atUs < endUs + us))
      .find((alarm) => alarm !== undefined);
  const lastFaultUs = Math.max(...activeFaultsAt(site, atUs).map(({ fromUs }) => fromUs));
  const last = latestAlarm(lingerUs);
  const alarm = latestAlarm(0) ?? (last && last.endUs > lastFaultUs ? last : undefined);
  const faultStatus = formatFaultStatus(site, protocols, atUs);
  if (alarm === undefined) return faultStatus || formatTotals(site, protocols, atUs);
  const { name } = site.nodes[alarm.node];
  const detections = protocols.map(({ label, recording }) => `${label}: ${formatDetection(recording, alarm, atUs)}.`);
  const caption = `${formatOnset(site, alarm)}: ${name} ${atUs < alarm.endUs ? "is" : "was"} in alarm. ${detections.join(" ")}`;
  return faultStatus === "" ? caption : `${faultStatus} ${caption}`;
}

/** The counters leave out an alarm of the warm-up, which may last beyond it. */
function formatOnset({ warmupUs = 0 }: SiteLayout, { beginUs }: RecordedAlarm): string {
  return `${formatClock(beginUs)}${beginUs < warmupUs ? ", in the warm-up" : ""}`;
}

/** Active faults and the nodes they cut off, per protocol if that differs. */
function formatFaultStatus(site: SiteLayout, protocols: readonly DisplayedProtocol[], atUs: number): string {
  const cutOff = protocols.map(({ recording }) => formatCutOff(site, findCutOffNodes(site, recording, atUs)));
  const isSame = cutOff.every((words) => words === cutOff[0]);
  const parts = isSame ? cutOff.slice(0, 1) : cutOff.map((words, i) => words && `${protocols[i].label}: ${words}`);
  return [formatActiveFaults(site, atUs), ...parts].filter((words) => words !== "").join(" ");
}

function formatTotals({ writes }: SiteLayout, protocols: readonly DisplayedProtocol[], atUs: number): string {
  const since = formatSince(protocols[0].recording.countedFromUs(atUs));
  if (writes) {
    const written = protocols.map(({ label, recording }) => `${count(countsAt(recording, atUs).tokens)} with ${label}`);
    return `${formatClock(atUs)}: tokens written ${since}: ${written.join(", ")}.`;
  }
  const sent = protocols.map(({ label, recording }) => `${label} ${count(countsAt(recording, atUs).sent)}`);
  return `${formatClock(atUs)}: no alarm. Frames on air ${since}: ${sent.join(", ")}.`;
}

/**
 * Formats an alarm's outcome in a recording as of an instant: "missed", "detected after 3 s"; `undefined` if undecided.
 * @param alarm from any protocol's run
 */
export function formatAlarmOutcome(
  recording: Recording,
  alarm: RecordedAlarm,
  atUs = recording.untilUs,
): string | undefined {
  const own = recording.alarms.findSame(alarm);
  if (own === undefined || Math.min(own.heardUs, own.missedUs) > atUs) return undefined;
  if (own.heardUs <= atUs) return `detected after ${formatRoundedDuration(own.heardUs - own.beginUs)}`;
  return recording.isCutShort(own) ? "not detected by the end of the run" : "missed";
}

function formatDetection(recording: Recording, alarm: RecordedAlarm, atUs: number): string {
  if (recording.alarms.findSame(alarm) === undefined) return "not known";
  return formatAlarmOutcome(recording, alarm, atUs) ?? "not detected yet";
}

/**
 * Describes the focused alarm's final outcome: "12:03: an alarm of node-7. MQTT: missed."
 * @param before outcomes under earlier settings by protocol, mentioned if different
 */
export function alarmCaption(
  site: SiteLayout,
  protocols: readonly DisplayedProtocol[],
  alarm: RecordedAlarm,
  before: ReadonlyMap<string, string>,
): string {
  const outcomes = protocols.map(({ protocol, label, recording }) => {
    const now = formatAlarmOutcome(recording, alarm) ?? "not known yet";
    const previous = before.get(protocol);
    return `${label}: ${previous === undefined || previous === now ? now : `before ${previous}, now ${now}`}.`;
  });
  return `${formatOnset(site, alarm)}: an alarm of ${site.nodes[alarm.node].name}. ${outcomes.join(" ")}`;
}
