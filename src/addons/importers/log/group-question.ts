/**
 * Asks which recordings belong to one person, machine or day. Those resemble each other, so a split between them overstates the accuracy,
 * and nothing in the files shows it for certain.
 */

import { shortList } from "../../../../models/data/table/name-text.ts";
import { printable } from "../../../../reports/terminal-text.ts";
import type { ColumnChoice } from "../../../input/log/column-question.ts";
import { NONE } from "../../../input/log/log-hints.ts";
import type { SensorColumnQuestion } from "../../addon.ts";
import type { Table } from "./table-layout.ts";

/** Names of a column of groups, and of one of recordings. */
export const GROUP =
  /^(?:group|subject|person|user|participant|speaker|machine|device|node|sensor)(?:[ _]?(?:id|name))?$/i;
export const RECORDING = /^(?:run|recording|trial|experiment|session|series|file)(?:[ _]?(?:id|name))?$/i;
/** Our choice: states and groups that last fewer rows fill no window. */
const MIN_LASTING_ROWS = 16;
/** Each answer is tried before it is offered. Our choice. */
const MAX_CHOICES = 10;

/** The columns and parts of a path that have another role. */
export interface GroupRoles {
  readonly channels?: readonly string[] | undefined;
  readonly state?: string | undefined;
  readonly node?: string | undefined;
}

/** Whether a sensor is asked. Its `heldOut` states the split itself, in the names of its recordings. */
export function leavesGroupOpen({ kind, group, heldOut }: { readonly [setting: string]: unknown }): boolean {
  return kind === "windows" && (group ?? heldOut ?? undefined) === undefined;
}

/** Whether sampled cells repeat, and have no fractions. */
export function holdsLabels(cells: readonly string[]): boolean {
  return !cells.some((cell) => /^-?\d*[.,]\d*[1-9]/.test(cell)) && 2 * new Set(cells).size <= cells.length;
}

/** Whether sampled cells have several values, each of which lasts. */
export function hasLastingLabels(cells: readonly string[]): boolean {
  const runs = cells.filter((cell, row) => cell !== cells[row - 1]).length;
  return new Set(cells.filter((cell) => cell !== "")).size > 1 && cells.length >= MIN_LASTING_ROWS * runs;
}

/** Whether most states occur in several groups, and so can be on both sides of a split. Without known states, they may. */
export function canSplitStates(pairs: Iterable<readonly [state: string, group: string]>): boolean {
  const byState = [...Map.groupBy(pairs, ([state]) => state).values()];
  const unsplit = byState.filter((own) => own.every(([, group]) => group === own[0][1]));
  return 2 * unsplit.length < Math.max(1, byState.length);
}

export function describeGroups(name: string, values: readonly string[]): ColumnChoice {
  return { name, about: `it has ${printable(shortList([...new Set(values)].filter(Boolean), 3))}` };
}

/**
 * The columns that could hold the groups: those whose headings suggest it, and the others.
 * @param tables samples of files with the same columns
 */
export function findGroupColumns(tables: readonly Table[], { channels = [], state, node }: GroupRoles) {
  const cellsOf = (name: string | undefined): readonly string[] =>
    tables.flatMap(({ columns }) => columns.find((column) => column.name === name)?.cells ?? []);
  const states = cellsOf(state);
  const columns = (tables.at(0)?.columns ?? [])
    .filter(({ name }) => name !== state && !channels.includes(name))
    .map(({ name }) => ({ name, cells: cellsOf(name), rank: GROUP.test(name) ? 0 : RECORDING.test(name) ? 1 : 2 }))
    .filter(({ cells }) => holdsLabels(cells) && new Set(cells).size > 1)
    .toSorted((a, b) => a.rank - b.rank);
  const isNamed = ({ name, rank }: (typeof columns)[number]): boolean => rank < 2 || name === node;
  const suits = ({ cells }: (typeof columns)[number]): boolean =>
    hasLastingLabels(cells) && canSplitStates(states.flatMap((state, row) => (state ? [[state, cells[row]]] : [])));
  const [named, others] = [columns.filter(isNamed), columns.filter((column) => !isNamed(column) && suits(column))].map(
    (some) => some.map(({ name, cells }) => describeGroups(name, cells)),
  );
  return { named, others };
}

/** @param last the choices that are offered however many others there are */
export function toGroupQuestion(
  name: string,
  choices: readonly ColumnChoice[],
  last: readonly ColumnChoice[] = [],
): SensorColumnQuestion {
  const none = { name: NONE, about: "all are of one, so they are split into blocks of time" };
  return {
    setting: "group",
    text: `What identifies the person, machine or day of each recording in ${printable(name)}? Training on the same ones that are tested overstates the accuracy.`,
    choices: [...choices.slice(0, MAX_CHOICES), ...last, none],
  };
}

/** The question for one table; `undefined` unless a heading, or `node`, shows that it has several recordings. */
export function askTableGroup(table: Table, name: string, roles: GroupRoles): SensorColumnQuestion | undefined {
  const { named, others } = findGroupColumns([table], roles);
  return named.length === 0 ? undefined : toGroupQuestion(name, [...named, ...others]);
}
