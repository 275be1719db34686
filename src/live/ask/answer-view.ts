/** Shows the effect of what-if changes: a sentence, and a table of new and baseline results. */
import { button, make, say } from "../dom.ts";
import type { Judged, Scene } from "../messages.ts";
import {
  awaiting,
  brokenIn,
  type Compared,
  type ComparedRow,
  type Course,
  compared,
  comparisonBasis,
  latest,
  matched,
  sureness,
} from "./course.ts";
import { changeWords, differenceWords } from "./difference.ts";
import type { Change } from "./state.ts";

export interface Answers {
  readonly changes: readonly Change[];
  /** Results with the changes. */
  readonly now: Course;
  /** Results of the unchanged scenario. */
  readonly before: Course;
  /** The latest changes, if they cannot be simulated; the other fields then show the previous state. */
  readonly refused?: { readonly changes: readonly Change[]; readonly problems: readonly string[] } | undefined;
}

const COMPARING = "Simulating the same as it was, to compare …";

export type OnScene = (scene: Scene) => void;

export interface AnswerView {
  readonly element: HTMLElement;
  readonly show: (answers: Answers) => void;
  /** On narrow screens, moves the result below the setting with this index. */
  readonly follow: (setting: number) => void;
}

/**
 * Creates the view.
 * @param unlike how the scenario differs from the advice it came from
 * @param onScene enables "Watch" buttons for missed alarms
 */
export function createAnswerView(unlike?: string, onScene?: OnScene): AnswerView {
  const result = make("p", { class: "ask-headline" });
  const sure = make("p", { class: "ask-sure" });
  const bar = make("progress", { max: "1", "aria-label": "Simulated so far" });
  const trouble = make("p", { class: "ask-trouble", role: "alert" });
  // Screen readers announce it as a whole.
  const said = make("div", { role: "status", "aria-atomic": "true" }, result, sure);
  const table = make("table");
  const figures = make("div", { class: "scroll" }, table);
  const details = make("div");
  const more = make("details", {}, make("summary", {}, "More about this answer"), details);
  const note = make("p", { class: "ask-soft", ...(unlike === undefined && { hidden: "" }) }, unlike ?? "");
  const panel = make("section", { class: "ask-panel" }, trouble, said, bar, note);
  /** The results last rendered, to skip redrawing on mere progress. */
  let drawn: readonly (Judged | undefined)[] = [];
  return {
    element: make("div", { class: "ask-answer" }, panel, figures, more),
    follow: (setting) => {
      panel.style.order = String(setting);
    },
    show: ({ changes, now, before, refused }) => {
      const isChanged = changes.length > 0;
      const pair = isChanged ? matched(now, before) : undefined;
      const [judged, former] = [latest(now), isChanged ? latest(before) : undefined];
      const broken = judged && brokenIn(changes, judged);
      const isAwaited = former !== undefined && pair === undefined;
      write(trouble, refused === undefined ? "" : refusalWords(refused));
      write(
        result,
        isChanged
          ? `${changeWords(changes)}: ${pair ? differenceWords(pair.now, pair.before, broken) : "…"}`
          : (judged?.headline ?? ""),
      );
      write(sure, pair ? comparisonBasis(pair.now) : isAwaited && judged ? COMPARING : sureness(now));
      bar.hidden = now.isOver;
      bar.value = now.done;
      const shown = isAwaited ? former : (pair?.now ?? judged);
      const beside = pair?.before ?? former;
      figures.hidden = shown === undefined;
      // The details would treat a one-off fault as recurring.
      more.hidden = judged === undefined || broken !== undefined;
      if (shown === undefined || (shown === drawn[0] && beside === drawn[1] && judged === drawn[2])) return;
      drawn = [shown, beside, judged];
      const focused = table.contains(document.activeElement) ? document.activeElement?.ariaLabel : undefined;
      const rows = isAwaited ? awaiting(shown) : compared(shown, beside, broken);
      table.replaceChildren(...tableOf(rows, shown, onScene));
      if (focused) [...table.querySelectorAll("button")].find(({ ariaLabel }) => ariaLabel === focused)?.focus();
      details.replaceChildren(...detailsOf(judged, former));
    },
  };
}

function refusalWords({ changes, problems }: NonNullable<Answers["refused"]>): string {
  return `${changeWords(changes)}: this cannot be simulated. ${problems.join(" ")} What follows is the answer before.`;
}

function write(place: HTMLElement, text: string): void {
  say(place, text);
  place.hidden = text === "";
}

function detailsOf(now: Judged | undefined, before: Judged | undefined): readonly HTMLElement[] {
  if (now === undefined) return [];
  const sentences = now.sentences.map((sentence) => make("li", {}, sentence));
  if (before === undefined) return [make("ul", {}, ...sentences)];
  return [
    make("p", {}, make("b", {}, "Now: "), now.headline),
    make("p", {}, make("b", {}, "As it was: "), before.headline),
    make("ul", {}, ...sentences),
  ];
}

function tableOf(
  rows: readonly ComparedRow[],
  { compared: name, metric }: Judged,
  onScene?: OnScene,
): readonly HTMLElement[] {
  const hasAlarms = metric !== "speed";
  const titles = [
    "Protocol",
    `${name.slice(0, 1).toUpperCase()}${name.slice(1)}`,
    ...(hasAlarms ? ["Alarms missed"] : []),
  ];
  const head = titles.map((text) => make("th", { scope: "col" }, text));
  const body = rows.map(({ label, cost, missed, scene, bar, barBefore }) => {
    const spoken = { "aria-label": `Watch an alarm that ${label} misses` };
    const watch = onScene && scene ? [button("Watch", () => onScene(scene), spoken)] : [];
    return make(
      "tr",
      {},
      make("th", { scope: "row" }, label),
      make("td", {}, ...figureOf(cost), barOf(bar, "ask-bar"), barOf(barBefore, "ask-bar ask-bar-before")),
      ...(hasAlarms ? [make("td", {}, ...figureOf(missed), ...watch)] : []),
    );
  });
  return [make("thead", {}, make("tr", {}, ...head)), make("tbody", {}, ...body)];
}

function figureOf({ now, before, note }: Compared): readonly (Node | string)[] {
  const more = note ?? (before === now ? "as before" : before && `was ${before}`);
  return more === undefined ? [now] : [make("b", {}, now), make("small", {}, more)];
}

/** Hidden from screen readers, since it repeats the numbers. */
function barOf(length: number | null, className: string): HTMLElement {
  const bar = make("span", { class: className, "aria-hidden": "true", ...(length === null && { hidden: "" }) });
  bar.style.width = `${100 * (length ?? 0)}%`;
  return bar;
}
