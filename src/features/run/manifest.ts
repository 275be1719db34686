/** Builds and verifies the manifest of a result folder. */

import type { Request } from "../../platform/node/command.ts";
import type { RunResult } from "../../run/result.ts";
import { type Manifest, RESULT_FOLDER_FORMAT } from "../../run/store/manifest.ts";
import { readVerifiedFile } from "../../run/store/open-results.ts";
import { RESOLVED_FILE, SCENARIO_FILE } from "../../run/store/result-folder.ts";
import { StoreError } from "../../run/store/store-error.ts";

/** Input of {@link buildManifest}. */
export interface Provenance extends Pick<Manifest, "command" | "repeat"> {
  readonly request: Request;
  /** Display path of the scenario file. */
  readonly path: string;
  readonly sha256: string;
  readonly files: Manifest["files"];
  readonly result: RunResult;
}

/** Builds a run's manifest, except for the file list. It has no timestamp, so equal runs have equal manifests. */
export function buildManifest(provenance: Provenance): Omit<Manifest, "contents"> {
  const { request, path, sha256, files, result, command, repeat } = provenance;
  return {
    kind: "run",
    format: RESULT_FOLDER_FORMAT,
    version: result.version,
    node: process.version,
    platform: `${process.platform}-${process.arch}`,
    scenario: { path, sha256, copy: SCENARIO_FILE },
    overrides: request.set,
    seed: result.seed,
    resolved: RESOLVED_FILE,
    command,
    repeat,
    files,
    digests: Object.fromEntries(Object.entries(result.protocols).map(([name, { digest }]) => [name, digest])),
  };
}

/** Checks the files listed in a manifest, and returns one message per missing or changed file. */
export function verifyManifest(folder: string, manifest: Manifest): readonly string[] {
  return Object.keys(manifest.contents).flatMap((path) => {
    try {
      readVerifiedFile(folder, path, manifest);
      return [];
    } catch (error) {
      if (error instanceof StoreError) return [error.message];
      throw error;
    }
  });
}
