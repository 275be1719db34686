/** Plays an animation of two protocols side by side, on the same seed and clock. */

import { button, make, onResizeOrThemeChange, setText } from "../dom.ts";
import type { Engine, RunSpec, SiteLayout, SiteNode } from "../messages.ts";
import type { AlarmGoal } from "./alarm-focus.ts";
import { AlarmFocus } from "./alarm-focus.ts";
import type { RecordedAlarm } from "./alarm-log.ts";
import { readColours } from "./colours.ts";
import { countsAt, maxCounters } from "./counters.ts";
import type { OnFaultsChanged } from "./fault-menu.ts";
import { FaultMenu } from "./fault-menu.ts";
import { formatClock, formatPlayhead, setTimeBase } from "./format.ts";
import { LayoutEditor } from "./layout-editor.ts";
import { Legend } from "./legend.ts";
import { NodeInspector } from "./node-inspector.ts";
import { defaultPlaybackSpeed, PLAYBACK_SPEEDS, Playhead, SLOW_MOTION } from "./playhead.ts";
import { ProtocolPanel } from "./protocol-panel.ts";
import { Recording } from "./recording.ts";
import type { RecordingSession } from "./recording-session.ts";
import { startRecording } from "./recording-session.ts";
import { CaptionLine, ProgressLine } from "./status-lines.ts";

/** The viewer's choices, carried over to the next animation. Missing fields get defaults. */
interface PlayerState {
  readonly protocols: readonly string[];
  readonly speed?: number | undefined;
  readonly isPlaying?: boolean;
  readonly node?: number | undefined;
  /** Whether the fault menu is open. */
  readonly isBreaking?: boolean | undefined;
  /** Playhead position. */
  readonly atUs?: number;
}

/** The chosen protocols that still exist; by default the first and last, or the first two for language models. */
function initialProtocols({ protocols, writes }: SiteLayout, chosen: PlayerState | undefined): readonly string[] {
  const names = protocols.map(({ name }) => name);
  const still = chosen?.protocols.filter((name) => names.includes(name)) ?? [];
  return still.length > 0 ? still : [...new Set([names[0]!, names.at(writes ? 1 : -1) ?? names[0]!])];
}

// Playback controls: play, step, speed and time slider.

const SLIDER_STEPS = 2000;

export interface PlaybackCallbacks {
  readonly play: () => void;
  readonly step: () => void;
  readonly speed: (speed: number) => void;
  readonly seek: (atUs: number) => void;
}

class PlaybackControls {
  readonly element: HTMLElement;
  readonly #durationUs: number;
  readonly #play = make("button", { type: "button", class: "film-play" }, "Play");
  readonly #speed: HTMLSelectElement;
  readonly #time = make("input", { type: "range", min: "0", max: `${SLIDER_STEPS}`, value: "0", "aria-label": "Time" });
  readonly #clock = make("span", { class: "film-clock" });
  readonly #strip = make("canvas", { class: "film-strip", "aria-hidden": "true", height: "10" });
  /** Key of the timeline last drawn, to skip redrawing. */
  #marked = "";

  constructor(durationUs: number, callbacks: PlaybackCallbacks) {
    this.#durationUs = durationUs;
    const step = button("Step", callbacks.step, { title: "To the next message or alarm" });
    this.#speed = make(
      "select",
      { "aria-label": "Speed" },
      ...PLAYBACK_SPEEDS.map(({ label }, i) => make("option", { value: `${i}` }, label)),
    );
    const row = make("div", { class: "film-row" }, this.#play, step, this.#speed, this.#clock);
    this.element = make("div", { class: "film-controls" }, this.#strip, this.#time, row);
    this.#play.addEventListener("click", callbacks.play);
    this.#speed.addEventListener("change", () => callbacks.speed(Number(this.#speed.value)));
    this.#time.addEventListener("input", () => callbacks.seek((this.#time.valueAsNumber / SLIDER_STEPS) * durationUs));
  }

  show({ atUs, isPlaying, speed }: Playhead): void {
    setText(this.#play, isPlaying ? "Pause" : "Play");
    this.#speed.value = `${speed}`;
    this.#time.value = `${Math.round((atUs / this.#durationUs) * SLIDER_STEPS)}`;
    this.#time.setAttribute("aria-valuetext", formatClock(atUs));
    setText(this.#clock, formatPlayhead(atUs, this.#durationUs));
  }

  /** Draws the simulated span and the alarms above the slider, highlighting missed ones. */
  drawTimeline(recordings: readonly Recording[]): void {
    const strip = this.#strip;
    const colours = readColours(strip);
    const marked = [strip.clientWidth, colours.faint, ...recordings.map((one) => one.untilUs)].join();
    if (marked === this.#marked) return;
    this.#marked = marked;
    strip.width = strip.clientWidth;
    const context = strip.getContext("2d")!;
    const x = (atUs: number) => (atUs / this.#durationUs) * strip.width;
    const untilUs = Math.min(...recordings.map((one) => one.untilUs));
    context.fillStyle = colours.faint;
    context.fillRect(0, 3, x(untilUs), 4);
    for (const isMissed of [false, true]) {
      context.fillStyle = isMissed ? colours.alarm : colours.heard;
      for (const { alarms } of recordings)
        for (const { beginUs, missedUs } of alarms.list)
          if (missedUs < Infinity === isMissed)
            context.fillRect(x(beginUs) - 1, isMissed ? 0 : 2, 2, isMissed ? 10 : 6);
    }
  }
}

/** Faster updates are unreadable. Our choice. */
const TEXT_UPDATE_MS = 200;
/** Limits the jump after the browser has paused. */
const MAX_STEP_MS = 100;
/** Frame interval while the engine needs the CPU. Our choice: 30 frames a second look smooth. */
const BUSY_FRAME_MS = 30;
/** When re-recording around an alarm, the part of the window before it, which shows earlier deliveries. Our choice. */
const PRE_ALARM_FRACTION = 0.25;

export interface PlayerOptions {
  readonly engine: Engine;
  readonly asked: RunSpec;
  readonly site: SiteLayout;
  readonly chosen?: PlayerState | undefined;
  /** Enables moving nodes and adding gateways. */
  readonly onPlaced?: ((nodes: readonly SiteNode[]) => void) | undefined;
  /** Enables fault injection. */
  readonly onStruck?: OnFaultsChanged | undefined;
  /** The alarm to jump to. Default: the first. */
  readonly goal?: AlarmGoal | undefined;
}

export class AnimationPlayer {
  readonly #engine: Engine;
  readonly #asked: RunSpec;
  readonly #site: SiteLayout;
  readonly #arrangement: LayoutEditor;
  readonly #panels: readonly ProtocolPanel[];
  readonly #filmings = new Map<ProtocolPanel, RecordingSession>();
  readonly #playhead: Playhead;
  readonly #controls: PlaybackControls;
  readonly #headline = new CaptionLine();
  readonly #legend: Legend;
  readonly #progress: ProgressLine;
  readonly #card: NodeInspector;
  readonly #calm = matchMedia("(prefers-reduced-motion: reduce)");
  readonly #ended = new AbortController();
  readonly #attention: AlarmFocus;
  /** Playhead position before the settings changed. */
  readonly #beforeUs: number | undefined;
  #speed: number | undefined;
  /** Set while waiting for a rerun with new faults: whether that should play. */
  #held: boolean | undefined;
  #isStale = true;
  #lastMs = 0;
  #numbersMs = 0;

  constructor(container: HTMLElement, { engine, asked, site: given, chosen, onPlaced, onStruck, goal }: PlayerOptions) {
    this.#engine = engine;
    this.#asked = asked;
    this.#arrangement = new LayoutEditor(given, onPlaced);
    const { site } = this.#arrangement;
    this.#site = site;
    setTimeBase(site.log);
    this.#playhead = new Playhead(site.durationUs, defaultPlaybackSpeed(site));
    this.#panels = initialProtocols(site, chosen).map((name) => this.#panelFor(name));
    this.#attention = new AlarmFocus(site, this.#playhead, this.#panels, goal, onPlaced !== undefined);
    const tools = this.#arrangement.createButtons(() => this.#card.node, this.#move);
    const strike: OnFaultsChanged = (...faults) => {
      this.#hold();
      onStruck?.(...faults);
    };
    const breaking = onStruck && new FaultMenu(site, strike, chosen?.isBreaking);
    this.#card = new NodeInspector(site, () => this.#change(), tools, breaking);
    this.#progress = new ProgressLine(site.durationUs, () => this.#filmAll(this.#playhead.atUs));
    this.#controls = new PlaybackControls(site.durationUs, {
      play: () => this.#play(!this.#playhead.isPlaying),
      step: () => this.#step(),
      speed: (speed) => this.#setSpeed(speed),
      seek: (atUs) => this.#seek(atUs),
    });
    this.#legend = new Legend(site);
    const panels = make("div", { class: "film-panels" }, ...this.#panels.map(({ element }) => element));
    const below = [this.#legend, this.#controls, this.#progress, this.#card].map(({ element }) => element);
    container.append(this.#headline.element, panels, ...below);
    this.#filmAll(typeof goal === "object" ? goal.keepFromUs : 0);
    const fit = () => {
      for (const panel of this.#panels) panel.map.fit();
      this.#change();
    };
    onResizeOrThemeChange(container, fit, this.#ended.signal);
    this.#beforeUs = chosen?.atUs;
    this.#card.choose(chosen?.node);
    if (chosen?.speed !== undefined) this.#setSpeed(chosen.speed);
    if (goal === undefined) this.#begin(chosen?.isPlaying);
    requestAnimationFrame(this.#tick);
  }

  get chosen(): PlayerState {
    const protocols = this.#panels.map(({ protocol }) => protocol);
    const { atUs, isPlaying: plays } = this.#playhead;
    const { node, faultMenu: breaking } = this.#card;
    const isPlaying = this.#held ?? plays;
    return { protocols, speed: this.#speed, isPlaying, node, isBreaking: breaking?.isOpen, atUs };
  }

  /** The alarm to show after a change of settings. */
  get goal(): AlarmGoal | undefined {
    return this.#attention.goal;
  }

  end(): void {
    this.#ended.abort();
    for (const { stop } of this.#filmings.values()) stop();
  }

  #panelFor(protocol: string): ProtocolPanel {
    const panel: ProtocolPanel = new ProtocolPanel(this.#site, protocol, this.#blank(0), {
      node: (node) => this.#card.choose(node),
      ...(this.#arrangement.isEditable && { move: this.#move }),
      drop: () => this.#arrangement.commit(),
      alarm: (alarm) => {
        this.#attention.focusOn(alarm);
        this.#approach(alarm);
      },
      protocol: () => this.#film(panel, this.#filmings.get(panel)!.recording.window.fromUs),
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

  #film(panel: ProtocolPanel, keepFromUs: number): void {
    this.#filmings.get(panel)?.stop();
    panel.recording = this.#blank(keepFromUs);
    this.#filmings.set(panel, startRecording(this.#engine, this.#asked, panel.protocol, panel.recording));
    this.#change();
  }

  /** Forces an immediate update of the maps and text. */
  #change(): void {
    this.#isStale = true;
    this.#numbersMs = 0;
    this.#headline.skipThrottle();
  }

  /** Starts at the previous position, or else just before the first alarm. */
  #begin(isPlaying = !this.#calm.matches): void {
    if (this.#beforeUs === undefined) this.#playhead.seekBefore(this.#site.firstAlarmUs ?? 0);
    else this.#playhead.atUs = Math.min(this.#beforeUs, this.#site.durationUs);
    this.#playhead.isPlaying = isPlaying;
    this.#change();
  }

  /** Pauses and frees the workers for the next animation. */
  #hold(): void {
    this.#held ??= this.#playhead.isPlaying;
    for (const { stop } of this.#filmings.values()) stop();
    this.#playhead.isPlaying = false;
    this.#attention.clear();
    this.#change();
  }

  #play(isPlaying: boolean): void {
    // Playing while held resumes without the change, which may have been rejected.
    if (this.#held !== undefined) this.#filmAll(this.#panels[0]!.recording.window.fromUs);
    this.#held = undefined;
    if (isPlaying && this.#playhead.atUs >= this.#site.durationUs) this.#playhead.atUs = 0;
    this.#playhead.isPlaying = isPlaying;
    this.#attention.stopWaiting();
    this.#change();
  }

  /** Called after the viewer moves the playhead. */
  #wander(): void {
    this.#attention.handleSeek();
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
    this.#playhead.speed = SLOW_MOTION;
    this.#playhead.isPlaying = false;
    if (nextUs < Infinity) this.#playhead.atUs = nextUs + this.#playhead.glowUs / 3;
    this.#wander();
  }

  /** Plays an alarm in real time. */
  #approach({ node, beginUs }: RecordedAlarm): void {
    this.#card.choose(node);
    if (!this.#panels.every(({ recording }) => recording.covers(beginUs))) {
      const { fromUs, untilUs } = this.#panels[0]!.recording.window;
      this.#filmAll(Math.max(0, beginUs - (untilUs - fromUs) * PRE_ALARM_FRACTION));
    }
    const { measuredUs } = this.#attention;
    this.#playhead.startCloseUp(measuredUs, this.#speed);
    // With reduced motion, jump straight to the alarm.
    if (this.#calm.matches) this.#playhead.atUs = measuredUs;
    this.#playhead.isPlaying = !this.#calm.matches;
    this.#change();
  }

  readonly #tick = (nowMs: number): void => {
    if (this.#ended.signal.aborted) return;
    requestAnimationFrame(this.#tick);
    const simulatedUs = this.#simulatedUs;
    if (simulatedUs < this.#site.durationUs && nowMs - this.#lastMs < BUSY_FRAME_MS) return;
    const elapsedMs = Math.min(MAX_STEP_MS, nowMs - this.#lastMs);
    this.#lastMs = nowMs;
    const hasMoved = this.#playhead.advance(elapsedMs, simulatedUs);
    if (hasMoved || this.#isStale) this.#draw();
    if (nowMs - this.#numbersMs >= TEXT_UPDATE_MS) this.#tell(nowMs);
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
    return this.#held === undefined ? this.#attention.caption() : "The network is simulated again, with this change …";
  }

  /** Updates counters and captions. */
  #tell(nowMs: number): void {
    this.#numbersMs = nowMs;
    const wasSeekingMiss = this.#attention.goal === "missed";
    const hasArrived = this.#attention.resolveGoal();
    if (hasArrived) {
      const { alarm } = this.#attention;
      if (alarm === undefined) this.#begin();
      else this.#approach(alarm);
    }
    const { atUs } = this.#playhead;
    const { alarm, before } = this.#attention;
    const recordings = this.#panels.map(({ recording }) => recording);
    const counts = recordings.map((recording) => countsAt(recording, atUs));
    const largest = maxCounters(counts);
    this.#panels.forEach((panel, i) => {
      panel.update(atUs, counts[i]!, largest);
      panel.explain(alarm, before.get(panel.protocol));
    });
    this.#legend.update(recordings);
    this.#controls.show(this.#playhead);
    this.#controls.drawTimeline(recordings);
    const filmings = [...this.#filmings.values()];
    const wait = this.#attention.waitText(filmings);
    this.#progress.update(filmings, atUs, wait !== undefined);
    this.#card.show(this.#panels, atUs);
    this.#headline.update(nowMs, () => this.#sentence(), wait ?? this.#attention.hint());
    // The explanation may have pushed the animation out of view.
    if (wasSeekingMiss && hasArrived) this.#headline.element.scrollIntoView({ block: "nearest" });
  }
}
