/** Tracks the alarm that the viewer is watching or waiting for, across changes of settings. */
import type { SiteLayout } from "../messages.ts";
import type { RecordedAlarm } from "./alarms.ts";
import { findGoalAlarm, type FollowedAlarm, followAlarm, type AlarmGoal, formatSearching, formatNotFound } from "./goal.ts";
import type { Playhead } from "./playhead.ts";
import type { RecordingSession } from "./reels.ts";
import { type DisplayedProtocol, captionAt, alarmCaption } from "./sentences.ts";
import { formatWaitTime } from "./status.ts";
import { formatClock } from "./words.ts";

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
  readonly #shown: readonly DisplayedProtocol[];
  readonly #asksOn: boolean;
  #goal: AlarmGoal | undefined;
  #looked: FocusedAlarm | undefined;
  /** Why the requested alarm is not shown. */
  #missing = "";

  constructor(site: SiteLayout, playhead: Playhead, shown: readonly DisplayedProtocol[], goal: AlarmGoal | undefined, hasWhatIfPanel: boolean) {
    this.#site = site;
    this.#playhead = playhead;
    this.#shown = shown;
    this.#goal = goal;
    this.#asksOn = hasWhatIfPanel;
  }

  /** The focused alarm. */
  get alarm(): RecordedAlarm | undefined {
    return this.#looked?.alarm;
  }

  /** Time of the alarm's first sample; later messages concern it. */
  get measuredUs(): number {
    return this.#looked!.followed.measuredUs;
  }

  /** Its outcome under earlier settings, by protocol. */
  get before(): ReadonlyMap<string, string> {
    return this.#looked?.before?.before ?? new Map();
  }

  /** The alarm to show after a change of settings. */
  get goal(): AlarmGoal | undefined {
    if (this.#looked === undefined) return this.#goal;
    return followAlarm(this.#looked.alarm, this.#site, this.#shown, this.#looked.followed);
  }

  /**
   * Focuses the awaited alarm once it is simulated.
   * @returns whether the wait is over: it was found or does not occur
   */
  resolveGoal(): boolean {
    const goal = this.#goal;
    const alarm = goal && findGoalAlarm(goal, this.#site, this.#shown);
    if (goal === undefined || alarm === undefined) return false;
    if (alarm === null) this.#missing = formatNotFound(goal, this.#shown);
    else this.focusOn(alarm, goal === "missed" ? undefined : goal);
    this.#goal = undefined;
    return true;
  }

  /** @param before its outcome under earlier settings */
  focusOn(alarm: RecordedAlarm, before?: FollowedAlarm): void {
    this.#looked = { alarm, before, followed: followAlarm(alarm, this.#site, this.#shown, before) };
  }

  stopWaiting(): void {
    this.#goal = undefined;
    this.#missing = "";
  }

  clear(): void {
    this.stopWaiting();
    this.#looked = undefined;
  }

  /** Drops the focus if the viewer has moved away from the alarm. */
  handleSeek(): void {
    this.stopWaiting();
    if (!this.#isAtAlarm()) this.#looked = undefined;
  }

  /** Describes what is shown or awaited. */
  caption(): string {
    const { atUs } = this.#playhead;
    if (this.#goal !== undefined) return formatSearching(this.#goal, this.#shown);
    if (this.#isAhead()) return `On the way to ${formatClock(atUs)} …`;
    const looked = this.#isAtAlarm() ? this.alarm : undefined;
    if (looked !== undefined) return alarmCaption(this.#site, this.#shown, looked, this.before);
    return captionAt(this.#site, this.#shown, atUs, this.#lingerUs);
  }

  /** Estimated time until the awaited instant is simulated; `undefined` if not waiting. */
  waitText(filmings: readonly RecordingSession[]): string | undefined {
    const { durationUs } = this.#site;
    if (this.#goal !== undefined)
      return formatWaitTime(filmings, this.#goal === "missed" ? durationUs : this.#goal.measuredUs);
    return this.#isAhead() ? formatWaitTime(filmings, this.#playhead.atUs) : undefined;
  }

  /** Suggests what to do next, or explains why the alarm is not shown. */
  hint(): string {
    if (this.alarm === undefined || !this.#asksOn) return this.#missing;
    return "Change a setting: the animation replays this alarm with it.";
  }

  /** Whether the playhead is beyond the simulated time. */
  #isAhead(): boolean {
    const simulatedUs = Math.min(...this.#shown.map(({ recording }) => recording.untilUs));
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
