/** Status lines of the animation: the caption and the simulation's progress. */
import { make, say } from "../dom.ts";
import type { Filming } from "./reels.ts";
import { clock, lasting } from "./words.ts";

const US_PER_MS = 1000;

export class Progress {
  readonly element: HTMLElement;
  readonly #text = make("span");
  readonly #again = make("button", { type: "button", hidden: "" });
  readonly #durationUs: number;

  /** @param onRerun simulates again, recording from the playhead on */
  constructor(durationUs: number, again: () => void) {
    this.#durationUs = durationUs;
    this.element = make("p", { class: "film-progress" }, this.#text, " ", this.#again);
    this.#again.addEventListener("click", again);
  }

  tell(filmings: readonly Filming[], atUs: number, isSaid: boolean): void {
    const problems = filmings.flatMap((one) => one.problems());
    const stretches = filmings.map(({ recording }) => recording.stretch);
    const fromUs = Math.max(...stretches.map((one) => one.fromUs));
    const untilUs = Math.min(...stretches.map((one) => one.untilUs));
    const isOutside = atUs < fromUs || (atUs > untilUs && filmings.some(({ recording }) => recording.isFull));
    const isOver = problems.length === 0 && isOutside;
    this.#again.hidden = !isOver;
    if (isOver) say(this.#again, `Show frames from ${clock(atUs)} on${takes(filmings, atUs)}`);
    say(this.#text, problems.join(" ") || (isOver ? kept(fromUs, untilUs) : isSaid ? "" : this.#simulated(filmings)));
  }

  #simulated(filmings: readonly Filming[]): string {
    const untilUs = Math.min(...filmings.map(({ recording }) => recording.untilUs));
    if (untilUs >= this.#durationUs) return "";
    const leftMs = Math.max(...filmings.map((one) => one.msUntil(this.#durationUs) ?? Infinity));
    if (leftMs === Infinity) return "The simulation begins …";
    return `Simulated until ${clock(untilUs)}, all of it in ${lasting(leftMs * US_PER_MS)}.`;
  }
}

function kept(fromUs: number, untilUs: number): string {
  return `Frames are kept from ${clock(fromUs)} to ${clock(untilUs)} only: a longer animation takes too much memory.`;
}

/** Extrapolated from the time taken so far. */
function takes(filmings: readonly Filming[], atUs: number): string {
  const ms = Math.max(...filmings.map((one) => one.msAgain(atUs)));
  return Number.isFinite(ms) ? ` (simulates for ${lasting(ms * US_PER_MS)})` : "";
}

/** Throttled because screen readers announce it. Our choice. */
const SENTENCES_MS = 1000;
/** The caption above the maps. */
export class Headline {
  readonly #said = make("p", { class: "film-said", role: "status" });
  /** Not a live region, since its numbers change constantly. */
  readonly #more = make("p", { class: "film-more" });
  readonly element = make("div", { class: "film-headline" }, this.#said, this.#more);
  #sentenceMs = 0;

  hurry(): void {
    this.#sentenceMs = 0;
  }

  tell(nowMs: number, sentence: () => string, more: string): void {
    say(this.#more, more);
    if (nowMs - this.#sentenceMs < SENTENCES_MS) return;
    this.#sentenceMs = nowMs;
    say(this.#said, sentence());
  }
}

/** Formats the wait for an instant: "Simulated until 12:03 of 2:00:00, the rest in 14 s." */
export function waitFor(filmings: readonly Filming[], atUs: number): string {
  const untilUs = Math.min(...filmings.map(({ recording }) => recording.untilUs));
  const leftMs = Math.max(...filmings.map((one) => one.msUntil(atUs) ?? Infinity));
  if (leftMs === Infinity) return "The simulation begins …";
  return `Simulated until ${clock(untilUs)} of ${clock(atUs)}, the rest in ${lasting(leftMs * US_PER_MS)}.`;
}
