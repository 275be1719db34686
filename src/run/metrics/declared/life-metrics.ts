/** Metrics of a network's whole life. */

import type { MetricDeclarations } from "../../base/metric-types.ts";
import type { LifeHistory } from "../../life/life-history.ts";
import { metric, optionalMetric } from "./constructors.ts";

/** The step of the curves, per cent. Our choice: finer than a printed figure shows. */
const CURVE_STEP = 2;

/** The nearest-rank quantile of ascending days; `Infinity` without any. */
function dayAt(days: readonly number[], percent: number): number {
  return days[Math.max(0, Math.ceil((days.length * percent) / 100) - 1)] ?? Number.POSITIVE_INFINITY;
}

function curveOf(days: readonly number[]): { readonly [share: string]: number } {
  const curve: { [share: string]: number } = {};
  for (let percent = 0; percent <= 100 && Number.isFinite(dayAt(days, percent)); percent += CURVE_STEP)
    curve[`p${percent}`] = dayAt(days, percent);
  return curve;
}

export const LIFE_METRICS = {
  serviceDays: optionalMetric("serviceLife", "d", {
    label: "service lifetime",
    better: "more",
    doc: "time until a tenth (`tenthLost`), half (`halfLost`) and all (`allLost`) of the pairs of a sensor and a subscriber have exchanged their last packet, heartbeats included; dead and cut-off nodes count alike. Each is `null` unless the run or the followed life reached it; the shelf life ends all service",
    compute: ({ serviceEndDays }) => {
      const [tenthLost, halfLost, allLost] = [10, 50, 100].map((percent) => {
        const days = dayAt(serviceEndDays, percent);
        return Number.isFinite(days) ? days : null;
      });
      return tenthLost === null ? null : { tenthLost, halfLost, allLost };
    },
    rows: [
      { at: "tenthLost", as: "number" },
      { at: "halfLost", as: "number" },
      { at: "allLost", as: "number" },
    ],
  }),
  followedDays: optionalMetric("number", "d", {
    label: "followed time",
    doc: "with `lifetime: followed`, the calendar time that the life covers",
    compute: ({ followed }) => followed?.endDays ?? null,
    rows: [{ as: "number" }],
  }),
  simulatedDays: optionalMetric("number", "d", {
    label: "simulated time",
    doc: "of `followedDays`, what was simulated rather than skipped",
    compute: ({ followed }) => followed?.simulatedDays ?? null,
    rows: [{ as: "number" }],
  }),
  deadByDays: metric("byName", "d", {
    label: "day of death",
    doc: "the day on which the first battery-powered node (`p0`), 2 % of them (`p2`) and so on up to all (`p100`) had died for good, also of faults; only what was observed or followed",
    compute: ({ deathDays }) => curveOf(deathDays),
  }),
  unservedByDays: metric("byName", "d", {
    label: "day of lost service",
    doc: "as `deadByDays`, for the pairs of `serviceDays`",
    compute: ({ serviceEndDays }) => curveOf(serviceEndDays),
  }),
} satisfies MetricDeclarations<LifeHistory>;
