/** Writes to the cache of Python's `huggingface_hub`, so that a kill at any point leaves only whole files under their final names. */
import { createHash } from "node:crypto";
import { constants, createReadStream, existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { open, rename, rm, symlink, writeFile } from "node:fs/promises";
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
/** Marks the start of a blob, which stays until a later attempt or command completes it. */
const RESUMABLE_SUFFIX = ".resonance-download";

/** Downloads a file's bytes from an offset, in one attempt. */
export type ReadFrom = (startBytes: number) => AsyncIterable<Uint8Array>;

/**
 * Runs `write` as our only writer of a repository, after removing the temporary files of killed ones. Python may write meanwhile, but the same bytes.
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

/** Puts a file into a snapshot. Only the bytes that the cache lacks are read. */
export async function addToSnapshot(model: HubModel, commit: string, file: HubFile, readFrom: ReadFrom): Promise<void> {
  const target = join(snapshotFolder(model, commit), file.path);
  if (hasSize(target, file)) return;
  makeFolder(dirname(target));
  await rm(target, { force: true }); // a link whose blob was deleted
  const blob = blobFile(model, file);
  const isNew = !hasSize(blob, file);
  if (isNew) await storeBlob(model, file, readFrom);
  try {
    await symlink(relative(dirname(target), blob), target);
  } catch {
    // Without links, as on Windows, Python too moves a new blob, and copies one that other commits may use.
    if (!hasSize(target, file)) await (isNew ? rename(blob, target) : storeFile(model, target, createReadStream(blob)));
  }
}

/** Completes a blob. It gets its name only if the bytes on disk have the listed hash. */
async function storeBlob(model: HubModel, file: HubFile, readFrom: ReadFrom): Promise<void> {
  const blob = blobFile(model, file);
  const partial = blob + RESUMABLE_SUFFIX;
  makeFolder(dirname(blob));
  const startBytes = statSync(partial, { throwIfNoEntry: false })?.size ?? 0;
  await writeFrom(partial, startBytes, startBytes < file.sizeBytes ? readFrom(startBytes) : []);
  if (await hasHash(partial, file)) return renamePath(partial, blob);
  await rm(partial, { force: true });
  // The partial file may be the damaged part, as after a power cut.
  if (startBytes > 0) return storeBlob(model, file, readFrom);
  const hint = "Try again. If this recurs, check your proxy and HF_ENDPOINT.";
  throw new DownloadError(model, "corrupt", `${file.path} does not have the hash that the hub lists`, hint);
}

/** Writes at positions instead of appending, so that a suspended process whose lock has expired repeats only the same bytes. */
async function writeFrom(
  path: string,
  startBytes: number,
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): Promise<void> {
  await using handle = await open(path, constants.O_WRONLY | constants.O_CREAT);
  let position = startBytes;
  for await (const chunk of chunks) {
    for (let done = 0; done < chunk.length;)
      done += (await handle.write(chunk, done, chunk.length - done, position + done)).bytesWritten;
    position += chunk.length;
  }
  await handle.sync();
}

async function hasHash(path: string, file: HubFile): Promise<boolean> {
  const hash = file.hash.length === 64 ? createHash("sha256") : createHash("sha1").update(`blob ${file.sizeBytes}\0`);
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  return hash.digest("hex") === file.hash;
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
