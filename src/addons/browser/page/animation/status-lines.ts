/** Status lines of the animation: the caption and the simulation's progress. */

import { count } from "../../../../../models/base/number-format.ts";
import { US_PER_MS } from "../../../../../models/base/units.ts";
import { make, setText } from "../dom.ts";
import type { SiteLayout } from "../messages.ts";
import { formatClock, formatRoundedDuration } from "./format.ts";
import type { RecordingSession } from "./recording-session.ts";

export class ProgressLine {
  readonly element: HTMLElement;
  readonly #text = make("span");
  readonly #rerunButton = make("button", { type: "button", hidden: "" });
  readonly #site: SiteLayout;

  /** @param onRerun simulates again, recording from the playhead on */
  constructor(site: SiteLayout, onRerun: () => void) {
    this.#site = site;
    this.element = make("p", { class: "film-progress" }, this.#text, " ", this.#rerunButton);
    this.#rerunButton.addEventListener("click", onRerun);
  }

  update(sessions: readonly RecordingSession[], atUs: number, isShownElsewhere: boolean): void {
    const problems = sessions.flatMap((session) => session.problems());
    const windows = sessions.map(({ recording }) => recording.window);
    const fromUs = Math.max(...windows.map((window) => window.fromUs));
    const untilUs = Math.min(...windows.map((window) => window.untilUs));
    const isOutside = atUs < fromUs || (atUs > untilUs && sessions.some(({ recording }) => recording.isFull));
    const needsRerun = problems.length === 0 && isOutside;
    this.#rerunButton.hidden = !needsRerun;
    if (needsRerun) {
      setText(this.#rerunButton, `Show frames from ${formatClock(atUs)} on${formatRerunTime(sessions, atUs)}`);
      const kept = `Frames are kept from ${formatClock(fromUs)} to ${formatClock(untilUs)} only`;
      setText(this.#text, `${kept}: a longer animation takes too much memory.`);
    } else {
      const { durationUs } = this.#site;
      const isShown = !isShownElsewhere && sessions.some(({ recording }) => recording.untilUs < durationUs);
      setText(this.#text, problems.join(" ") || (isShown ? formatWaitTime(this.#site, sessions, durationUs) : ""));
    }
  }
}

/** Extrapolated from the time taken so far. */
function formatRerunTime(sessions: readonly RecordingSession[], atUs: number): string {
  const ms = Math.max(...sessions.map((session) => session.msToRerun(atUs)));
  return Number.isFinite(ms) ? ` (simulates for ${formatRoundedDuration(ms * US_PER_MS)})` : "";
}

/** Throttled because screen readers announce it. Our choice. */
const CAPTION_UPDATE_MS = 1000;
/** The caption above the maps. */
export class CaptionLine {
  readonly #caption = make("p", { class: "film-said", role: "status" });
  /** Not a live region, since its numbers change constantly. */
  readonly #detail = make("p", { class: "film-more" });
  readonly element = make("div", { class: "film-headline" }, this.#caption, this.#detail);
  #lastUpdateMs = 0;

  skipThrottle(): void {
    this.#lastUpdateMs = 0;
  }

  update(nowMs: number, sentence: () => string, detail: string): void {
    setText(this.#detail, detail);
    if (nowMs - this.#lastUpdateMs < CAPTION_UPDATE_MS) return;
    this.#lastUpdateMs = nowMs;
    setText(this.#caption, sentence());
  }
}

/** Formats the wait for an instant: "Simulated up to 12:03 of 2:00:00; 14 s remaining." */
export function formatWaitTime({ nodes }: SiteLayout, sessions: readonly RecordingSession[], atUs: number): string {
  const remainingMs = Math.max(...sessions.map((session) => session.msUntil(atUs) ?? Infinity));
  const untilUs = Math.min(atUs, ...sessions.map((session) => session.simulatedUs()));
  if (untilUs === 0) {
    const waitedS = Math.floor(Math.max(...sessions.map((session) => session.waitedMs())) / 1000);
    return `Starting ${count(nodes.length)} nodes${waitedS > 0 ? `, ${count(waitedS)} s so far` : ""} …`;
  }
  const remaining = remainingMs === Infinity ? " …" : `; ${formatRoundedDuration(remainingMs * US_PER_MS)} remaining.`;
  return `Simulated up to ${formatClock(untilUs)} of ${formatClock(atUs)}${remaining}`;
}
