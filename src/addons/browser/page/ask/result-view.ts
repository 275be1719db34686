/** Shows the what-if changes, and the report's summary table for them. */
import { formatCountOf } from "../../../../../models/base/number-format.ts";
import { COLUMNS_TITLE } from "../../../../../reports/answer/answer.ts";
import { tableHtml } from "../../../../../reports/answer/html.ts";
import { button, make, setText } from "../dom.ts";
import type { Scene } from "../messages.ts";
import { renderProblems } from "../problem-list.ts";
import { formatChanges } from "./change-text.ts";
import type { ComparisonProgress } from "./comparison-progress.ts";
import type { WhatIfChange } from "./what-if-state.ts";

export interface ResultViewModel {
  readonly changes: readonly WhatIfChange[];
  readonly progress: ComparisonProgress;
  /** The number of seeds of the finished result. */
  readonly seeds: number;
  /** The latest changes, if they cannot be simulated; the other fields then show the previous state. */
  readonly refused?: { readonly changes: readonly WhatIfChange[]; readonly problems: readonly string[] } | undefined;
}

export type OnScene = (scene: Scene) => void;

export interface ResultView {
  readonly element: HTMLElement;
  readonly show: (model: ResultViewModel) => void;
  /** Where the panel is narrow, moves the result below the setting with this index. */
  readonly follow: (setting: number) => void;
}

type Update = NonNullable<ComparisonProgress["update"]>;

/** CSS classes. A stacked cell has its former figure on a line of its own; the last two make a column or a block of each row. */
const WIDE_LAYOUTS = ["as-rows", "as-rows is-stacked", "as-blocks"];
const NARROW_LAYOUTS = ["as-columns is-stacked", "as-blocks"];
/** The width of a phone in the pages' style, 40 rem. */
const NARROW_PX = 640;

/**
 * Creates the view.
 * @param unlike how the scenario differs from the advice or the sweep that it came from
 * @param onScene enables "Watch" buttons for missed alarms
 */
export function createResultView(unlike: string, onScene?: OnScene): ResultView {
  const headline = make("p", { class: "ask-headline" });
  const status = make("p", { class: "ask-soft ask-status" });
  const bar = make("progress", { max: "1", "aria-label": "Simulated so far" });
  const errorLine = make("div", { class: "ask-trouble", role: "alert" });
  // Screen readers announce it as a whole.
  const liveRegion = make("div", { role: "status", "aria-atomic": "true" }, headline, status);
  const origin = make("p", { class: "ask-soft", ...(unlike === "" && { hidden: "" }) }, unlike);
  const figures = make("div", { class: "ask-figures" });
  const intervals = make(
    "label",
    { class: "ask-intervals" },
    make("input", { type: "checkbox" }),
    "Show intervals and ratios",
    make("small", {}, "Ratios (×) are taken on each seed, so they can differ from those of the figures shown."),
  );
  const sentences = make("div", { class: "ask-sentences" });
  const meanings = createFoldedList();
  const warnings = createFoldedList();
  const derived = createFoldedList();
  const panel = make(
    "section",
    { class: "ask-panel", tabindex: "-1", "aria-label": "Result" },
    errorLine,
    liveRegion,
    origin,
    bar,
    intervals,
    figures,
    sentences,
    meanings.element,
    warnings.element,
    derived.element,
  );
  /** Takes the first layout that does not cut the table off. */
  const fitTable = (): void => {
    for (const layout of liveRegion.clientWidth > NARROW_PX ? WIDE_LAYOUTS : NARROW_LAYOUTS) {
      figures.className = `ask-figures ${layout}`;
      const { scrollWidth = 0, clientWidth = 0 } = figures.querySelector(".scroll") ?? {};
      if (scrollWidth <= clientWidth) return;
    }
  };
  new ResizeObserver(fitTable).observe(liveRegion);
  intervals.addEventListener("change", fitTable);
  /** The result last rendered, to skip redrawing on mere progress. */
  let rendered: Update | undefined;
  let shownProblems: readonly string[] | undefined;
  return {
    element: panel,
    follow: (setting) => {
      panel.style.order = String(setting);
    },
    show: (model) => {
      const { changes, progress, refused } = model;
      const { update } = progress;
      errorLine.hidden = refused === undefined;
      if (refused?.problems !== shownProblems)
        errorLine.replaceChildren(...(refused ? renderRefusal(refused, update !== undefined) : []));
      shownProblems = refused?.problems;
      setText(headline, changes.length > 0 ? formatChanges(changes) : "Baseline");
      setTextOrHide(status, formatStatus(model));
      bar.hidden = progress.isOver;
      bar.value = progress.done;
      // The figures of other settings keep their space, so that the page does not jump, but they are not shown.
      for (const part of [figures, meanings.element, warnings.element, derived.element])
        part.style.visibility = update === undefined ? "hidden" : "";
      // A conclusion holds only for the number of seeds that was fixed beforehand.
      sentences.style.visibility = update?.worlds === model.seeds ? "" : "hidden";
      if (update === undefined || update === rendered) return;
      rendered = update;
      const focused = figures.contains(document.activeElement) ? document.activeElement?.ariaLabel : undefined;
      figures.replaceChildren(...renderFigures(update, onScene));
      figures.style.setProperty("--cells", String(figures.querySelector("tr")!.childElementCount));
      fitTable();
      if (focused)
        [...figures.querySelectorAll<HTMLElement>("[aria-label]")]
          .find((element) => element.ariaLabel === focused)
          ?.focus();
      sentences.replaceChildren(...update.sentences.map((line) => make("p", {}, line)));
      meanings.show(COLUMNS_TITLE, update.meanings);
      warnings.show(formatCountOf(update.warnings.length, "warning"), update.warnings);
      derived.show("Derived settings", update.derived);
    },
  };
}

/** The site and the seeds behind the figures, and what is still to come. */
function formatStatus({ progress: { update, isOver }, seeds }: ResultViewModel): string {
  if (update === undefined) return isOver ? "" : "Simulating …";
  if (isOver || update.worlds === seeds) return update.site;
  const preview = update.worlds === 0 ? " This is only the start of the run." : "";
  return `${update.site}${preview} Simulating up to ${seeds} seeds …`;
}

function renderRefusal(
  { changes, problems }: NonNullable<ResultViewModel["refused"]>,
  hasResult: boolean,
): readonly Node[] {
  const subject = changes.length > 0 ? `${formatChanges(changes)}: this` : "This scenario";
  const text = `${subject} cannot be simulated.${hasResult ? " The previous result is shown below." : ""}`;
  return [make("p", {}, text), renderProblems(problems)];
}

/** A folded list, which is hidden while it is empty. */
function createFoldedList() {
  const summary = make("summary");
  const list = make("ul");
  const element = make("details", { hidden: "" }, summary, list);
  const show = (title: string, lines: readonly string[]): void => {
    element.hidden = lines.length === 0;
    summary.textContent = title;
    list.replaceChildren(...lines.map((line) => make("li", {}, line)));
  };
  return { element, show };
}

function setTextOrHide(element: HTMLElement, text: string): void {
  setText(element, text);
  element.hidden = text === "";
}

function renderFigures({ table, footnote, scenes }: Update, onScene?: OnScene): readonly Node[] {
  const template = make("template");
  // The report's renderer escapes all text.
  template.innerHTML = tableHtml({ ...table, id: "what-if", notes: [footnote] }).markup;
  if (onScene === undefined || scenes.length === 0) return [template.content];
  const buttons = scenes.map(({ label, scene }) =>
    button(label, () => onScene(scene), { "aria-label": `Watch an alarm that ${label} misses` }),
  );
  return [template.content, make("p", { class: "ask-scenes" }, "Watch a missed alarm:", ...buttons)];
}
