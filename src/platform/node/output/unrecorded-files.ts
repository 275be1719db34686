/** Derives a ledger for a result folder without one: an earlier release wrote it, or it was copied without its hidden files. */

import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { CHART_IDS } from "../../../../reports/charts/chart.ts";
import { METRICS } from "../../../run/metrics/catalogue.ts";
import {
  CAPTURE_FOLDER,
  CAPTURE_INDEX_FILE,
  CHARTS_FOLDER,
  chartFile,
  DISSECTOR_FILE,
  LOG_FILE,
  MANIFEST_FILE,
  REPORT_FILE,
} from "../../../run/store/result-folder.ts";
import { isStoreFile, RESULTS_FILE } from "../../../study/store/store-file.ts";
import { STUDY_FILES, TUNED_FILE } from "../../../study/store/study-files.ts";
import { withSlashes } from "../display-path.ts";
import { tryRead } from "../try-read.ts";
import { type FileHashes, readLedger, type Writer } from "./ledger.ts";

/** The files that a folder's own results show to be a command's output. */
export function deriveLedger(folder: string, writer: Writer): FileHashes {
  if (writer === "run") return { ...deriveForRun(folder), ...deriveForCaptures(folder) };
  return writer === "sweep" ? deriveForSweep(folder) : {};
}

/** The manifest has the hashes of all but itself, the page and the log. Exported figures were recorded like a sweep's. */
function deriveForRun(folder: string): FileHashes {
  const manifest = readJson(join(folder, MANIFEST_FILE));
  if (manifest?.kind !== "run") return {};
  const charts = CHART_IDS.flatMap((id) => [chartFile(id, "svg"), chartFile(id, "png")]);
  return {
    ...withoutHashes(folder, [MANIFEST_FILE, REPORT_FILE, LOG_FILE, ...charts, ...listFigures(folder)]),
    ...Object.fromEntries(Object.entries(manifest.contents ?? {}).map(([path, hash]) => [path, [String(hash)]])),
    ...readLedger(folder, "sweep"),
  };
}

function deriveForCaptures(folder: string): FileHashes {
  const index = readJson(join(folder, CAPTURE_FOLDER, CAPTURE_INDEX_FILE));
  const names = index ? [...Object.keys(index), CAPTURE_INDEX_FILE, DISSECTOR_FILE] : [];
  return withoutHashes(
    folder,
    names.map((name) => `${CAPTURE_FOLDER}/${name}`),
  );
}

/** What only some sweeps write, or `advise` and `cluster`. */
const FURTHER_STUDY_FILES = [
  ...[TUNED_FILE, "example-run.json.gz", "broken.json"],
  ...["first-look.yaml", "what-if.yaml", "others.yaml", "advice.json", "answers.txt"],
];

function deriveForSweep(folder: string): FileHashes {
  const hasResults = [".", "first-look"].some((inner) => isStoreFile(join(folder, inner, RESULTS_FILE)));
  if (!hasResults) return {};
  const charts = globSync(`${CHARTS_FOLDER}/*.{svg,png}`, { cwd: folder }).map(withSlashes);
  return withoutHashes(folder, [...STUDY_FILES, ...FURTHER_STUDY_FILES, ...charts, ...listFigures(folder)]);
}

/** The figures that are named after a chart of the page or after a metric. A user's own `figures/` has others, which must stay. */
function listFigures(folder: string): readonly string[] {
  const isChart = (name: string): boolean =>
    [name, `example-${name}`].some((id) => existsSync(join(folder, chartFile(id, "svg"))));
  const isPlot = (name: string): boolean =>
    Object.hasOwn(METRICS, name.split(/[-.]/)[0]) || /^(alive|results)-by-/.test(name);
  return globSync("figures/*", { cwd: folder })
    .map(withSlashes)
    .filter((path) => {
      const name = /^figures\/(.+)\.(svg|png|pdf|vl\.json)$/.exec(path)?.[1];
      return name !== undefined && (isChart(name) || isPlot(name));
    });
}

function withoutHashes(folder: string, paths: readonly string[]): FileHashes {
  return Object.fromEntries(paths.filter((path) => existsSync(join(folder, path))).map((path) => [path, []]));
}

function readJson(file: string): { readonly [key: string]: unknown } | undefined {
  return tryRead(() => JSON.parse(readFileSync(file, "utf8")));
}
