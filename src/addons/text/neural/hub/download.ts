/** Downloads a sentence model from the Hugging Face hub into the cache that Python uses too. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { sumOf } from "../../../../../models/base/sums.ts";
import { makeFolder } from "../../../../platform/node/fs-helpers.ts";
import { type HubFile, requestCommit, requestContent, requestFiles, requestStart } from "./api.ts";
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
import { type HubSource, withRetries } from "./retry.ts";
import { addToSnapshot, hasContent, storeFile, withRepository } from "./store.ts";

export interface FetchOptions {
  /** Selects the files to download besides the weights, by their path in the repository. */
  isWanted(path: string): boolean;
  /**
   * May refuse the model by rejecting. It runs before the weights are downloaded, when the other files are there.
   * @param readStart downloads the first bytes of the weights
   */
  check?(folder: string, readStart: (sizeBytes: number) => Promise<Uint8Array>): Promise<void>;
  /** Counts the bytes of the files that the cache lacks. It is not called if there are none. */
  onProgress?(doneBytes: number, totalBytes: number): void;
}

/**
 * The commit of a model's revision. A cached branch is not looked up again, so results do not change when the hub does.
 * @throws EncoderError
 */
export async function resolveCommit(model: HubSource): Promise<string> {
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
export async function fetchModel(model: HubSource, options: FetchOptions): Promise<{ folder: string; commit: string }> {
  const commit = await resolveCommit(model);
  const folder = snapshotFolder(model, commit);
  const hasWeights = existsSync(join(folder, WEIGHTS_FILE));
  const unknown = unknownFiles(model, commit).filter((path) => options.isWanted(path));
  if (hasWeights && unknown.length === 0) return { folder, commit };
  const listed = await requestFiles(model, commit, (path) => path === WEIGHTS_FILE || options.isWanted(path)).catch(
    (error) => {
      if (!(hasWeights && error instanceof DownloadError)) throw error;
      const hint = `${error.hint} The cached copy lacks ${unknown.join(", ")}; if the model does too, write \`folder: ${folder}\`.`;
      throw new DownloadError(model, error.failure, error.reason, hint);
    },
  );
  await withRepository(model, () => fillSnapshot(model, commit, listed, options));
  return { folder, commit };
}

async function fillSnapshot(
  model: HubSource,
  commit: string,
  listed: readonly HubFile[],
  options: FetchOptions,
): Promise<void> {
  const { weights, others } = selectFiles(model, listed);
  // Files with the same content are downloaded once.
  const pending = new Map(
    listed.filter((file) => !hasContent(model, commit, file)).map((file) => [file.hash, file.sizeBytes]),
  );
  const totalBytes = sumOf(pending.values());
  const receivedBytes = new Map<string, number>();
  // A server that ignores ranges starts again with each attempt, which is no progress.
  const furthestBytes = new Map<string, number>();
  async function* download(file: HubFile, startBytes: number): AsyncGenerator<Uint8Array> {
    let position = startBytes;
    for await (const chunk of requestContent(model, commit, file, startBytes)) {
      yield chunk;
      position += chunk.length;
      receivedBytes.set(file.hash, position);
      furthestBytes.set(file.hash, Math.max(position, furthestBytes.get(file.hash) ?? 0));
      options.onProgress?.(
        [...receivedBytes.values()].reduce((sum, bytes) => sum + bytes),
        totalBytes,
      );
    }
  }
  const add = (file: HubFile) =>
    withRetries(
      model,
      file.path,
      () => addToSnapshot(model, commit, file, (startBytes) => download(file, startBytes)),
      () => furthestBytes.get(file.hash) ?? 0,
    );
  if (totalBytes > 0) options.onProgress?.(0, totalBytes);
  for (const file of others) await add(file);
  for (const path of unknownFiles(model, commit))
    if (options.isWanted(path) && !listed.some((file) => file.path === path))
      await storeFile(model, absenceMarker(model, commit, path), "");
  if (pending.has(weights.hash))
    await options.check?.(snapshotFolder(model, commit), (sizeBytes) =>
      requestStart(model, commit, weights, sizeBytes),
    );
  // The weights come last, so that an interrupted download never looks complete.
  await add(weights);
}

function selectFiles(model: HubModel, listed: readonly HubFile[]): { weights: HubFile; others: readonly HubFile[] } {
  const weights = listed.find(({ path }) => path === WEIGHTS_FILE);
  if (weights === undefined) {
    const hint =
      "Choose another model, or save this one with Python's sentence-transformers and name it with `folder`.";
    throw new DownloadError(model, "no-weights", `it has no ${WEIGHTS_FILE}`, hint);
  }
  const others = listed.filter((file) => file !== weights);
  const unsafe = others.find(({ path }) => !isInnerPath(path));
  if (unsafe !== undefined) {
    const reason = `its file name ${JSON.stringify(unsafe.path)} could lead outside its folder`;
    throw new DownloadError(model, "unsafe-path", reason, "Choose another model.");
  }
  return { weights, others };
}
