/** Formats durations for people. All take µs. */
import { US_PER_DAY, US_PER_MIN, US_PER_MS, US_PER_S } from "./units.ts";

const US_PER_H = 60 * US_PER_MIN;
const UNITS = [
  ["d", US_PER_DAY],
  ["h", US_PER_H],
  ["min", US_PER_MIN],
  ["s", US_PER_S],
  ["ms", US_PER_MS],
] as const;

type Unit = (typeof UNITS)[number][0];

/** In mixed units, without rounding: "22 d 16 h", "1 min 30 s", "0.25 s". */
export function formatDuration(us: number, maxParts = Infinity): string {
  let restUs = us;
  const parts = UNITS.slice(0, -1).map(([unit, unitUs]) => {
    const amount = unit === "s" ? Number((restUs / unitUs).toFixed(6)) : Math.floor(restUs / unitUs);
    restUs -= amount * unitUs;
    return amount > 0 ? `${amount} ${unit}`.replace(/^\d+(?= d)/, groupThousands) : "";
  });
  const first = parts.findIndex((part) => part !== "");
  return first < 0
    ? "0 s"
    : parts
        .slice(first, first + maxParts)
        .filter(Boolean)
        .join(" ");
}

/** In whole seconds, rounded down, unless below one. */
export function formatWholeDuration(us: number, maxParts?: number): string {
  return formatDuration(us < US_PER_S ? us : us - (us % US_PER_S), maxParts);
}

/** Rounded to a step, or to the hour from ten hours up: "45 min", "17 h". */
export function formatCoarseDuration(us: number, stepUs = US_PER_MIN): string {
  const roundingUs = us >= 10 * US_PER_H ? US_PER_H : stepUs;
  return formatDuration(Math.round(us / roundingUs) * roundingUs);
}

/**
 * In one unit, to significant digits: "2.5 d", "90 s".
 * @param units the largest one is taken of which there are at least `least`, or else the smallest
 */
export function formatInUnit(us: number, digits: number, units: readonly Unit[], least = 1): string {
  const allowed = UNITS.filter(([unit]) => units.includes(unit));
  const [unit, unitUs] = allowed.find(([, oneUs]) => us >= least * oneUs) ?? allowed.at(-1)!;
  return `${Number((us / unitUs).toPrecision(digits))} ${unit}`;
}

/** In one unit, to about two digits: "40 ms", "0.2 s", "14 s", "3 min", "5 h". */
export function formatRoundedDuration(us: number): string {
  const s = us / US_PER_S;
  if (s < 0.0995) return `${Math.max(1, Math.round(s * 1000))} ms`;
  if (s < 9.95) return `${Number(s.toFixed(1))} s`;
  if (us < 2 * US_PER_MIN) return `${Math.round(s)} s`;
  return us < 2 * US_PER_H ? `${Math.round(us / US_PER_MIN)} min` : `${Math.round(us / US_PER_H)} h`;
}

/** Puts commas between the thousands of an integer's digits. */
export function groupThousands(digits: string): string {
  return digits.replace(/\B(?=(\d{3})+$)/g, ",");
}
