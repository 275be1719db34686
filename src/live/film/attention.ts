/** What a viewer looks at, or waits for: one alarm, for which film after film is made until its settings suit. */
import type { SiteShown } from "../messages.ts";
import type { Alarm } from "./alarms.ts";
import { alarmFor, type Followed, followed, type Goal, lookingFor, noneFor } from "./goal.ts";
import type { Playhead } from "./playhead.ts";
import type { Filming } from "./reels.ts";
import { type Shown, sentenceAt, sentenceOf } from "./sentences.ts";
import { waitFor } from "./status.ts";
import { clock } from "./words.ts";

/** An alarm stays in the text for so long after its end, ms of the viewer's time. Own choice: time to read it. */
const LINGER_MS = 3000;

interface Looked {
  readonly alarm: Alarm;
  /** What is known of it from films of other settings. */
  readonly before: Followed | undefined;
  /** For the next film. */
  readonly followed: Followed;
}

export class Attention {
  readonly #site: SiteShown;
  readonly #playhead: Playhead;
  readonly #shown: readonly Shown[];
  readonly #asksOn: boolean;
  #goal: Goal | undefined;
  #looked: Looked | undefined;
  /** Why what was looked for is not shown. */
  #missing = "";

  /** @param asksOn whether settings can be changed beside the film */
  constructor(site: SiteShown, playhead: Playhead, shown: readonly Shown[], goal: Goal | undefined, asksOn: boolean) {
    this.#site = site;
    this.#playhead = playhead;
    this.#shown = shown;
    this.#goal = goal;
    this.#asksOn = asksOn;
  }

  /** The alarm that is looked at. */
  get alarm(): Alarm | undefined {
    return this.#looked?.alarm;
  }

  /** When its node first measured that alarm: from then on, messages are about it. */
  get measuredUs(): number {
    return this.#looked!.followed.measuredUs;
  }

  /** What became of it with other settings, by protocol. */
  get before(): ReadonlyMap<string, string> {
    return this.#looked?.before?.before ?? new Map();
  }

  /** What a film of other settings is to show. */
  get goal(): Goal | undefined {
    if (this.#looked === undefined) return this.#goal;
    return followed(this.#looked.alarm, this.#site, this.#shown, this.#looked.followed);
  }

  /** Looks at what was waited for. @returns whether that is over: it is simulated, or does not happen */
  pursue(): boolean {
    const goal = this.#goal;
    const alarm = goal && alarmFor(goal, this.#site, this.#shown);
    if (goal === undefined || alarm === undefined) return false;
    if (alarm === null) this.#missing = noneFor(goal, this.#shown);
    else this.look(alarm, goal === "missed" ? undefined : goal);
    this.#goal = undefined;
    return true;
  }

  /** @param before what is known of the alarm from films of other settings */
  look(alarm: Alarm, before?: Followed): void {
    this.#looked = { alarm, before, followed: followed(alarm, this.#site, this.#shown, before) };
  }

  /** The viewer goes on without what was waited for. */
  stopWaiting(): void {
    this.#goal = undefined;
    this.#missing = "";
  }

  /** The viewer wants to see what comes now, whatever was looked at. */
  leave(): void {
    this.stopWaiting();
    this.#looked = undefined;
  }

  /** The viewer went to another time, where an alarm before or after it is no longer looked at. */
  wander(): void {
    this.stopWaiting();
    if (!this.#isAtAlarm()) this.#looked = undefined;
  }

  /** What is seen, or waited for. */
  sentence(): string {
    const { atUs } = this.#playhead;
    if (this.#goal !== undefined) return lookingFor(this.#goal, this.#shown);
    if (this.#isAhead()) return `On the way to ${clock(atUs)} …`;
    const looked = this.#isAtAlarm() ? this.alarm : undefined;
    if (looked !== undefined) return sentenceOf(this.#site, this.#shown, looked, this.before);
    return sentenceAt(this.#site, this.#shown, atUs, this.#lingerUs);
  }

  /** How long it takes to simulate what is waited for; `undefined`: nothing is. */
  wait(filmings: readonly Filming[]): string | undefined {
    const { durationUs } = this.#site;
    if (this.#goal !== undefined)
      return waitFor(filmings, this.#goal === "missed" ? durationUs : this.#goal.measuredUs);
    return this.#isAhead() ? waitFor(filmings, this.#playhead.atUs) : undefined;
  }

  /** What to do next, or why what was looked for is not shown. */
  hint(): string {
    if (this.alarm === undefined || !this.#asksOn) return this.#missing;
    return "Change a setting: the animation replays this alarm with it.";
  }

  /** Whether the film stands at what is not simulated. */
  #isAhead(): boolean {
    const simulatedUs = Math.min(...this.#shown.map(({ recording }) => recording.untilUs));
    return simulatedUs === 0 || this.#playhead.atUs > simulatedUs;
  }

  /** Whether the film stands at the alarm that is looked at, or shortly before or after it. */
  #isAtAlarm(): boolean {
    const { atUs } = this.#playhead;
    const { alarm } = this;
    return alarm !== undefined && atUs >= alarm.beginUs - this.#lingerUs && atUs <= alarm.endUs + this.#lingerUs;
  }

  get #lingerUs(): number {
    return LINGER_MS * 1000 * this.#playhead.factor;
  }
}
