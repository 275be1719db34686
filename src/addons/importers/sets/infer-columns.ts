/** Infers the roles of a table's columns from their names and sampled cells. */

import type { Column } from "../../../input/log/column.ts";
import { findUnitlessTime, isMonotonic, medianStep, parseRowTimes } from "../../../input/log/time-column.ts";
import { findTimeOfAnyDate } from "../log/detect-signal.ts";
import { GROUP, hasLastingLabels, holdsLabels, RECORDING } from "../log/group-question.ts";
import { withWordBreaks } from "../log/word-breaks.ts";
import type { RecordingHints } from "./description.ts";
import type { SampleTable } from "./sample-table.ts";

/** Names of a column of states. */
export const STATE =
  /^(?:state|label|class|activity|gesture|condition|fault|anomaly|target)(?:[ _]?(?:id|name|label|type))?$/i;
const BOOKKEEPING = /^(?:id|index|__index_level_\d+__|unnamed: 0|change_?point|seconds_elapsed|time|timestamp)$/i;
/** Our choice: a signal does not rise in so many consecutive rows by chance, but a counter does. */
const COUNTER_ROWS = 20;
/** Our choices: a table with rarer rows is a log of readings, unless a flag says otherwise. */
const MAX_STEP_US = { oneChannel: 0.11e6, several: 1.1e6 };
/** Our choice: larger steps are neither seconds nor milliseconds of a signal. */
const MAX_UNITLESS_STEP = 950;

/** A column of rising numbers, and their usual step. */
export interface RisingColumn {
  readonly name: string;
  readonly step: number;
}

export interface ColumnRoles {
  readonly channels: readonly string[];
  /** The columns that are named like states. */
  readonly states: readonly string[];
  readonly node: string | undefined;
  readonly group: string | undefined;
  readonly time: "known" | "unitless" | "none";
  /** Set if the times are numbers whose steps fit neither Unix time nor seconds. */
  readonly uptime?: RisingColumn | undefined;
  /** Set if the unit of rare times is a guess from their size. */
  readonly slowEpoch?: string | undefined;
  /** A column that may hold times under another name, with its usual step. */
  readonly rising?: RisingColumn | undefined;
  /** Whether it has lasting states and frequent rows, unlike a log or a mesh. */
  readonly isLabelledSignal: boolean;
  /** Columns without a role. */
  readonly unused: readonly string[];
}

/** Hints take precedence. */
export function inferColumns(
  { columns: names, sample }: SampleTable,
  hints: RecordingHints,
  fileName: string,
): ColumnRoles {
  const table = sample?.();
  if (table === undefined)
    return {
      channels: hints.channels ?? names,
      states: [],
      node: undefined,
      group: hints.group,
      time: "known",
      unused: [],
      isLabelledSignal: false,
    };
  const free = names.filter((name) => name !== hints.state && name !== hints.group && !hints.channels?.includes(name));
  const columns = table.columns.filter(({ index }) => free.includes(names[index]));
  const named = (pattern: RegExp) =>
    columns.filter((column) => pattern.test(column.name) && holdsLabels(column.cells)).map(({ name }) => name);
  const states = named(STATE);
  const groups = named(GROUP);
  const nodes = named(RECORDING);
  const ordered = { ...table, columns: columns.filter(({ kind, cells }) => kind !== "number" || isMonotonic(cells)) };
  const known = findTimeOfAnyDate(ordered, undefined, fileName);
  const unitless = known ? undefined : findUnitlessTime(ordered);
  const rest = columns.filter(
    (column) =>
      column !== unitless &&
      !known?.columns.includes(column) &&
      ![...states, ...groups, ...nodes].includes(column.name),
  );
  const numeric = rest.filter(
    (column) => column.kind === "number" && !BOOKKEEPING.test(column.name) && !isCounter(column),
  );
  const channels = hints.channels ?? numeric.map(({ index }) => names[index]);
  const stepUs = known ? medianStep(parseRowTimes(table.columns, known)) : 0;
  const isFrequent = channels.length > 0 && stepUs <= MAX_STEP_US[channels.length > 1 ? "several" : "oneChannel"];
  // Sentences that last as states do only describe them.
  const isLog = rest.some((column) => holdsSentences(column) && !hasLastingLabels(column.cells));
  const counters = rest.filter(isCounter).map(toRising);
  const counted = known?.isDoubtful ? known.columns[0] : unitless;
  const uptime = counted && toRising(counted);
  return {
    uptime: uptime && uptime.step > MAX_UNITLESS_STEP && Number.isFinite(uptime.step) ? uptime : undefined,
    slowEpoch: known?.isUnitGuessed && stepUs > MAX_STEP_US.oneChannel ? known.name : undefined,
    rising: counters.find(({ step }) => step !== 1),
    isLabelledSignal:
      isFrequent && !isLog && columns.some((column) => states.includes(column.name) && hasLastingLabels(column.cells)),
    channels,
    states,
    node: nodes[0],
    // Under any other heading, such as `sensor`, one person may have several values.
    group: hints.group ?? groups.find((name) => name.toLowerCase() === "group"),
    time: known ? "known" : unitless ? "unitless" : "none",
    unused: rest.map(({ index }) => names[index]).filter((name) => !channels.includes(name)),
  };
}

const toRising = ({ name, cells }: Column): RisingColumn => ({ name, step: medianStep(cells.map(Number)) });

/** Whether a column has several texts, and most rows have three words or more. */
function holdsSentences({ kind, cells }: Column): boolean {
  if (kind !== "text") return false;
  const sentences = cells.filter((cell) => withWordBreaks(cell).split(/\s+/).length >= 3);
  return sentences.length * 2 > cells.length && new Set(sentences).size > 1;
}

function isCounter({ cells }: Column): boolean {
  return cells.length >= COUNTER_ROWS && cells.every((cell, row) => row === 0 || Number(cell) > Number(cells[row - 1]));
}
