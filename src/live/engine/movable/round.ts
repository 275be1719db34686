import { printQuantity } from "../../../scenario/quantity.ts";

const MS = 1000;
const S = 1000 * MS;
const MIN = 60 * S;
const H = 60 * MIN;
/** Our choice: rounded halves and doubles of the values in boards and standards. */
const ROUND_TIMES_US = [
  ...[1, 2, 4, 5, 8, 10, 15, 20, 30, 40, 60, 80, 100, 125, 150, 200, 250, 300, 400, 500, 600, 800].map((n) => n * MS),
  ...[1, 1.5, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30, 40].map((n) => n * S),
  ...[1, 2, 3, 4, 5, 8, 10, 15, 20, 30, 40].map((n) => n * MIN),
  ...[1, 2, 3, 4, 6, 8, 12, 24].map((n) => n * H),
];
const ROUND_MANTISSAS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10];
/** 236 s is shown as 4 min. */
const ROUNDING_TOLERANCE = 0.02;

export function roundTime(us: number): number {
  return nearest(us, ROUND_TIMES_US);
}

export function roundNumber(value: number): number {
  const power = Math.floor(Math.log10(value));
  return Number(`${nearest(value / 10 ** power, ROUND_MANTISSAS)}e${power}`);
}

/** Nearest by ratio. */
function nearest(value: number, numbers: readonly number[]): number {
  const off = (one: number) => Math.max(one / value, value / one);
  return numbers.reduce((best, one) => (off(one) < off(best) ? one : best));
}

const ONCE_LABELS = new Map([
  [S, "once a second"],
  [MIN, "once a minute"],
  [H, "once an hour"],
]);

/** Formats an interval: "every 125 ms", "once a second", "every 4 min" for 236 s. */
export function formatInterval(us: number): string {
  const round = roundTime(us);
  const displayUs = Math.abs(us - round) <= ROUNDING_TOLERANCE * round ? round : us;
  return ONCE_LABELS.get(displayUs) ?? `every ${printQuantity("time", displayUs)}`;
}
