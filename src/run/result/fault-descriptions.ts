/** Describes a run's faults, one sentence each. */

import { formatNameList } from "../../../models/base/text-format.ts";
import { parseTimeUs } from "../../scenario/quantity.ts";
import { type DrawnFault, isClockWander } from "../site/drawn-fault.ts";
import { formatClock } from "../text/time-format.ts";

/** Further faults are only counted. Our choice. */
const MAX_FAULTS_SHOWN = 5;

/** Verb phrases, singular and plural. */
const EFFECTS: { readonly [kind in DrawnFault["kind"]]: readonly [singular: string, plural: string] } = {
  down: ["was down", "were down"],
  added: ["joined", "joined"],
  jammed: ["was jammed", "were jammed"],
  partition: ["was cut off", "were cut off"],
  duplicated: ["received frames twice", "received frames twice"],
  delayed: ["received frames late", "received frames late"],
  corrupted: ["received corrupted messages", "received corrupted messages"],
  "sensor-stuck": ["had a stuck sensor", "had stuck sensors"],
  "sensor-noise": ["had a noisy sensor", "had noisy sensors"],
  "sensor-drift": ["had a faulty sensor", "had faulty sensors"],
  babbling: ["transmitted continuously", "transmitted continuously"],
  replaying: ["replayed old frames", "replayed old frames"],
  clock: ["had a wrong clock", "had wrong clocks"],
  "uptime-wrap": ["had its uptime counter wrap", "had their uptime counters wrap"],
};

/**
 * Describes the first few faults in time order: "The gateway was down from 2:00:00 to 3:00:00 of the run."
 * The clocks' wander follows in one sentence, so that it cannot hide the other faults.
 */
export function describeFaults(faults: readonly DrawnFault[], durationS: number): readonly string[] {
  const events = faults.filter((fault) => !isClockWander(fault));
  const sorted = events.map((fault) => ({ fault, atUs: parseTimeUs(fault.at) })).sort((a, b) => a.atUs - b.atUs);
  const shown = sorted.length > MAX_FAULTS_SHOWN + 1 ? sorted.slice(0, MAX_FAULTS_SHOWN) : sorted;
  const sentences = shown.map(({ fault, atUs }) => describeFault(fault, atUs, durationS * 1e6));
  const omittedCount = sorted.length - shown.length;
  if (omittedCount > 0) sentences.push(`And ${omittedCount.toLocaleString("en")} more faults.`);
  if (events.length < faults.length) sentences.push("The clocks wandered.");
  return sentences;
}

/** Says what a recovery time means for the faults that last to the end of the run, since it otherwise counts from a fault's end. */
export function qualifyRecovery(faults: readonly DrawnFault[], durationUs: number, warmupUs = 0): readonly string[] {
  const sentences = faults.flatMap(({ kind, at, for: lasts, recovery }) => {
    if (recovery === "ignored" || isInstant(kind)) return [];
    if (lasts === undefined)
      return parseTimeUs(at) >= warmupUs ? "For a fault that never ends, the recovery time counts from its start." : [];
    return parseTimeUs(at) + parseTimeUs(lasts) >= durationUs
      ? "The recovery time leaves out a fault that ends after the run."
      : [];
  });
  return [...new Set(sentences)];
}

const isInstant = (kind: DrawnFault["kind"]): boolean => kind === "added" || kind === "uptime-wrap";

function describeFault(
  { kind, who, for: lasts, channels, memory }: DrawnFault,
  atUs: number,
  durationUs: number,
): string {
  const subject = who.length === 1 && who[0] === "gateway" ? "The gateway" : formatNameList(who);
  const where = Array.isArray(channels) ? ` on channel${channels.length === 1 ? "" : "s"} ${channels.join(", ")}` : "";
  const effect = EFFECTS[kind][who.length === 1 ? 0 : 1] + where;
  if (isInstant(kind)) return `${subject} ${effect} at ${formatClock(atUs)} of the run.`;
  const endUs = lasts === undefined ? durationUs : Math.min(durationUs, atUs + parseTimeUs(lasts));
  const kept = memory === "kept" && endUs < durationUs ? ", with the memory kept" : "";
  return `${subject} ${effect} from ${formatClock(atUs)} to ${endUs === durationUs ? "the end" : formatClock(endUs)} of the run${kept}.`;
}
