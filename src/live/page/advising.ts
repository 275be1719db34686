/** A running advice request in a page: status, interim results and final answer. It can be stopped early and resumed. */
import { make } from "../dom.ts";
import type { AdviceHandle, PageEngine } from "../engine/client.ts";
import type { AdviceRequest, EngineResponse, RunSpec, Scene } from "../messages.ts";
import { renderAdvice, type TableCells, renderComparisonTable, alignColumns, renderConclusion } from "./advice-view.ts";
import { optionsToFieldNames } from "./log-fields.ts";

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
  #advising: AdviceHandle | undefined;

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
    this.#advice.replaceChildren(renderAdvice({ ...found, sentences: found.sentences.map(optionsToFieldNames) }, actions));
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
