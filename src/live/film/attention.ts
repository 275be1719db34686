/** Tracks the alarm that the viewer is watching or waiting for, across changes of settings. */
import type { SiteShown } from "../messages.ts";
import type { Alarm } from "./alarms.ts";
import { alarmFor, type Followed, followed, type Goal, lookingFor, noneFor } from "./goal.ts";
import type { Playhead } from "./playhead.ts";
import type { Filming } from "./reels.ts";
import { type Shown, sentenceAt, sentenceOf } from "./sentences.ts";
import { waitFor } from "./status.ts";
import { clock } from "./words.ts";

/** Real time for which an alarm stays in the caption after it ends. Our choice: enough to read it. */
const LINGER_MS = 3000;

interface Looked {
  readonly alarm: Alarm;
  /** Its outcome under earlier settings. */
  readonly before: Followed | undefined;
  /** Passed on to the next animation. */
  readonly followed: Followed;
}

export class Attention {
  readonly #site: SiteShown;
  readonly #playhead: Playhead;
  readonly #shown: readonly Shown[];
  readonly #asksOn: boolean;
  #goal: Goal | undefined;
  #looked: Looked | undefined;
  /** Why the requested alarm is not shown. */
  #missing = "";

  constructor(site: SiteShown, playhead: Playhead, shown: readonly Shown[], goal: Goal | undefined, asksOn: boolean) {
    this.#site = site;
    this.#playhead = playhead;
    this.#shown = shown;
    this.#goal = goal;
    this.#asksOn = asksOn;
  }

  /** The focused alarm. */
  get alarm(): Alarm | undefined {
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
  get goal(): Goal | undefined {
    if (this.#looked === undefined) return this.#goal;
    return followed(this.#looked.alarm, this.#site, this.#shown, this.#looked.followed);
  }

  /**
   * Focuses the awaited alarm once it is simulated.
   * @returns whether the wait is over: it was found or does not occur
   */
  pursue(): boolean {
    const goal = this.#goal;
    const alarm = goal && alarmFor(goal, this.#site, this.#shown);
    if (goal === undefined || alarm === undefined) return false;
    if (alarm === null) this.#missing = noneFor(goal, this.#shown);
    else this.look(alarm, goal === "missed" ? undefined : goal);
    this.#goal = undefined;
    return true;
  }

  /** @param before its outcome under earlier settings */
  look(alarm: Alarm, before?: Followed): void {
    this.#looked = { alarm, before, followed: followed(alarm, this.#site, this.#shown, before) };
  }

  stopWaiting(): void {
    this.#goal = undefined;
    this.#missing = "";
  }

  leave(): void {
    this.stopWaiting();
    this.#looked = undefined;
  }

  /** Drops the focus if the viewer has moved away from the alarm. */
  wander(): void {
    this.stopWaiting();
    if (!this.#isAtAlarm()) this.#looked = undefined;
  }

  /** Describes what is shown or awaited. */
  sentence(): string {
    const { atUs } = this.#playhead;
    if (this.#goal !== undefined) return lookingFor(this.#goal, this.#shown);
    if (this.#isAhead()) return `On the way to ${clock(atUs)} …`;
    const looked = this.#isAtAlarm() ? this.alarm : undefined;
    if (looked !== undefined) return sentenceOf(this.#site, this.#shown, looked, this.before);
    return sentenceAt(this.#site, this.#shown, atUs, this.#lingerUs);
  }

  /** Estimated time until the awaited instant is simulated; `undefined` if not waiting. */
  wait(filmings: readonly Filming[]): string | undefined {
    const { durationUs } = this.#site;
    if (this.#goal !== undefined)
      return waitFor(filmings, this.#goal === "missed" ? durationUs : this.#goal.measuredUs);
    return this.#isAhead() ? waitFor(filmings, this.#playhead.atUs) : undefined;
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
