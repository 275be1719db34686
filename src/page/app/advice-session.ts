/** A running advice request in a page: status, interim results and final answer. It can be stopped early and resumed. */
import { button, make } from "../dom.ts";
import type { PageEngine } from "../engine/client.ts";
import type { RequestHandle } from "../engine/worker-pool.ts";
import type { AdviceRequest, AdviceView, EngineResponse, RunSpec, Scene } from "../messages.ts";
import { optionsToFieldNames } from "./log-form.ts";

// Renders a recommendation, with buttons that open the animation of a missed alarm.

/** The table row whose cells get "Watch" buttons. */
const MISSED_ROW = "alarms missed";

export interface AdviceActions {
  readonly onScene: (scene: Scene) => void;
  /** Opens the animation without a particular alarm. */
  readonly onWatch: () => void;
}

function renderAdvice(advice: Omit<AdviceView, "asked">, actions: AdviceActions): HTMLElement {
  const { headline, table, scenes, sentences, silence } = advice;
  const [names] = table;
  const watch = (row: string, column: number) => {
    const scene = row === MISSED_ROW ? scenes[column] : undefined;
    if (!scene) return [];
    const name = `Watch an alarm that ${names![column + 1]} missed`;
    return [" ", button("Watch", () => actions.onScene(scene), { "aria-label": name })];
  };
  const reasons = sentences.map((sentence) => {
    if (sentence !== silence?.words) return make("li", {}, sentence);
    const watch = button("Watch", () => actions.onScene(silence.scene), {
      "aria-label": "Watch an alarm that would be missed",
    });
    return make("li", {}, sentence, " ", watch);
  });
  return make(
    "div",
    {},
    renderConclusion(headline, make("p", {}, nextStepButton(advice, actions))),
    renderComparisonTable(table, watch),
    ...renderGlossary([headline, ...table.flat()].join("\n")),
    make("ul", { class: "log-reasons" }, ...reasons),
  );
}

/** Prefers a missed alarm that another protocol detected. */
function nextStepButton(advice: Omit<AdviceView, "asked">, { onScene, onWatch }: AdviceActions): HTMLElement {
  const { table, scenes, silence } = advice;
  const compares = scenes.findIndex((scene) => scene !== null && scene.protocols.length > 1);
  const index = compares >= 0 ? compares : scenes.findIndex((scene) => scene !== null);
  const scene = scenes[index] ?? silence?.scene;
  const label = scenes[index]
    ? `See how ${table[0]![index + 1]} missed an alarm`
    : scene
      ? "See what is missed if sensors report less"
      : "Watch the network";
  return button(label, () => (scene ? onScene(scene) : onWatch()), { "aria-label": label, class: "log-go" });
}

type Term = readonly [RegExp, name: string, meaning: string];

const GLOSSARY: readonly Term[] = [
  [/\bnodes?\b/, "Node", "a sensor with its radio and its battery."],
  [/\bgateways?\b/, "Gateway", "the device on mains power that receives what the nodes send."],
  [/\brelays?\b/, "Relay", "a node that passes on what others send that are too far away from the gateway."],
  [/\bThread\b|\bZigbee\b/, "Thread, Zigbee", "common radio networks for buildings. Nodes on batteries sleep there."],
  [/802\.15\.4/, "IEEE 802.15.4", "the radio standard that Thread and Zigbee use, too."],
  [/\bContiki\b/, "Contiki", "free software for nodes. With it, nodes on batteries pass messages on for others."],
  [/\bMQTT\b/, "MQTT", "the usual protocol of connected sensors."],
  [/\bMQTT with deadband\b/, "MQTT with deadband", "MQTT that leaves out readings close to the last one sent."],
  [/\bMQTT-SN\b/, "MQTT-SN", "MQTT with short messages, made for small nodes."],
  [/\bCoAP\b/, "CoAP", "a light protocol for small nodes, similar to that of the web."],
  [/\bResonance\b/, "Resonance", "nodes speak only when the meaning of what they measure changes."],
  [/\blisten (?:every|once)\b/, "Listen every …", "how often a radio wakes up to hear whether anybody sends."],
  [/\bpoll every\b/, "Poll every …", "how often a sleeping node asks whether there is a message for it."],
  [/\bnetwork lifetime\b/, "Network lifetime", "the time to the first node death."],
  [/\bseeds?\b/, "Seed", "one repetition of a simulation, with its own random losses and timing."],
  [/\bshelf life\b/, "Shelf life", "the age at which a battery is spent, however little it had to give."],
  [
    /\((?:at most )?[\d.]+(?: to [\d.]+)? %\)/,
    "Percentages of alarms missed",
    "the share of all such alarms that may be missed. The fewer were simulated, the less certain it is.",
  ],
];

/** A collapsed glossary of the terms in a text; empty if there are none. */
function renderGlossary(text: string): readonly HTMLElement[] {
  const advice = GLOSSARY.filter(([pattern]) => pattern.test(text));
  if (advice.length === 0) return [];
  const list = advice.flatMap(([, name, meaning]) => [make("dt", {}, name), make("dd", {}, meaning)]);
  const label = make("summary", {}, "What these words mean");
  return [make("details", { class: "log-terms" }, label, make("dl", { class: "glossary" }, ...list))];
}

/** The first row has protocol names, the first column row labels. */
type TableCells = readonly (readonly string[])[];

/**
 * Renders the table of protocols.
 * @param more extra content after a cell's text
 * @param isNew whether to highlight a cell as changed
 */
function renderComparisonTable(
  [names = [], ...rows]: TableCells,
  more: (row: string, column: number) => readonly (Node | string)[],
  isNew: (row: string, name: string, cell: string) => boolean = () => false,
): HTMLElement {
  const head = names.map((cell, i) => make(i === 0 ? "td" : "th", i === 0 ? {} : { scope: "col" }, cell));
  const body = rows.map(([label = "", ...cells]) => {
    const shown = cells.map((cell, i) => {
      const name = names[i + 1]!;
      const mark = isNew(label, name, cell) ? { class: "log-new" } : {};
      return make("td", { "data-title": name, ...mark }, cell, ...more(label, i));
    });
    return make("tr", {}, make("th", { scope: "row" }, label), ...shown);
  });
  return make(
    "div",
    { class: "scroll arms log-advice", tabindex: "0", role: "region", "aria-label": "Protocols compared" },
    make("table", {}, make("thead", {}, make("tr", {}, ...head)), make("tbody", {}, ...body)),
  );
}

/** Reorders columns to match an earlier table, so that they do not jump. */
export function alignColumns(cells: TableCells, earlier: TableCells | undefined): TableCells {
  const [names = []] = cells;
  const before = earlier?.[0]?.slice(1) ?? [];
  const own = names.slice(1);
  const order = [...before.filter((name) => own.includes(name)), ...own.filter((name) => !before.includes(name))];
  return cells.map((row) => [row[0]!, ...order.map((name) => row[names.indexOf(name, 1)]!)]);
}

/** Renders the box with the page's conclusion. */
function renderConclusion(headline: string, below: HTMLElement): HTMLElement {
  return make(
    "section",
    { class: "verdict", "aria-label": "Verdict" },
    make("p", { class: "headline" }, headline),
    below,
  );
}

/** Callbacks for the animation and what-if panel that follow advice. */
export interface AdviceFollowUp {
  /** Called when new advice starts. */
  readonly restart: () => void;
  /** Receives the advice's scenario. */
  readonly advised: (asked: RunSpec) => void;
  /** Opens the animation, optionally at a missed alarm. */
  readonly watch: (scene?: Scene) => void;
}

export interface AdviceSessionOptions {
  readonly follow: AdviceFollowUp;
  /** Shows errors; an empty list clears them. */
  readonly refuse: (problems: readonly string[]) => void;
  readonly onBusy: (isBusy: boolean) => void;
}

type AdviceResponse = Extract<EngineResponse, { readonly kind: "advised" }>;

const STOP_LABEL = "That is enough: end with the best so far";

export class AdviceSession {
  readonly element: HTMLElement;
  readonly #engine: PageEngine;
  readonly #options: AdviceSessionOptions;
  readonly #doing = make("span", { role: "status" });
  /** First in its line, so that it does not move when the status changes. */
  readonly #button = make("button", { type: "button" });
  readonly #course = make("p", { class: "log-course", hidden: "" }, this.#button, " ", this.#doing);
  readonly #found = make("ul", { "aria-label": "Found so far" });
  readonly #advice = make("div");
  #interim: InterimView | undefined;
  #wanted: AdviceRequest | undefined;
  #advising: RequestHandle | undefined;

  constructor(engine: PageEngine, options: AdviceSessionOptions) {
    this.#engine = engine;
    this.#options = options;
    this.element = make("div", {}, this.#course, this.#found, this.#advice);
    this.#button.addEventListener("click", () => {
      if (this.#advising === undefined) this.ask(this.#wanted!);
      else this.#conclude();
    });
  }

  ask(request: AdviceRequest): void {
    const { follow, refuse, onBusy } = this.#options;
    this.stop();
    follow.restart();
    refuse([]);
    onBusy(true);
    this.#wanted = request;
    this.#interim = undefined;
    this.#found.replaceChildren();
    this.#advice.replaceChildren();
    this.#tell("running", "The simulator begins …", STOP_LABEL);
    const advising = this.#engine.advise(request, (answer) => {
      if (this.#advising === advising) this.#take(answer);
    });
    this.#advising = advising;
  }

  /** Cancels the request; an answer already shown stays. */
  stop(): void {
    this.#advising?.stop();
    this.#advising = undefined;
    if (this.#course.dataset.state === "running") this.#course.hidden = true;
    this.#options.onBusy(false);
  }

  #conclude(): void {
    this.#button.disabled = true;
    this.#doing.textContent = "Ending …";
    this.#advising?.conclude();
  }

  #take(answer: EngineResponse): void {
    if (answer.kind === "refused") this.#options.refuse(answer.problems);
    if (answer.kind === "doing" && !this.#button.disabled) this.#doing.textContent = optionsToFieldNames(answer.words);
    if (answer.kind === "found") this.#found.append(make("li", {}, optionsToFieldNames(answer.words)));
    if (answer.kind === "advised") this.#show(answer);
    if (answer.kind === "refused" || answer.kind === "done") this.stop();
  }

  #show(found: AdviceResponse): void {
    const isFirst = this.#advice.childElementCount === 0;
    if (found.isFinal === undefined) this.#showSoFar(found);
    else this.#showLast(found, found.isFinal);
    this.#options.follow.advised(found.asked);
    if (isFirst) this.#course.scrollIntoView({ block: "start" });
  }

  #showSoFar({ table }: AdviceResponse): void {
    if (this.#interim === undefined) {
      this.#interim = new InterimView();
      this.#advice.replaceChildren(this.#interim.element);
    }
    this.#interim.show(table);
  }

  #showLast(found: AdviceResponse, isFinal: boolean): void {
    const { watch } = this.#options.follow;
    const actions = { onScene: watch, onWatch: () => watch() };
    this.#advice.replaceChildren(
      renderAdvice({ ...found, sentences: found.sentences.map(optionsToFieldNames) }, actions),
    );
    const who = this.#button.disabled ? "You" : "The time limit";
    if (isFinal) this.#tell("final", "Done: this answer is final.");
    else
      this.#tell("ended", `${who} ended it before it was certain. What is done is kept.`, "Go on until it is certain");
  }

  /** @param button label of the action, if there is one */
  #tell(state: "running" | "ended" | "final", text: string, button?: string): void {
    this.#course.dataset.state = state;
    this.#course.hidden = false;
    this.#doing.textContent = text;
    this.#button.disabled = false;
    this.#button.hidden = button === undefined;
    this.#button.textContent = button ?? "";
  }
}

/** Interim results: figures only, since the ranking may still change. */
class InterimView {
  readonly element: HTMLElement;
  readonly #table = make("div");
  #shown: TableCells | undefined;

  constructor() {
    const note = make(
      "p",
      { class: "confidence" },
      "These are the figures so far. Those that have just changed are marked.",
    );
    const verdict = renderConclusion("Still comparing: it is not yet certain which suits best.", note);
    this.element = make("div", {}, verdict, this.#table);
  }

  /** Replaces the table, keeping the column order. */
  show(found: TableCells): void {
    const earlier = this.#shown;
    const [names = [], ...rows] = alignColumns(found, earlier);
    const cells = [["so far", ...names.slice(1)], ...rows];
    if (JSON.stringify(cells) === JSON.stringify(earlier)) return;
    const was = indexCells(earlier);
    const isNew = (row: string, name: string, cell: string) => (was.get(cellKey(row, name)) ?? cell) !== cell;
    // Never shrink, so that the content below does not jump.
    this.#table.style.minHeight = `${this.#table.offsetHeight}px`;
    this.#table.replaceChildren(renderComparisonTable(cells, () => [], isNew));
    this.#shown = cells;
  }
}

const cellKey = (row: string, name: string) => JSON.stringify([row, name]);

function indexCells([names = [], ...rows]: TableCells = []): ReadonlyMap<string, string> {
  return new Map(
    rows.flatMap(([row = "", ...cells]) => cells.map((cell, i) => [cellKey(row, names[i + 1]!), cell] as const)),
  );
}
