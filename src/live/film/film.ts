/** Plays an animation of two protocols side by side, on the same seed and clock. */
import { make, onOtherSurroundings } from "../dom.ts";
import type { Asked, Engine, ShownNode, SiteShown } from "../messages.ts";
import type { Alarm } from "./alarms.ts";
import { Arrangement } from "./arrangement.ts";
import { Attention } from "./attention.ts";
import { Breaking, type OnStruck } from "./breaking.ts";
import { Card } from "./card.ts";
import { type Chosen, protocolsOf } from "./chosen.ts";
import { Controls } from "./controls.ts";
import { countsAt, largestOf } from "./counters.ts";
import type { Goal } from "./goal.ts";
import { Legend } from "./legend.ts";
import { Panel } from "./panel.ts";
import { Playhead, SLOW, usualSpeed } from "./playhead.ts";
import { Recording } from "./recording.ts";
import { type Filming, film } from "./reels.ts";
import { Headline, Progress } from "./status.ts";
import { tellTimesBy } from "./words.ts";

/** Faster updates are unreadable. Our choice. */
const NUMBERS_MS = 200;
/** Limits the jump after the browser has paused. */
const LONGEST_STEP_MS = 100;
/** Frame interval while the engine needs the CPU. Our choice: 30 frames a second look smooth. */
const PICTURE_MS = 30;
/** When re-recording around an alarm, the part of the window before it, which shows earlier deliveries. Our choice. */
const BEFORE_ALARM = 0.25;

export interface FilmOptions {
  readonly engine: Engine;
  readonly asked: Asked;
  readonly site: SiteShown;
  readonly chosen?: Chosen | undefined;
  /** Enables moving nodes and adding gateways. */
  readonly onPlaced?: ((nodes: readonly ShownNode[]) => void) | undefined;
  /** Enables fault injection. */
  readonly onStruck?: OnStruck | undefined;
  /** The alarm to jump to. Default: the first. */
  readonly goal?: Goal | undefined;
}

export class Film {
  readonly #engine: Engine;
  readonly #asked: Asked;
  readonly #site: SiteShown;
  readonly #arrangement: Arrangement;
  readonly #panels: readonly Panel[];
  readonly #filmings = new Map<Panel, Filming>();
  readonly #playhead: Playhead;
  readonly #controls: Controls;
  readonly #headline = new Headline();
  readonly #legend: Legend;
  readonly #progress: Progress;
  readonly #card: Card;
  readonly #calm = matchMedia("(prefers-reduced-motion: reduce)");
  readonly #ended = new AbortController();
  readonly #attention: Attention;
  /** Playhead position before the settings changed. */
  readonly #beforeUs: number | undefined;
  #speed: number | undefined;
  /** Set while waiting for a rerun with new faults: whether that should play. */
  #held: boolean | undefined;
  #isStale = true;
  #lastMs = 0;
  #numbersMs = 0;

  constructor(place: HTMLElement, { engine, asked, site: given, chosen, onPlaced, onStruck, goal }: FilmOptions) {
    this.#engine = engine;
    this.#asked = asked;
    this.#arrangement = new Arrangement(given, onPlaced);
    const { site } = this.#arrangement;
    this.#site = site;
    tellTimesBy(site.log);
    this.#playhead = new Playhead(site.durationUs, usualSpeed(site));
    this.#panels = protocolsOf(site, chosen).map((name) => this.#panelFor(name));
    this.#attention = new Attention(site, this.#playhead, this.#panels, goal, onPlaced !== undefined);
    const tools = this.#arrangement.tools(() => this.#card.node, this.#move);
    const strike: OnStruck = (...faults) => {
      this.#hold();
      onStruck?.(...faults);
    };
    const breaking = onStruck && new Breaking(site, strike, chosen?.isBreaking);
    this.#card = new Card(site, () => this.#change(), tools, breaking);
    this.#progress = new Progress(site.durationUs, () => this.#filmAll(this.#playhead.atUs));
    this.#controls = new Controls(site.durationUs, {
      play: () => this.#play(!this.#playhead.isPlaying),
      step: () => this.#step(),
      speed: (speed) => this.#setSpeed(speed),
      seek: (atUs) => this.#seek(atUs),
    });
    this.#legend = new Legend(site);
    const panels = make("div", { class: "film-panels" }, ...this.#panels.map(({ element }) => element));
    const below = [this.#legend, this.#controls, this.#progress, this.#card].map(({ element }) => element);
    place.append(this.#headline.element, panels, ...below);
    this.#filmAll(typeof goal === "object" ? goal.keepFromUs : 0);
    const fit = () => {
      for (const panel of this.#panels) panel.map.fit();
      this.#change();
    };
    onOtherSurroundings(place, fit, this.#ended.signal);
    this.#beforeUs = chosen?.atUs;
    this.#card.choose(chosen?.node);
    if (chosen?.speed !== undefined) this.#setSpeed(chosen.speed);
    if (goal === undefined) this.#begin(chosen?.isPlaying);
    requestAnimationFrame(this.#tick);
  }

  get chosen(): Chosen {
    const protocols = this.#panels.map(({ protocol }) => protocol);
    const { atUs, isPlaying: plays } = this.#playhead;
    const { node, breaking } = this.#card;
    const isPlaying = this.#held ?? plays;
    return { protocols, speed: this.#speed, isPlaying, node, isBreaking: breaking?.isOpen, atUs };
  }

  /** The alarm to show after a change of settings. */
  get goal(): Goal | undefined {
    return this.#attention.goal;
  }

  end(): void {
    this.#ended.abort();
    for (const { stop } of this.#filmings.values()) stop();
  }

  #panelFor(protocol: string): Panel {
    const panel: Panel = new Panel(this.#site, protocol, this.#blank(0), {
      node: (node) => this.#card.choose(node),
      ...(this.#arrangement.isFree && { move: this.#move }),
      drop: () => this.#arrangement.settle(),
      alarm: (alarm) => {
        this.#attention.look(alarm);
        this.#approach(alarm);
      },
      protocol: () => this.#film(panel, this.#filmings.get(panel)!.recording.stretch.fromUs),
    });
    return panel;
  }

  readonly #move = (node: number, byMetres: readonly [x: number, y: number]): void => {
    this.#arrangement.move(node, byMetres);
    for (const panel of this.#panels) panel.map.moved(node, byMetres);
    this.#isStale = true;
  };

  #blank(keepFromUs: number): Recording {
    return new Recording(this.#site.nodes.length, this.#site.durationUs, keepFromUs);
  }

  /** Simulates all protocols from the start, recording messages from `keepFromUs` on. */
  #filmAll(keepFromUs: number): void {
    for (const panel of this.#panels) this.#film(panel, keepFromUs);
  }

  #film(panel: Panel, keepFromUs: number): void {
    this.#filmings.get(panel)?.stop();
    panel.recording = this.#blank(keepFromUs);
    this.#filmings.set(panel, film(this.#engine, this.#asked, panel.protocol, panel.recording));
    this.#change();
  }

  /** Forces an immediate update of the maps and text. */
  #change(): void {
    this.#isStale = true;
    this.#numbersMs = 0;
    this.#headline.hurry();
  }

  /** Starts at the previous position, or else just before the first alarm. */
  #begin(isPlaying = !this.#calm.matches): void {
    if (this.#beforeUs === undefined) this.#playhead.approach(this.#site.firstAlarmUs ?? 0);
    else this.#playhead.atUs = Math.min(this.#beforeUs, this.#site.durationUs);
    this.#playhead.isPlaying = isPlaying;
    this.#change();
  }

  /** Pauses and frees the workers for the next animation. */
  #hold(): void {
    this.#held ??= this.#playhead.isPlaying;
    for (const { stop } of this.#filmings.values()) stop();
    this.#playhead.isPlaying = false;
    this.#attention.leave();
    this.#change();
  }

  #play(isPlaying: boolean): void {
    // Playing while held resumes without the change, which may have been rejected.
    if (this.#held !== undefined) this.#filmAll(this.#panels[0]!.recording.stretch.fromUs);
    this.#held = undefined;
    if (isPlaying && this.#playhead.atUs >= this.#site.durationUs) this.#playhead.atUs = 0;
    this.#playhead.isPlaying = isPlaying;
    this.#attention.stopWaiting();
    this.#change();
  }

  /** Called after the viewer moves the playhead. */
  #wander(): void {
    this.#attention.wander();
    this.#change();
  }

  #setSpeed(speed: number): void {
    this.#speed = speed;
    this.#playhead.speed = speed;
    this.#change();
  }

  #seek(atUs: number): void {
    this.#playhead.atUs = atUs;
    this.#wander();
  }

  /** Steps to the next message or alarm in slow motion, to show single hops. */
  #step(): void {
    const { atUs } = this.#playhead;
    const nextUs = Math.min(...this.#panels.map(({ recording }) => recording.nextAfter(atUs)));
    this.#playhead.speed = SLOW;
    this.#playhead.isPlaying = false;
    if (nextUs < Infinity) this.#playhead.atUs = nextUs + this.#playhead.glowUs / 3;
    this.#wander();
  }

  /** Plays an alarm in real time. */
  #approach({ node, beginUs }: Alarm): void {
    this.#card.choose(node);
    if (!this.#panels.every(({ recording }) => recording.keeps(beginUs))) {
      const { fromUs, untilUs } = this.#panels[0]!.recording.stretch;
      this.#filmAll(Math.max(0, beginUs - (untilUs - fromUs) * BEFORE_ALARM));
    }
    const { measuredUs } = this.#attention;
    this.#playhead.approachClosely(measuredUs, this.#speed);
    // With reduced motion, jump straight to the alarm.
    if (this.#calm.matches) this.#playhead.atUs = measuredUs;
    this.#playhead.isPlaying = !this.#calm.matches;
    this.#change();
  }

  readonly #tick = (nowMs: number): void => {
    if (this.#ended.signal.aborted) return;
    requestAnimationFrame(this.#tick);
    const simulatedUs = this.#simulatedUs;
    if (simulatedUs < this.#site.durationUs && nowMs - this.#lastMs < PICTURE_MS) return;
    const elapsedMs = Math.min(LONGEST_STEP_MS, nowMs - this.#lastMs);
    this.#lastMs = nowMs;
    const hasMoved = this.#playhead.advance(elapsedMs, simulatedUs);
    if (hasMoved || this.#isStale) this.#draw();
    if (nowMs - this.#numbersMs >= NUMBERS_MS) this.#tell(nowMs);
  };

  /** The time up to which all panels are simulated. */
  get #simulatedUs(): number {
    return Math.min(...this.#panels.map(({ recording }) => recording.untilUs));
  }

  #draw(): void {
    this.#isStale = false;
    const { atUs, glowUs } = this.#playhead;
    const look = { atUs, glowUs, chosen: this.#card.node, isCalm: this.#calm.matches };
    for (const panel of this.#panels) panel.map.draw(look);
  }

  #sentence(): string {
    return this.#held === undefined ? this.#attention.sentence() : "The network is simulated again, with this change …";
  }

  /** Updates counters and captions. */
  #tell(nowMs: number): void {
    this.#numbersMs = nowMs;
    const isSought = this.#attention.goal === "missed";
    const hasArrived = this.#attention.pursue();
    if (hasArrived) {
      const { alarm } = this.#attention;
      if (alarm === undefined) this.#begin();
      else this.#approach(alarm);
    }
    const { atUs } = this.#playhead;
    const { alarm, before } = this.#attention;
    const recordings = this.#panels.map(({ recording }) => recording);
    const counts = recordings.map((recording) => countsAt(recording, atUs));
    const largest = largestOf(counts);
    this.#panels.forEach((panel, i) => {
      panel.tell(atUs, counts[i]!, largest);
      panel.explain(alarm, before.get(panel.protocol));
    });
    this.#legend.tell(recordings);
    this.#controls.show(this.#playhead);
    this.#controls.mark(recordings);
    const filmings = [...this.#filmings.values()];
    const wait = this.#attention.wait(filmings);
    this.#progress.tell(filmings, atUs, wait !== undefined);
    this.#card.show(this.#panels, atUs);
    this.#headline.tell(nowMs, () => this.#sentence(), wait ?? this.#attention.hint());
    // The explanation may have pushed the animation out of view.
    if (isSought && hasArrived) this.#headline.element.scrollIntoView({ block: "nearest" });
  }
}
