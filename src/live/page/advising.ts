/** A running advice request in a page: status, interim results and final answer. It can be stopped early and resumed. */
import { make } from "../dom.ts";
import type { Advising, PageEngine } from "../engine/client.ts";
import type { AdviceWanted, Answer, Asked, Scene } from "../messages.ts";
import { adviceView, type Cells, comparisonOf, inOrderOf, verdictOf } from "./advice-view.ts";
import { inFields } from "./log-fields.ts";

/** Callbacks for the animation and what-if panel that follow advice. */
export interface Follow {
  /** Called when new advice starts. */
  readonly restart: () => void;
  /** Receives the advice's scenario. */
  readonly advised: (asked: Asked) => void;
  /** Opens the animation, optionally at a missed alarm. */
  readonly watch: (scene?: Scene) => void;
}

export interface AdviceOptions {
  readonly follow: Follow;
  /** Shows errors; an empty list clears them. */
  readonly refuse: (problems: readonly string[]) => void;
  readonly onBusy: (isBusy: boolean) => void;
}

type Advised = Extract<Answer, { readonly kind: "advised" }>;

const ENOUGH = "That is enough: end with the best so far";

export class AdviceCourse {
  readonly element: HTMLElement;
  readonly #engine: PageEngine;
  readonly #options: AdviceOptions;
  readonly #doing = make("span", { role: "status" });
  /** First in its line, so that it does not move when the status changes. */
  readonly #button = make("button", { type: "button" });
  readonly #course = make("p", { class: "log-course", hidden: "" }, this.#button, " ", this.#doing);
  readonly #found = make("ul", { "aria-label": "Found so far" });
  readonly #advice = make("div");
  #interim: InterimView | undefined;
  #wanted: AdviceWanted | undefined;
  #advising: Advising | undefined;

  constructor(engine: PageEngine, options: AdviceOptions) {
    this.#engine = engine;
    this.#options = options;
    this.element = make("div", {}, this.#course, this.#found, this.#advice);
    this.#button.addEventListener("click", () => {
      if (this.#advising === undefined) this.ask(this.#wanted!);
      else this.#conclude();
    });
  }

  ask(wanted: AdviceWanted): void {
    const { follow, refuse, onBusy } = this.#options;
    this.stop();
    follow.restart();
    refuse([]);
    onBusy(true);
    this.#wanted = wanted;
    this.#interim = undefined;
    this.#found.replaceChildren();
    this.#advice.replaceChildren();
    this.#tell("running", "The simulator begins …", ENOUGH);
    const advising = this.#engine.advise(wanted, (answer) => {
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

  #take(answer: Answer): void {
    if (answer.kind === "refused") this.#options.refuse(answer.problems);
    if (answer.kind === "doing" && !this.#button.disabled) this.#doing.textContent = inFields(answer.words);
    if (answer.kind === "found") this.#found.append(make("li", {}, inFields(answer.words)));
    if (answer.kind === "advised") this.#show(answer);
    if (answer.kind === "refused" || answer.kind === "done") this.stop();
  }

  #show(found: Advised): void {
    const isFirst = this.#advice.childElementCount === 0;
    if (found.isFinal === undefined) this.#showSoFar(found);
    else this.#showLast(found, found.isFinal);
    this.#options.follow.advised(found.asked);
    if (isFirst) this.#course.scrollIntoView({ block: "start" });
  }

  #showSoFar({ table }: Advised): void {
    if (this.#interim === undefined) {
      this.#interim = new InterimView();
      this.#advice.replaceChildren(this.#interim.element);
    }
    this.#interim.show(table);
  }

  #showLast(found: Advised, isFinal: boolean): void {
    const { watch } = this.#options.follow;
    const actions = { onScene: watch, onWatch: () => watch() };
    this.#advice.replaceChildren(adviceView({ ...found, sentences: found.sentences.map(inFields) }, actions));
    const who = this.#button.disabled ? "You" : "The time limit";
    if (isFinal) this.#tell("final", "Done: this answer is final.");
    else
      this.#tell("ended", `${who} ended it before it was certain. What is done is kept.`, "Go on until it is certain");
  }

  /** @param button label of the action, if there is one */
  #tell(state: "running" | "ended" | "final", words: string, button?: string): void {
    this.#course.dataset.state = state;
    this.#course.hidden = false;
    this.#doing.textContent = words;
    this.#button.disabled = false;
    this.#button.hidden = button === undefined;
    this.#button.textContent = button ?? "";
  }
}

/** Interim results: figures only, since the ranking may still change. */
class InterimView {
  readonly element: HTMLElement;
  readonly #table = make("div");
  #shown: Cells | undefined;

  constructor() {
    const note = make(
      "p",
      { class: "confidence" },
      "These are the figures so far. Those that have just changed are marked.",
    );
    const verdict = verdictOf("Still comparing: it is not yet certain which suits best.", note);
    this.element = make("div", {}, verdict, this.#table);
  }

  /** Replaces the table, keeping the column order. */
  show(found: Cells): void {
    const earlier = this.#shown;
    const [names = [], ...rows] = inOrderOf(found, earlier);
    const cells = [["so far", ...names.slice(1)], ...rows];
    if (JSON.stringify(cells) === JSON.stringify(earlier)) return;
    const was = cellsBy(earlier);
    const isNew = (row: string, name: string, cell: string) => (was.get(keyOf(row, name)) ?? cell) !== cell;
    // Never shrink, so that the content below does not jump.
    this.#table.style.minHeight = `${this.#table.offsetHeight}px`;
    this.#table.replaceChildren(comparisonOf(cells, () => [], isNew));
    this.#shown = cells;
  }
}

const keyOf = (row: string, name: string) => JSON.stringify([row, name]);

function cellsBy([names = [], ...rows]: Cells = []): ReadonlyMap<string, string> {
  return new Map(
    rows.flatMap(([row = "", ...cells]) => cells.map((cell, i) => [keyOf(row, names[i + 1]!), cell] as const)),
  );
}
