/** Downloads a sentence model from the Hugging Face hub into the cache that Python uses too. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { makeFolder } from "../../../../platform/node/fs-helpers.ts";
import { type HubFile, requestCommit, requestContent, requestFiles } from "./api.ts";
import {
  absenceMarker,
  cachedCommit,
  type HubModel,
  isInnerPath,
  refFile,
  snapshotFolder,
  unknownFiles,
  WEIGHTS_FILE,
} from "./cache.ts";
import { DownloadError } from "./download-error.ts";
import { addToSnapshot, hasContent, storeFile, withRepository } from "./store.ts";

export interface FetchOptions {
  /** Selects the files to download besides the weights, by their path in the repository. */
  isWanted(path: string): boolean;
  /** May refuse the model by throwing. It runs once, when the JSON files are there and before any others are downloaded. */
  check?(folder: string): void;
  /** Counts the bytes that the cache lacks. It is not called if there are none. */
  onProgress?(doneBytes: number, totalBytes: number): void;
}

/**
 * The commit of a model's revision. A cached branch is not looked up again, so results do not change when the hub does.
 * @throws EncoderError
 */
export async function resolveCommit(model: HubModel): Promise<string> {
  const cached = cachedCommit(model);
  if (cached !== undefined) return cached;
  const commit = await requestCommit(model);
  await withRepository(model, () => {
    makeFolder(snapshotFolder(model, commit)); // Python takes a ref without a snapshot for a corrupt cache.
    return storeFile(model, refFile(model), commit);
  });
  return commit;
}

/**
 * Returns the folder with a model's files, and downloads those that the cache lacks. A complete snapshot needs no request and no write.
 * @throws EncoderError
 */
export async function fetchModel(model: HubModel, options: FetchOptions): Promise<{ folder: string; commit: string }> {
  const commit = await resolveCommit(model);
  const folder = snapshotFolder(model, commit);
  if (existsSync(join(folder, WEIGHTS_FILE)) && !unknownFiles(model, commit).some((path) => options.isWanted(path))) {
    options.check?.(folder);
  } else {
    const listed = await requestFiles(model, commit);
    await withRepository(model, () => fillSnapshot(model, commit, listed, options));
  }
  return { folder, commit };
}

async function fillSnapshot(
  model: HubModel,
  commit: string,
  listed: readonly HubFile[],
  options: FetchOptions,
): Promise<void> {
  const files = selectFiles(model, listed, options);
  // Files with the same content are downloaded once.
  const pending = new Map(
    files.filter((file) => !hasContent(model, commit, file)).map((file) => [file.hash, file.sizeBytes]),
  );
  const totalBytes = [...pending.values()].reduce((sum, sizeBytes) => sum + sizeBytes, 0);
  let doneBytes = 0;
  async function* download(file: HubFile): AsyncGenerator<Uint8Array> {
    for await (const chunk of requestContent(model, commit, file)) {
      yield chunk;
      doneBytes = Math.min(doneBytes + chunk.length, totalBytes);
      options.onProgress?.(doneBytes, totalBytes);
    }
  }
  if (totalBytes > 0) options.onProgress?.(0, totalBytes);
  const { json = [], other = [] } = Object.groupBy(files, ({ path }) => (path.endsWith(".json") ? "json" : "other"));
  for (const file of json) await addToSnapshot(model, commit, file, download(file));
  for (const path of unknownFiles(model, commit))
    if (!listed.some((file) => file.path === path)) await storeFile(model, absenceMarker(model, commit, path), "");
  options.check?.(snapshotFolder(model, commit));
  for (const file of other) await addToSnapshot(model, commit, file, download(file));
}

/** The weights come last, so that an interrupted download never looks complete. */
function selectFiles(model: HubModel, listed: readonly HubFile[], options: FetchOptions): readonly HubFile[] {
  const weights = listed.find(({ path }) => path === WEIGHTS_FILE);
  if (weights === undefined) {
    const hint =
      "Choose another model, or save this one with Python's sentence-transformers and name it with `folder`.";
    throw new DownloadError(model, "no-weights", `it has no ${WEIGHTS_FILE}`, hint);
  }
  const others = listed.filter((file) => file !== weights && options.isWanted(file.path));
  const unsafe = others.find(({ path }) => !isInnerPath(path));
  if (unsafe !== undefined) {
    const reason = `its file name ${JSON.stringify(unsafe.path)} could lead outside its folder`;
    throw new DownloadError(model, "unsafe-path", reason, "Choose another model.");
  }
  return [...others, weights];
}
