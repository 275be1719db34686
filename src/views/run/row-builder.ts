/** Builds the rows of a protocol comparison from metrics. */

import {
  count,
  fittingScale,
  NOT_AVAILABLE,
  number,
  percent,
  ratio,
  type UnitScale,
} from "../../../reports/number-format.ts";
import type { Metrics } from "../../run/result.ts";

/** One quantity for all protocols, in protocol order. */
export interface Row {
  readonly label: string;
  /** "" for plain numbers. */
  readonly unit: string;
  readonly values: readonly (number | null)[];
  /** Formatted values, without the unit. */
  readonly shown: readonly string[];
  /** Formatted value ÷ reference; "" if a ratio is meaningless. */
  readonly ratios: readonly string[];
}

export type MetricSelector = (metrics: Metrics) => number | null;

export const TIME_UNITS: readonly UnitScale[] = [
  { unit: "s", perBase: 1 },
  { unit: "ms", perBase: 1e3 },
  { unit: "µs", perBase: 1e6 },
];
export const ENERGY_UNITS: readonly UnitScale[] = [
  { unit: "J", perBase: 1 },
  { unit: "mJ", perBase: 1e3 },
  { unit: "µJ", perBase: 1e6 },
];
export const POWER_UNITS: readonly UnitScale[] = ENERGY_UNITS.map(({ unit, perBase }) => ({
  unit: unit.replace("J", "W"),
  perBase,
}));

/** Builds formatted rows from the metrics of all protocols. */
export class RowBuilder {
  readonly metrics: readonly Metrics[];
  readonly #reference: number;

  /** @param reference index of the protocol that ratios refer to */
  constructor(metrics: readonly Metrics[], reference: number) {
    this.metrics = metrics;
    this.#reference = reference;
  }

  count(label: string, pick: MetricSelector): Row {
    return this.row(label, "", pick, count, ratio);
  }
  /** A count that describes the scenario, not the protocol; shown without a ratio. */
  size(label: string, pick: MetricSelector): Row {
    return this.row(label, "", pick, count, undefined);
  }
  /** An event count; the ratio is omitted if events are few. */
  events(label: string, pick: MetricSelector): Row {
    return this.row(label, "", pick, count, ratioOfEvents);
  }
  percent(label: string, pick: MetricSelector, unit = "%"): Row {
    return this.row(label, unit, pick, percent, undefined);
  }
  number(label: string, unit: string, pick: MetricSelector): Row {
    return this.row(label, unit, pick, number, ratio);
  }
  /** Rows that share the unit that fits their largest value. */
  scaled(
    scales: readonly UnitScale[],
    entries: readonly (readonly [label: string, pick: MetricSelector])[],
  ): readonly Row[] {
    const all = entries.flatMap(([, pick]) => this.metrics.map(pick));
    const { unit, perBase } = fittingScale(all, scales);
    const show = (value: number | null) => number(value === null ? null : value * perBase);
    return entries.map(([label, pick]) => this.row(label, unit, pick, show, ratio));
  }
  /** Drops rows that are zero for every protocol. */
  nonZero(rows: readonly Row[]): readonly Row[] {
    return rows.filter(({ values }) => values.some((value) => value !== 0));
  }
  /** Drops rows that are undefined for every protocol. */
  defined(rows: readonly Row[]): readonly Row[] {
    return rows.filter(({ values }) => values.some((value) => value !== null));
  }
  text(label: string, show: (metrics: Metrics) => string): Row {
    const shown = this.metrics.map(show);
    return { label, unit: "", values: shown.map(() => null), shown, ratios: shown.map(() => "") };
  }
  /** The sorted union of all protocols' counter names. */
  names(pick: (metrics: Metrics) => { readonly [name: string]: number }): readonly string[] {
    return [...new Set(this.metrics.flatMap((metrics) => Object.keys(pick(metrics))))].sort();
  }
  row(
    label: string,
    unit: string,
    pick: MetricSelector,
    show: (value: number | null) => string,
    divide: Divide | undefined,
  ): Row {
    const values = this.metrics.map(pick);
    const reference = values[this.#reference]!;
    const ratios = values.map((value) => divide?.(value, reference) ?? "");
    return { label, unit, values, shown: values.map(show), ratios };
  }
}

type Divide = (value: number | null, reference: number | null) => string;

/** A smaller Poisson count has a relative standard deviation above 10 %. */
const MIN_EVENTS_FOR_RATIO = 100;

function ratioOfEvents(value: number | null, reference: number | null): string {
  return reference !== null && reference < MIN_EVENTS_FOR_RATIO ? NOT_AVAILABLE : ratio(value, reference);
}

/** Returns part ÷ whole, or `null` if either is missing or the whole is zero. */
export function share(part: number | null, whole: number | null): number | null {
  return part === null || whole === null || whole === 0 ? null : part / whole;
}
