/** Tracks the alarm that the viewer is watching or waiting for, across changes of settings. */
import type { SiteLayout } from "../messages.ts";
import type { RecordedAlarm } from "./alarm-log.ts";
import { alarmCaption, captionAt, type DisplayedProtocol, formatAlarmOutcome } from "./captions.ts";
import { formatClock } from "./format.ts";
import { measuredUs } from "./node-status.ts";
import type { Playhead } from "./playhead.ts";
import type { RecordingSession } from "./recording-session.ts";
import { formatWaitTime } from "./status-lines.ts";

/** An alarm followed across changes of settings. It recurs because sensor readings do not depend on them. */
interface FollowedAlarm {
  /** By name, since adding a gateway renumbers the nodes. */
  readonly node: string;
  readonly beginUs: number;
  /** Time of its first sample. */
  readonly measuredUs: number;
  /** Start of the recorded window. */
  readonly keepFromUs: number;
  /** Its outcome when first viewed, by protocol: "missed", "detected after 3 s". */
  readonly before: ReadonlyMap<string, string>;
}

/** The alarm to jump to; "missed" is the first one that the first protocol missed. */
export type AlarmGoal = "missed" | FollowedAlarm;

/** Real time for which an alarm stays in the caption after it ends. Our choice: enough to read it. */
const LINGER_MS = 3000;

interface FocusedAlarm {
  readonly alarm: RecordedAlarm;
  /** Its outcome under earlier settings. */
  readonly before: FollowedAlarm | undefined;
  /** Passed on to the next animation. */
  readonly followed: FollowedAlarm;
}

export class AlarmFocus {
  readonly #site: SiteLayout;
  readonly #playhead: Playhead;
  readonly #protocols: readonly DisplayedProtocol[];
  readonly #hasWhatIfPanel: boolean;
  #goal: AlarmGoal | undefined;
  #focused: FocusedAlarm | undefined;
  /** Why the requested alarm is not shown. */
  #notFoundText = "";

  constructor(
    site: SiteLayout,
    playhead: Playhead,
    protocols: readonly DisplayedProtocol[],
    goal: AlarmGoal | undefined,
    hasWhatIfPanel: boolean,
  ) {
    this.#site = site;
    this.#playhead = playhead;
    this.#protocols = protocols;
    this.#goal = goal;
    this.#hasWhatIfPanel = hasWhatIfPanel;
  }

  get alarm(): RecordedAlarm | undefined {
    return this.#focused?.alarm;
  }

  /** Time of the alarm's first sample; later messages concern it. */
  get measuredUs(): number {
    return this.#focused!.followed.measuredUs;
  }

  /** Its outcome under earlier settings, by protocol. */
  get before(): ReadonlyMap<string, string> {
    return this.#focused?.before?.before ?? new Map();
  }

  /** The alarm to show after a change of settings. */
  get goal(): AlarmGoal | undefined {
    if (this.#focused === undefined) return this.#goal;
    return this.#follow(this.#focused.alarm, this.#focused.followed);
  }

  /**
   * Focuses the awaited alarm once it is simulated.
   * @returns whether the wait is over: it was found or does not occur
   */
  resolveGoal(): boolean {
    const goal = this.#goal;
    const alarm = goal && this.#find(goal);
    if (goal === undefined || alarm === undefined) return false;
    if (alarm !== null) this.focusOn(alarm, goal === "missed" ? undefined : goal);
    else if (goal === "missed") this.#notFoundText = `${this.#protocols[0].label} missed no alarm in this run.`;
    else this.#notFoundText = `The changed run has no alarm of ${goal.node} at ${formatClock(goal.beginUs)}.`;
    this.#goal = undefined;
    return true;
  }

  /** @param before its outcome under earlier settings */
  focusOn(alarm: RecordedAlarm, before?: FollowedAlarm): void {
    this.#focused = { alarm, before, followed: this.#follow(alarm, before) };
  }

  /** Finds the goal's alarm; `undefined` if not yet simulated, `null` if there is none. */
  #find(goal: AlarmGoal): RecordedAlarm | undefined | null {
    const { alarms, measuredAlarms, untilUs } = this.#protocols[0].recording;
    const { durationUs, nodes } = this.#site;
    if (goal === "missed")
      return measuredAlarms.find(({ missedUs }) => missedUs < Infinity) ?? (untilUs >= durationUs ? null : undefined);
    const alarm = alarms.list.find(({ node, beginUs }) => beginUs === goal.beginUs && nodes[node].name === goal.node);
    return untilUs > goal.measuredUs ? (alarm ?? null) : undefined;
  }

  /**
   * Describes an alarm so that the next animation can find it.
   * @param before the alarm followed so far
   */
  #follow(alarm: RecordedAlarm, before?: FollowedAlarm): FollowedAlarm {
    const node = this.#site.nodes[alarm.node].name;
    const isSame = before?.node === node && before.beginUs === alarm.beginUs;
    const now = this.#protocols.flatMap(({ protocol, recording }): readonly (readonly [string, string])[] => {
      const outcome = formatAlarmOutcome(recording, alarm);
      return outcome === undefined ? [] : [[protocol, outcome]];
    });
    const { recording } = this.#protocols[0];
    return {
      node,
      beginUs: alarm.beginUs,
      measuredUs: measuredUs(recording, alarm),
      keepFromUs: recording.window.fromUs,
      before: new Map([...now, ...(isSame ? before.before : [])]),
    };
  }

  stopWaiting(): void {
    this.#goal = undefined;
    this.#notFoundText = "";
  }

  clear(): void {
    this.stopWaiting();
    this.#focused = undefined;
  }

  /** Drops the focus if the viewer has moved away from the alarm. */
  handleSeek(): void {
    this.stopWaiting();
    if (!this.#isAtAlarm()) this.#focused = undefined;
  }

  /** Describes what is shown or awaited. */
  caption(): string {
    const { atUs } = this.#playhead;
    const goal = this.#goal;
    if (goal === "missed") return `Looking for an alarm that ${this.#protocols[0].label} missed …`;
    if (goal !== undefined)
      return `The same alarm with the new settings: ${goal.node} at ${formatClock(goal.beginUs)} …`;
    if (this.#isAhead()) return `Advancing to ${formatClock(atUs)} …`;
    const focused = this.#isAtAlarm() ? this.alarm : undefined;
    if (focused !== undefined) return alarmCaption(this.#site, this.#protocols, focused, this.before);
    return captionAt(this.#site, this.#protocols, atUs, this.#lingerUs);
  }

  /** Estimated time until the awaited instant is simulated; `undefined` if not waiting. */
  waitText(sessions: readonly RecordingSession[]): string | undefined {
    const { durationUs } = this.#site;
    if (this.#goal !== undefined)
      return formatWaitTime(this.#site, sessions, this.#goal === "missed" ? durationUs : this.#goal.measuredUs);
    // A playhead at the start has nothing to catch up with, so the progress is that of the whole run.
    const awaitedUs = this.#playhead.atUs || durationUs;
    return this.#isAhead() ? formatWaitTime(this.#site, sessions, awaitedUs) : undefined;
  }

  /** Suggests what to do next, or explains why the alarm is not shown. */
  hint(): string {
    if (this.alarm === undefined || !this.#hasWhatIfPanel) return this.#notFoundText;
    return "Change a setting: the animation replays this alarm with it.";
  }

  /** Whether the playhead is beyond the simulated time. */
  #isAhead(): boolean {
    const simulatedUs = Math.min(...this.#protocols.map(({ recording }) => recording.untilUs));
    return simulatedUs === 0 || this.#playhead.atUs > simulatedUs;
  }

  /** Whether the playhead is at or near the focused alarm. */
  #isAtAlarm(): boolean {
    const { atUs } = this.#playhead;
    const { alarm } = this;
    return alarm !== undefined && atUs >= alarm.beginUs - this.#lingerUs && atUs <= alarm.endUs + this.#lingerUs;
  }

  get #lingerUs(): number {
    return LINGER_MS * 1000 * this.#playhead.factor;
  }
}
