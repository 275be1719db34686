/** Compares published values with ours: the relative error, and whether it counts as a miss. */

import { medianOf } from "../../../models/base/median.ts";
import type { Kind, PublishedModel, PublishedRow, Tags } from "./published.ts";

/** Values that are not exact count as missed from this relative error on. Own choice. */
export const MISSED_FROM = 0.15;

/** One row, compared. */
export interface Comparison extends Pick<PublishedRow, "row" | "kind" | "unit" | "source"> {
  readonly model: string;
  readonly tags: Tags;
  readonly published: number;
  /** The published value as printed in the source. */
  readonly printed: string;
  /** Not finite if the model gives no value. */
  readonly ours: number;
  /** ours ÷ published − 1. */
  readonly relativeError: number;
  readonly isMissed: boolean;
  readonly reason: string | undefined;
}

/** Computes every row of a model. */
export function compare({ name, rows, tags: common }: PublishedModel): readonly Comparison[] {
  return rows.map((row) => {
    const published = Number(row.published);
    const ours = row.ours();
    const relativeError = ours / published - 1;
    const { kind, unit, source, reason, published: printed } = row;
    const isMissed = !isMet(row, ours, relativeError);
    const identity = { model: name, row: row.row, tags: { ...common, ...row.tags } };
    return { ...identity, published, printed, ours, relativeError, kind, unit, source, isMissed, reason };
  });
}

/** Allows for floating-point error in the difference. */
const SLACK = 1 + 1e-9;

function isMet({ kind, published, within }: PublishedRow, ours: number, relativeError: number): boolean {
  if (kind !== "exact" && within === undefined) return Math.abs(relativeError) < MISSED_FROM;
  return Math.abs(ours - Number(published)) <= (within ?? lastDigit(published) / 2) * SLACK;
}

/** The place value of a number's last printed digit: 0.01 for "4.50", 10^-16 for "7.38e-14". */
export function lastDigit(printed: string): number {
  const [, decimals = "", exponent = "0"] = /^-?\d+(?:\.(\d+))?(?:e([+-]?\d+))?$/.exec(printed) ?? [];
  return Number(`1e${Number(exponent) - decimals.length}`);
}

/** Error statistics of the rows of one kind. */
export interface KindSummary {
  readonly kind: Kind;
  readonly rows: number;
  readonly missed: number;
  /** Median of the absolute relative errors. */
  readonly medianError: number;
  readonly worst: Comparison;
}

/** One summary for each kind that has rows, exact ones first. */
export function summaries(compared: readonly Comparison[]): readonly KindSummary[] {
  return (["exact", "fitted", "restated", "measured", "control", "calculated"] as const).flatMap((kind) => {
    const rows = byError(compared.filter((comparison) => comparison.kind === kind));
    if (rows.length === 0) return [];
    const medianError = medianOf(rows.map(errorSize));
    return [{ kind, rows: rows.length, missed: missesOf(rows).length, medianError, worst: rows[0] }];
  });
}

/** The missed rows, the worst first. */
export function missesOf(compared: readonly Comparison[]): readonly Comparison[] {
  return byError(compared.filter(({ isMissed }) => isMissed));
}

function byError(compared: readonly Comparison[]): readonly Comparison[] {
  return [...compared].sort((a, b) => errorSize(b) - errorSize(a));
}

/** The absolute relative error; a missing value ranks worst. */
function errorSize({ relativeError }: Comparison): number {
  return Number.isNaN(relativeError) ? Number.POSITIVE_INFINITY : Math.abs(relativeError);
}

/** One line of JSON; `null` where ours is not finite. */
export function jsonLine(comparison: Comparison): string {
  const { model, row, published, ours, relativeError, kind, unit, source, tags } = comparison;
  return JSON.stringify({ model, row, published, ours, relativeError, kind, unit, source, ...tags });
}
