/** Published values beside ours: how far off, and whether that is a miss. */
import { medianOf } from "../../src/run/statistics/averages.ts";
import type { Kind, PublishedModel, PublishedRow, Tags } from "./published.ts";

/** Values that are not exact count as missed from this relative error on. Own choice. */
export const MISSED_FROM = 0.15;

/** One row, compared. */
export interface Comparison extends Pick<PublishedRow, "row" | "kind" | "unit" | "source"> {
  readonly model: string;
  readonly tags: Tags;
  readonly published: number;
  /** The same as printed in the source. */
  readonly printed: string;
  /** Not finite where the model has no answer. */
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

/** Rounding of the difference itself. */
const SLACK = 1 + 1e-9;

function isMet({ kind, published, within }: PublishedRow, ours: number, relativeError: number): boolean {
  if (kind !== "exact" && within === undefined) return Math.abs(relativeError) < MISSED_FROM;
  return Math.abs(ours - Number(published)) <= (within ?? lastDigit(published) / 2) * SLACK;
}

/** The worth of the last digit that a number is printed with: 0.01 of "4.50", 10^-16 of "7.38e-14". */
export function lastDigit(printed: string): number {
  const [, decimals = "", exponent = "0"] = /^-?\d+(?:\.(\d+))?(?:e([+-]?\d+))?$/.exec(printed) ?? [];
  return Number(`1e${Number(exponent) - decimals.length}`);
}

/** How the rows of one kind do. */
export interface KindSummary {
  readonly kind: Kind;
  readonly rows: number;
  readonly missed: number;
  /** Of the sizes of the relative errors. */
  readonly medianError: number;
  readonly worst: Comparison;
}

/** The kinds that there are rows of, exact ones first. */
export function summaries(compared: readonly Comparison[]): readonly KindSummary[] {
  return (["exact", "fitted", "restated", "measured", "calculated"] as const).flatMap((kind) => {
    const rows = byError(compared.filter((one) => one.kind === kind));
    if (rows.length === 0) return [];
    const medianError = medianOf(rows.map(errorSize));
    return [{ kind, rows: rows.length, missed: missesOf(rows).length, medianError, worst: rows[0]! }];
  });
}

/** The missed rows, the worst first. */
export function missesOf(compared: readonly Comparison[]): readonly Comparison[] {
  return byError(compared.filter(({ isMissed }) => isMissed));
}

function byError(compared: readonly Comparison[]): readonly Comparison[] {
  return [...compared].sort((a, b) => errorSize(b) - errorSize(a));
}

/** A model without an answer is as far off as can be. */
function errorSize({ relativeError }: Comparison): number {
  return Number.isNaN(relativeError) ? Number.POSITIVE_INFINITY : Math.abs(relativeError);
}

/** One line of JSON; `null` where ours is not finite. */
export function jsonLine(one: Comparison): string {
  const { model, row, published, ours, relativeError, kind, unit, source, tags } = one;
  return JSON.stringify({ model, row, published, ours, relativeError, kind, unit, source, ...tags });
}
