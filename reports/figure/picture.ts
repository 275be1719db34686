/** A chart or figure with the name of its file, and its form for a paper: no text but labels, and a caption beside it. */
import type { TopLevelSpec } from "vega-lite";
import { capital } from "../../models/base/text-format.ts";
import type { Chart } from "../charts/chart.ts";

/** A chart, which a page themes and sizes, or a figure, which has its own style and draws its note below. */
export type Picture = { readonly name: string; readonly title: string } & (
  | { readonly chart: Chart }
  | { readonly spec: TopLevelSpec }
);

export interface Caption {
  /** At most {@link CAPTION_SENTENCES_MAX}. */
  readonly sentences: readonly string[];
  /** The sentences that did not fit. */
  readonly notes: readonly string[];
}

const CAPTION_SENTENCES_MAX = 3;
/** The sources of reference curves have abbreviations. */
const SENTENCE_END = /(?<=\.)(?<!\b(?:al|e\.g|i\.e|Fig|Eq|pp?|vs|[A-Z])\.) +/;

/** A chart as a picture. */
export function chartPicture(chart: Chart, name: string = chart.id): Picture & { readonly chart: Chart } {
  return { name, title: chart.title, chart };
}

/** A specification without the title or note that it draws. */
export function withoutTitle({ title: _, ...spec }: TopLevelSpec): TopLevelSpec {
  return spec as TopLevelSpec;
}

/**
 * The caption of a picture: what it shows, and then how to read it.
 * @param source the results that it is of: "Factory hall: 50 nodes, 2 h"
 */
export function writeCaption(picture: Picture, source: string): Caption {
  const shown = "chart" in picture ? shownChoices(picture.chart) : [];
  const text = describePicture(picture);
  const subject = [capital(picture.title), ...shown].join(", ");
  const all = [`${subject} (${source}).`, ...text.split(SENTENCE_END).filter((sentence) => sentence !== "")];
  return { sentences: all.slice(0, CAPTION_SENTENCES_MAX), notes: all.slice(CAPTION_SENTENCES_MAX) };
}

/** The lines of the note below a figure. */
export function noteLines(spec: TopLevelSpec): readonly string[] {
  return [titleOf(spec).text ?? []].flat();
}

/** A chart's description, or the note below a figure. */
function describePicture(picture: Picture): string {
  return "chart" in picture ? picture.chart.description : noteLines(picture.spec).join(" ");
}

function titleOf({ title }: TopLevelSpec): { readonly text?: string | string[]; readonly subtitle?: string } {
  return typeof title === "object" ? (title as object) : {};
}

interface Parameter {
  readonly value?: unknown;
  readonly bind?: { readonly name?: string };
}

/** A file has no drop-down lists, so it shows the first choice of each, as the page does at first. */
function shownChoices({ spec }: Chart): readonly string[] {
  const { subtitle } = titleOf(spec);
  if (subtitle !== undefined) return [subtitle.charAt(0).toLowerCase() + subtitle.slice(1)];
  const { params = [] } = spec as { readonly params?: readonly Parameter[] };
  // A numeric choice is a time window, which the axis shows.
  return params.flatMap(({ bind, value }) =>
    bind?.name !== undefined && typeof value === "string" ? `for ${bind.name.trim()} “${value}”` : [],
  );
}
