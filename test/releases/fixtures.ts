/** Unpacks the folders that each release wrote with `src/tools/release-fixtures.ts`. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { strFromU8, unzipSync } from "fflate";
import { onTestFinished } from "vitest";
import { temporaryFolder } from "../cli/temporary.ts";

const ARCHIVES = join(import.meta.dirname, "../fixtures/releases");

/** Each release has its files by path. */
export const RELEASES = readdirSync(ARCHIVES)
  .filter((name) => name.endsWith(".zip"))
  .map((name) => ({ version: name.replace(".zip", ""), files: unzipSync(readFileSync(join(ARCHIVES, name))) }));

function foldersMatching(pattern: RegExp) {
  return RELEASES.flatMap(({ version, files }) =>
    Object.keys(files)
      .flatMap((path) => pattern.exec(path)?.[1] ?? [])
      .map((name) => ({ version, name, charts: chartsOf(files, name), unpack: () => unpack(files, name) })),
  );
}

/** The names of the charts that a release drew in a folder. Before 0.11.0, only the ledger of a sweep records them. */
function chartsOf(files: { [path: string]: Uint8Array }, name: string): string[] {
  const read = (path: string) => files[path] && JSON.parse(strFromU8(files[path]));
  const paths: string[] =
    read("derived.json") ?? Object.keys(read(`${name}/.resonance.json`)?.files ?? {}).map((path) => `${name}/${path}`);
  return paths.flatMap((path) => path.split(`${name}/charts/`).slice(1));
}

/** Writes a copy that lasts until the test ends, and returns its path. */
export function unpack(files: { [path: string]: Uint8Array }, name: string): string {
  const { folder, remove } = temporaryFolder();
  onTestFinished(remove);
  for (const path of Object.keys(files).filter((one) => one.startsWith(name))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), files[path]);
  }
  // A sweep looks for its original modules beside its folder.
  if (name.startsWith("sweeps/")) cpSync(join(ARCHIVES, "scenarios"), join(folder, "sweeps"), { recursive: true });
  return join(folder, name);
}

export const RUNS = foldersMatching(/^(runs\/\w+)\/manifest\.json$/);
/** The release's own export of a sweep lies beside its folder, as `NAME.csv`. */
export const SWEEPS = foldersMatching(/^(sweeps\/\w+)\/results\.sqlite$/);
export const RUNS_WITH_MODELS = foldersMatching(/^(runs\/\w+)\/inputs\/model\.json$/);

export const readJson = (...path: string[]) => JSON.parse(readFileSync(join(...path), "utf8"));
