/** Checks whether a log exercises an alarm rule: it may never reach the limit, or never leave it. */

import { shortList } from "../../../../models/data/table/name-text.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { findValueRange, type ValueRange } from "../../recordings/models/api.ts";

/** The range of one node's readings. */
export interface NodeRange extends ValueRange {
  readonly node: string;
}

/** Warns of an alarm that the log never reaches; `undefined` if it is reached, or has no fixed limit. */
export function unreachedAlarmWarning(
  rule: FreeSettings | undefined,
  readings: Float64Array | undefined,
): string | undefined {
  if (readings === undefined) return undefined;
  const { min, max } = findValueRange([readings]);
  const [low, high] = ruleLimits(rule);
  const sides = [
    { beyond: high - max, words: `the highest reading is ${max}` },
    { beyond: min - low, words: `the lowest reading is ${min}` },
  ].filter(({ beyond }) => !Number.isNaN(beyond));
  if (sides.length === 0 || sides.some(({ beyond }) => beyond < 0)) return undefined;
  return `Warning: The readings never reach your alarm limit: ${sides.map(({ words }) => words).join(", ")}. So no run shows whether it would be missed. Check the column that is read, or give a limit that they cross.`;
}

/** The lower and upper limit; NaN if absent. */
function ruleLimits({ above, below, outside }: FreeSettings = {}): readonly number[] {
  return ((outside ?? [below, above]) as readonly unknown[]).map((limit) => Number.parseFloat(String(limit)));
}

const MAX_LISTED_NODES = 3;

/** Warns of nodes whose readings are all in alarm: without an onset, detection cannot be measured. */
export function constantAlarmWarning(rule: FreeSettings | undefined, ranges: readonly NodeRange[]): string | undefined {
  const [low, high] = ruleLimits(rule);
  const nodesInAlarm = ranges.filter(({ min, max }) => min > high || max < low).map(({ node }) => node);
  if (nodesInAlarm.length === 0) return undefined;
  return `Warning: All readings of ${shortList(nodesInAlarm, MAX_LISTED_NODES)} are an alarm, so there is no onset to detect. Per-node limits need a scenario: see resonance init.`;
}
