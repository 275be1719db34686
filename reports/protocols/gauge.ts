/** The metric by which a study ranks protocols (lifetime, energy, bytes or token rate), with its unit and formatting. */

import type { Measures, Study } from "../../src/experiment/sweep/study.ts";
import { eventsOf } from "../../src/verdict/contest.ts";
import { DAYS_A_YEAR, kindOf, LIFE_TOLD_MAX, lifeYears, MARGIN, needOf } from "../../src/verdict/need.ts";
import { fittingScale, type Scale } from "../number.ts";
import { ENERGY, POWER } from "../row-maker.ts";
import { printable } from "../text.ts";

export interface Gauge {
  /**
   * `life` if batteries are known; `energy` or `power` if the scenario selects it; `bytes` if links cost no energy; `speed` (tokens/s) for
   * language models.
   */
  readonly kind: "life" | "energy" | "power" | "bytes" | "speed";
  /** Column title. */
  readonly name: string;
  /** Whether the protocols detect alarms or answer questions. */
  readonly events: ReturnType<typeof eventsOf>;
  /** Axis title, with the unit. */
  readonly title: string;
  /** Chart units per base unit (year, J, W, byte or token/s). */
  readonly perBase: number;
  /** The value in one run, in base units; `undefined` if there is none. */
  readonly of: (measures: Measures) => number | undefined;
  /** Formats a value: "6.8 years"; token rates have no unit. */
  readonly show: (value: number) => string;
  /** Whether `a` is better than `b`. */
  readonly isBetter: (a: number, b: number) => boolean;
}

const YEARS: readonly Scale[] = [
  { unit: "years", perBase: 1 },
  { unit: "days", perBase: DAYS_A_YEAR },
  { unit: "hours", perBase: 24 * DAYS_A_YEAR },
];
const BYTES: readonly Scale[] = [
  { unit: "GB", perBase: 1e-9 },
  { unit: "MB", perBase: 1e-6 },
  { unit: "kB", perBase: 1e-3 },
  { unit: "B", perBase: 1 },
];

const NAMES = { energy: "energy", power: "power", bytes: "bytes sent" } as const;
const SCALES = { energy: ENERGY, power: POWER, bytes: BYTES } as const;

/** Selects the primary metric of a study. */
export function gaugeOf(study: Pick<Study, "arms" | "verdict">): Gauge {
  const measured = study.arms.flatMap(({ worlds }) => worlds.filter((world) => world !== undefined));
  const kind = kindOf(study);
  const events = study.arms.every((arm) => eventsOf(arm.kind) === "questions") ? "questions" : "alarms";
  if (kind === "firstBattery" || kind === "batteries") return lifeGauge(measured, events);
  if (kind === "tokenTime") return SPEED;
  const scale = fittingScale(
    measured.map((world) => needOf(world, kind)),
    SCALES[kind],
  );
  return {
    kind,
    events,
    name: NAMES[kind],
    title: `${NAMES[kind]}, ${scale.unit}`,
    perBase: scale.perBase,
    of: (world) => needOf(world, kind),
    show: (value) => withUnit(value, SCALES[kind]),
    isBetter: (a, b) => a < b,
  };
}

function lifeGauge(measured: readonly Measures[], events: Gauge["events"]): Gauge {
  const scale = fittingScale(
    measured.map((world) => lifeYears(world) ?? null),
    YEARS,
  );
  return {
    kind: "life",
    events,
    name: "battery life",
    title: `battery life, ${scale.unit}`,
    perBase: scale.perBase,
    of: lifeYears,
    show: yearsWords,
    isBetter: (a, b) => a > b,
  };
}

const SPEED: Gauge = {
  kind: "speed",
  events: "alarms",
  name: "tokens a second",
  title: "tokens a second",
  perBase: 1,
  of: ({ tokensPerS }) => tokensPerS ?? 0,
  show: (speed) => (speed === 0 ? "none" : short(speed)),
  isBetter: (a, b) => a > b,
};

/** Formats a time in a fitting unit: 6.8 years, 47 days, 5 hours. */
export function yearsWords(years: number): string {
  const isLong = years > LIFE_TOLD_MAX && withUnit(years, YEARS) !== withUnit(LIFE_TOLD_MAX, YEARS);
  return isLong ? `more than ${LIFE_TOLD_MAX} years` : withUnit(years, YEARS);
}

/** Whether two values are within the equivalence margin, or print the same. */
export function isAlike(a: number, b: number, { show }: Gauge): boolean {
  const most = Math.max(a, b);
  return show(a) === show(b) || (Number.isFinite(most) && Math.abs(a - b) <= MARGIN * most);
}

/** An amount of data in the unit that fits: 1.2 MB. */
export function bytesWords(bytes: number): string {
  return withUnit(bytes, BYTES);
}

function withUnit(value: number, scales: readonly Scale[]): string {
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
