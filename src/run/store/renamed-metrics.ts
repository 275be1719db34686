/** Replaces the former names of metrics in stored scenarios and results, which keep limits and objectives as they were written. */

import type { FreeSettings } from "../../scenario/description.ts";
import { isSettings, sectionOf } from "../../scenario/shape.ts";
import { limitedName } from "../expect/parse-expectation.ts";
import { findFormerMetric, findMetric } from "../metrics/registry.ts";
import type { ReferenceCurve, VerdictSettings } from "../result/result.ts";
import { precedes } from "../result/result-changes.ts";
import { withFormerError } from "./former-error.ts";

/** Whether a release accepted the former names, so that its folders may have them. */
export const acceptsFormerNames = (version: string): boolean => precedes(version, "0.20.0");

/** The settings of a scenario that name metrics, by their dotted paths, with today's names. */
export function renamedSettings({ show, expect, verdict, references }: FreeSettings): FreeSettings {
  const { by, require } = sectionOf(verdict);
  return {
    show: mapTexts(show, renameMetric),
    expect: mapTexts(expect, renameLimit),
    "verdict.by": mapTexts(by, renameObjective),
    "verdict.require": mapTexts(require, renameLimit),
    references: Array.isArray(references) ? references.map(renameCurve) : references,
  };
}

/** The fields of a run or a study that store a metric's name as it was written. */
interface WrittenNames {
  readonly version: string;
  readonly verdict?: VerdictSettings | undefined;
  readonly expect?: readonly string[] | undefined;
  readonly expectations?: readonly { readonly text: string }[] | undefined;
  readonly curves?: readonly ReferenceCurve[] | undefined;
}

/** Gives a run's result or a study's header the names that have its meaning today. */
export function upgradeNames<Stored extends WrittenNames>(stored: Stored): Stored {
  return acceptsFormerNames(stored.version) ? withFormerError(withRenamedMetrics(stored)) : stored;
}

function withRenamedMetrics<Stored extends WrittenNames>(stored: Stored): Stored {
  const { verdict, expect = [], expectations = [], curves } = stored;
  const limits = new Set([...(verdict?.require ?? []), ...expect, ...expectations.map(({ text }) => text)]);
  // Outcomes, such as those of conditions, refer to their limit by its text.
  const renamed = mapTexts(stored, (text) => (limits.has(text) ? renameLimit(text) : text));
  return {
    ...renamed,
    ...(verdict && { verdict: { ...renamed.verdict, by: renameObjective(verdict.by) } }),
    ...(curves && { curves: curves.map(renameCurve) }),
  };
}

/** Each side of a quotient, without the group in brackets that may follow it. */
const SINGLE_NAME = /(?<=^|\/\s*)[^\s/(][^/(]*?(?=\s*(?:[/(]|$))/gu;

/** A path replaces a former name, since no label is valid in every position. */
function renameMetric(name: string): string {
  return findMetric(name) ? name : name.replace(SINGLE_NAME, (single) => findFormerMetric(single)?.path ?? single);
}

function renameObjective(by: string): string {
  const [direction] = (findMetric(by) ? null : /^\s*(?:min|max)\s+/iu.exec(by)) ?? [""];
  return direction + renameMetric(by.slice(direction.length).trim());
}

function renameLimit(text: string): string {
  const name = limitedName(text);
  if (name === undefined) return text;
  const start = text.indexOf(name, text.indexOf(":") + 1);
  return text.slice(0, start) + renameMetric(name) + text.slice(start + name.length);
}

function renameCurve<Curve>(curve: Curve): Curve {
  const names = Object.entries(sectionOf(curve)).filter(([key]) => key === "metric" || key === "against");
  return names.length === 0 ? curve : { ...curve, ...mapTexts(Object.fromEntries(names), renameMetric) };
}

/** Copies plain data, with every string in it replaced. */
function mapTexts<Data>(data: Data, replace: (text: string) => string): Data {
  if (typeof data === "string") return replace(data) as Data;
  if (Array.isArray(data)) return data.map((item) => mapTexts(item, replace)) as Data;
  if (!isSettings(data)) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, mapTexts(value, replace)])) as Data;
}
