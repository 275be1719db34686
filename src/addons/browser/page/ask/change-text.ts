/** Describes what-if changes in one sentence. */

import { capital } from "../../../../../models/base/text-format.ts";
import type { WhatIfChange } from "./what-if-state.ts";

/** Formats changes: "Listening every 125 ms instead of 250 ms"; "" for none. */
export function formatChanges(changes: readonly WhatIfChange[]): string {
  const words = changes.map(({ doing, label, before }, i) => {
    const start = i === 0 ? capital(doing) : doing.charAt(0).toLowerCase() + doing.slice(1);
    return `${start} ${label}${before === undefined ? "" : ` instead of ${dropCommonPrefix(before, label)}`}`;
  });
  return words.join(", ");
}

/** Drops the leading words that `before` shares with `label`: "every 125 ms instead of 250 ms". */
export function dropCommonPrefix(before: string, label: string): string {
  const [current, other] = [before, label].map((text) => /^(\D*) (\d.*)$/.exec(text));
  return current && other && current[1] === other[1] ? current[2] : before;
}
