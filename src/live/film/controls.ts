/** Playback controls: play, step, speed and time slider. */
import { button, make, setText } from "../dom.ts";
import { readColours } from "./colours.ts";
import { type Playhead, PLAYBACK_SPEEDS } from "./playhead.ts";
import type { Recording } from "./recording.ts";
import { formatClock, formatPlayhead } from "./words.ts";

const SLIDER_STEPS = 2000;

export interface PlaybackCallbacks {
  readonly play: () => void;
  readonly step: () => void;
  readonly speed: (speed: number) => void;
  readonly seek: (atUs: number) => void;
}

export class PlaybackControls {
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
