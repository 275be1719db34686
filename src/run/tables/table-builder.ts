/** Builds a column-oriented table row by row. */
import { NumberColumn } from "../base/number-column.ts";
import { TABLES, type Table, type TableName } from "./table-schemas.ts";

/** One row; NaN stands for undefined. */
export type TableRow<Name extends TableName> = {
  readonly [C in keyof (typeof TABLES)[Name]]: (typeof TABLES)[Name][C] extends { readonly type: "text" }
    ? string
    : (typeof TABLES)[Name][C] extends { readonly type: "boolean" }
      ? boolean
      : number;
};

export class TableBuilder<Name extends TableName> {
  private readonly columns: readonly (readonly [string, string[] | NumberColumn])[];

  constructor(name: Name) {
    this.columns = Object.entries(TABLES[name]).map(([column, { type }]) => [
      column,
      type === "text" ? [] : new NumberColumn(),
    ]);
  }

  push(row: TableRow<Name>): void {
    for (const [name, column] of this.columns) {
      const value = (row as { readonly [column: string]: string | number | boolean })[name];
      if (column instanceof NumberColumn) column.push(Number(value));
      else column.push(String(value));
    }
  }

  /** Appends all rows of a table. */
  append(table: Table<Name>): void {
    for (const [name, column] of this.columns)
      for (const value of table[name as keyof Table<Name>]) column.push(value as never);
  }

  /** Returns a copy of the table so far. */
  table(): Table<Name> {
    const columns = this.columns.map(([name, column]) => [
      name,
      column instanceof NumberColumn ? column.values().slice() : column.slice(),
    ]);
    return Object.fromEntries(columns) as Table<Name>;
  }
}
