/** Plays an animation of two protocols side by side, on the same seed and clock. */

import { button, make, onResizeOrThemeChange, setText } from "../dom.ts";
import type { Engine, RunSpec, SiteLayout, SiteNode } from "../messages.ts";
import { AlarmFocus, type AlarmGoal } from "./alarm-focus.ts";
import type { RecordedAlarm } from "./alarm-log.ts";
import { readColours } from "./colours.ts";
import { countsAt, maxCounters } from "./counters.ts";
import { FaultMenu, type OnFaultsChanged } from "./fault-menu.ts";
import { formatClock, formatPlayhead, setTimeBase } from "./format.ts";
import { LayoutEditor } from "./layout-editor.ts";
import { Legend } from "./legend.ts";
import { NodeInspector } from "./node-inspector.ts";
import { defaultPlaybackSpeed, PLAYBACK_SPEEDS, Playhead } from "./playhead.ts";
import { ProtocolPanel } from "./protocol-panel.ts";
import { Recording } from "./recording.ts";
import { type RecordingSession, startRecording } from "./recording-session.ts";
import { CaptionLine, ProgressLine } from "./status-lines.ts";

/** The viewer's choices, carried over to the next animation. Missing fields get defaults. */
interface PlayerState {
  readonly protocols: readonly string[];
  readonly speed?: number | undefined;
  readonly isPlaying?: boolean;
  readonly node?: number | undefined;
  readonly isFaultMenuOpen?: boolean | undefined;
  /** Playhead position. */
  readonly atUs?: number;
}

/** The chosen protocols that still exist; by default the first and last, or the first two for language models. */
function initialProtocols({ protocols, writes }: SiteLayout, state: PlayerState | undefined): readonly string[] {
  const names = protocols.map(({ name }) => name);
  const remaining = state?.protocols.filter((name) => names.includes(name)) ?? [];
  return remaining.length > 0 ? remaining : [...new Set([names[0], names.at(writes ? 1 : -1) ?? names[0]])];
}

const SLIDER_STEPS = 2000;

interface PlaybackCallbacks {
  readonly play: () => void;
  readonly step: () => void;
  readonly speed: (speed: number) => void;
  readonly seek: (atUs: number) => void;
}

/** Play, step, speed and time slider. */
class PlaybackControls {
  readonly element: HTMLElement;
  readonly #durationUs: number;
  readonly #play = make("button", { type: "button", class: "film-play" }, "Play");
  readonly #speed: HTMLSelectElement;
  readonly #time = make("input", { type: "range", min: "0", max: `${SLIDER_STEPS}`, value: "0", "aria-label": "Time" });
  readonly #clock = make("span", { class: "film-clock" });
  readonly #timeline = make("canvas", { class: "film-strip", "aria-hidden": "true", height: "10" });
  /** Key of the timeline last drawn, to skip redrawing. */
  #timelineKey = "";

  constructor(durationUs: number, callbacks: PlaybackCallbacks) {
    this.#durationUs = durationUs;
    const step = button("Step", callbacks.step, { title: "Skip to next message or alarm" });
    this.#speed = make(
      "select",
      { "aria-label": "Speed" },
      ...PLAYBACK_SPEEDS.map(({ label }, i) => make("option", { value: `${i}` }, label)),
    );
    const row = make("div", { class: "film-row" }, this.#play, step, this.#speed, this.#clock);
    this.element = make("div", { class: "film-controls" }, this.#timeline, this.#time, row);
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
    const strip = this.#timeline;
    const colours = readColours(strip);
    const key = [strip.clientWidth, colours.faint, ...recordings.map((recording) => recording.untilUs)].join();
    if (key === this.#timelineKey) return;
    this.#timelineKey = key;
    strip.width = strip.clientWidth;
    const context = strip.getContext("2d")!;
    const x = (atUs: number) => (atUs / this.#durationUs) * strip.width;
    const untilUs = Math.min(...recordings.map((recording) => recording.untilUs));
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

interface PlayerOptions {
  readonly engine: Engine;
  readonly spec: RunSpec;
  readonly site: SiteLayout;
  readonly state?: PlayerState | undefined;
  /** Enables moving nodes and adding gateways. */
  readonly onPlaced?: ((nodes: readonly SiteNode[]) => void) | undefined;
  /** Enables fault injection. */
  readonly onFaultsChanged?: OnFaultsChanged | undefined;
  /** The alarm to jump to. Default: the first. */
  readonly goal?: AlarmGoal | undefined;
}

export class AnimationPlayer {
  readonly #options: PlayerOptions;
  readonly #site: SiteLayout;
  readonly #editor: LayoutEditor;
  readonly #panels: readonly ProtocolPanel[];
  readonly #sessions = new Map<ProtocolPanel, RecordingSession>();
  readonly #playhead: Playhead;
  readonly #controls: PlaybackControls;
  readonly #caption = new CaptionLine();
  readonly #legend: Legend;
  readonly #progress: ProgressLine;
  readonly #inspector: NodeInspector;
  readonly #reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  readonly #abort = new AbortController();
  readonly #focus: AlarmFocus;
  #speed: number | undefined;
  /** Set while waiting for a rerun with new faults: whether that should play. */
  #wasPlaying: boolean | undefined;
  #isStale = true;
  #lastMs = 0;
  #lastTextMs = 0;

  constructor(container: HTMLElement, options: PlayerOptions) {
    const { state, onPlaced, onFaultsChanged, goal } = options;
    this.#options = options;
    this.#editor = new LayoutEditor(options.site, onPlaced);
    const { site } = this.#editor;
    this.#site = site;
    setTimeBase(site.log);
    this.#playhead = new Playhead(site.durationUs, defaultPlaybackSpeed(site));
    this.#panels = initialProtocols(site, state).map((name) => this.#createPanel(name));
    this.#focus = new AlarmFocus(site, this.#playhead, this.#panels, goal, onPlaced !== undefined);
    const tools = this.#editor.createButtons(() => this.#inspector.node, this.#move);
    const handleFaults: OnFaultsChanged = (...faults) => {
      this.#hold();
      onFaultsChanged?.(...faults);
    };
    const faultMenu = onFaultsChanged && new FaultMenu(site, handleFaults, state?.isFaultMenuOpen);
    this.#inspector = new NodeInspector(site, () => this.#invalidate(), tools, faultMenu);
    this.#progress = new ProgressLine(site, () => this.#recordAll(this.#playhead.atUs));
    this.#controls = new PlaybackControls(site.durationUs, {
      play: () => this.#play(!this.#playhead.isPlaying),
      step: () => this.#step(),
      speed: (speed) => this.#setSpeed(speed),
      seek: (atUs) => this.#seek(atUs),
    });
    this.#legend = new Legend(site);
    const panels = make("div", { class: "film-panels" }, ...this.#panels.map(({ element }) => element));
    const below = [this.#legend, this.#controls, this.#progress, this.#inspector].map(({ element }) => element);
    container.append(this.#caption.element, panels, ...below);
    this.#recordAll(typeof goal === "object" ? goal.keepFromUs : 0);
    const fit = () => {
      for (const panel of this.#panels) panel.map.fit();
      this.#invalidate();
    };
    onResizeOrThemeChange(container, fit, this.#abort.signal);
    this.#inspector.select(state?.node);
    if (state?.speed !== undefined) this.#setSpeed(state.speed);
    if (goal === undefined) this.#begin(state?.isPlaying);
    requestAnimationFrame(this.#tick);
  }

  get state(): PlayerState {
    const protocols = this.#panels.map(({ protocol }) => protocol);
    const { atUs } = this.#playhead;
    const { node, faultMenu } = this.#inspector;
    const isPlaying = this.#wasPlaying ?? this.#playhead.isPlaying;
    return { protocols, speed: this.#speed, isPlaying, node, isFaultMenuOpen: faultMenu?.isOpen, atUs };
  }

  /** The alarm to show after a change of settings. */
  get goal(): AlarmGoal | undefined {
    return this.#focus.goal;
  }

  end(): void {
    this.#abort.abort();
    for (const { stop } of this.#sessions.values()) stop();
  }

  #createPanel(protocol: string): ProtocolPanel {
    const panel: ProtocolPanel = new ProtocolPanel(this.#site, protocol, this.#newRecording(0), {
      node: (node) => this.#inspector.select(node),
      ...(this.#editor.isEditable && { move: this.#move }),
      drop: () => this.#editor.commit(),
      alarm: (alarm) => {
        this.#focus.focusOn(alarm);
        this.#playAlarm(alarm);
      },
      protocol: () => this.#record(panel, this.#sessions.get(panel)!.recording.window.fromUs),
    });
    return panel;
  }

  readonly #move = (node: number, byMetres: readonly [x: number, y: number]): void => {
    this.#editor.move(node, byMetres);
    for (const panel of this.#panels) panel.map.moveNode(node, byMetres);
    this.#isStale = true;
  };

  #newRecording(keepFromUs: number): Recording {
    const { nodes, durationUs, warmupUs } = this.#site;
    return new Recording(nodes.length, durationUs, keepFromUs, undefined, warmupUs);
  }

  /** Simulates all protocols from the start, recording messages from `keepFromUs` on. */
  #recordAll(keepFromUs: number): void {
    for (const panel of this.#panels) this.#record(panel, keepFromUs);
  }

  #record(panel: ProtocolPanel, keepFromUs: number): void {
    this.#sessions.get(panel)?.stop();
    panel.recording = this.#newRecording(keepFromUs);
    const { engine, spec } = this.#options;
    this.#sessions.set(panel, startRecording(engine, spec, panel.protocol, panel.recording));
    this.#invalidate();
  }

  /** Forces an immediate update of the maps and text. */
  #invalidate(): void {
    this.#isStale = true;
    this.#lastTextMs = 0;
    this.#caption.skipThrottle();
  }

  /** Starts at the previous position, or else just before the first alarm after the warm-up. */
  #begin(isPlaying = !this.#reducedMotion.matches): void {
    const previousUs = this.#options.state?.atUs;
    if (previousUs === undefined) this.#playhead.seekBefore(this.#site.firstAlarmUs ?? 0, this.#site.warmupUs);
    else this.#playhead.atUs = Math.min(previousUs, this.#site.durationUs);
    this.#playhead.isPlaying = isPlaying;
    this.#invalidate();
  }

  /** Pauses and frees the workers for the next animation. */
  #hold(): void {
    this.#wasPlaying ??= this.#playhead.isPlaying;
    for (const { stop } of this.#sessions.values()) stop();
    this.#playhead.isPlaying = false;
    this.#focus.clear();
    this.#invalidate();
  }

  #play(isPlaying: boolean): void {
    // Playing while held resumes without the change, which may have been rejected.
    if (this.#wasPlaying !== undefined) this.#recordAll(this.#panels[0].recording.window.fromUs);
    this.#wasPlaying = undefined;
    if (isPlaying && this.#playhead.atUs >= this.#site.durationUs) this.#playhead.atUs = this.#site.warmupUs ?? 0;
    if (isPlaying) this.#playhead.play();
    else this.#playhead.isPlaying = false;
    this.#focus.stopWaiting();
    this.#invalidate();
  }

  #seek(atUs: number): void {
    this.#playhead.atUs = atUs;
    this.#focus.handleSeek();
    this.#invalidate();
  }

  #setSpeed(speed: number): void {
    this.#speed = speed;
    this.#playhead.speed = speed;
    this.#invalidate();
  }

  /** Steps to the next message or alarm. */
  #step(): void {
    const { atUs } = this.#playhead;
    const nextUs = Math.min(...this.#panels.map(({ recording }) => recording.nextAfter(atUs)));
    this.#playhead.pauseForStep();
    this.#seek(nextUs < Infinity ? nextUs + this.#playhead.glowUs / 3 : atUs);
  }

  /** Plays an alarm in real time. */
  #playAlarm({ node, beginUs }: RecordedAlarm): void {
    this.#inspector.select(node);
    if (!this.#panels.every(({ recording }) => recording.covers(beginUs))) {
      const { fromUs, untilUs } = this.#panels[0].recording.window;
      this.#recordAll(Math.max(0, beginUs - (untilUs - fromUs) * PRE_ALARM_FRACTION));
    }
    const { measuredUs } = this.#focus;
    this.#playhead.startCloseUp(measuredUs, this.#speed);
    // With reduced motion, jump straight to the alarm.
    if (this.#reducedMotion.matches) this.#playhead.atUs = measuredUs;
    this.#playhead.isPlaying = !this.#reducedMotion.matches;
    this.#invalidate();
  }

  readonly #tick = (nowMs: number): void => {
    if (this.#abort.signal.aborted) return;
    requestAnimationFrame(this.#tick);
    const simulatedUs = this.#simulatedUs;
    if (simulatedUs < this.#site.durationUs && nowMs - this.#lastMs < BUSY_FRAME_MS) return;
    const elapsedMs = Math.min(MAX_STEP_MS, nowMs - this.#lastMs);
    this.#lastMs = nowMs;
    const hasMoved = this.#playhead.advance(elapsedMs, simulatedUs);
    if (hasMoved || this.#isStale) this.#draw();
    if (nowMs - this.#lastTextMs >= TEXT_UPDATE_MS) this.#updateText(nowMs);
  };

  /** The time up to which all panels are simulated. */
  get #simulatedUs(): number {
    return Math.min(...this.#panels.map(({ recording }) => recording.untilUs));
  }

  #draw(): void {
    this.#isStale = false;
    const { atUs, glowUs } = this.#playhead;
    const viewState = { atUs, glowUs, selected: this.#inspector.node, reducesMotion: this.#reducedMotion.matches };
    for (const panel of this.#panels) panel.map.draw(viewState);
  }

  /** Updates counters and captions. */
  #updateText(nowMs: number): void {
    this.#lastTextMs = nowMs;
    const wasSeekingMiss = this.#focus.goal === "missed";
    const hasArrived = this.#focus.resolveGoal();
    if (hasArrived) {
      const { alarm } = this.#focus;
      if (alarm === undefined) this.#begin();
      else this.#playAlarm(alarm);
    }
    const { atUs } = this.#playhead;
    const { alarm, before } = this.#focus;
    const { warmupUs = 0 } = this.#site;
    // A busy warm-up may use up the memory before anything that is shown.
    if (
      atUs >= warmupUs &&
      this.#panels.some(({ recording }) => recording.isFull && recording.window.untilUs <= warmupUs)
    )
      this.#recordAll(warmupUs);
    const recordings = this.#panels.map(({ recording }) => recording);
    const counts = recordings.map((recording) => countsAt(recording, atUs));
    const maxima = maxCounters(counts);
    this.#panels.forEach((panel, i) => {
      panel.update(atUs, counts[i], maxima);
      panel.explain(alarm, before.get(panel.protocol));
    });
    this.#legend.update(recordings);
    this.#controls.show(this.#playhead);
    this.#controls.drawTimeline(recordings);
    const sessions = [...this.#sessions.values()];
    const wait = this.#focus.waitText(sessions);
    this.#progress.update(sessions, atUs, wait !== undefined);
    this.#inspector.show(this.#panels, atUs);
    const isRerunning = this.#wasPlaying !== undefined;
    const caption = () => (isRerunning ? "Rerunning the simulation with this change …" : this.#focus.caption());
    this.#caption.update(nowMs, caption, wait ?? this.#focus.hint());
    // The explanation may have pushed the animation out of view.
    if (wasSeekingMiss && hasArrived) this.#caption.element.scrollIntoView({ block: "nearest" });
  }
}
