/** The footnote marks of a figure's points, and their key. */

import { significant } from "../../../reports/answer/cell-text.ts";
import { type CurveMark, type FigureMark, OPEN_MARK } from "../../../reports/figure/vega-specs.ts";
import { compareStudy } from "../../study/comparison.ts";
import { concludeStudy, isEligible } from "../../study/conclusion/index.ts";
import type { Study } from "../../study/study.ts";
import { FAILED_MARK } from "../answer/index.ts";

export const INELIGIBLE = OPEN_MARK;
export const BORDERLINE = "~";
const MEANINGS = { [INELIGIBLE]: "not eligible", [BORDERLINE]: "borderline", [FAILED_MARK]: "some runs failed" };

/**
 * The IDs of the arms that miss a limit or the reliability target. The conclusion decides for the settings that it judged, and the table
 * of all settings for the rest. An arm that competes under several factors must be ineligible under each. Without a question, none is.
 */
export function findIneligibleIds(study: Study): ReadonlySet<string> {
  const { isAsked, groups } = concludeStudy(study);
  if (!isAsked) return new Set();
  const judged = Map.groupBy(
    groups.flatMap(({ entries }) => entries).filter(({ arm }) => arm.match === undefined),
    ({ simulated }) => simulated.id,
  );
  const rows = Map.groupBy(
    compareStudy(study).groups.flatMap(({ arms }) => arms),
    ({ arm }) => arm,
  );
  const isIneligible = (id: string) =>
    judged.get(id)?.every((entry) => !isEligible(entry)) ?? rows.get(id)?.every(({ failing }) => failing !== undefined);
  return new Set(study.arms.map(({ id }) => id).filter(isIneligible));
}

/** A point's marks as a field; empty if it has none. */
export function markField(status: string, hasFailed: boolean | undefined): { readonly mark?: string } {
  const mark = [status, hasFailed && FAILED_MARK].filter(Boolean).join(" ");
  return mark === "" ? {} : { mark };
}

type KeyedPoint = Partial<Pick<FigureMark, "mark" | "x"> & Pick<CurveMark, "isChosen">>;

/**
 * One sentence that explains the marks in use, so that it fits a caption; "" if there are none.
 * @param hasSymbols false where the marks stand in labels
 */
export function marksKey(points: readonly KeyedPoint[], hasSymbols = true): string {
  const formOf = (sign: string, { x }: KeyedPoint) =>
    sign === OPEN_MARK && hasSymbols && x !== null ? "open symbols:" : sign;
  const parts = [
    ...(points.some(({ isChosen }) => isChosen) ? ["rings: chosen settings"] : []),
    ...Object.entries(MEANINGS).flatMap(([sign, meaning]) => {
      const forms = new Set(points.flatMap((point) => (point.mark?.includes(sign) ? formOf(sign, point) : [])));
      return forms.size === 0 ? [] : `${[...forms].sort((a, b) => a.length - b.length).join(" and ")} ${meaning}`;
    }),
  ];
  return parts.length === 0 ? "" : `${parts.join("; ").replace(/^./, (first) => first.toUpperCase())}.`;
}

/** More points than this make a caption too long. Our choice. */
const UNREACHED_NAMED_MAX = 3;

/** Names the points whose event never came in some seeds, since a figure cannot draw them; "" if there are none. */
export function remarksNote(
  points: readonly (Pick<FigureMark, "line"> & KeyedPoint & { readonly remark?: string })[],
): string {
  const texts = points.flatMap(({ line, x, remark }) =>
    remark ? `${line}${typeof x === "number" ? ` at ${significant(x)}` : ""}: ${remark}`.trimStart() : [],
  );
  const parts = [...new Set(texts)];
  const { length: more } = parts.splice(UNREACHED_NAMED_MAX);
  return parts.length === 0 ? "" : `${parts.join("; ")}${more > 0 ? `; likewise ${more} more` : ""}.`;
}
