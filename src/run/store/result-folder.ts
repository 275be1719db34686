/** File layout of a result folder. */
import { TABLES, type TableName } from "../tables/table-schemas.ts";

export const RESULT_FILE = "result.json";
export const SCENARIO_FILE = "scenario.yaml";
export const RESOLVED_FILE = "resolved.yaml";
export const MANIFEST_FILE = "manifest.json";
/** Present only while a run replaces the folder's files, or if it was interrupted then. */
export const INCOMPLETE_FILE = "INCOMPLETE.txt";
/** A sweep's folder has this file, and no manifest. */
export const SWEEP_RESULTS_FILE = "results.sqlite";
/** Present only if a checkpoint was requested. */
export const CHECKPOINT_FILE = "checkpoint.json";
/** Derived from the other files, so not covered by the manifest. */
export const REPORT_FILE = "report.html";
/** The table `logs` as text; derived like the report. */
export const LOG_FILE = "log.txt";
/** Chart images; derived like the report. */
export const CHARTS_FOLDER = "charts";
const TABLES_FOLDER = "tables";
export const INPUTS_FOLDER = "inputs";
/** The vectors of the neural text encoders. A scenario in the same folder reads them instead of running its networks. */
export const VECTORS_FILE = `${INPUTS_FOLDER}/text-vectors.json`;
/** Present only if traces were requested. */
export const TRACE_FOLDER = "trace";
/** Present only if captures were requested. A replay can add or replace them, so the manifest does not cover them. */
export const CAPTURE_FOLDER = "capture";
/** In the capture folder: the Wireshark options of each capture, by file name. */
export const CAPTURE_INDEX_FILE = "wireshark.json";
export const DISSECTOR_FILE = "resonance.lua";
const TRACE_FILE = /^trace\/([A-Za-z][A-Za-z0-9-]{0,63})\.parquet$/;

export const TABLE_NAMES = Object.keys(TABLES) as TableName[];
/** Tables whose file is omitted when empty; older folders lack them. */
export const OPTIONAL_TABLES: readonly TableName[] = [
  "heard",
  "logs",
  "signal",
  "states",
  "sends",
  "recorded",
  "messages",
  "positions",
  "alignment",
];

/** Relative path of a chart. */
export function chartFile(id: string, kind: "svg" | "png"): string {
  return `${CHARTS_FOLDER}/${id}.${kind}`;
}

/** Whether a path is that of the page or of one of its charts. */
export function isPageFile(path: string): boolean {
  return path === REPORT_FILE || path.startsWith(`${CHARTS_FOLDER}/`);
}

/** Relative path of a table. */
export function tableFile(name: TableName): string {
  return `${TABLES_FOLDER}/${name}.parquet`;
}

/** Relative path of a protocol's trace. */
export function traceFile(protocol: string): string {
  return `${TRACE_FOLDER}/${protocol}.parquet`;
}

/** Returns the protocol name if the path is a trace file. */
export function tracedProtocol(path: string): string | undefined {
  return TRACE_FILE.exec(path)?.[1];
}

/** Whether a path is a copied input. Only code inputs may have subfolders. */
export function isInputCopy(path: string): boolean {
  const [folder, ...names] = path.split("/");
  const isName = (name: string) => /^[^\\]+$/.test(name) && name !== "." && name !== "..";
  return folder === INPUTS_FOLDER && (names.length === 1 || /^code-\d+$/.test(names[0] ?? "")) && names.every(isName);
}

/** Files in every result folder, besides the manifest. */
export const REQUIRED_FILES: readonly string[] = [
  RESULT_FILE,
  SCENARIO_FILE,
  RESOLVED_FILE,
  ...TABLE_NAMES.filter((name) => !OPTIONAL_TABLES.includes(name)).map(tableFile),
];

export const OPTIONAL_FILES: readonly string[] = [CHECKPOINT_FILE, ...OPTIONAL_TABLES.map(tableFile)];

/** All that a run can write: these files, and others in {@link RUN_SUBFOLDERS}. */
export const RUN_FILES: readonly string[] = [
  ...[RESULT_FILE, SCENARIO_FILE, RESOLVED_FILE, MANIFEST_FILE],
  ...[CHECKPOINT_FILE, REPORT_FILE, LOG_FILE, INCOMPLETE_FILE],
];
export const RUN_SUBFOLDERS: readonly string[] = [
  TABLES_FOLDER,
  INPUTS_FOLDER,
  CHARTS_FOLDER,
  TRACE_FOLDER,
  CAPTURE_FOLDER,
];

/** File contents by relative path. */
export type FolderFiles = { readonly [path: string]: string | Uint8Array };
