/** A scenario drafted from a log, with the statistics needed to check the user's options against it. */
import { parse } from "yaml";
import { printable } from "../../../reports/terminal-text.ts";
import type { LogError } from "../../input/log/log-error.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { alarmUnitError, type ParsedAlarm, textLogAlarmError } from "../draft/alarm-option.ts";
import { checkAlarmReached, constantAlarmWarning } from "../draft/beyond-log.ts";
import type { ScenarioDraft } from "../draft/draft-scenario.ts";
import type { ParsedOptions } from "./advice-options.ts";

export interface LogDraft extends Pick<ScenarioDraft, "ranges" | "extremes" | "alike" | "priority"> {
  /** The scenario, as written. */
  readonly drafted: FreeSettings;
}

/**
 * Parses a draft and sets its log path.
 * @param file the log's path relative to the scenario
 */
export function parseDraft({ text, ranges, extremes, alike, priority }: ScenarioDraft, file: string): LogDraft {
  const settings = parse(text) as FreeSettings;
  const drafted = { ...settings, sensor: { ...(settings.sensor as FreeSettings), file } };
  return { drafted, ranges, ...(extremes && { extremes }), alike, priority };
}

/** Fewer columns could be several sensors of one node. Our choice. */
const NUMBERED_MIN = 3;

/**
 * Explains why the log should be reread with one node per column; `undefined` if it should not.
 * @param nodes the user's node count, if given
 */
export function columnsAsNodesNote({ alike }: Pick<LogDraft, "alike">, nodes: number | undefined): string | undefined {
  if (alike.length > 1 && alike.length === nodes)
    return `${nodes} nodes, and as many columns of readings: each is read as a node of its own.`;
  const names = new Set(alike.map((name) => name.replace(/\d+/g, "#")));
  if (nodes !== undefined || alike.length < NUMBERED_MIN || names.size !== 1) return undefined;
  return `${alike.length} columns that differ by a number, such as ${printable(alike[0]!)}: each is read as a node of its own.`;
}

/** An error if the alarm rule does not fit the log. */
function alarmError({ drafted }: LogDraft, alarm: ParsedAlarm | undefined): LogError | undefined {
  if (alarm === undefined) return undefined;
  if (hasTextSensor(drafted)) return textLogAlarmError("the log");
  const unit = unitOf(drafted.audience as FreeSettings);
  if (unit !== undefined && alarm.unit !== undefined && unit !== alarm.unit) return alarmUnitError(alarm.unit, unit);
  return undefined;
}

/** A note that a substitute limit is used because the log never reaches the user's; `undefined` if it does. */
export function substituteAlarmNote({ extremes }: LogDraft, alarm: ParsedAlarm | undefined): string | undefined {
  const beyond = extremes && checkAlarmReached(alarm?.rule, extremes);
  if (beyond === undefined) return undefined;
  const slip = beyond.isFar ? " If a digit slipped in, stop this and give the right limit." : "";
  return `The log never gets to your alarm: ${beyond.words}. So a limit that it does pass stands in.${slip}`;
}

/** Whether the log holds texts instead of readings. */
export function hasTextSensor({ sensor }: FreeSettings): boolean {
  return (sensor as FreeSettings).kind === "text";
}

/** The unit of the readings, if the draft names one. */
function unitOf({ tolerance }: FreeSettings): string | undefined {
  if (tolerance === undefined) return undefined;
  const read = parseQuantity("sensor", tolerance as string | number);
  return read.ok ? read.unit : undefined;
}

/** Receives a status message for the user. */
export type Notify = (sentence: string) => void;

/** User options reconciled with the log. */
export interface LogQuestion extends ParsedOptions {
  /** A scenario for the log, as written. */
  readonly drafted: FreeSettings;
  /** Columns that may be separate sensors, of which only the first is read. */
  readonly alike: readonly string[];
}

/**
 * Reconciles the user's options with the log, and reports any adjustments.
 * @param first the log as first read
 * @throws {SettingError} if they contradict each other
 */
export function reconcileWithLog(
  said: ParsedOptions,
  first: LogDraft,
  readAll: () => LogDraft,
  tell: Notify,
): LogQuestion {
  const { alarm, deployment } = said;
  const own = columnsAsNodesNote(first, deployment.nodes);
  if (own !== undefined) tell(own);
  const read = own === undefined ? first : readAll();
  const trouble = alarmError(read, alarm);
  if (trouble !== undefined) throw trouble;
  const standIn = substituteAlarmNote(read, alarm);
  if (standIn !== undefined) tell(standIn);
  const rule = standIn === undefined ? deployment.alarm : undefined;
  const warning = constantAlarmWarning(rule, read.ranges);
  if (warning !== undefined) tell(warning);
  return { ...said, deployment: { ...deployment, alarm: rule }, drafted: read.drafted, alike: read.alike };
}
