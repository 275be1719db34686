/** The unit of one metric divided by another. */

import { S_PER_DAY, US_PER_S } from "../../../models/base/units.ts";
import type { MetricUnit, SimpleUnit } from "../base/metric-types.ts";

const SECONDS: { readonly [unit in SimpleUnit]?: number } = { s: 1, d: S_PER_DAY, µs: 1 / US_PER_S };

/** A share is a plain number, and a rate needs brackets. */
const asOperand = (unit: SimpleUnit): string => (unit === "share" ? "" : unit.includes("/") ? `(${unit})` : unit);

/** @returns the unit, such as "J/B" or "1/s", and the factor that gives the quotient of the two numbers this unit */
export function divideUnits(
  top: SimpleUnit,
  bottom: SimpleUnit,
): { readonly unit: MetricUnit; readonly factor: number } {
  const [above, below] = [top, bottom].map(asOperand);
  if (SECONDS[top] && SECONDS[bottom]) return { unit: "", factor: SECONDS[top] / SECONDS[bottom] };
  if (above === below) return { unit: "", factor: 1 };
  if (below === "") return { unit: top, factor: 1 };
  return { unit: top === "J" && bottom === "s" ? "W" : `${above || 1}/${below}`, factor: 1 };
}

/** Splits a unit into the part that takes a prefix and the rest: "J/B" into "J" and "/B". */
export function splitPerUnit(unit: MetricUnit): readonly [scaled: SimpleUnit, rest: string] {
  const [, top = unit, rest = ""] = (unit !== "bit/s" && /^\(?(bit\/s|[^/]+)\)?(\/.+)$/u.exec(unit)) || [];
  return top === "1" ? ["", unit] : [top as SimpleUnit, rest];
}
