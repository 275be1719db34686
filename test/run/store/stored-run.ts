/** Writes the result folder of a small run. */
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { RunResult } from "../../../src/run/result/result.ts";
import type { RunOutput } from "../../../src/run/run.ts";
import type { Manifest } from "../../../src/run/store/manifest.ts";
import type { FolderFiles } from "../../../src/run/store/result-folder.ts";
import { serializeRun } from "../../../src/run/store/serialize-run.ts";
import type { RunTables } from "../../../src/run/tables/table-schemas.ts";

const manifestOf = (result: RunResult): Omit<Manifest, "contents"> => ({
  kind: "run",
  format: 1,
  version: result.version,
  node: "v24",
  platform: "test",
  scenario: { path: "/a/scenario.yaml", sha256: "0", copy: "scenario.yaml" },
  overrides: [],
  seed: result.seed,
  resolved: "resolved.yaml",
  command: "resonance run scenario.yaml",
  repeat: "resonance run resolved.yaml",
  files: [],
  digests: {},
});

/** The files of a run with tables. @param traces path in the folder → file */
export function filesOfRun(
  { result, tables }: RunOutput,
  traces: FolderFiles = {},
): FolderFiles & { readonly "manifest.json": string } {
  const inputs = { "inputs/märz.csv": "timestamp,value\n" };
  const texts = { scenarioText: "title: as given\n", resolvedText: "resolved: true\n" };
  const kept = { result, tables: tables as RunTables, ...texts, inputs, traces, manifest: manifestOf(result) };
  return serializeRun(kept) as FolderFiles & { readonly "manifest.json": string };
}

/** Writes the files into a new temporary folder and returns its path. */
export function folderWith(files: FolderFiles): string {
  const folder = mkdtempSync(join(tmpdir(), "resonance-store-"));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}
