/** Parses `--alarm` (">62 °C", "<5 °C or >30 °C", "10 °C in 15 min") and checks the rule against a log. */
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { smallestStep } from "../../../../models/sensor/reading-summary.ts";
import { normalizeDecimalCommas } from "../../../features/parse-amounts.ts";
import { LogError } from "../../../input/log/log-error.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";

/** The accepted syntax, for error messages. */
export const ALARM_EXPECTED = 'a limit such as ">62 °C" or "<5 °C or >30 °C", or a change such as "10 °C in 15 min"';

/** A limit on the level of the readings. */
interface Limit {
  readonly side: "above" | "below";
  readonly value: number;
  readonly unit: string | undefined;
  /** Whether a reading of exactly this value is an alarm. */
  readonly isInclusive: boolean;
}

/** An alarm rule in scenario form, with its unit. */
export interface ParsedAlarm {
  readonly rule: FreeSettings;
  readonly unit: string | undefined;
  /** Present if one of them is inclusive, which `rule` cannot state: see {@link fitAlarmToLog}. */
  readonly limits?: readonly Limit[];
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
  const parsed = text.split(/\s+or\s+|,/iu).map(parseLimit);
  const limits = parsed.filter((limit) => limit !== undefined);
  if (new Set(limits.map(({ side }) => side)).size < parsed.length) return undefined;
  const [low, high] = (["below", "above"] as const).map((side) => limits.find((limit) => limit.side === side));
  const unit = high?.unit ?? low?.unit;
  if (low && high && !(low.value < high.value && (low.unit ?? unit) === (high.unit ?? unit))) return undefined;
  return { rule: toRule(limits, unit), unit, ...(limits.some(({ isInclusive }) => isInclusive) && { limits }) };
}

function toRule(limits: readonly Limit[], unit: string | undefined): FreeSettings {
  const values = limits
    .toSorted((a, b) => a.value - b.value)
    .map(({ value }) => (unit === undefined ? value : `${value} ${unit}`));
  return limits.length > 1 ? { outside: values } : { [limits[0].side]: values[0] };
}

/**
 * A scenario's limits are exclusive. An inclusive one that readings meet therefore moves towards the normal readings, by half of the log's
 * smallest step. The same readings are then alarms, and an encoder's rounding has a margin.
 * @returns the rule, and a note for each limit that has moved
 */
export function fitAlarmToLog(
  { rule, unit, limits }: ParsedAlarm,
  readings: Float64Array,
): { readonly rule: FreeSettings; readonly notes: readonly string[] } {
  if (limits === undefined) return { rule, notes: [] };
  const step = smallestStep(readings.toSorted());
  const notes: string[] = [];
  const fitted = limits.map((limit) => {
    const { side, value, isInclusive } = limit;
    if (!isInclusive || !readings.includes(value)) return limit;
    // A step of a whole unit or more may be a gap between two levels.
    const margin = Number((Math.min(step, 1) / 2).toPrecision(1));
    const moved = Number((side === "above" ? value - margin : value + margin).toPrecision(15));
    notes.push(`Note: A reading of ${value} is an alarm too, so the scenario's limit is "${side}: ${moved}".`);
    return { ...limit, value: moved };
  });
  return { rule: toRule(fitted, unit), notes };
}

function parseLimit(text: string): Limit | undefined {
  const match = /^\s*(>=?|≥|above|over|<=?|≤|below|under)\s*(.+)$/iu.exec(text);
  const limit = match === null ? undefined : parseQuantity("sensor", match[2]);
  if (match === null || !limit?.ok) return undefined;
  const side = /^(>|≥|above|over)/iu.test(match[1]) ? "above" : "below";
  return { side, value: limit.value, unit: limit.unit, isInclusive: /[=≥≤]/u.test(match[1]) };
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
