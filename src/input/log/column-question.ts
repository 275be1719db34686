/** A question about a log that only its owner can answer, as data for the terminal and the page. */

export interface ColumnQuestion {
  /** The flag that answers it, without its dashes. */
  readonly flag: "timestamp" | "date-order" | "value" | "node" | "metric" | "event";
  readonly text: string;
  readonly choices: readonly ColumnChoice[];
}

export interface ColumnChoice {
  /** A column's name, or a word such as `none`. */
  readonly name: string;
  /** Sample cells of the column, or what the word means. */
  readonly about: string;
  /** Present if the answer names some of the column's values. */
  readonly values?: readonly string[];
}

/** The flag's value for a choice. @param picked some of the choice's `values`; one for `--metric` */
export function toAnswer(flag: ColumnQuestion["flag"], { name }: ColumnChoice, picked: readonly string[]): string {
  if (picked.length === 0) return name;
  return flag === "metric" ? picked[0] : `${name}=${picked.join(",")}`;
}
