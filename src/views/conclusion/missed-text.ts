/** Counts the missed alarms of a result's rows. */

import { count } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { missStatistics } from "../../study/missed-alarms.ts";
import type { Arm } from "../../study/study.ts";

/** A sentence names this many rows, and counts more. Our choice. */
const NAMED_MAX = 3;

interface RowMisses {
  readonly arm: Arm;
  readonly missed: number;
  readonly total: number;
  /** What is counted, in the plural. */
  readonly noun: string;
  /** Follows a count of distinct alarms that several nodes or seeds replay. */
  readonly scope: string;
}

function countMisses(arm: Arm): RowMisses | undefined {
  const statistics = missStatistics(arm);
  if (statistics === undefined) return undefined;
  const { missed, events, alarms, everMissed } = statistics;
  const isRepeated = events > alarms;
  const deliveries = `${estimateMetric(arm, "evaluatedShare", "none") ? "evaluated " : ""}deliveries of alarms`;
  if (everMissed === undefined)
    return { arm, missed, total: events, noun: isRepeated ? deliveries : "alarms", scope: "" };
  return { arm, missed: everMissed, total: alarms, noun: "logged alarms", scope: isRepeated ? " at least once" : "" };
}

/** "the only alarm", or "any of the 162 alarms". */
const anyOf = ({ total, noun }: RowMisses): string =>
  total === 1 ? "the only alarm" : `any of the ${count(total)} ${noun}`;

/** At most one sentence; none if no alarm occurred. */
export function missedAlarmSentences(arms: readonly Arm[], nameOf: (arm: Arm) => string): readonly string[] {
  const rows = arms.flatMap((arm) => countMisses(arm) ?? []);
  if (rows.length === 0) return [];
  const missing = rows.filter(({ missed }) => missed > 0).sort((a, b) => b.missed / b.total - a.missed / a.total);
  const [worst, ...others] = missing;
  if (worst === undefined) {
    const all = rows.every(({ total }) => total === rows[0].total) ? anyOf(rows[0]) : "an alarm";
    return [arms.length > 1 ? `No row misses ${all}.` : `${nameOf(arms[0])} does not miss ${all}.`];
  }
  const share = ({ missed, total }: RowMisses): string => `${count(missed)} of ${count(total)}`;
  const most = `${share(worst)} ${worst.noun}${worst.scope}`;
  const first = `${nameOf(worst.arm)} misses ${most}`;
  // To name one of several equal rows would blame it.
  const equal = missing.filter((row) => share(row) === share(worst)).length;
  if (equal > 1 && equal === arms.length) return [`Every row misses ${most}.`];
  if (missing.length > NAMED_MAX) {
    const subject = `${count(missing.length)} of ${count(rows.length)} rows`;
    if (equal === missing.length) return [`${subject} each miss ${most}.`];
    const atWorst = equal > 1 ? `${count(equal)} rows each miss ${most}` : first;
    return [`${subject} miss alarms. At worst, ${atWorst}.`];
  }
  const clear = rows.filter(({ missed }) => missed === 0);
  const none = clear.length > 1 ? "the others miss none" : clear.map(({ arm }) => `${nameOf(arm)} misses none`);
  return [`${[first, others.map((row) => `${nameOf(row.arm)} misses ${share(row)}`), none].flat(2).join("; ")}.`];
}

/** Follows the sentence on one row's lost alarm, which would otherwise blame that row alone. */
export function otherLosersSentences(
  others: readonly Arm[],
  losing: ReadonlySet<Arm>,
  nameOf: (arm: Arm) => string,
): readonly string[] {
  const losers = others.filter((arm) => losing.has(arm));
  if (losers.length === 0) return [];
  if (losers.length === 1) return [`${nameOf(losers[0])} loses an alarm too.`];
  if (losers.length === others.length) return ["Every other row loses an alarm too."];
  const subject = losers.length > NAMED_MAX ? `${count(losers.length)} other rows` : joinList(losers.map(nameOf));
  return [`${subject} lose an alarm too.`];
}

/** Names the rows that lose a test alarm, which no count of missed alarms has. */
export function testLosersSentences(losers: readonly Arm[], nameOf: (arm: Arm) => string): readonly string[] {
  if (losers.length === 0) return [];
  const subject = losers.length > NAMED_MAX ? `${count(losers.length)} rows` : joinList(losers.map(nameOf));
  return [
    `${subject} ${losers.length === 1 ? "loses" : "lose"} a test alarm, which is injected apart from the counted ones.`,
  ];
}
