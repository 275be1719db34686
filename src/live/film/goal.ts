import type { SiteLayout } from "../messages.ts";
import type { RecordedAlarm } from "./alarms.ts";
import { measuredUs } from "./facts.ts";
import { formatAlarmOutcome, type DisplayedProtocol } from "./sentences.ts";
import { formatClock } from "./words.ts";

/** An alarm followed across changes of settings. It recurs because sensor readings do not depend on them. */
export interface FollowedAlarm {
  /** By name, since adding a gateway renumbers the nodes. */
  readonly node: string;
  readonly beginUs: number;
  /** Time of its first sample. */
  readonly measuredUs: number;
  /** Start of the recorded window. */
  readonly keepFromUs: number;
  /** Its outcome when first viewed, by protocol: "missed", "heard after 3 s". */
  readonly before: ReadonlyMap<string, string>;
}

/** The alarm to jump to; "missed" is the first one that the first protocol missed. */
export type AlarmGoal = "missed" | FollowedAlarm;

/** Finds the goal's alarm; `undefined` if not yet simulated, `null` if there is none. */
export function findGoalAlarm(goal: AlarmGoal, site: SiteLayout, [first]: readonly DisplayedProtocol[]): RecordedAlarm | undefined | null {
  const { alarms, untilUs } = first!.recording;
  const isOver = untilUs >= site.durationUs;
  if (goal === "missed") return alarms.list.find(({ missedUs }) => missedUs < Infinity) ?? (isOver ? null : undefined);
  const alarm = alarms.list.find(
    ({ node, beginUs }) => beginUs === goal.beginUs && site.nodes[node]!.name === goal.node,
  );
  return untilUs > goal.measuredUs ? (alarm ?? null) : undefined;
}

/** Caption while searching for the alarm. */
export function formatSearching(goal: AlarmGoal, [first]: readonly DisplayedProtocol[]): string {
  if (goal === "missed") return `Looking for an alarm that ${first!.label} missed …`;
  return `The same alarm with the new settings: ${goal.node} at ${formatClock(goal.beginUs)} …`;
}

/** Caption if the alarm does not occur. */
export function formatNotFound(goal: AlarmGoal, [first]: readonly DisplayedProtocol[]): string {
  if (goal === "missed") return `${first!.label} missed no alarm in this run.`;
  return `The changed run has no alarm of ${goal.node} at ${formatClock(goal.beginUs)}.`;
}

/**
 * Describes an alarm so that the next animation can find it.
 * @param before the alarm followed so far
 */
export function followAlarm(alarm: RecordedAlarm, site: SiteLayout, shown: readonly DisplayedProtocol[], before?: FollowedAlarm): FollowedAlarm {
  const node = site.nodes[alarm.node]!.name;
  const isSame = before?.node === node && before.beginUs === alarm.beginUs;
  const now = shown.flatMap(({ protocol, recording }): readonly (readonly [string, string])[] => {
    const became = formatAlarmOutcome(recording.alarms.findSame(alarm), recording.untilUs);
    return became === undefined ? [] : [[protocol, became]];
  });
  return {
    node,
    beginUs: alarm.beginUs,
    measuredUs: measuredUs(shown[0]!.recording, alarm),
    keepFromUs: shown[0]!.recording.window.fromUs,
    before: new Map([...now, ...(isSame ? before.before : [])]),
  };
}
