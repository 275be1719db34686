/** One protocol's panel in the animation: selector, counters, map and alarm outcomes. */
import { make, setText } from "../dom.ts";
import type { SiteLayout } from "../messages.ts";
import type { AlarmLog, RecordedAlarm } from "./alarm-log.ts";
import { formatAlarmOutcome } from "./captions.ts";
import type { CounterValues } from "./counters.ts";
import { CounterBars } from "./counters.ts";
import { formatClock } from "./format.ts";
import type { MapCallbacks } from "./node-map.ts";
import { NodeMap } from "./node-map.ts";
import type { Recording } from "./recording.ts";
import type { Snapshot } from "./snapshots.ts";
import { FULL_CHARGE } from "./static-layer.ts";

// Shows below a map why an alarm was missed, or how it was detected.

class ExplanationView {
  readonly element = make("div", { class: "film-story", hidden: "" });
  readonly #site: SiteLayout;
  #renderedKey = "";

  constructor(site: SiteLayout) {
    this.#site = site;
  }

  /** @param alarm `undefined` hides the view */
  update(recording: Recording, alarm: RecordedAlarm | undefined): void {
    this.element.hidden = alarm === undefined;
    if (alarm === undefined) return;
    const localAlarm = recording.alarms.findSame(alarm) ?? alarm;
    const title =
      localAlarm.heardUs < Infinity
        ? "How it was heard"
        : localAlarm.missedUs < Infinity
          ? "Why it was missed"
          : "What happens";
    this.element.dataset.now = localAlarm.heardUs < Infinity ? "heard" : "";
    const sentences = this.#explanation(recording, localAlarm) ?? this.#placeholder(recording, localAlarm);
    const key = [title, ...sentences].join();
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    const list = make("ol", {}, ...sentences.map((sentence) => make("li", {}, sentence)));
    this.element.replaceChildren(make("h4", {}, title), list);
  }

  /** Adds the failed relay, which the engine does not name for a stalled stream. */
  #explanation(recording: Recording, localAlarm: RecordedAlarm): readonly string[] | undefined {
    const explanation = recording.explanationOf(localAlarm);
    if (
      explanation === undefined ||
      localAlarm.missedUs === Infinity ||
      explanation.some((one) => one.includes(" was down"))
    )
      return explanation;
    const down = explainRelayOutage(this.#site, recording, localAlarm);
    return down === undefined ? explanation : explanation.toSpliced(1, 0, down);
  }

  /** Placeholder until the outcome is decided and the engine sends its explanation. */
  #placeholder({ untilUs }: Recording, { node, beginUs, endUs, missedUs, heardUs }: RecordedAlarm): readonly string[] {
    const begins = `Alarm of ${formatClock(beginUs)} at ${this.#site.nodes[node]!.name}.`;
    const isOver = Math.min(missedUs, heardUs) < Infinity;
    if (isOver) return [begins, "Why is not known."];
    return [begins, untilUs > Math.min(beginUs, endUs) ? "No node has received it yet." : "Simulating …"];
  }
}

/** Our choice. */
const MAX_HOPS = 16;

/** Names a failed relay on the alarm's route, if one is known: "node-7, through which it speaks, was down from 12:00 to 12:20: a fault." */
export function explainRelayOutage(site: SiteLayout, recording: Recording, alarm: RecordedAlarm): string | undefined {
  const { beginUs, endUs, missedUs } = alarm;
  const untilUs = Math.min(endUs, missedUs, recording.untilUs);
  const outages = site.faults?.intervals.filter(
    (one) => one.what === "down" && one.fromUs < untilUs && one.untilUs > beginUs,
  );
  if (outages === undefined || outages.length === 0) return undefined;
  let node = alarm.node;
  for (let hops = 0; hops < MAX_HOPS; hops++) {
    const next = lastNextHop(recording, node, untilUs);
    const down = outages.find((one) => one.node === next);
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

export interface PanelCallbacks extends MapCallbacks {
  readonly alarm: (alarm: RecordedAlarm) => void;
  readonly protocol: () => void;
}

export class ProtocolPanel {
  readonly element: HTMLElement;
  readonly #site: SiteLayout;
  readonly #protocolSelect: HTMLSelectElement;
  readonly map: NodeMap;
  readonly #counters: CounterBars;
  readonly #missedButton: MissedAlarmButton;
  readonly #outcomeLine = new AlarmOutcomeLine();
  readonly #explanationView: ExplanationView;
  readonly #note = make("p", { class: "film-note" });
  #recording: Recording;

  constructor(site: SiteLayout, protocol: string, recording: Recording, callbacks: PanelCallbacks) {
    this.#site = site;
    this.#recording = recording;
    const options = site.protocols.map(({ name, label }) => make("option", { value: name }, label));
    this.#protocolSelect = make("select", { "aria-label": "Protocol" }, ...options);
    this.#protocolSelect.value = protocol;
    this.#protocolSelect.addEventListener("change", callbacks.protocol);
    this.map = new NodeMap(site, recording, callbacks);
    this.#counters = new CounterBars(site);
    this.#missedButton = new MissedAlarmButton(callbacks.alarm);
    this.#explanationView = new ExplanationView(site);
    const parts = [
      this.#counters,
      this.map,
      { element: this.#note },
      this.#outcomeLine,
      this.#explanationView,
      this.#missedButton,
    ];
    const elements = parts.map(({ element }) => element);
    this.element = make("section", { class: "film-panel" }, make("h3", {}, this.#protocolSelect), ...elements);
  }

  get protocol(): string {
    return this.#protocolSelect.value;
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
    this.#outcomeLine.update(this.#site, this.#recording, alarm, before);
    // The alarm may come from another protocol's run, with another outcome.
    const localAlarm =
      alarm && (this.#recording.alarms.findSame(alarm) ?? { ...alarm, heardUs: Infinity, missedUs: Infinity });
    this.#explanationView.update(this.#recording, localAlarm);
    this.#missedButton.update(this.#recording.alarms, alarm);
  }

  /** @param maxima each counter's maximum over all panels */
  update(atUs: number, counts: CounterValues, maxima: CounterValues): void {
    setText(this.#note, mapFootnote(this.#recording.snapshots.at(atUs)));
    this.#counters.show(counts, maxima);
  }
}

/** The line below a map with the focused alarm's current and previous outcome. */
class AlarmOutcomeLine {
  readonly element = make("p", { class: "film-became", hidden: "" });

  update(site: SiteLayout, recording: Recording, alarm: RecordedAlarm | undefined, before: string | undefined): void {
    this.element.hidden = alarm === undefined;
    if (alarm === undefined) return;
    const outcome = formatAlarmOutcome(recording.alarms.findSame(alarm), recording.untilUs);
    this.element.dataset.now = outcome?.split(" ")[0] ?? "";
    const now = outcome ?? "being simulated …";
    const name = `${site.nodes[alarm.node]!.name} at ${formatClock(alarm.beginUs)}`;
    const hasChanged = before !== undefined && before !== now;
    const asBefore = before === now ? ", as before" : "";
    setText(this.element, hasChanged ? `${name}. Before: ${before}. Now: ${now}.` : `${name}: ${now}${asBefore}.`);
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
    snapshot?.phase === undefined ? "" : "Nodes of the same colour wake in phase.",
    snapshot?.charge.some((charge) => charge <= FULL_CHARGE)
      ? "The arc around a node is what its battery has left."
      : "",
  ];
  return notes.join(" ").trim();
}
