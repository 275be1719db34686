/** One protocol's panel in the animation: selector, counters, map and alarm outcomes. */
import { make, setText } from "../dom.ts";
import type { SiteLayout } from "../messages.ts";
import type { RecordedAlarm, AlarmLog } from "./alarms.ts";
import { CounterBars, type CounterValues } from "./counters.ts";
import { type MapCallbacks, NodeMap } from "./map.ts";
import type { Recording } from "./recording.ts";
import { formatAlarmOutcome } from "./sentences.ts";
import type { Snapshot } from "./snapshots.ts";
import { FULL_CHARGE } from "./still.ts";
import { ExplanationView } from "./story.ts";
import { formatClock } from "./words.ts";

export interface PanelCallbacks extends MapCallbacks {
  readonly alarm: (alarm: RecordedAlarm) => void;
  readonly protocol: () => void;
}

export class ProtocolPanel {
  readonly element: HTMLElement;
  readonly #site: SiteLayout;
  readonly #choice: HTMLSelectElement;
  readonly map: NodeMap;
  readonly #counters: CounterBars;
  readonly #missed: MissedAlarmButton;
  readonly #became = new AlarmOutcomeLine();
  readonly #story: ExplanationView;
  readonly #note = make("p", { class: "film-note" });
  #recording: Recording;

  constructor(site: SiteLayout, protocol: string, recording: Recording, callbacks: PanelCallbacks) {
    this.#site = site;
    this.#recording = recording;
    const options = site.protocols.map(({ name, label }) => make("option", { value: name }, label));
    this.#choice = make("select", { "aria-label": "Protocol" }, ...options);
    this.#choice.value = protocol;
    this.#choice.addEventListener("change", callbacks.protocol);
    this.map = new NodeMap(site, recording, callbacks);
    this.#counters = new CounterBars(site);
    this.#missed = new MissedAlarmButton(callbacks.alarm);
    this.#story = new ExplanationView(site);
    const parts = [this.#counters, this.map, { element: this.#note }, this.#became, this.#story, this.#missed];
    const elements = parts.map(({ element }) => element);
    this.element = make("section", { class: "film-panel" }, make("h3", {}, this.#choice), ...elements);
  }

  get protocol(): string {
    return this.#choice.value;
  }

  get label(): string {
    return this.#site.protocols.find(({ name }) => name === this.protocol)!.label;
  }

  get recording(): Recording {
    return this.#recording;
  }

  set recording(recording: Recording) {
    this.#recording = recording;
    this.map.show(recording, `Map of ${this.#site.nodes.length} nodes with ${this.label}`);
  }

  /**
   * Shows the outcome of an alarm and its explanation.
   * @param alarm from any protocol's run; `undefined` clears the text
   * @param before its outcome under earlier settings, if any
   */
  explain(alarm: RecordedAlarm | undefined, before: string | undefined): void {
    this.#became.update(this.#site, this.#recording, alarm, before);
    // The alarm may come from another protocol's run, with another outcome.
    const own = alarm && (this.#recording.alarms.findSame(alarm) ?? { ...alarm, heardUs: Infinity, missedUs: Infinity });
    this.#story.update(this.#recording, own);
    this.#missed.update(this.#recording.alarms, alarm);
  }

  /** @param largest the maxima over all panels */
  update(atUs: number, counts: CounterValues, largest: CounterValues): void {
    setText(this.#note, mapFootnote(this.#recording.snapshots.at(atUs)));
    this.#counters.show(counts, largest);
  }
}

/** The line below a map with the focused alarm's current and previous outcome. */
class AlarmOutcomeLine {
  readonly element = make("p", { class: "film-became", hidden: "" });

  update(site: SiteLayout, recording: Recording, alarm: RecordedAlarm | undefined, before: string | undefined): void {
    this.element.hidden = alarm === undefined;
    if (alarm === undefined) return;
    const known = formatAlarmOutcome(recording.alarms.findSame(alarm), recording.untilUs);
    this.element.dataset.now = known?.split(" ")[0] ?? "";
    const now = known ?? "being simulated …";
    const name = `${site.nodes[alarm.node]!.name} at ${formatClock(alarm.beginUs)}`;
    const isOther = before !== undefined && before !== now;
    const asBefore = before === now ? ", as before" : "";
    setText(this.element, isOther ? `${name}. Before: ${before}. Now: ${now}.` : `${name}: ${now}${asBefore}.`);
  }
}

/** Button that cycles through a protocol's missed alarms. */
class MissedAlarmButton {
  readonly element = make("button", { type: "button", class: "film-missed", hidden: "" });
  #next: RecordedAlarm | undefined;

  constructor(show: (alarm: RecordedAlarm) => void) {
    this.element.addEventListener("click", () => show(this.#next!));
  }

  /** @param shown the focused alarm */
  update(alarms: AlarmLog, shown: RecordedAlarm | undefined): void {
    const missed = alarms.list.filter(({ missedUs }) => missedUs < Infinity);
    const now = shown === undefined ? -1 : missed.indexOf(alarms.findSame(shown)!);
    const next = now + 1 < missed.length ? now + 1 : 0;
    this.#next = missed[next];
    this.element.hidden = missed.length === 0 || (missed.length === 1 && now === 0);
    setText(
      this.element,
      missed.length === 1 ? "See the missed alarm" : `See missed alarm ${next + 1} of ${missed.length}`,
    );
  }
}

/** Explains phase colours and battery arcs, if present. */
function mapFootnote(snapshot: Snapshot | undefined): string {
  const notes = [
    snapshot?.phase === undefined ? "" : "Nodes of one colour wake at the same phase.",
    snapshot?.charge.some((charge) => charge <= FULL_CHARGE) ? "The arc around a node is what its battery has left." : "",
  ];
  return notes.join(" ").trim();
}
