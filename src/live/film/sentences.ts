/** Captions of the animation, also read by screen readers. */
import type { SiteShown } from "../messages.ts";
import type { Alarm } from "./alarms.ts";
import { cutOffAt, cutOffWords } from "./cut-off.ts";
import { brokenAt, strikesAt } from "./fault-words.ts";
import type { Recording } from "./recording.ts";
import { clock, count, lasting } from "./words.ts";

export interface Shown {
  readonly protocol: string;
  readonly label: string;
  readonly recording: Recording;
}

/**
 * Describes active faults, then the current alarm: "12:03: node-7 is in alarm. MQTT: heard after 0.2 s. Resonance: not heard yet."
 * @param lingerUs how long an alarm stays in the caption after it ends
 */
export function sentenceAt(site: SiteShown, shown: readonly Shown[], atUs: number, lingerUs: number): string {
  // One protocol may be simulated further than the other.
  const alarms = shown.map(({ recording }) => recording.alarms.list);
  const until = (us: number) =>
    alarms
      .map((list) => list.findLast(({ beginUs, endUs }) => beginUs <= atUs && atUs < endUs + us))
      .find((alarm) => alarm !== undefined);
  const brokenUs = Math.max(...strikesAt(site, atUs).map(({ fromUs }) => fromUs));
  const last = until(lingerUs);
  const alarm = until(0) ?? (last && last.endUs > brokenUs ? last : undefined);
  const broken = brokenWords(site, shown, atUs);
  if (alarm === undefined) return broken || quiet(site, shown, atUs);
  const { name } = site.nodes[alarm.node]!;
  const heard = shown.map(({ label, recording }) => `${label}: ${heardOf(recording.alarms.like(alarm), atUs)}.`);
  const said = `${clock(alarm.beginUs)}: ${name} ${atUs < alarm.endUs ? "is" : "was"} in alarm. ${heard.join(" ")}`;
  return broken === "" ? said : `${broken} ${said}`;
}

/** Active faults and the nodes they cut off, per protocol if that differs. */
function brokenWords(site: SiteShown, shown: readonly Shown[], atUs: number): string {
  const cutOff = shown.map(({ recording }) => cutOffWords(site, cutOffAt(site, recording, atUs)));
  const isSame = cutOff.every((words) => words === cutOff[0]);
  const told = isSame ? cutOff.slice(0, 1) : cutOff.map((words, i) => words && `${shown[i]!.label}: ${words}`);
  return [brokenAt(site, atUs), ...told].filter((words) => words !== "").join(" ");
}

function quiet({ writes }: SiteShown, shown: readonly Shown[], atUs: number): string {
  if (writes) {
    const written = shown.map(({ label, recording }) => `${count(recording.writtenAt(atUs))} with ${label}`);
    return `${clock(atUs)}: tokens written: ${written.join(", ")}.`;
  }
  const sent = shown.map(({ label, recording }) => `${label} ${count(recording.sentAt(atUs))}`);
  return `${clock(atUs)}: no alarm. Frames sent: ${sent.join(", ")}.`;
}

/** Formats an alarm's outcome as of an instant: "missed", "heard after 3 s"; `undefined` if undecided. */
export function becameOf(alarm: Alarm | undefined, atUs: number): string | undefined {
  if (alarm === undefined) return undefined;
  if (alarm.heardUs <= atUs) return `heard after ${lasting(alarm.heardUs - alarm.beginUs)}`;
  return alarm.missedUs <= atUs ? "missed" : undefined;
}

function heardOf(alarm: Alarm | undefined, atUs: number): string {
  return alarm === undefined ? "not known" : (becameOf(alarm, atUs) ?? "not heard yet");
}

/**
 * Describes the focused alarm's final outcome: "12:03: an alarm of node-7. MQTT: missed."
 * @param before outcomes under earlier settings by protocol, mentioned if different
 */
export function sentenceOf(
  site: SiteShown,
  shown: readonly Shown[],
  alarm: Alarm,
  before: ReadonlyMap<string, string>,
): string {
  const fates = shown.map(({ protocol, label, recording }) => {
    const now = becameOf(recording.alarms.like(alarm), recording.untilUs) ?? "not known yet";
    const then = before.get(protocol);
    return `${label}: ${then === undefined || then === now ? now : `before ${then}, now ${now}`}.`;
  });
  return `${clock(alarm.beginUs)}: an alarm of ${site.nodes[alarm.node]!.name}. ${fates.join(" ")}`;
}
