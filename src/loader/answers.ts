/** The answers to a question, as settings and as lines to paste. */

import { shortList } from "../../models/data/table/name-text.ts";
import type { FreeSettings } from "../scenario/description.ts";
import { splitPath } from "../scenario/overrides.ts";
import { sectionOf, withValue } from "../scenario/shape.ts";
import { expandShortForm } from "../scenario/short-forms.ts";
import type { Answer, InvalidSetting, SettingPath } from "../scenario/value-error.ts";
import { toFlow } from "./rewrite-yaml.ts";

/** A copy of some settings with a value at a path. The short forms along it are expanded, as for an override. */
function withSetting(settings: unknown, path: SettingPath, value: unknown, outer: SettingPath = []): unknown {
  if (path.length === 0) return value;
  const [key, ...rest] = path;
  // A swept value has the short forms of its setting.
  const isSwept = outer[0] === "sweep" && typeof outer[2] === "number";
  const expanded = expandShortForm(isSwept ? [...splitPath(String(outer[1])), ...outer.slice(3)] : outer, settings);
  const section = Array.isArray(expanded) ? expanded : sectionOf(expanded);
  return withValue(section, [key], withSetting(Reflect.get(section, key), rest, value, [...outer, key]));
}

/** A copy of a scenario with the values of some answers. */
export function withAnswers(settings: FreeSettings, answers: readonly Answer[]): FreeSettings {
  return answers
    .flatMap(({ values }) => values)
    .reduce((all, [path, value]) => withSetting(all, path, value) as FreeSettings, settings);
}

/**
 * The remedy of a question. Each line of an answer replaces its whole section.
 * @param own the file's settings. So that pasted lines do not undo each other, they have the first answers to the other questions.
 */
export function formatAnswers(answers: readonly Answer[], own: FreeSettings): string {
  const offers = answers.map((answer) => {
    const answered = withAnswers(own, [answer]);
    const sections = new Set(answer.values.map(([[section]]) => section));
    const [first, ...further] = Array.from(sections, (section) => `${section}: ${toFlow(answered[section])}`);
    return [`${first} # ${answer.comment}`, ...further];
  });
  const lines = offers.flat();
  const choice =
    lines.length > offers.length ? "one of these answers" : lines.length > 1 ? "one of these lines" : "this line";
  return [`Write ${choice}:`, ...lines].join("\n  ");
}

/**
 * Gives each question among some errors its lines to paste.
 * @param own the file's settings, without overrides and derived values
 */
export function withLines(errors: readonly InvalidSetting[], own: FreeSettings): readonly InvalidSetting[] {
  return errors.map((error) => {
    if (error.answers === undefined) return error;
    const others = errors.flatMap((other) => (other === error ? [] : (other.answers?.[0] ?? [])));
    return { ...error, hint: formatAnswers(error.answers, withAnswers(own, others)) };
  });
}

/** Joins the questions that several rows have alike into the first of them, so that one line answers for all. */
export function joinAlike(errors: readonly InvalidSetting[]): readonly InvalidSetting[] {
  const groups = Map.groupBy(errors, (error) => {
    const [section, row, ...setting] = error.path;
    if (error.answers === undefined || section !== "protocols") return error;
    const offers = error.answers.map(({ values, comment }) => [
      comment,
      values.map(([at, value]) => [at.filter((key) => key !== row), value]),
    ]);
    return JSON.stringify([setting, error.cause, offers]);
  });
  return Array.from(groups.values(), ([first, ...others]) => {
    if (others.length === 0) return first;
    const rows = shortList(others.map(({ path }) => String(path[1])));
    const answers = first.answers!.map(({ values, comment }, i) => ({
      values: [...values, ...others.flatMap((other) => other.answers![i].values)],
      comment: `${comment}; this also answers for ${rows}`,
    }));
    return { ...first, answers };
  });
}
