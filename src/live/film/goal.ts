/** What a film goes to by itself, as soon as it is simulated. Pure. */
import type { SiteShown } from "../messages.ts";
import type { Alarm } from "./alarms.ts";
import { measuredUs } from "./facts.ts";
import { becameOf, type Shown } from "./sentences.ts";
import { clock } from "./words.ts";

/**
 * An alarm that somebody looks at: films of other settings go to it again. Their world has it too, since sensors measure the same there,
 * whatever the settings.
 */
export interface Followed {
  /** A name: with a gateway more, all numbers are others. */
  readonly node: string;
  readonly beginUs: number;
  /** When its node first measured it. */
  readonly measuredUs: number;
  /** From where on messages were kept. */
  readonly keepFromUs: number;
  /** What became of it when somebody first looked at it, by protocol: "missed", "heard after 3 s". */
  readonly before: ReadonlyMap<string, string>;
}

/** "missed": the first alarm that the first protocol missed. */
export type Goal = "missed" | Followed;

/** The alarm that a film is to go to; `undefined`: it is not simulated yet; `null`: there is none. */
export function alarmFor(goal: Goal, site: SiteShown, [first]: readonly Shown[]): Alarm | undefined | null {
  const { alarms, untilUs } = first!.recording;
  const isOver = untilUs >= site.durationUs;
  if (goal === "missed") return alarms.list.find(({ missedUs }) => missedUs < Infinity) ?? (isOver ? null : undefined);
  const alarm = alarms.list.find(
    ({ node, beginUs }) => beginUs === goal.beginUs && site.nodes[node]!.name === goal.node,
  );
  return untilUs > goal.measuredUs ? (alarm ?? null) : undefined;
}

/** What is said while the alarm is looked for. */
export function lookingFor(goal: Goal, [first]: readonly Shown[]): string {
  if (goal === "missed") return `Looking for an alarm that ${first!.label} missed …`;
  return `The same alarm with the new settings: ${goal.node} at ${clock(goal.beginUs)} …`;
}

/** What is said where there is none. */
export function noneFor(goal: Goal, [first]: readonly Shown[]): string {
  if (goal === "missed") return `${first!.label} missed no alarm in this run.`;
  return `The changed run has no alarm of ${goal.node} at ${clock(goal.beginUs)}.`;
}

/** To be found again in the next film. @param before what was followed until now */
export function followed(alarm: Alarm, site: SiteShown, shown: readonly Shown[], before?: Followed): Followed {
  const node = site.nodes[alarm.node]!.name;
  const isSame = before?.node === node && before.beginUs === alarm.beginUs;
  const now = shown.flatMap(({ protocol, recording }): readonly (readonly [string, string])[] => {
    const became = becameOf(recording.alarms.like(alarm), recording.untilUs);
    return became === undefined ? [] : [[protocol, became]];
  });
  return {
    node,
    beginUs: alarm.beginUs,
    measuredUs: measuredUs(shown[0]!.recording, alarm),
    keepFromUs: shown[0]!.recording.stretch.fromUs,
    before: new Map([...now, ...(isSame ? before.before : [])]),
  };
}
