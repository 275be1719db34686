/** Reads and verifies a result folder. */
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import * as Result from "effect/Result";
import type { RunResult } from "../result.ts";
import { TableBuilder } from "../tables/builder.ts";
import type { RunTables } from "../tables/description.ts";
import {
  ALWAYS_THERE,
  INPUTS_FOLDER,
  MANIFEST_FILE,
  RESOLVED_FILE,
  RESULT_FILE,
  SCENARIO_FILE,
  SOMETIMES_THERE,
  TABLE_NAMES,
  tableFile,
  tracedProtocol,
} from "./layout.ts";
import { FORMAT, type Manifest, manifestFrom } from "./manifest.ts";
import { resultFrom } from "./result-json.ts";
import { sha256Of } from "./sha256.ts";
import { StoreError } from "./store-error.ts";

/** Contents of a result folder. */
export interface StoredRun {
  readonly result: RunResult;
  readonly tables: RunTables;
  readonly manifest: Manifest;
  /** The scenario as given. */
  readonly scenarioText: string;
  /** The scenario with all defaults filled in, for reproduction. */
  readonly resolvedText: string;
}

const HOW_TO_MAKE = "`resonance run FILE --out FOLDER` makes one";
const HOW_TO_MEND = "run its resolved.yaml again, or restore the folder";

/**
 * Reads a result folder.
 * @throws {StoreError} if it is not one, files are missing or modified, or the format is unsupported
 */
export async function openResults(folder: string): Promise<StoredRun> {
  const manifest = readManifest(folder);
  const missing = ALWAYS_THERE.find((path) => !Object.hasOwn(manifest.contents, path));
  if (missing !== undefined)
    throw new StoreError(join(folder, MANIFEST_FILE), "no mention of it", missing, HOW_TO_MEND);
  // Skip traces, which are large.
  const wanted = Object.keys(manifest.contents).filter((path) => tracedProtocol(path) === undefined);
  const read = new Map(wanted.map((path) => [path, checkedFile(folder, path, manifest)]));
  const text = (path: string) => read.get(path)!.toString("utf8");
  // Imported lazily: reading only the manifest needs no Parquet reader.
  const { tableFrom } = await import("./read-table.ts");
  const tables = await Promise.all(
    TABLE_NAMES.map(async (name) => {
      const stored = read.get(tableFile(name));
      if (stored === undefined) return [name, new TableBuilder(name).table()] as const;
      const bytes = Uint8Array.from(stored);
      return [name, await tableFrom(name, bytes, join(folder, tableFile(name)))] as const;
    }),
  );
  return {
    result: storedResult(text(RESULT_FILE), join(folder, RESULT_FILE)),
    tables: Object.fromEntries(tables) as RunTables,
    manifest,
    scenarioText: text(SCENARIO_FILE),
    resolvedText: text(RESOLVED_FILE),
  };
}

/**
 * Reads only the manifest of a result folder.
 * @throws {StoreError}
 */
export function readManifest(folder: string): Manifest {
  if (!(statSync(folder, { throwIfNoEntry: false })?.isDirectory() ?? false)) {
    throw new StoreError(folder, "no such folder", "a result folder", HOW_TO_MAKE);
  }
  const file = join(folder, MANIFEST_FILE);
  const bytes = contentOf(file);
  if (bytes === undefined) throw new StoreError(folder, `no ${MANIFEST_FILE}`, "a result folder", HOW_TO_MAKE);
  const data = parsed(bytes.toString("utf8"), file);
  checkFormat(data as Partial<Manifest> | null, file);
  const manifest = manifestFrom(data);
  if (Result.isFailure(manifest)) throw new StoreError(file, manifest.failure, "a run's manifest", HOW_TO_MAKE);
  return manifest.success;
}

function parsed(text: string, file: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new StoreError(file, "a damaged file", "a JSON document", HOW_TO_MEND);
  }
}

function storedResult(text: string, file: string): RunResult {
  try {
    return resultFrom(text);
  } catch {
    throw new StoreError(file, "something else", "the result of a run", HOW_TO_MEND);
  }
}

/** Throws unless this version supports the folder's format. */
function checkFormat(data: Partial<Manifest> | null, file: string): void {
  const expected = `a manifest of a run, format ${FORMAT}`;
  if (data === null || typeof data !== "object" || typeof data.version !== "string") {
    throw new StoreError(file, "something else", expected, HOW_TO_MAKE);
  }
  if (data.format === undefined) {
    throw new StoreError(file, `results of resonance-sim ${data.version} without tables`, expected, "run it again");
  }
  if (data.format !== FORMAT) {
    const hint = `open it with resonance-sim ${data.version}, or run its resolved.yaml again`;
    throw new StoreError(file, `format ${data.format} of resonance-sim ${data.version}`, expected, hint);
  }
}

/**
 * Reads a file and verifies its checksum against the manifest.
 * @throws {StoreError}
 */
export function checkedFile(folder: string, path: string, manifest: Manifest): Buffer {
  const isKnown =
    ALWAYS_THERE.includes(path) ||
    SOMETIMES_THERE.includes(path) ||
    isInput(path) ||
    tracedProtocol(path) !== undefined;
  if (!isKnown) throw new StoreError(join(folder, MANIFEST_FILE), path, "only files of a run", HOW_TO_MEND);
  const file = join(folder, path);
  const bytes = contentOf(file);
  if (bytes === undefined) throw new StoreError(file, "nothing", "the file that the manifest names", HOW_TO_MEND);
  const sha256 = sha256Of(bytes);
  if (sha256 !== manifest.contents[path]) {
    throw new StoreError(
      file,
      `other content (SHA-256 ${sha256.slice(0, 8)}…)`,
      `what the run wrote (${manifest.contents[path].slice(0, 8)}…)`,
      HOW_TO_MEND,
    );
  }
  return bytes;
}

/** Whether a path is a copied input. Only code inputs may have subfolders. */
function isInput(path: string): boolean {
  const [folder, ...names] = path.split("/");
  const isName = (name: string) => /^[^\\]+$/.test(name) && name !== "." && name !== "..";
  return folder === INPUTS_FOLDER && (names.length === 1 || /^code-\d+$/.test(names[0] ?? "")) && names.every(isName);
}

function contentOf(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}
