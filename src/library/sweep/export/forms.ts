/** Streaming export of sweep results as CSV, JSON or Parquet. */
import { cellText } from "../../../../reports/study/csv.ts";
import type { ListedMetric, ListedResult, ResultList } from "../../../experiment/sweep/result-list.ts";
import { COLUMNS_AFTER, COLUMNS_BEFORE, COLUMNS_LAST } from "./columns.ts";
import { parquetOfResults } from "./parquet.ts";

/** Each yields a file in chunks. The bytes do not depend on the order in which results arrived. */
export const FORMS = {
  csv: csvOfResults,
  json: jsonOfResults,
  parquet: parquetOfResults,
} as const satisfies { readonly [form: string]: (list: ResultList) => Generator<string | Uint8Array> };

export type Form = keyof typeof FORMS;

/** Balances latency against the number of writes. Our choice. */
export const PIECE = 1 << 18;

/** Yields the results as CSV (RFC 4180). */
export function* csvOfResults({ parameters, metrics, results }: ResultList): Generator<string> {
  const [settings, paths] = [parameters, metrics].map((columns) => columns.map(({ path }) => path));
  const names = [
    ...Object.keys(COLUMNS_BEFORE),
    ...settings!,
    ...Object.keys(COLUMNS_AFTER),
    ...paths!,
    ...Object.keys(COLUMNS_LAST),
  ];
  let piece = `${names.map(cellText).join(",")}\r\n`;
  let last: ListedResult | undefined;
  let beginning = "";
  for (const result of results()) {
    if (result.cell !== last?.cell || result.parameters !== last.parameters) {
      last = result;
      beginning = [result.cell, ...settings!.map((path) => result.parameters[path])].map(cellText).join(",");
    }
    piece += beginning + restOf(result, metrics);
    if (piece.length < PIECE) continue;
    yield piece;
    piece = "";
  }
  yield piece;
}

function restOf({ numbers, ...words }: ListedResult, metrics: readonly ListedMetric[]): string {
  const { seed, protocol, kind, digest, failure } = words;
  let rest = `,${[seed, protocol, kind, digest, failure].map(cellText).join(",")}`;
  for (let i = 0; i < numbers.length; i++) {
    const number = numbers[i]!;
    rest += `,${metrics[i]!.isFlag && !Number.isNaN(number) ? number === 1 : cellText(number)}`;
  }
  return `${rest},${words.simulation}\r\n`;
}

/** Yields the results as a JSON array of flat objects, one per line. */
function* jsonOfResults({ metrics, results }: ResultList): Generator<string> {
  const names = metrics.map(({ path }) => `,${JSON.stringify(path)}:`);
  let piece = "[";
  let separator = "\n";
  for (const result of results()) {
    piece += separator + lineOf(result, metrics, names);
    separator = ",\n";
    if (piece.length < PIECE) continue;
    yield piece;
    piece = "";
  }
  yield `${piece}\n]\n`;
}

/** Non-finite numbers become `null`. */
function lineOf(
  { numbers, parameters, cell, ...words }: ListedResult,
  metrics: readonly ListedMetric[],
  names: readonly string[],
): string {
  const { seed, protocol, kind, digest, failure } = words;
  let line = JSON.stringify({ cell, ...parameters, seed, protocol, kind, digest, failure }).slice(0, -1);
  for (let i = 0; i < numbers.length; i++) {
    const number = numbers[i]!;
    const value = Number.isFinite(number) ? number : null;
    line += `${names[i]}${metrics[i]!.isFlag && value !== null ? value === 1 : value}`;
  }
  return `${line},"simulation":"${words.simulation}"}`;
}
