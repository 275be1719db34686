/** One protocol's panel in the animation: selector, counters, map and alarm outcomes. */
import { make, say } from "../dom.ts";
import type { SiteShown } from "../messages.ts";
import type { Alarm, Alarms } from "./alarms.ts";
import { Counters, type Counts } from "./counters.ts";
import { type MapWishes, NodeMap } from "./map.ts";
import type { Recording } from "./recording.ts";
import { becameOf } from "./sentences.ts";
import type { Snapshot } from "./snapshots.ts";
import { FULL } from "./still.ts";
import { Story } from "./story.ts";
import { clock } from "./words.ts";

export interface PanelWishes extends MapWishes {
  readonly alarm: (alarm: Alarm) => void;
  readonly protocol: () => void;
}

export class Panel {
  readonly element: HTMLElement;
  readonly #site: SiteShown;
  readonly #choice: HTMLSelectElement;
  readonly map: NodeMap;
  readonly #counters: Counters;
  readonly #missed: MissedAlarms;
  readonly #became = new Became();
  readonly #story: Story;
  readonly #note = make("p", { class: "film-note" });
  #recording: Recording;

  constructor(site: SiteShown, protocol: string, recording: Recording, wishes: PanelWishes) {
    this.#site = site;
    this.#recording = recording;
    const options = site.protocols.map(({ name, label }) => make("option", { value: name }, label));
    this.#choice = make("select", { "aria-label": "Protocol" }, ...options);
    this.#choice.value = protocol;
    this.#choice.addEventListener("change", wishes.protocol);
    this.map = new NodeMap(site, recording, wishes);
    this.#counters = new Counters(site);
    this.#missed = new MissedAlarms(wishes.alarm);
    this.#story = new Story(site);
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
  explain(alarm: Alarm | undefined, before: string | undefined): void {
    this.#became.tell(this.#site, this.#recording, alarm, before);
    // The alarm may come from another protocol's run, with another outcome.
    const own = alarm && (this.#recording.alarms.like(alarm) ?? { ...alarm, heardUs: Infinity, missedUs: Infinity });
    this.#story.tell(this.#recording, own);
    this.#missed.tell(this.#recording.alarms, alarm);
  }

  /** @param largest the maxima over all panels */
  tell(atUs: number, counts: Counts, largest: Counts): void {
    say(this.#note, noteOn(this.#recording.snapshots.at(atUs)));
    this.#counters.show(counts, largest);
  }
}

/** The line below a map with the focused alarm's current and previous outcome. */
class Became {
  readonly element = make("p", { class: "film-became", hidden: "" });

  tell(site: SiteShown, recording: Recording, alarm: Alarm | undefined, before: string | undefined): void {
    this.element.hidden = alarm === undefined;
    if (alarm === undefined) return;
    const known = becameOf(recording.alarms.like(alarm), recording.untilUs);
    this.element.dataset.now = known?.split(" ")[0] ?? "";
    const now = known ?? "being simulated …";
    const name = `${site.nodes[alarm.node]!.name} at ${clock(alarm.beginUs)}`;
    const isOther = before !== undefined && before !== now;
    const asBefore = before === now ? ", as before" : "";
    say(this.element, isOther ? `${name}. Before: ${before}. Now: ${now}.` : `${name}: ${now}${asBefore}.`);
  }
}

/** Button that cycles through a protocol's missed alarms. */
class MissedAlarms {
  readonly element = make("button", { type: "button", class: "film-missed", hidden: "" });
  #next: Alarm | undefined;

  constructor(show: (alarm: Alarm) => void) {
    this.element.addEventListener("click", () => show(this.#next!));
  }

  /** @param shown the focused alarm */
  tell(alarms: Alarms, shown: Alarm | undefined): void {
    const missed = alarms.list.filter(({ missedUs }) => missedUs < Infinity);
    const now = shown === undefined ? -1 : missed.indexOf(alarms.like(shown)!);
    const next = now + 1 < missed.length ? now + 1 : 0;
    this.#next = missed[next];
    this.element.hidden = missed.length === 0 || (missed.length === 1 && now === 0);
    say(
      this.element,
      missed.length === 1 ? "See the missed alarm" : `See missed alarm ${next + 1} of ${missed.length}`,
    );
  }
}

/** Explains phase colours and battery arcs, if present. */
function noteOn(snapshot: Snapshot | undefined): string {
  const notes = [
    snapshot?.phase === undefined ? "" : "Nodes of one colour wake at the same phase.",
    snapshot?.charge.some((charge) => charge <= FULL) ? "The arc around a node is what its battery has left." : "",
  ];
  return notes.join(" ").trim();
}
