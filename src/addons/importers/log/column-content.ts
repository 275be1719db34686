/** What a column shows about the roles that it could have. Its heading can rule out a role, but never gives it one. */

import { countsRows, isNodeHeading } from "../../../../models/data/table/node-column.ts";
import { isGap, unitInName } from "../../../../models/data/table/number.ts";
import { type Column, cellKind } from "../../../input/log/column.ts";
import { isNamelessIndex, medianStep } from "../../../input/log/time-column.ts";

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

/** Whether a column holds a further time, or numbers the rows: from 0 or 1, or from anywhere if it is the first and has no heading. */
export function isTimeOrRowNumber(column: Column): boolean {
  const { kind, cells, index } = column;
  if (index === 0 && isNamelessIndex(column)) return true;
  return kind === "date" || kind === "clock" || (Number(cells[0]) <= 1 && countsRows(cells));
}

const COUNTER_HEADING = /seq|count|cnt|index|idx|record|entry|row|sample|^(?:#|n|no\.?|nr\.?)$/i;

/** Whether row numbers start again so often that they may be the numbers of nodes that report in turn. */
export function mayNumberNodes(column: Column): boolean {
  return column.kind === "number" && !COUNTER_HEADING.test(column.name) && mayHoldNames(column);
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

/** With fewer values, the order of a column's numbers says little about them. Our choice. */
const MIN_MEASURED_VALUES = 8;

/**
 * Whether a column's whole numbers are measured, and so name nothing: they have a unit, wander in small steps, or accumulate.
 * @param groups columns of names, within whose rows they may do so
 * @param timesUs row times; NaN if missing
 */
export function isMeasured(column: Column, groups: readonly Column[], timesUs: readonly number[]): boolean {
  const { kind, name, unit, cells } = column;
  if (kind !== "number" || isNodeHeading(name)) return false;
  if (unitInName(unit === undefined ? name : `${name} (${unit})`) !== undefined) return true;
  const rows = [...cells.keys()].filter((row) => !Number.isNaN(timesUs[row])).sort((a, b) => timesUs[a] - timesUs[b]);
  const ofFirst = groups.map((group) => rows.filter((row) => group.cells[row] === group.cells[0]));
  return [rows, ...ofFirst].some((some) => isSeries(some.map((row) => cells[row])));
}

/**
 * Whether numbers in time order form one series: most changes go to one of the nearest values, and either both up and down, or on to new
 * values. Nodes in turn go one way through the same values again, and nodes at random to any value.
 */
function isSeries(cells: readonly string[]): boolean {
  const values = cells.map((cell) => Number.parseFloat(cell)).filter((value) => !Number.isNaN(value));
  const ranks = new Map([...new Set(values)].sort((a, b) => a - b).map((value, rank) => [value, rank]));
  if (ranks.size < MIN_MEASURED_VALUES) return false;
  const steps = values.slice(1).map((value, at) => ranks.get(value)! - ranks.get(values[at])!);
  const changes = steps.filter((step) => step !== 0);
  const small = changes.filter((step) => Math.abs(step) <= ranks.size / MIN_MEASURED_VALUES);
  const upCount = small.filter((step) => step > 0).length;
  const wanders = Math.min(upCount, small.length - upCount) * 4 >= small.length;
  const accumulates = ranks.size * 3 >= changes.length * 2;
  return small.length * 3 >= changes.length * 2 && (wanders || accumulates);
}

/** Headings of names. Those of places can only name nodes, whereas a sensor or topic may stand for a quantity. */
const PLACE_HEADING = /^(?:node|device|mote|station|machine|host|room|location|site)[ _-]?(?:id|name)?$/i;
const SENSOR_HEADING = /^(?:sensor|probe|entity|topic)[ _-]?(?:id|name)?$/i;

/** Whether a column's heading leaves it no role but that of the nodes. */
export const namesPlaces = ({ name }: Column): boolean => PLACE_HEADING.test(name);

/** Whether a column says where readings come from, and so holds no values itself. */
export function namesSources(column: Column): boolean {
  return (namesPlaces(column) || SENSOR_HEADING.test(column.name)) && column.kind === "text" && !holdsReadings(column);
}

/** Whether the rows of one node differ in a column. */
export function variesWithin(node: Column, { cells }: Column): boolean {
  const lastCells = new Map(node.cells.map((name, row) => [name, cells[row]]));
  return node.cells.some((name, row) => lastCells.get(name) !== cells[row]);
}
