/** A drafted scenario as advice begins with it, and what its log and an alarm have to agree on. */
import { parse } from "yaml";
import { printable } from "../../../reports/text.ts";
import type { LogError } from "../../files/log/log-error.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { alarmOfTexts, otherUnit, type SaidAlarm } from "../draft/alarm.ts";
import { beyondLog, constantAlarm } from "../draft/beyond-log.ts";
import type { Draft } from "../draft/draft.ts";
import type { Understood } from "./said.ts";

export interface Drafted extends Pick<Draft, "ranges" | "extremes" | "alike" | "priority"> {
  /** The scenario, as written. */
  readonly drafted: FreeSettings;
}

/** @param file the log's path from where the scenario will lie */
export function draftedWith({ text, ranges, extremes, alike, priority }: Draft, file: string): Drafted {
  const settings = parse(text) as FreeSettings;
  const drafted = { ...settings, sensor: { ...(settings.sensor as FreeSettings), file } };
  return { drafted, ranges, ...(extremes && { extremes }), alike, priority };
}

/** Fewer columns may as well be several sensors of one node. Own choice. */
const NUMBERED_MIN = 3;

/**
 * Why a log is to be read again, each of its columns as a node's own; `undefined` where it is not.
 * @param nodes as many as somebody says; `undefined`: nobody does
 */
export function ownColumnsIn({ alike }: Pick<Drafted, "alike">, nodes: number | undefined): string | undefined {
  if (alike.length > 1 && alike.length === nodes)
    return `${nodes} nodes, and as many columns of readings: each is read as a node of its own.`;
  const names = new Set(alike.map((name) => name.replace(/\d+/g, "#")));
  if (nodes !== undefined || alike.length < NUMBERED_MIN || names.size !== 1) return undefined;
  return `${alike.length} columns that differ by a number, such as ${printable(alike[0]!)}: each is read as a node of its own.`;
}

/** What keeps an alarm from being one of the log's. */
function alarmTrouble({ drafted }: Drafted, alarm: SaidAlarm | undefined): LogError | undefined {
  if (alarm === undefined) return undefined;
  if (isOfTexts(drafted)) return alarmOfTexts("the log");
  const unit = unitOf(drafted.audience as FreeSettings);
  if (unit !== undefined && alarm.unit !== undefined && unit !== alarm.unit) return otherUnit(alarm.unit, unit);
  return undefined;
}

/** Says that another alarm stands in for one that the log never gets to; `undefined` where it does. */
export function standInFor({ extremes }: Drafted, alarm: SaidAlarm | undefined): string | undefined {
  const beyond = extremes && beyondLog(alarm?.rule, extremes);
  if (beyond === undefined) return undefined;
  const slip = beyond.isFar ? " If a digit slipped in, stop this and give the right limit." : "";
  return `The log never gets to your alarm: ${beyond.words}. So a limit that it does pass stands in.${slip}`;
}

/** Whether the log holds texts instead of readings. */
export function isOfTexts({ sensor }: FreeSettings): boolean {
  return (sensor as FreeSettings).kind === "text";
}

/** The unit of the readings, where the draft names one. */
function unitOf({ tolerance }: FreeSettings): string | undefined {
  if (tolerance === undefined) return undefined;
  const read = parseQuantity("sensor", tolerance as string | number);
  return read.ok ? read.unit : undefined;
}

/** Takes a sentence for people. */
export type Tell = (sentence: string) => void;

/** What is said of the nodes agrees with what the log holds. */
export interface LogQuestion extends Understood {
  /** A scenario for the log, as written. */
  readonly drafted: FreeSettings;
  /** Columns that may each be a sensor of its own, where only the first of them is read. */
  readonly alike: readonly string[];
}

/**
 * Settles what log and people have to agree on, and tells what was taken otherwise than said.
 * @param first as the log was read
 * @throws {SettingError} where both contradict each other
 */
export function logQuestion(said: Understood, first: Drafted, readAll: () => Drafted, tell: Tell): LogQuestion {
  const { alarm, deployment } = said;
  const own = ownColumnsIn(first, deployment.nodes);
  if (own !== undefined) tell(own);
  const read = own === undefined ? first : readAll();
  const trouble = alarmTrouble(read, alarm);
  if (trouble !== undefined) throw trouble;
  const standIn = standInFor(read, alarm);
  if (standIn !== undefined) tell(standIn);
  const rule = standIn === undefined ? deployment.alarm : undefined;
  const warning = constantAlarm(rule, read.ranges);
  if (warning !== undefined) tell(warning);
  return { ...said, deployment: { ...deployment, alarm: rule }, drafted: read.drafted, alike: read.alike };
}
