/** Summary of a parsed text log, as a JSON object and as text. */

import { count } from "../../../../models/base/number-format.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { quotedText } from "../../../../models/base/text-table.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import type { MessageLogSummary } from "../../../features/log-summary/index.ts";
import { NONE } from "../../../input/log/log-hints.ts";
import { findGaps, traceWarnings } from "../../recordings/models/api.ts";
import { formatAlarmFlag } from "./alarm-offer.ts";
import type { DetectedTextLog } from "./detect-text-log.ts";
import { formatTextFlags, type PriorityColumn } from "./text-columns.ts";

/** The summary plus the columns used, for `resonance inspect`. */
export interface TextLogInspection extends MessageLogSummary {
  readonly columns: DetectedTextLog["columns"];
  /** Values of the event column that count as events; `null` if not given. */
  readonly eventValues: readonly string[] | null;
  /** A column that may mark events, if no event values were given. */
  readonly priority: PriorityColumn | null;
  /** How the log was interpreted. */
  readonly notes: readonly string[];
}

export function inspectTextLog(detected: DetectedTextLog): TextLogInspection {
  const { fileName, columns, rows, recordings, different, first, eventRowCount, eventValues, offer } = detected;
  return {
    ...{ file: fileName, rows: rows.values.length, nodes: recordings.nodes.length, texts: different },
    ...{ aboutEvents: columns.event === undefined ? null : eventRowCount, first, columns },
    ...{
      eventValues: eventValues ?? null,
      priority: offer && columns.event === undefined ? { column: offer.column, values: offer.values } : null,
      notes: [...readingNotes(detected), ...savingsWarnings(detected)],
    },
  };
}

/** What the whole file shows about its alarms. */
function alarmRuleNotes({ alarmRule, allClearCount }: DetectedTextLog): string[] {
  return [
    alarmRule === "devices" && "numbers name devices where the log clears them separately, so each has its own alarms",
    allClearCount > 0 &&
      `${allClearCount === 1 ? "1 row repeats an alarm" : `${count(allClearCount)} rows repeat an alarm`} in another state; such an all-clear must not be missed either`,
  ].filter((note) => note !== false);
}

function readingNotes(detected: DetectedTextLog): string[] {
  const { notes, unreadColumns, columns, state, allAlarmsFlags } = detected;
  const unread = shortList(unreadColumns.map((name) => quotedText(name)));
  const nodeOffer = columns.node === undefined ? "; --node COLUMN reads one as the nodes' names" : "";
  const unreadNotes = unread === "" ? [] : [`these columns are not read: ${unread}${nodeOffer}`];
  const alarmNotes =
    allAlarmsFlags && state === undefined ? [`if every row is an alarm, add ${shellCommand(...allAlarmsFlags)}`] : [];
  return [...notes, ...alarmRuleNotes(detected), ...unreadNotes, ...alarmNotes];
}

/** Asks the user to choose where several columns fit. */
function columnQuestions({ columns, offer, otherOffers, otherTexts }: DetectedTextLog): string[] {
  const first = columns.event === undefined ? offer && formatAlarmFlag(offer) : shellCommand("--event", columns.event);
  const alarmFlags = [first ?? [], otherOffers.map(formatAlarmFlag)].flat();
  return [
    otherTexts.length > 0 &&
      `which column holds the texts? Choose with ${formatTextFlags([columns.text, ...otherTexts])}; until then the first is read`,
    otherOffers.length > 0 && `which column marks the alarms? Choose with ${alarmFlags.join(" or ")}`,
  ].filter((question) => question !== false);
}

/** The choices of columns that may falsify the messages saved, each with its remedy; sentences without a final period. */
export function savingsWarnings(detected: DetectedTextLog): string[] {
  const { state, offer, columns, areNodesGuessed, recordings } = detected;
  const warnings = columnQuestions(detected);
  if (state !== undefined) {
    const { column, values, changeCount } = state;
    const listed = shortList(values.map((value) => quotedText(value)));
    const replaced = columns.event === undefined ? "" : ` in place of ${quotedText(columns.event)}`;
    // Only known alarms are a reason to give up a column that marks the events, unless it is that of the texts.
    const asState =
      offer?.column === column && ((columns.event ?? columns.text) === columns.text || offer.alarms.length > 0)
        ? `; to read it as the state${replaced}, name the values that are alarms, as in ${formatAlarmFlag(offer)}`
        : "";
    const asNodes = columns.node === undefined ? `; if it names nodes, use ${shellCommand("--node", column)}` : "";
    warnings.push(
      `${quotedText(column)} (${listed}) is not read, so ${changeCount === 1 ? "1 row that differs" : `${changeCount} rows that differ`} in it from an earlier one with the same text can count as repeats, which overstates the savings${asState}${asNodes}`,
    );
  }
  if (areNodesGuessed)
    warnings.push(
      `${quotedText(columns.node!)} is taken for the names of ${recordings.nodes.length} nodes, and a wrong guess overstates the savings; --node ${NONE} reads all rows as one node`,
    );
  return warnings;
}

/** Sentences on how a log was read, and on rows that were left out, cut or out of order. */
export function textLogNotes(detected: DetectedTextLog): string[] {
  const gaps = findGaps(detected.recordings, Number.POSITIVE_INFINITY);
  const diagnostics = traceWarnings({ ...detected, gaps, traces: [], noun: "message" });
  // Nearly every log of messages has bursts.
  const unusual = diagnostics.filter(({ code }) => code !== "repeated-timestamps");
  return [...readingNotes(detected).map((note) => `${note}.`), ...unusual.map(({ text }) => text)];
}
