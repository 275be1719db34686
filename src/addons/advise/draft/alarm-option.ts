/** Parses `--alarm` (">62 °C", "<5 °C or >30 °C", "10 °C in 15 min") and checks the rule against a log. */
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { normalizeDecimalCommas } from "../../../features/parse-amounts.ts";
import { LogError } from "../../../input/log/log-error.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";

/** The accepted syntax, for error messages. */
export const ALARM_EXPECTED = 'a limit such as ">62 °C" or "<5 °C or >30 °C", or a change such as "10 °C in 15 min"';

/** An alarm rule in scenario form, with its unit. */
export interface ParsedAlarm {
  readonly rule: FreeSettings;
  readonly unit: string | undefined;
}

/** Any word can be a unit. These letters are none, and lie next to the digits on a keyboard or look like one: "9o". */
const MISTYPED_DIGIT = /\d\s*(?:[oO]+|[iIpqruy])(?![\p{L}/])/u;

export function parseAlarm(input: string): ParsedAlarm | undefined {
  if (MISTYPED_DIGIT.test(input)) return undefined;
  const text = normalizeDecimalCommas(input);
  const change = /^±?\s*(.+?)\s+(?:in|within)\s+(.+)$/iu.exec(text.trim());
  if (change !== null) {
    const size = parseQuantity("sensor", change[1]);
    const time = parseQuantity("time", change[2]);
    if (!size.ok || !time.ok || size.value <= 0 || time.value <= 0) return undefined;
    return { rule: { rate: { change: change[1], within: change[2] } }, unit: size.unit };
  }
  const limits = text.split(/\s+or\s+|,/iu).map(parseLimit);
  const [above, below] = (["above", "below"] as const).map((side) => limits.filter((limit) => limit?.side === side));
  if (limits.includes(undefined) || above.length > 1 || below.length > 1) return undefined;
  const high = above[0];
  const low = below[0];
  const unit = high?.unit ?? low?.unit;
  if (high !== undefined && low !== undefined) {
    const fits = low.value < high.value && (low.unit ?? unit) === (high.unit ?? unit);
    const withUnit = (value: number) => (unit === undefined ? value : `${value} ${unit}`);
    return fits ? { rule: { outside: [withUnit(low.value), withUnit(high.value)] }, unit } : undefined;
  }
  const limit = (high ?? low)!;
  return { rule: { [limit.side]: limit.unit === undefined ? limit.value : `${limit.value} ${limit.unit}` }, unit };
}

function parseLimit(text: string) {
  const match = /^\s*(>=?|≥|above|over|<=?|≤|below|under)\s*(.+)$/iu.exec(text);
  const limit = match === null ? undefined : parseQuantity("sensor", match[2]);
  if (match === null || !limit?.ok) return undefined;
  const side = /^(>|≥|above|over)/iu.test(match[1]) ? ("above" as const) : ("below" as const);
  return { side, value: limit.value, unit: limit.unit };
}

/**
 * @param name names the log in the error
 * @throws {LogError} if the log holds texts, or readings in another unit
 */
export function checkAlarmFits(
  alarm: ParsedAlarm | undefined,
  { isTextLog, unit }: { readonly isTextLog: boolean; readonly unit?: string | undefined },
  name: string,
): void {
  if (alarm !== undefined && isTextLog)
    throw new LogError({
      path: "alarm",
      cause: `--alarm is a numeric limit, but ${name} contains text`,
      cure: "Use --event instead to name the column that marks critical events",
    });
  if (alarm?.unit !== undefined && unit !== undefined && alarm.unit !== unit)
    throw new LogError({
      path: "alarm",
      cause: `--alarm is in ${alarm.unit}, the log in ${unit}`,
      cure: `Give the alarm in ${unit}; or, if the log is in ${alarm.unit}, ${shellCommand("--unit", alarm.unit)}`,
    });
}
