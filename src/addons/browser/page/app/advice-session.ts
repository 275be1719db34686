/** A running advice request in a page: status, interim results and final answer. It can be stopped early and resumed. */
import { type Answer, createAnswer, type Row, section, type Table } from "../../../../../reports/answer/answer.ts";
import { cellText } from "../../../../../reports/answer/cell-text.ts";
import { button, make, setText } from "../dom.ts";
import type { PageEngine } from "../engine/client.ts";
import type { RequestHandle } from "../engine/worker-pool.ts";
import type { AdviceRequest, AdviceView, EngineResponse, RunSpec, Scene } from "../messages.ts";
import { createResultButtons } from "../result-files.ts";
import { optionsToFieldNames } from "./log-form.ts";

function renderAdvice(advice: AdviceView, logName: string, onScene: AdviceFollowUp["watch"]): HTMLElement {
  const { headline, table, scenes, sentences, silence } = advice;
  const watch = (row: Row, column: number) => {
    const scene = row.id === "missed" ? scenes[column] : undefined;
    if (!scene) return [];
    const name = `Watch an alarm that ${table.columns[column].title} missed`;
    return [" ", button("Watch", () => onScene(scene), { "aria-label": name })];
  };
  const reasons = sentences.map((sentence) => {
    if (sentence !== silence?.words) return make("li", {}, sentence);
    const watch = button("Watch", () => onScene(silence.scene), {
      "aria-label": "Watch an alarm that would be missed",
    });
    return make("li", {}, sentence, " ", watch);
  });
  return make(
    "div",
    {},
    renderConclusion(headline, make("p", {}, nextStepButton(advice, onScene))),
    renderTable(table, "best first", watch),
    renderGlossary(),
    make("ul", { class: "log-reasons" }, ...reasons),
    make(
      "p",
      { class: "log-saves" },
      ...createResultButtons(
        logName,
        "advice",
        () => toAnswer(advice, logName),
        () => advice.csv,
      ),
    ),
  );
}

function toAnswer({ subject, headline, table, sentences }: AdviceView, logName: string): Answer {
  return createAnswer({
    title: `Which protocol suits ${logName}?`,
    facts: [subject],
    tables: [table],
    headline: [headline],
    sections: section("reasons", "Reasons and assumptions", sentences),
  });
}

/** Prefers a missed alarm that another protocol detected. */
function nextStepButton(advice: AdviceView, onScene: AdviceFollowUp["watch"]): HTMLElement {
  const { table, scenes, silence } = advice;
  const comparisonIndex = scenes.findIndex((scene) => scene !== null && scene.protocols.length > 1);
  const index = comparisonIndex >= 0 ? comparisonIndex : scenes.findIndex((scene) => scene !== null);
  const scene = scenes[index] ?? silence?.scene;
  const label = scenes[index]
    ? `See how ${table.columns[index].title} missed an alarm`
    : scene
      ? "See what is missed if sensors report less"
      : "Watch the network";
  return button(label, () => onScene(scene), { "aria-label": label, class: "log-go" });
}

const GLOSSARY = {
  "Thread, Zigbee": "IEEE 802.15.4 mesh stacks with mains-powered routers and sleepy end devices.",
  Contiki: "an operating system whose duty-cycled MAC lets battery-powered nodes relay.",
  "MQTT (deadband)": "MQTT that suppresses readings close to the last one sent.",
  "MQTT-SN": "MQTT over UDP with short messages, for constrained nodes.",
  CoAP: "a REST protocol over UDP, for constrained nodes.",
  Resonance: "nodes transmit only when the embedding of their reading changes.",
  "Listen every …": "the channel check interval of a duty-cycled radio.",
  "Poll every …": "how often a sleepy end device polls its parent.",
  "Network lifetime": "the time to the first node death.",
  Seed: "one replication of a simulation, with its own random losses and timing.",
  "Shelf life": "the age at which a battery is spent, regardless of load.",
  "Percentages of alarms missed": "a 95 % confidence interval for the miss rate.",
};

function renderGlossary(): HTMLElement {
  const list = Object.entries(GLOSSARY).flatMap(([name, meaning]) => [make("dt", {}, name), make("dd", {}, meaning)]);
  return make(
    "details",
    { class: "log-terms" },
    make("summary", {}, "Glossary"),
    make("dl", { class: "glossary" }, ...list),
  );
}

const rowsOf = ({ groups }: Table) => groups.flatMap(({ rows }) => rows);

/**
 * Renders the table of protocols.
 * @param more extra content after a cell's text
 * @param earlier cells that differ from this table's are highlighted
 */
function renderTable(
  table: Table,
  corner: string,
  more: (row: Row, column: number) => readonly (Node | string)[],
  earlier: Table = table,
): HTMLElement {
  const head = [make("td", {}, corner), ...table.columns.map(({ title }) => make("th", { scope: "col" }, title))];
  const body = rowsOf(table).map((row) => {
    const before = rowsOf(earlier).find(({ id }) => id === row.id)?.cells;
    const cells = table.columns.map(({ title }, i) => {
      const cell = row.cells[i] ?? null;
      const isNew = (before?.[earlier.columns.findIndex((column) => column.title === title)] ?? cell) !== cell;
      return make(
        "td",
        { "data-title": title, ...(isNew && { class: "log-new" }) },
        cellText(cell, "full"),
        ...more(row, i),
      );
    });
    return make("tr", {}, make("th", { scope: "row" }, row.label), ...cells);
  });
  return make(
    "div",
    { class: "scroll arms log-advice", tabindex: "0", role: "region", "aria-label": "Protocols compared" },
    make("table", {}, make("thead", {}, make("tr", {}, ...head)), make("tbody", {}, ...body)),
  );
}

/** Reorders columns to match an earlier table, so that they do not jump. New columns come last. */
export function alignColumns(table: Table, earlier: Table = table): Table {
  const titles = [...earlier.columns, ...table.columns].map(({ title }) => title);
  const rank = (i: number) => titles.indexOf(table.columns[i].title);
  const order = [...table.columns.keys()].sort((a, b) => rank(a) - rank(b));
  const rows = rowsOf(table).map((row) => ({ ...row, cells: order.map((i) => row.cells[i]!) }));
  return { ...table, columns: order.map((i) => table.columns[i]), groups: [{ heading: "", rows }] };
}

/** Renders the box with the page's conclusion. */
function renderConclusion(headline: string, below: HTMLElement): HTMLElement {
  return make(
    "section",
    { class: "verdict", "aria-label": "Result" },
    make("p", { class: "headline" }, headline),
    below,
  );
}

/** Callbacks for the animation and what-if panel that follow advice. */
export interface AdviceFollowUp {
  /** Called when the advice is removed. */
  readonly restart: () => void;
  /** Receives the advice's scenario. */
  readonly onAdvice: (spec: RunSpec) => void;
  /** Opens the animation, optionally at a missed alarm. */
  readonly watch: (scene?: Scene) => void;
}

export interface AdviceSessionOptions {
  readonly follow: AdviceFollowUp;
  /** Shows errors; an empty list clears them. */
  readonly showErrors: (problems: readonly string[]) => void;
  readonly onBusy: (isBusy: boolean) => void;
}

type AdviceResponse = Extract<EngineResponse, { readonly kind: "advised" }>;

const STOP_LABEL = "Stop with the best result so far";

export class AdviceSession {
  readonly element: HTMLElement;
  readonly #engine: PageEngine;
  readonly #options: AdviceSessionOptions;
  readonly #status = make("span", { role: "status" });
  /** First in its line, so that it does not move when the status changes. */
  readonly #button = make("button", { type: "button" });
  readonly #statusLine = make("p", { class: "log-course", hidden: "" }, this.#button, " ", this.#status);
  readonly #findings = make("ul", { "aria-label": "Found so far" });
  readonly #subject = make("p", { class: "log-subject" });
  readonly #advice = make("div");
  #interim: InterimView | undefined;
  #request: AdviceRequest | undefined;
  #handle: RequestHandle | undefined;

  constructor(engine: PageEngine, options: AdviceSessionOptions) {
    this.#engine = engine;
    this.#options = options;
    this.element = make("div", {}, this.#statusLine, this.#findings, this.#subject, this.#advice);
    this.#button.addEventListener("click", () => {
      if (this.#handle === undefined) this.ask(this.#request!);
      else this.#conclude();
    });
  }

  ask(request: AdviceRequest): void {
    const { showErrors, onBusy } = this.#options;
    this.stop();
    showErrors([]);
    onBusy(true);
    this.#request = request;
    this.#setStatus("running", "Starting the simulator …", STOP_LABEL);
    const handle = this.#engine.advise(request, (answer) => {
      if (this.#handle === handle) this.#handleResponse(answer);
    });
    this.#handle = handle;
  }

  /** Cancels the request, and removes its advice with all that follows from it. */
  stop(): void {
    this.#finish();
    if (this.#request === undefined) return;
    this.#request = undefined;
    this.#interim = undefined;
    this.#statusLine.hidden = true;
    for (const part of [this.#findings, this.#subject, this.#advice]) part.replaceChildren();
    this.#options.follow.restart();
  }

  #finish(): void {
    this.#handle?.stop();
    this.#handle = undefined;
    if (this.#statusLine.dataset.state === "running") this.#statusLine.hidden = true;
    this.#options.onBusy(false);
  }

  #conclude(): void {
    this.#button.disabled = true;
    this.#status.textContent = "Stopping …";
    this.#handle?.conclude();
  }

  #handleResponse(answer: EngineResponse): void {
    if (answer.kind === "refused") this.#options.showErrors(answer.problems);
    if (answer.kind === "doing" && !this.#button.disabled) this.#status.textContent = optionsToFieldNames(answer.words);
    if (answer.kind === "found") this.#findings.append(make("li", {}, optionsToFieldNames(answer.words)));
    if (answer.kind === "advised") this.#show(answer);
    if (answer.kind === "refused" || answer.kind === "done") this.#finish();
  }

  #show(result: AdviceResponse): void {
    const isFirst = this.#advice.childElementCount === 0;
    setText(this.#subject, result.subject);
    if (result.isFinal === undefined) this.#showInterim(result);
    else this.#showFinal(result, result.isFinal);
    this.#options.follow.onAdvice(result.asked);
    if (isFirst) this.#statusLine.scrollIntoView({ block: "start" });
  }

  #showInterim({ table }: AdviceResponse): void {
    if (this.#interim === undefined) {
      this.#interim = new InterimView();
      this.#advice.replaceChildren(this.#interim.element);
    }
    this.#interim.show(table);
  }

  #showFinal(result: AdviceResponse, isFinal: boolean): void {
    const sentences = result.sentences.map(optionsToFieldNames);
    this.#advice.replaceChildren(
      renderAdvice({ ...result, sentences }, this.#request!.log.name, this.#options.follow.watch),
    );
    const who = this.#button.disabled ? "You" : "The time limit";
    if (isFinal) this.#setStatus("final", "Done: this answer is final.");
    else
      this.#setStatus(
        "ended",
        `${who} stopped the search before it was conclusive. Finished runs are kept.`,
        "Continue until conclusive",
      );
  }

  /** @param button label of the action, if there is one */
  #setStatus(state: "running" | "ended" | "final", text: string, button?: string): void {
    this.#statusLine.dataset.state = state;
    this.#statusLine.hidden = false;
    this.#status.textContent = text;
    this.#button.disabled = false;
    this.#button.hidden = button === undefined;
    this.#button.textContent = button ?? "";
  }
}

/** Interim results: figures only, since the ranking may still change. */
class InterimView {
  readonly element: HTMLElement;
  readonly #table = make("div");
  #shown: Table | undefined;

  constructor() {
    const note = make("p", { class: "confidence" }, "Interim figures; those that have just changed are highlighted.");
    const verdict = renderConclusion("Still comparing: the ranking is not yet certain.", note);
    this.element = make("div", {}, verdict, this.#table);
  }

  /** Replaces the table, keeping the column order. */
  show(result: Table): void {
    const table = alignColumns(result, this.#shown);
    if (JSON.stringify(table) === JSON.stringify(this.#shown)) return;
    // Never shrink, so that the content below does not jump.
    this.#table.style.minHeight = `${this.#table.offsetHeight}px`;
    this.#table.replaceChildren(renderTable(table, "so far", () => [], this.#shown));
    this.#shown = table;
  }
}
