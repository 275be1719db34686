/** Shows the effect of what-if changes: a sentence, and a table of new and baseline results. */
import { button, make, setText } from "../dom.ts";
import type { ComparisonUpdate, Scene } from "../messages.ts";
import { formatChangeEffect, formatChanges } from "./change-text.ts";
import {
  type BeforeAfterCell,
  type BeforeAfterRow,
  beforeAfterRows,
  type ComparisonProgress,
  classifyFaultChange,
  formatCertainty,
  formatComparisonBasis,
  latestUpdate,
  matchUpdatesBySeeds,
  placeholderRows,
} from "./comparison-progress.ts";
import type { WhatIfChange } from "./what-if-state.ts";

export interface ResultViewModel {
  readonly changes: readonly WhatIfChange[];
  /** Results with the changes. */
  readonly now: ComparisonProgress;
  /** Results of the unchanged scenario. */
  readonly before: ComparisonProgress;
  /** The latest changes, if they cannot be simulated; the other fields then show the previous state. */
  readonly refused?: { readonly changes: readonly WhatIfChange[]; readonly problems: readonly string[] } | undefined;
}

const COMPARING = "Simulating the baseline for comparison …";

export type OnScene = (scene: Scene) => void;

export interface ResultView {
  readonly element: HTMLElement;
  readonly show: (model: ResultViewModel) => void;
  /** On narrow screens, moves the result below the setting with this index. */
  readonly follow: (setting: number) => void;
}

/**
 * Creates the view.
 * @param unlike how the scenario differs from the advice it came from
 * @param onScene enables "Watch" buttons for missed alarms
 */
export function createResultView(unlike?: string, onScene?: OnScene): ResultView {
  const result = make("p", { class: "ask-headline" });
  const certainty = make("p", { class: "ask-sure" });
  const bar = make("progress", { max: "1", "aria-label": "Simulated so far" });
  const errorLine = make("p", { class: "ask-trouble", role: "alert" });
  // Screen readers announce it as a whole.
  const liveRegion = make("div", { role: "status", "aria-atomic": "true" }, result, certainty);
  const table = make("table");
  const figures = make("div", { class: "scroll" }, table);
  const details = make("div");
  const more = make("details", {}, make("summary", {}, "Details"), details);
  const note = make("p", { class: "ask-soft", ...(unlike === undefined && { hidden: "" }) }, unlike ?? "");
  const panel = make("section", { class: "ask-panel" }, errorLine, liveRegion, bar, note);
  /** The results last rendered, to skip redrawing on mere progress. */
  let lastRendered: readonly (ComparisonUpdate | undefined)[] = [];
  return {
    element: make("div", { class: "ask-answer" }, panel, figures, more),
    follow: (setting) => {
      panel.style.order = String(setting);
    },
    show: ({ changes, now, before, refused }) => {
      const isChanged = changes.length > 0;
      const pair = isChanged ? matchUpdatesBySeeds(now, before) : undefined;
      const [latest, baseline] = [latestUpdate(now), isChanged ? latestUpdate(before) : undefined];
      const faultKind = latest && classifyFaultChange(changes, latest);
      const isPending = baseline !== undefined && pair === undefined;
      setTextOrHide(errorLine, refused === undefined ? "" : formatRefusal(refused));
      setTextOrHide(
        result,
        isChanged
          ? `${formatChanges(changes)}: ${pair ? formatChangeEffect(pair.now, pair.before, faultKind) : "…"}`
          : (latest?.headline ?? ""),
      );
      setTextOrHide(
        certainty,
        pair ? formatComparisonBasis(pair.now) : isPending && latest ? COMPARING : formatCertainty(now),
      );
      bar.hidden = now.isOver;
      bar.value = now.done;
      const shown = isPending ? baseline : (pair?.now ?? latest);
      const shownBaseline = pair?.before ?? baseline;
      figures.hidden = shown === undefined;
      // The details would treat a one-off fault as recurring.
      more.hidden = latest === undefined || faultKind !== undefined;
      if (
        shown === undefined ||
        (shown === lastRendered[0] && shownBaseline === lastRendered[1] && latest === lastRendered[2])
      )
        return;
      lastRendered = [shown, shownBaseline, latest];
      const focused = table.contains(document.activeElement) ? document.activeElement?.ariaLabel : undefined;
      const rows = isPending ? placeholderRows(shown) : beforeAfterRows(shown, shownBaseline, faultKind);
      table.replaceChildren(...renderTable(rows, shown, onScene));
      if (focused) [...table.querySelectorAll("button")].find(({ ariaLabel }) => ariaLabel === focused)?.focus();
      details.replaceChildren(...renderDetails(latest, baseline));
    },
  };
}

function formatRefusal({ changes, problems }: NonNullable<ResultViewModel["refused"]>): string {
  return `${formatChanges(changes)}: this cannot be simulated. ${problems.join(" ")} The previous result is shown below.`;
}

function setTextOrHide(element: HTMLElement, text: string): void {
  setText(element, text);
  element.hidden = text === "";
}

function renderDetails(
  now: ComparisonUpdate | undefined,
  before: ComparisonUpdate | undefined,
): readonly HTMLElement[] {
  if (now === undefined) return [];
  const sentences = now.sentences.map((sentence) => make("li", {}, sentence));
  if (before === undefined) return [make("ul", {}, ...sentences)];
  return [
    make("p", {}, make("b", {}, "Now: "), now.headline),
    make("p", {}, make("b", {}, "Baseline: "), before.headline),
    make("ul", {}, ...sentences),
  ];
}

function renderTable(
  rows: readonly BeforeAfterRow[],
  { metricLabel, metric }: ComparisonUpdate,
  onScene?: OnScene,
): readonly HTMLElement[] {
  const hasAlarms = metric !== "speed";
  const metricTitle = metricLabel.charAt(0).toUpperCase() + metricLabel.slice(1);
  const hasAccuracy = rows.some(({ accuracy }) => accuracy !== undefined);
  const titles = [
    "Protocol",
    metricTitle,
    ...(hasAccuracy ? ["Accuracy"] : []),
    ...(hasAlarms ? ["Alarms missed"] : []),
  ];
  const head = titles.map((text) => make("th", { scope: "col" }, text));
  const body = rows.map(({ label, cost, missed, accuracy, scene, bar, barBefore }) => {
    const ariaAttributes = { "aria-label": `Watch an alarm that ${label} misses` };
    const watch = onScene && scene ? [button("Watch", () => onScene(scene), ariaAttributes)] : [];
    return make(
      "tr",
      {},
      make("th", { scope: "row" }, label),
      make("td", {}, ...renderCell(cost), renderBar(bar, "ask-bar"), renderBar(barBefore, "ask-bar ask-bar-before")),
      ...(hasAccuracy ? [make("td", {}, ...(accuracy ? renderCell(accuracy) : []))] : []),
      ...(hasAlarms ? [make("td", {}, ...renderCell(missed), ...watch)] : []),
    );
  });
  return [make("thead", {}, make("tr", {}, ...head)), make("tbody", {}, ...body)];
}

function renderCell({ now, before, note }: BeforeAfterCell): readonly (Node | string)[] {
  const more = note ?? (before === now ? "as before" : before && `was ${before}`);
  return more === undefined ? [now] : [make("b", {}, now), make("small", {}, more)];
}

/** Hidden from screen readers, since it repeats the numbers. */
function renderBar(length: number | null, className: string): HTMLElement {
  const bar = make("span", { class: className, "aria-hidden": "true", ...(length === null && { hidden: "" }) });
  bar.style.width = `${100 * (length ?? 0)}%`;
  return bar;
}
