/** A study in short, for terminals: the verdict in years and missed alarms, then with its intervals, and each protocol's best. */
import { count } from "../number.ts";
import {
  answerColumns,
  carryingColumns,
  decidingColumns,
  needColumns,
  scenarioColumns,
  settingsColumns,
  type TableColumn,
  tableLines,
  worldsColumns,
} from "../protocols/columns.ts";
import { detailLines } from "../protocols/details.ts";
import { missedWithin } from "../protocols/words.ts";
import { proseLines, type TableOptions, terminalOf } from "../text.ts";
import type { FlipWords } from "./flip/words.ts";
import { factsOf, type StudyView } from "./view.ts";

/** So many sets of circumstances are told one by one; the page has all. */
const PLACES_MAX = 20;
/** So many have a table of their own. */
const TABLES_MAX = 4;

/** The verdict and the key figures as text, ending with a newline. */
export function studyInShort(view: StudyView, options?: TableOptions): string {
  const { width, style, prose } = terminalOf(options);
  const { study, answer, confidence, sites, flip, savings, expected } = view;
  const shown = sites.length <= TABLES_MAX ? sites.filter(({ best }) => best.length > 0) : [];
  const all = shown.flatMap(({ best }) => best);
  const table = shown.flatMap((site) => [
    "",
    ...(site.label === "" ? [] : prose(`${site.label}:`)),
    ...tableLines(site.best, columnsOf(view), { width, style }),
    ...detailLines(site.best, style, all),
  ]);
  const places = answer.places
    .slice(0, PLACES_MAX)
    .flatMap(({ label, sentence }) => proseLines(`${label}: ${sentence}`, "  ", width));
  const left = answer.places.length - PLACES_MAX;
  const lines = [
    ...prose(study.title),
    ...prose(factsOf(study).join(" · ")),
    "",
    ...prose(answer.headline).map(style.bold),
    ...study.failures
      .slice(0, 1)
      .flatMap((one) => prose(`Some simulations failed, and are missing here. The first: ${one}`)),
    ...answer.sentences.flatMap(prose),
    ...(places.length === 0 ? [] : ["", ...places]),
    ...(left > 0 ? [`… and ${count(left)} more, on the page.`] : []),
    ...(flip === undefined ? [] : ["", ...flipLines(flip.words).flatMap(prose)]),
    ...(savings.length === 0 ? [] : ["", ...savings.flatMap(({ sentence }) => prose(sentence))]),
    ...table,
    ...(expected.length === 0 ? [] : ["", ...expected.flatMap(prose)]),
    ...(confidence.length === 0 ? [] : ["", ...prose(confidence.join(" "))]),
  ];
  return `${lines.join("\n")}\n`;
}

function flipLines({ headline, turning, others, confidence }: FlipWords): readonly string[] {
  return [headline, ...turning, ...others, confidence].filter((sentence) => sentence !== "");
}

function columnsOf({ sites, gauge }: StudyView): readonly TableColumn[] {
  const rows = sites.flatMap(({ best }) => best);
  const worlds = worldsColumns(rows);
  return [
    ...decidingColumns(gauge, missedWithin),
    ...carryingColumns(rows),
    ...(rows.some(({ settings }) => settings !== "") ? settingsColumns(rows) : []),
    ...(worlds.length > 0 ? worlds : needColumns(gauge).slice(0, 1)),
    ...answerColumns(gauge, rows),
    ...scenarioColumns(rows),
  ];
}
