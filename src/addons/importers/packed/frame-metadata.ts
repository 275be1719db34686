/** Reads what pandas, Polars and PyArrow state about a Parquet file's columns outside its schema. */

import { isObject, tryParseJson } from "../../../../models/data/table/json-records.ts";

/** The named columns of a frame's index, from the metadata `pandas`. */
export function namedIndexColumns(json: string | undefined): readonly string[] {
  const frame = tryParseJson(json ?? "");
  const index: readonly unknown[] = isObject(frame) && Array.isArray(frame.index_columns) ? frame.index_columns : [];
  return index.filter((level) => typeof level === "string").filter((name) => !name.startsWith("__index_level_"));
}

// Field numbers and enumerations of Apache Arrow's Message.fbs and Schema.fbs.
const SLOTS = { messageHeader: 2, schemaFields: 1, fieldTypeTag: 2, fieldType: 3, durationUnit: 0 };
const DURATION_TAG = 18;
const UNITS_NS = [1_000_000_000n, 1_000_000n, 1000n, 1n];
const DEFAULT_UNIT = 1;

/**
 * The unit of each column that holds durations, by position, from the metadata `ARROW:schema`: a FlatBuffer in Base64.
 * @throws Error if it is damaged
 */
export function durationUnitsNs(base64: string | undefined, columnCount: number): readonly (bigint | undefined)[] {
  if (!base64) return [];
  try {
    const view = new DataView(Uint8Array.fromBase64(base64).buffer);
    /** The position of a table's field; -1, which cannot be read, if it is absent. */
    const find = (table: number, slot: number): number => {
      const vtable = table - view.getInt32(table, true);
      const entry = 4 + 2 * slot;
      const offset = entry < view.getUint16(vtable, true) ? view.getUint16(vtable + entry, true) : 0;
      return offset === 0 ? -1 : table + offset;
    };
    const follow = (at: number): number => at + view.getUint32(at, true);
    // A length precedes the message, and newer writers put a marker before that.
    const message = follow(view.getInt32(0) === -1 ? 8 : 4);
    const fields = follow(find(follow(find(message, SLOTS.messageHeader)), SLOTS.schemaFields));
    // A program that selected columns may have copied the metadata of all.
    if (view.getUint32(fields, true) !== columnCount) return [];
    return Array.from({ length: columnCount }, (_, at) => {
      const field = follow(fields + 4 + 4 * at);
      if (view.getUint8(find(field, SLOTS.fieldTypeTag)) !== DURATION_TAG) return undefined;
      const unit = find(follow(find(field, SLOTS.fieldType)), SLOTS.durationUnit);
      return UNITS_NS[unit < 0 ? DEFAULT_UNIT : view.getInt16(unit, true)];
    });
  } catch (cause) {
    throw new Error("its metadata ARROW:schema is damaged", { cause });
  }
}
