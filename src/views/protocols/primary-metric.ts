/** The metric by which a study ranks protocols (lifetime, energy, bytes or token rate), with its unit and formatting. */

import { fittingScale, type UnitScale } from "../../../models/base/number-format.ts";
import { printable } from "../../../reports/terminal-text.ts";
import { describeMetric, LIFETIME } from "../../run/metrics/registry.ts";
import { eventNoun } from "../../study/candidates.ts";
import {
  chooseCostMetric,
  DAYS_PER_YEAR,
  EQUIVALENCE_MARGIN,
  LIFE_HORIZON_YEARS,
  lifeYears,
  runCost,
} from "../../study/conclusion/index.ts";
import type { Measures, Study } from "../../study/study.ts";
import { ENERGY_UNITS, POWER_UNITS } from "../run/row-builder.ts";

export interface PrimaryMetric {
  /**
   * `life` if batteries are known; `energy` or `power` if the scenario selects it; `bytes` if links cost no energy; `speed` (tokens/s) for
   * language models.
   */
  readonly kind: "life" | "energy" | "power" | "bytes" | "speed";
  /** Column title. */
  readonly name: string;
  /** Whether the protocols detect alarms or answer questions. */
  readonly events: ReturnType<typeof eventNoun>;
  /** Axis title, with the unit. */
  readonly title: string;
  /** Chart units per base unit (year, J, W, byte or token/s). */
  readonly perBase: number;
  /** The value in one run, in base units; `undefined` if there is none. */
  readonly of: (measures: Measures) => number | undefined;
  /** Formats a value: "6.8 years"; token rates have no unit. */
  readonly show: (value: number) => string;
}

const YEARS: readonly UnitScale[] = [
  { unit: "years", perBase: 1 },
  { unit: "days", perBase: DAYS_PER_YEAR },
  { unit: "hours", perBase: 24 * DAYS_PER_YEAR },
];
const BYTES: readonly UnitScale[] = [
  { unit: "GB", perBase: 1e-9 },
  { unit: "MB", perBase: 1e-6 },
  { unit: "kB", perBase: 1e-3 },
  { unit: "B", perBase: 1 },
];

const NAMES = { energy: "energy", power: "power", bytes: describeMetric("bytesOnAir").label } as const;
const SCALES = { energy: ENERGY_UNITS, power: POWER_UNITS, bytes: BYTES } as const;

/** Selects the primary metric of a study. */
export function primaryMetric(study: Pick<Study, "arms" | "verdict">): PrimaryMetric {
  const measured = study.arms.flatMap(({ worlds }) => worlds.filter((run) => run !== undefined));
  const kind = chooseCostMetric(study);
  const events = study.arms.every((arm) => eventNoun(arm.kind) === "questions") ? "questions" : "alarms";
  if (kind === "firstBattery" || kind === "batteries") return lifetimeMetric(measured, events);
  if (kind === "tokenTime") return SPEED;
  const costs = measured.map((run) => runCost(run, kind));
  const scale = fittingScale(costs, SCALES[kind]);
  return {
    kind,
    events,
    name: NAMES[kind],
    title: `${NAMES[kind]}, ${scale.unit}`,
    perBase: scale.perBase,
    of: (run) => runCost(run, kind),
    show: (value) => withUnit(value, SCALES[kind]),
  };
}

function lifetimeMetric(measured: readonly Measures[], events: PrimaryMetric["events"]): PrimaryMetric {
  const lifetimes = measured.map((run) => lifeYears(run) ?? null);
  const scale = fittingScale(lifetimes, YEARS);
  return {
    kind: "life",
    events,
    name: describeMetric(LIFETIME).label,
    title: `${describeMetric(LIFETIME).label}, ${scale.unit}`,
    perBase: scale.perBase,
    of: lifeYears,
    show: formatYears,
  };
}

const SPEED: PrimaryMetric = {
  kind: "speed",
  events: "alarms",
  name: "tokens per second",
  title: "tokens per second",
  perBase: 1,
  of: ({ tokensPerS }) => tokensPerS ?? 0,
  show: (speed) => (speed === 0 ? "none" : short(speed)),
};

/** Formats a time in a fitting unit: 6.8 years, 47 days, 5 hours. */
export function formatYears(years: number): string {
  const isLong = years > LIFE_HORIZON_YEARS && withUnit(years, YEARS) !== withUnit(LIFE_HORIZON_YEARS, YEARS);
  return isLong ? `more than ${LIFE_HORIZON_YEARS} years` : withUnit(years, YEARS);
}

/** Whether two values are within the equivalence margin, or print the same. */
export function isEquivalent(a: number, b: number, { show }: PrimaryMetric): boolean {
  const max = Math.max(a, b);
  return show(a) === show(b) || (Number.isFinite(max) && Math.abs(a - b) <= EQUIVALENCE_MARGIN * max);
}

/** An amount of data in the unit that fits: 1.2 MB. */
export function formatSize(bytes: number): string {
  return withUnit(bytes, BYTES);
}

function withUnit(value: number, scales: readonly UnitScale[]): string {
  const { unit, perBase } = fittingScale([value], scales);
  const shown = short(value * perBase);
  return `${shown} ${shown === "1" && unit.endsWith("s") ? unit.slice(0, -1) : unit}`;
}

/** At most three significant digits, and two where a decimal would be the third: 6.8, 12, 125. */
export function short(value: number): string {
  if (value === 0) return "0";
  const digits = Math.abs(value) >= 100 ? 3 : 2;
  return printable(String(Number(value.toPrecision(digits))));
}
