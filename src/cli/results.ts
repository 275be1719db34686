/** `resonance results`: exports every result of a sweep as CSV, JSON or Parquet, or lists its runs on a terminal. */
import { extname } from "node:path";
import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import type { ExportFormat } from "../features/sweep/export/formats.ts";
import { attempt, wrongInput, wrongResult } from "./failure.ts";
import { argument, optional, switchFlag, textFlag } from "./flags.ts";
import { checkOutputFile, writeOutputFile } from "./output-file.ts";
import { jsonText, print, printAll, printResult, printToStderr } from "./terminal.ts";

const folder = argument("folder", "A folder written by `resonance sweep`");
const names = ["csv", "json", "parquet"] as const satisfies readonly ExportFormat[];
/** A spreadsheet would report text under these names as a damaged file. */
const SPREADSHEETS = [".xlsx", ".xlsm", ".xlsb", ".xls", ".ods", ".numbers"];
const format = optional(
  Flag.Literals("format", names),
  "Format (default: from the extension of --out, else csv; a terminal gets a table of the main metrics)",
);
const out = textFlag("out", "file", "Write to this file instead of stdout");
const distinct = switchFlag("distinct", "One row per simulation; settings that do not apply to it are left empty");
const json = switchFlag("json", "The same as --format json");

/** The signature has the first columns as CSV and as JSON, and the footer of Parquet. */
const EXPORT = {
  writer: "results",
  signature: /^cell,(.*,)?seed,protocol,kind,digest,|^\[\r?\n\{"cell":.*"digest":|^PAR1[\s\S]*resonance-sim version/,
};

export const results = Command.make(
  "results",
  { folder, format, out, distinct, json },
  Effect.fnUntraced(function* ({ folder, format, out: file, distinct, json }) {
    if (json && (format ?? "json") !== "json")
      return yield* wrongInput(`--json and --format ${format} cannot be combined.`);
    const suffix = extname(file ?? "").toLowerCase();
    if (SPREADSHEETS.includes(suffix))
      return yield* wrongInput(
        `results cannot write ${suffix} files. Spreadsheets open CSV: use --out ${file!.slice(0, -suffix.length)}.csv.`,
      );
    const extension = names.find((name) => suffix === `.${name}`);
    const form = json ? "json" : (format ?? extension ?? "csv");
    if (form === "parquet" && file === undefined && process.stdout.isTTY)
      return yield* wrongInput("Parquet is a binary format: add --out results.parquet.");
    if (file !== undefined) yield* checkOutputFile(file, EXPORT);
    const isTable = process.stdout.isTTY && !json && format === undefined && file === undefined;
    const { openResults } = yield* Effect.promise(() => import("../features/stored-sweep/stored-study.ts"));
    yield* Effect.acquireUseRelease(
      attempt(() => openResults(folder)),
      Effect.fnUntraced(function* (store) {
        const { listResults } = yield* Effect.promise(() => import("../study/store/result-list.ts"));
        const { EXPORT_FORMATS } = yield* Effect.promise(() => import("../features/sweep/export/formats.ts"));
        const list = yield* attempt(async () => listResults(store, distinct));
        const chunks = EXPORT_FORMATS[form](list);
        if (isTable) {
          const { runsAnswer } = yield* Effect.promise(() => import("../features/sweep/export/runs-table.ts"));
          const answer = yield* attempt(() => runsAnswer(folder, list, store.columnNames()));
          yield* printResult(false, { data: undefined, answer });
        } else if (file === undefined) yield* printAll(chunks);
        else yield* writeOutputFile(file, chunks, EXPORT);
        if (json && file !== undefined) yield* print(jsonText({ file }));
        yield* printToStderr(...list.leftOut);
        if (list.repeats > 0 && !isTable) yield* printToStderr(repeatsNote(list.repeats));
        if (list.damaged !== undefined) return yield* wrongResult(list.damaged);
      }),
      (store) => Effect.sync(() => store.close()),
    );
  }),
).pipe(Command.withDescription("List every result of a sweep: settings, seed, protocol and all metrics"));

function repeatsNote(rows: number): string {
  return `Repeated rows: ${rows}. A simulation is listed in every cell that it applies to, and --distinct lists it once. For a standard error over several cells, average each seed's rows first.`;
}
