/** Sub-second columns, as in: date, time, ms. */

import type { Column } from "../table/table.ts";
import { FRACTIONS, type Fraction } from "../table/time-format.ts";

const FRACTION_NAMES: { readonly [fraction in Fraction]: RegExp } = {
  ms: /^(?:(?:time|clock|zeit|uhrzeit)[ _]?)?\(?(?:ms|msecs?|millis?|milli_?seconds?|millisekunden?|millisecondes?|mili_?segundos?)\)?$/i,
  us: /^(?:(?:time|clock|zeit|uhrzeit)[ _]?)?\(?(?:us|µs|μs|usecs?|micros?|micro_?seconds?|mikrosekunden?|microsecondes?)\)?$/i,
  ns: /^(?:(?:time|clock|zeit|uhrzeit)[ _]?)?\(?(?:ns|nsecs?|nanos?|nano_?seconds?|nanosekunden?|nanosecondes?)\)?$/i,
};
/** Maximum digits of a value below one second. */
const FRACTION_DIGITS = { ms: 3, us: 6, ns: 9 } as const satisfies { readonly [fraction in Fraction]: number };

/** Returns a sub-second column's unit; `undefined` for other columns. */
export function detectFractionUnit({ name, kind, cells }: Column): Fraction | undefined {
  if (kind !== "number") return undefined;
  return FRACTIONS.find(
    (one) =>
      FRACTION_NAMES[one].test(name) && cells.every((cell) => cell === "" || (/^\d+$/.test(cell) && cell.length <= FRACTION_DIGITS[one])),
  );
}
