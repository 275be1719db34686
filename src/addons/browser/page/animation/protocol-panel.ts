/** One protocol's panel in the animation: selector, counters, map and alarm outcomes. */
import { sequenceHtml } from "../../../../../reports/sequence/html.ts";
import { make, setText } from "../dom.ts";
import type { SiteLayout } from "../messages.ts";
import type { RecordedAlarm } from "./alarm-log.ts";
import { formatAlarmOutcome } from "./captions.ts";
import { CounterBars, type CounterValues, formatCountedTime } from "./counters.ts";
import { formatClock } from "./format.ts";
import { type MapCallbacks, NodeMap } from "./node-map.ts";
import { isSink } from "./node-status.ts";
import type { Recording } from "./recording.ts";
import { FULL_CHARGE } from "./static-layer.ts";

/** How an alarm has ended so far; "" while that is open. Style sheets select by it. */
function alarmStatus(alarm: RecordedAlarm | undefined, atUs: number): keyof typeof EXPLANATION_TITLES {
  if (alarm === undefined) return "";
  return alarm.heardUs <= atUs ? "heard" : alarm.missedUs <= atUs ? "missed" : "";
}

const EXPLANATION_TITLES = { heard: "How it was detected", missed: "Why it was missed", "": "What happens" };

/** The engine's explanation of an alarm, or a placeholder until it arrives. */
function explanationSentences(site: SiteLayout, recording: Recording, alarm: RecordedAlarm): readonly string[] {
  const { node, beginUs, missedUs, heardUs } = alarm;
  const explanation = recording.explanationOf(alarm)?.sentences;
  if (explanation !== undefined) {
    const outage = missedUs < Infinity ? explainRelayOutage(site, recording, alarm) : undefined;
    const end = recording.isCutShort(alarm) ? ["The run ends before its time for detection is over."] : [];
    return explanation.toSpliced(1, 0, ...end, ...(outage === undefined ? [] : [outage]));
  }
  const onset = `Alarm of ${formatClock(beginUs)} at ${site.nodes[node].name}.`;
  if (Math.min(missedUs, heardUs) < Infinity) return [onset, "The cause is not known."];
  return [onset, recording.untilUs > beginUs ? "No node has received it yet." : "Simulating …"];
}

/** Our choice. */
const MAX_HOPS = 16;

/**
 * Names a failed relay on the alarm's route: "node-7, which relays for it, was down from 12:00 to 12:20 due to a fault."
 * @returns `undefined` if none is known, or if the source or a sink was down: the engine's explanation has those outages
 */
export function explainRelayOutage(site: SiteLayout, recording: Recording, alarm: RecordedAlarm): string | undefined {
  const { beginUs, endUs, missedUs } = alarm;
  const untilUs = Math.min(endUs, missedUs, recording.untilUs);
  const outages = site.faults?.intervals.filter(
    (interval) => interval.what === "down" && interval.fromUs < untilUs && interval.untilUs > beginUs,
  );
  if (outages === undefined || outages.length === 0) return undefined;
  if (outages.some(({ node }) => node === alarm.node || isSink(site, node))) return undefined;
  let node = alarm.node;
  for (let hops = 0; hops < MAX_HOPS; hops++) {
    const next = lastNextHop(recording, node, untilUs);
    const down = outages.find((outage) => outage.node === next);
    if (down !== undefined) {
      const until = down.untilUs < site.durationUs ? `to ${formatClock(down.untilUs)}` : "on";
      const { name } = site.nodes[down.node];
      return `${name}, which relays for it, was down from ${formatClock(down.fromUs)} ${until} due to a fault.`;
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
    if (from[row] === node && recording.hasReading(row)) return to[row] < 0 ? undefined : to[row];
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
  readonly #countedTime = make("p", { class: "film-note" });
  readonly #missedButton = make("button", { type: "button", class: "film-missed", hidden: "" });
  readonly #outcomeLine = make("p", { class: "film-became", hidden: "" });
  readonly #explanation = make("div", { class: "film-story", hidden: "" });
  readonly #note = make("p", { class: "film-note" });
  #recording: Recording;
  /** Identifies the explanation on display, which is rebuilt only when it changes. */
  #shown: unknown;
  #nextAlarm: RecordedAlarm | undefined;

  constructor(site: SiteLayout, protocol: string, recording: Recording, callbacks: PanelCallbacks) {
    this.#site = site;
    this.#recording = recording;
    const options = site.protocols.map(({ name, label }) => make("option", { value: name }, label));
    this.#protocolSelect = make("select", { "aria-label": "Protocol" }, ...options);
    this.#protocolSelect.value = protocol;
    this.#protocolSelect.addEventListener("change", callbacks.protocol);
    this.map = new NodeMap(site, recording, callbacks);
    this.#counters = new CounterBars(site);
    this.#missedButton.addEventListener("click", () => callbacks.alarm(this.#nextAlarm!));
    const heading = make("h3", {}, this.#protocolSelect);
    this.element = make("section", { class: "film-panel" }, heading, this.#counters.element, this.#countedTime);
    this.element.append(this.map.element, this.#note, this.#outcomeLine, this.#explanation, this.#missedButton);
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
    // The same alarm may have another outcome in this protocol's run.
    const local = alarm && this.#recording.alarms.findSame(alarm);
    this.#updateMissedButton(local);
    this.#outcomeLine.hidden = alarm === undefined;
    this.#explanation.hidden = alarm === undefined;
    if (alarm === undefined) return;
    this.#showOutcome(alarm, local, before);
    this.#showExplanation(local ?? { ...alarm, heardUs: Infinity, missedUs: Infinity });
  }

  /** @param maxima each counter's maximum over all panels */
  update(atUs: number, counts: CounterValues, maxima: CounterValues): void {
    setText(this.#note, panelFootnote(this.#recording, atUs));
    this.#counters.show(counts, maxima);
    setText(this.#countedTime, formatCountedTime(this.#recording, atUs));
  }

  #showOutcome({ node, beginUs }: RecordedAlarm, local: RecordedAlarm | undefined, before: string | undefined): void {
    const { untilUs } = this.#recording;
    this.#outcomeLine.dataset.now = alarmStatus(local, untilUs);
    const now = (local && formatAlarmOutcome(this.#recording, local)) ?? "being simulated …";
    const name = `${this.#site.nodes[node].name} at ${formatClock(beginUs)}`;
    if (before !== undefined && before !== now) setText(this.#outcomeLine, `${name}. Before: ${before}. Now: ${now}.`);
    else setText(this.#outcomeLine, `${name}: ${now}${before === now ? ", as before" : ""}.`);
  }

  #showExplanation(alarm: RecordedAlarm): void {
    const status = alarmStatus(alarm, Number.MAX_VALUE);
    const title = EXPLANATION_TITLES[status];
    const sentences = explanationSentences(this.#site, this.#recording, alarm);
    this.#explanation.dataset.now = status;
    const diagram = this.#recording.explanationOf(alarm)?.diagram;
    if (this.#shown === (diagram ?? title + sentences.join(""))) return;
    this.#shown = diagram ?? title + sentences.join("");
    const list = make("ol", {}, ...sentences.map((sentence) => make("li", {}, sentence)));
    this.#explanation.replaceChildren(make("h4", {}, title), list);
    if (diagram === undefined) return;
    const details = this.#explanation.appendChild(make("details", {}, make("summary", {}, diagram.title)));
    // The renderer escapes all text.
    details.insertAdjacentHTML("beforeend", sequenceHtml(diagram).markup);
  }

  /** The button cycles through the missed alarms, or all if the run misses none, starting after the focused one. */
  #updateMissedButton(focused: RecordedAlarm | undefined): void {
    const { measuredAlarms, untilUs } = this.#recording;
    const missed = measuredAlarms.filter(({ missedUs }) => missedUs < Infinity);
    const missesNone = missed.length === 0 && untilUs >= this.#site.durationUs;
    const [offered, noun] = missesNone ? [measuredAlarms, "alarm"] : [missed, "missed alarm"];
    const current = focused === undefined ? -1 : offered.indexOf(focused);
    const next = current + 1 < offered.length ? current + 1 : 0;
    this.#nextAlarm = offered[next];
    this.#missedButton.hidden = offered.length === 0 || (offered.length === 1 && current === 0);
    const label = offered.length === 1 ? `See the ${noun}` : `See ${noun} ${next + 1} of ${offered.length}`;
    setText(this.#missedButton, label);
  }
}

/** Explains phase colours and battery arcs, if present. */
function panelFootnote({ snapshots }: Recording, atUs: number): string {
  const snapshot = snapshots.at(atUs);
  const notes = [
    snapshot?.phase === undefined ? "" : "Nodes of the same colour wake in phase.",
    snapshot?.charge.some((charge) => charge <= FULL_CHARGE) ? "The arc around a node shows its remaining charge." : "",
  ];
  return notes.join(" ").trim();
}
