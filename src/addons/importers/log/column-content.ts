/** What a column's cells show about the roles that it could have. Its heading plays no part. */

import { countsRows } from "../../../../models/data/table/node-column.ts";
import { isGap } from "../../../../models/data/table/number.ts";
import { type Column, cellKind } from "../../../input/log/column.ts";
import { medianStep } from "../../../input/log/time-column.ts";

/** Words for 0 and 1. */
const STATE_WORDS = [
  ["false", "true"],
  ["off", "on"],
  ["closed", "open"],
  ["no", "yes"],
  ["clear", "detected"],
  ["dry", "wet"],
  ["aus", "an"],
  ["aus", "ein"],
  ["zu", "auf"],
  ["geschlossen", "offen"],
  ["nein", "ja"],
] as const;

/** Returns a binary column's words for 0 and 1, as written there. */
export function findBinaryStates({ kind, cells }: Column): readonly string[] | undefined {
  if (kind !== "text") return undefined;
  const distinct = [...new Set(cells)].filter((cell) => !isGap(cell));
  if (distinct.length > 2) return undefined;
  const pair = STATE_WORDS.find((words) => distinct.every((cell) => words.some((word) => word === cell.toLowerCase())));
  return pair?.map((word) => distinct.find((cell) => cell.toLowerCase() === word) ?? word);
}

/** Whether most of a column's values are numbers, or all are the two words of a binary sensor. */
export function holdsReadings(column: Column): boolean {
  if (column.kind !== "text") return column.kind === "number";
  const kinds = column.cells.map(cellKind).filter((kind) => kind !== "gap");
  return kinds.filter((kind) => kind === "number").length * 2 > kinds.length || findBinaryStates(column) !== undefined;
}

/** Whether a column holds a further time, or numbers the rows from 0 or 1. */
export function isTimeOrRowNumber({ kind, cells }: Column): boolean {
  return kind === "date" || kind === "clock" || (Number(cells[0]) <= 1 && countsRows(cells));
}

/** Whether a column has numbers with a fraction, which name nothing. An address such as 10.0.0.11 has none. */
export function hasFractions({ kind, cells }: Column): boolean {
  return kind === "number" && cells.some((cell) => /^\D?\d*[.,]\d*[1-9]\d*(?:[^\d.,]|$)/.test(cell));
}

/** Whether a column could name nodes or quantities: most rows have a value, which recurs, and is no negative number or fraction. */
export function mayHoldNames(column: Column): boolean {
  const filled = column.cells.filter((cell) => cell !== "");
  const isSigned = column.kind === "number" && filled.some((cell) => cell.startsWith("-"));
  const recurs = new Set(filled).size * 2 <= filled.length;
  return filled.length * 2 > column.cells.length && recurs && !isSigned && !hasFractions(column);
}

/** Steps are even if nine in ten are within this share of their median. Our choice: allows for cheap clocks and lost rows. */
const STEP_TOLERANCE = 0.2;

/** Whether rows follow each other at even steps. @param timesUs row times; NaN if missing */
export function isEvenSeries(timesUs: readonly number[]): boolean {
  const timed = timesUs.filter((us) => !Number.isNaN(us));
  const stepUs = medianStep(timed);
  const steps = timed.slice(1).map((us, at) => (us - timed[at]) / stepUs);
  const direction = Math.sign(steps[0]);
  const even = steps.filter((step) => Math.abs(step - direction) < STEP_TOLERANCE);
  return steps.every((step) => step * direction > 0) && even.length >= 0.9 * steps.length;
}

/** Whether a column changes in a third of the rows. Even two nodes that report at random change it in half of them. */
export function takesTurns({ cells }: Column): boolean {
  return cells.filter((cell, row) => row > 0 && cell !== cells[row - 1]).length * 3 >= cells.length;
}

/** Whether the rows of one node differ in a column. */
export function variesWithin(node: Column, { cells }: Column): boolean {
  const lastCells = new Map(node.cells.map((name, row) => [name, cells[row]]));
  return node.cells.some((name, row) => lastCells.get(name) !== cells[row]);
}
