/** Event and priority columns. */

import type { Column } from "../table/table.ts";
import { LogError, quotedCells } from "./log-error.ts";
import { shortList } from "./time-column.ts";
import type { LogHints } from "./wishes.ts";

/** The column that labels each message's event. */
export interface EventColumn {
  readonly column: Column;
  /** Values that count as events; `undefined`: all except "no fault" values. */
  readonly values: readonly string[] | undefined;
}

/** A column that may mark events; the user must choose the values. */
export interface PriorityColumn {
  readonly column: string;
  /** Rarest first. */
  readonly values: readonly string[];
}

/** Names of event columns. */
const EVENT =
  /^(?:event|incident|fault|failure|anomaly|alarm|label|class|st(?:ö|oe)rung|ereignis|fehler)(?:[ _-]?(?:id|no|name|type))?$/i;
/** Names of severity or category columns, most reliable first. */
const PRIORITIES = [
  /^_?(?:alarm|log|event|message|msg|melde|alarm)?[ _-]?(?:priority|prio|priorität|prioritaet|severity|urgency|schweregrad|dringlichkeit)$/i,
  /^(?:log|alarm|event)?[ _-]?(?:level|stufe|category|kategorie|type|typ|art|kind)$|^(?:meldungs|melde)(?:art|typ|klasse)$/i,
];
/** Our choice. */
const MAX_PRIORITY_VALUES = 12;

/**
 * Finds the event column.
 * @throws LogError if the requested column does not exist
 */
export function findEventColumn(free: readonly Column[], wishes: LogHints, fileName: string): EventColumn | undefined {
  const { event: requested, value, node } = wishes;
  if (requested === undefined) {
    const column = free.find(({ name }) => name !== value && name !== node && EVENT.test(name));
    return column && { column, values: undefined };
  }
  const whole = free.find(({ name }) => name === requested);
  if (whole !== undefined) return { column: whole, values: undefined };
  const [, name = requested, list] = /^(.*?)\s*=\s*(.*)$/s.exec(requested) ?? [];
  const column = free.find((one) => one.name === name);
  const values = list?.split(",").flatMap((one) => one.trim() || []);
  if (column !== undefined && values?.length !== 0) return { column, values };
  throw new LogError({
    path: "event",
    cause:
      column === undefined
        ? `${fileName} has no column ${quotedCells([name])}`
        : `--event names no value of ${quotedCells([name])}`,
    cure: `Write --event COLUMN, or --event "COLUMN=VALUE,VALUE", with one of its columns: ${shortList(free.map((one) => one.name))}`,
  });
}

/**
 * Finds a priority column.
 * @param free columns other than text and node
 */
export function findPriorityColumn(free: readonly Column[]): PriorityColumn | undefined {
  const ranked = PRIORITIES.flatMap((names) => free.filter(({ name }) => names.test(name)));
  for (const { name, cells } of ranked) {
    const counts = new Map<string, number>();
    for (const cell of cells) if (cell !== "") counts.set(cell, (counts.get(cell) ?? 0) + 1);
    if (counts.size < 2 || counts.size > MAX_PRIORITY_VALUES) continue;
    return { column: name, values: [...counts].sort((a, b) => a[1] - b[1]).map(([value]) => value) };
  }
  return undefined;
}
