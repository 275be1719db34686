/** Serialises a run into the files of its result folder. */
import type { RunResult } from "../result/result.ts";
import type { RunTables, TableName } from "../tables/table-schemas.ts";
import type { Manifest } from "./manifest.ts";
import {
  CHECKPOINT_FILE,
  type FolderFiles,
  MANIFEST_FILE,
  OPTIONAL_TABLES,
  RESOLVED_FILE,
  RESULT_FILE,
  SCENARIO_FILE,
  TABLE_NAMES,
  tableFile,
} from "./result-folder.ts";
import { formatJsonDocument } from "./result-json.ts";
import { sha256Hex } from "./sha256.ts";
import { encodeParquetTable } from "./write-table.ts";

/** Everything stored for a run. */
export interface RunArtifacts {
  readonly result: RunResult;
  readonly tables: RunTables;
  /** The scenario as given. */
  readonly scenarioText: string;
  /** The scenario with all defaults filled in, for reproduction. */
  readonly resolvedText: string;
  /** Copies of the scenario's input files, by path in the folder. */
  readonly inputs: FolderFiles;
  /** Trace files, by path in the folder. */
  readonly traces?: FolderFiles;
  /** Checkpoint document, if requested. */
  readonly checkpointText?: string | undefined;
  readonly manifest: Omit<Manifest, "contents">;
}

/** Returns the folder's files, byte-identical for the same run. Does not modify the tables. */
export function serializeRun(artifacts: RunArtifacts): FolderFiles {
  const { result, tables, scenarioText, resolvedText, inputs, traces, checkpointText, manifest } = artifacts;
  const hasRows = (name: TableName) => Object.values(tables[name])[0].length > 0;
  const stored = TABLE_NAMES.filter((name) => !OPTIONAL_TABLES.includes(name) || hasRows(name));
  const files: FolderFiles = {
    [RESULT_FILE]: formatJsonDocument(result),
    [SCENARIO_FILE]: scenarioText,
    [RESOLVED_FILE]: resolvedText,
    ...inputs,
    ...traces,
    ...(checkpointText !== undefined && { [CHECKPOINT_FILE]: checkpointText }),
    ...Object.fromEntries(
      stored.map((name) => [tableFile(name), encodeParquetTable(name, tables[name], result.sensorUnit)]),
    ),
  };
  const contents = Object.fromEntries(Object.entries(files).map(([path, content]) => [path, sha256Hex(content)]));
  return { ...files, [MANIFEST_FILE]: formatJsonDocument({ ...manifest, contents }) };
}
