/** Writes to the cache of Python's `huggingface_hub`, so that a kill at any point leaves only whole files under their final names. */
import { createReadStream, existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { rename, rm, symlink, writeFile } from "node:fs/promises";
import { basename, dirname, join, relative } from "node:path";
import { threadId } from "node:worker_threads";
import { makeFolder, renamePath } from "../../../../platform/node/fs-helpers.ts";
import { systemReason } from "../../../../platform/node/system-reason.ts";
import { withFileLock } from "../vector-cache.ts";
import type { HubFile } from "./api.ts";
import { type HubModel, repositoryFolder, snapshotFolder } from "./cache.ts";
import { DownloadError } from "./download-error.ts";
import { hubCache } from "./environment.ts";
import { badAnswerError } from "./request.ts";

/** Differs from Python's `.incomplete`, whose files are not ours to delete. */
const PARTIAL_SUFFIX = ".resonance-part";

/**
 * Runs `write` as our only writer of a repository, after removing what killed ones left. Python may write meanwhile, but the same bytes.
 * @throws EncoderError
 */
export async function withRepository<T>(model: HubModel, write: () => Promise<T>): Promise<T> {
  const { folder, variable } = hubCache();
  const blobs = blobFolder(model);
  try {
    return await withFileLock(join(folder, ".locks", basename(repositoryFolder(model)), "resonance.lock"), () => {
      for (const name of existsSync(blobs) ? readdirSync(blobs) : [])
        if (name.endsWith(PARTIAL_SUFFIX)) rmSync(join(blobs, name), { force: true });
      return write();
    });
  } catch (error) {
    const { syscall, code } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    const remedy = code === "ENOSPC" || code === "EDQUOT" ? "Free some space there" : "Make that folder writable";
    const hint = `${remedy}, or set ${variable} to another folder.`;
    throw new DownloadError(model, "disk", `${folder} could not be written (${systemReason(error)})`, hint);
  }
}

/** Writes a file of a repository. The partial file is among the blobs, since Python would take it for a ref or a model's file elsewhere. */
export async function storeFile(
  model: HubModel,
  file: string,
  content: string | AsyncIterable<Uint8Array>,
): Promise<void> {
  const partial = join(blobFolder(model), `${process.pid}-${threadId}${PARTIAL_SUFFIX}`);
  for (const path of [partial, file]) makeFolder(dirname(path));
  try {
    await writeFile(partial, content, { flush: true });
    renamePath(partial, file);
  } finally {
    await rm(partial, { force: true });
  }
}

/** Whether a file is in the snapshot already, or its content is cached for another commit. */
export function hasContent(model: HubModel, commit: string, file: HubFile): boolean {
  return hasSize(join(snapshotFolder(model, commit), file.path), file) || hasSize(blobFile(model, file), file);
}

/** Puts a file into a snapshot. `content` is read only if the cache lacks it. */
export async function addToSnapshot(
  model: HubModel,
  commit: string,
  file: HubFile,
  content: AsyncIterable<Uint8Array>,
): Promise<void> {
  const target = join(snapshotFolder(model, commit), file.path);
  if (hasSize(target, file)) return;
  makeFolder(dirname(target));
  await rm(target, { force: true }); // a link whose blob was deleted
  const blob = blobFile(model, file);
  const isNew = !hasSize(blob, file);
  if (isNew) await storeFile(model, blob, content);
  try {
    await symlink(relative(dirname(target), blob), target);
  } catch {
    // Without links, as on Windows, Python too moves a new blob, and copies one that other commits may use.
    if (!hasSize(target, file)) await (isNew ? rename(blob, target) : storeFile(model, target, createReadStream(blob)));
  }
}

function blobFolder(model: HubModel): string {
  return join(repositoryFolder(model), "blobs");
}

function blobFile(model: HubModel, { hash }: HubFile): string {
  if (!/^[0-9a-f]+$/.test(hash)) throw badAnswerError(model);
  return join(blobFolder(model), hash);
}

function hasSize(path: string, { sizeBytes }: HubFile): boolean {
  return statSync(path, { throwIfNoEntry: false })?.size === sizeBytes;
}
