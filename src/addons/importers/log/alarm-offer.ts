/** Chooses the columns, and those of their values, that `inspect` and `init` offer as a log's alarms. */

import { formatCountOf } from "../../../../models/base/number-format.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { joinList } from "../../../../models/base/text-format.ts";
import { quotedText } from "../../../../models/base/text-table.ts";
import { isLogLevel } from "../../../../models/data/table/log-levels.ts";
import { isNoEvent, isSeverity, MAX_COLUMN_STATES, type StateColumn } from "../../recordings/models/api.ts";
import type { PriorityColumn } from "./text-columns.ts";
import type { ValueCounts } from "./value-counts.ts";

export interface AlarmOffer extends PriorityColumn {
  /** The number of rows with each of the values. */
  readonly rowCounts: readonly number[];
  /** The values that are known to be alarms; none if there is no evidence. */
  readonly alarms: readonly string[];
}

/** The numbers of syslog's severities: 0 is an emergency, 4 a warning, 6 information and 7 debugging (RFC 5424, 6.2.1). */
const SYSLOG_WARNING = 4;
/** Python's `logging` gives errors this number, and pino and Bunyan give it to warnings. All three count in tens. */
const FIRST_ALARMING_TEN = 40;
/** Usual words for the end of an alarm, or for its acknowledgement. Our choice. */
const ALL_CLEAR =
  /(?<!\p{L}|not )(?:clear(?:ed)?|clr|off|gone|going|outgoing|normal|ok(?:ay)?|good|healthy|rtn|return(?:ed)?|resolved|restored?|recover(?:ed|y)|reset|inactive|deactivated|ended|closed|ack(?:ed|nowledged?)?|aus|geht|gegangen|behoben|quittiert|inaktiv|saliente)(?!\p{L})|恢复|解除|復旧/iu;

const isAllClear = (value: string) => ALL_CLEAR.test(value.replace(/(?<=\p{Ll})(?=\p{Lu})|_/gu, " "));

const isRoutine = (value: string) =>
  isNoEvent(value) || isAllClear(value) || /^(?:trace|verbose|note|log|dbg|inf|[div])$/i.test(value);

/** Whether a value names a failure, a level that is not routine, by word or initial, or a priority above the lowest. */
export function isKnownAlarm(value: string): boolean {
  if (isRoutine(value)) return false;
  return (
    isLogLevel(value) ||
    /^(?:[wef]|stop|trip|fail(?:ed)?|警告|错误|严重|紧急|故障|报警|告警)$/i.test(value) ||
    (isSeverity(value) && !/^(?:low|niedrig|1|x|yes|true)$/i.test(value))
  );
}

/** The values from warnings or errors upwards, if a column has a known scale of numbers. */
function alarmingNumbers({ column, values }: PriorityColumn): readonly string[] | undefined {
  // Alarm systems count from 1 to 4 or 5, in either direction.
  const hasSyslogMark = values.includes("6") || (/^PRIORITY$|[Ss]yslog/.test(column) && values.includes("7"));
  if (hasSyslogMark && values.every((value) => /^[0-7]$/.test(value)))
    return values.filter((value) => Number(value) <= SYSLOG_WARNING).sort();
  if (/level/i.test(column) && values.every((value) => /^[1-6]0$/.test(value)))
    return values.filter((value) => Number(value) >= FIRST_ALARMING_TEN).sort();
  return undefined;
}

/**
 * Picks the known severities among a column's values, or else the only counterpart of an all-clear, such as ON beside OFF, or 1 beside 0.
 * @param mayBeScale whether numbers may be severities
 */
export function chooseAlarms(column: PriorityColumn, mayBeScale = true): readonly string[] {
  const numbers = mayBeScale ? alarmingNumbers(column) : undefined;
  if (numbers !== undefined) return numbers;
  // `--event` cannot name a value with a comma.
  const candidates = column.values.filter((value) => !isRoutine(value) && !value.includes(","));
  const known = candidates.filter(isKnownAlarm);
  if (known.length > 0) return known;
  // Under a heading such as "acknowledged" or "cleared", a no is not the end of an alarm.
  const mayDenyAlarm = !isAllClear(column.column);
  const hasAllClear = column.values.some(
    (value) => isAllClear(value) || (mayDenyAlarm && /^(?:0|no|false)$/i.test(value)),
  );
  return hasAllClear && candidates.length === 1 ? candidates : [];
}

function toOffer({ column, values }: PriorityColumn, counts: ValueCounts, mayBeScale: boolean): AlarmOffer {
  const rarestFirst = counts.valuesOf(column);
  const rowCounts = rarestFirst.map((value) => counts.countOf(column, value));
  return { column, values: rarestFirst, rowCounts, alarms: chooseAlarms({ column, values }, mayBeScale) };
}

/** Offers every column whose few values look like alarms in some rows, whatever its heading. */
export function offerByValues(columns: readonly string[], counts: ValueCounts): readonly AlarmOffer[] {
  return columns
    .map((column) => toOffer({ column, values: counts.valuesOf(column) }, counts, false))
    .filter(({ values, alarms }) => alarms.length > 0 && values.length > 1 && values.length <= MAX_COLUMN_STATES);
}

/** Offers the state, which tells equal texts apart. Known severities come first, unless the state has an alarm and its all-clear. */
export function offerAlarms(
  state: StateColumn | undefined,
  priority: PriorityColumn | undefined,
  counts: ValueCounts,
): AlarmOffer | undefined {
  const offerOf = (column: PriorityColumn) => toOffer(column, counts, column.column === priority?.column);
  const byPriority = priority && offerOf(priority);
  if (state === undefined) return byPriority;
  const byState = offerOf(state);
  if (byPriority === undefined) return byState;
  const isOutranked =
    byPriority.alarms.length > 0
      ? byState.alarms.length === 0 || !state.values.some(isAllClear)
      : state.values.every(isRoutine);
  return isOutranked ? byPriority : byState;
}

/** The flag that follows an offer. */
export function formatAlarmFlag({ column, alarms }: AlarmOffer): string {
  return shellCommand("--event", `${column}=${alarms.join(",") || "VALUE"}`);
}

/** Asks which values of a column are alarms. Unless they are known, each value comes with its number of rows. */
export function formatAlarmPrompt(offer: AlarmOffer): string {
  const { column, values, rowCounts, alarms } = offer;
  const rowsOf = (at: number) => ` (${formatCountOf(rowCounts[at], "row")})`;
  const named = values.map((value, at) => quotedText(value) + (alarms.length === 0 ? rowsOf(at) : ""));
  const listed = named.length === 1 ? `value ${named[0]}` : `values ${joinList(named, "or")}`;
  const question =
    alarms.length === 0
      ? "none is a usual alarm. If one must not be missed, specify"
      : "which of these must not be missed? Specify";
  return `${quotedText(column)} has the ${listed}: ${question} it with ${formatAlarmFlag(offer)}; until then missed events are not known`;
}
