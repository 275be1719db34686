/** Lists the settings that were derived, each with its value and its reason. */

import { joinList } from "../../models/base/text-format.ts";
import type { DerivedValues } from "../run/result/result.ts";
import { sweptValuesOf } from "../study/derived-values.ts";

export const DERIVED_TITLE = "Derived settings";

/** More values of one setting would not fit on its line. */
const VALUES_MAX = 4;

/** A line for each: "audience.grace: 1 min (a sample holds until the next one)". */
export function derivedLines(derived: readonly DerivedValues[] = []): readonly string[] {
  return derived.map((setting) => {
    const { path, reason } = setting;
    const texts = sweptValuesOf(setting).map(String);
    const shown = texts.length > VALUES_MAX ? `${texts[0]} to ${texts.at(-1)}` : joinList(texts, "or");
    return `${path}: ${shown} (${reason})`;
  });
}

/** A note if a sweep's cells differ in more than their swept values. */
export function variedDerivedNotes(derived: readonly DerivedValues[] = []): readonly string[] {
  const paths = derived.flatMap(({ path, values }) =>
    values.length > 1 ? path.replace(/^protocols\.[^.]+\./u, "") : [],
  );
  const names = [...new Set(paths)];
  if (names.length === 0) return [];
  return [`The cells also differ in the derived ${joinList(names)}; --full has the values.`];
}
