/** Shows below a map why an alarm was missed, or how it was detected. */
import { make } from "../dom.ts";
import type { SiteLayout } from "../messages.ts";
import type { RecordedAlarm } from "./alarms.ts";
import type { Recording } from "./recording.ts";
import { formatClock } from "./words.ts";

export class ExplanationView {
  readonly element = make("div", { class: "film-story", hidden: "" });
  readonly #site: SiteLayout;
  #told = "";

  constructor(site: SiteLayout) {
    this.#site = site;
  }

  /** @param alarm `undefined` hides the view */
  update(recording: Recording, alarm: RecordedAlarm | undefined): void {
    this.element.hidden = alarm === undefined;
    if (alarm === undefined) return;
    const own = recording.alarms.findSame(alarm) ?? alarm;
    const title =
      own.heardUs < Infinity ? "How it was heard" : own.missedUs < Infinity ? "Why it was missed" : "What happens";
    this.element.dataset.now = own.heardUs < Infinity ? "heard" : "";
    const sentences = this.#toldOf(recording, own) ?? this.#untold(recording, own);
    const key = [title, ...sentences].join();
    if (key === this.#told) return;
    this.#told = key;
    const list = make("ol", {}, ...sentences.map((sentence) => make("li", {}, sentence)));
    this.element.replaceChildren(make("h4", {}, title), list);
  }

  /** Adds the failed relay, which the engine does not name for a stalled stream. */
  #toldOf(recording: Recording, own: RecordedAlarm): readonly string[] | undefined {
    const story = recording.explanationOf(own);
    if (story === undefined || own.missedUs === Infinity || story.some((one) => one.includes(" was down")))
      return story;
    const down = explainRelayOutage(this.#site, recording, own);
    return down === undefined ? story : story.toSpliced(1, 0, down);
  }

  /** Placeholder until the outcome is decided and the engine sends its explanation. */
  #untold({ untilUs }: Recording, { node, beginUs, endUs, missedUs, heardUs }: RecordedAlarm): readonly string[] {
    const begins = `Alarm of ${formatClock(beginUs)} at ${this.#site.nodes[node]!.name}.`;
    const isOver = Math.min(missedUs, heardUs) < Infinity;
    if (isOver) return [begins, "Why is not known."];
    return [begins, untilUs > Math.min(beginUs, endUs) ? "Nobody has heard of it yet." : "It is being simulated …"];
  }
}

/** Our choice. */
const MAX_HOPS = 16;

/** Names a failed relay on the alarm's route, if one is known: "node-7, through which it speaks, was down from 12:00 to 12:20: a fault." */
export function explainRelayOutage(site: SiteLayout, recording: Recording, alarm: RecordedAlarm): string | undefined {
  const { beginUs, endUs, missedUs } = alarm;
  const untilUs = Math.min(endUs, missedUs, recording.untilUs);
  const downs = site.faults?.strikes.filter(
    (one) => one.what === "down" && one.fromUs < untilUs && one.untilUs > beginUs,
  );
  if (downs === undefined || downs.length === 0) return undefined;
  let node = alarm.node;
  for (let hops = 0; hops < MAX_HOPS; hops++) {
    const next = lastNextHop(recording, node, untilUs);
    const down = downs.find((one) => one.node === next);
    if (down !== undefined) {
      const until = down.untilUs < site.durationUs ? `to ${formatClock(down.untilUs)}` : "on";
      const { name } = site.nodes[down.node]!;
      return `${name}, through which it speaks, was down from ${formatClock(down.fromUs)} ${until}: a fault.`;
    }
    if (next === undefined) return undefined;
    node = next;
  }
  return undefined;
}

/** Destination of a node's latest reading; `undefined` if none or broadcast. */
function lastNextHop(recording: Recording, node: number, untilUs: number): number | undefined {
  const { frames } = recording;
  const { from, to } = frames.columns;
  for (let row = frames.before(untilUs) - 1; row >= 0; row--)
    if (from[row] === node && recording.hasReading(row)) return to[row]! < 0 ? undefined : to[row];
  return undefined;
}
