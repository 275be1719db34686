/**
 * Disk cache of text vectors, shared between processes.
 * Each encoder has a folder, named by the hash of everything its vectors depend on. Texts are sharded into files by hash prefix. Files are
 * written atomically and may be deleted at any time; a corrupt file counts as absent.
 */
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { mkdir, rm, stat, utimes, writeFile } from "node:fs/promises";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { EncodedText } from "../../../../models/encoder/text-network.ts";
import { replaceFile } from "../../../platform/node/fs-helpers.ts";
import { isSystemError } from "../../../platform/node/output/write-errors.ts";
import { tryRead } from "../../../platform/node/try-read.ts";

const HASH_BYTES = 32;
/** A record has the text's hash; its operations, weights and dimensions, of eight bytes each; and then the vector. */
const HEADER_BYTES = HASH_BYTES + 24;

export class VectorCache {
  readonly #folder: string;

  /** @param identity hash of everything the vectors depend on */
  constructor(folder: string, identity: string) {
    this.#folder = join(folder, "vectors", identity);
  }

  /** Runs `work` while holding this folder's lock. */
  withLock<T>(work: () => Promise<T>, onWait: () => void): Promise<T> {
    return withFileLock(join(this.#folder, "encoding"), work, onWait);
  }

  /** Returns the cached entries for these texts. */
  load(texts: readonly string[]): ReadonlyMap<string, EncodedText> {
    const hits = new Map<string, EncodedText>();
    for (const [name, shard] of groupByFile(texts)) {
      const records = this.#read(name);
      for (const { text, hash } of shard) {
        const record = records.get(hash);
        if (record !== undefined) hits.set(text, this.#decodeRecord(record));
      }
    }
    return hits;
  }

  /**
   * Adds entries. Of two concurrent writers, one may lose its entries.
   * @returns the error if the folder is not writable
   */
  async store(encoded: ReadonlyMap<string, EncodedText>): Promise<Error | undefined> {
    try {
      for (const [name, shard] of groupByFile([...encoded.keys()])) {
        const records = new Map(this.#read(name));
        for (const { text, hash } of shard) records.set(hash, this.#encodeRecord(hash, encoded.get(text)!));
        const body = Buffer.concat([...records.values()]);
        replaceFile(join(this.#folder, name), Buffer.concat([hash("sha256", body, "buffer"), body]));
      }
      return undefined;
    } catch (error) {
      if (isSystemError(error)) return error as Error;
      throw error;
    }
  }

  /** Records by text hash; empty if the file is absent or corrupt. */
  #read(name: string): ReadonlyMap<string, Buffer> {
    const records = new Map<string, Buffer>();
    const bytes = tryRead(() => readFileSync(join(this.#folder, name)));
    if (bytes === undefined) return records;
    const body = bytes.subarray(HASH_BYTES);
    if (!hash("sha256", body, "buffer").equals(bytes.subarray(0, HASH_BYTES))) return records;
    const size = HEADER_BYTES + 4 * body.readDoubleLE(HASH_BYTES + 16);
    for (let at = 0; at + size <= body.length; at += size)
      records.set(body.toString("hex", at, at + HASH_BYTES), body.subarray(at, at + size));
    return records;
  }

  #encodeRecord(hash: string, { vector, operations, weightCount }: EncodedText): Buffer {
    const record = Buffer.alloc(HEADER_BYTES + vector.byteLength);
    record.write(hash, "hex");
    for (const [at, value] of [operations, weightCount, vector.length].entries())
      record.writeDoubleLE(value, HASH_BYTES + 8 * at);
    for (const [at, component] of vector.entries()) record.writeFloatLE(component, HEADER_BYTES + 4 * at);
    return record;
  }

  #decodeRecord(record: Buffer): EncodedText {
    const [operations, weightCount, dimensions] = [0, 1, 2].map((at) => record.readDoubleLE(HASH_BYTES + 8 * at));
    const vector = new Float32Array(dimensions).map((_, at) => record.readFloatLE(HEADER_BYTES + 4 * at));
    return { vector, operations, weightCount };
  }
}

/** Groups texts and their hashes by shard file; typically a few hundred texts per file at most. */
function groupByFile(texts: readonly string[]): Map<string, { readonly text: string; readonly hash: string }[]> {
  const hashed = texts.map((text) => ({ text, hash: hash("sha256", text) }));
  return Map.groupBy(hashed, (entry) => `${entry.hash.slice(0, 2)}.bin`);
}

const LOCK_POLL_MS = 50;
/** The holder touches the lock file periodically, so that a killed process's lock expires. */
const LOCK_HEARTBEAT_MS = 2000;
const LOCK_STALE_MS = 30_000;

/** Runs `work` under a lock file shared between processes and threads, or at once if the file cannot be created. */
export async function withFileLock<T>(file: string, work: () => Promise<T>, onWait?: () => void): Promise<T> {
  await mkdir(dirname(file), { recursive: true }).catch(() => {}); // if this fails, so does creating the lock
  while (!(await tryLock(file))) {
    onWait?.();
    await sleep(LOCK_POLL_MS);
  }
  const heartbeat = setInterval(() => void utimes(file, new Date(), new Date()).catch(() => {}), LOCK_HEARTBEAT_MS);
  try {
    return await work();
  } finally {
    clearInterval(heartbeat);
    await rm(file, { force: true }).catch(() => {});
  }
}

/** Returns whether the caller may proceed. */
async function tryLock(file: string): Promise<boolean> {
  try {
    await writeFile(file, `${process.pid} ${hostname()}`, { flag: "wx" });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") return true;
    const stats = await stat(file).catch(() => undefined);
    const isStale = stats !== undefined && Date.now() - stats.mtimeMs > LOCK_STALE_MS;
    if (!isStale && !hasHolderEnded(file)) return false;
    await rm(file, { force: true });
    return tryLock(file);
  }
}

/** An interrupted command leaves its lock behind, and the next one on that machine need not wait for it to expire. */
function hasHolderEnded(file: string): boolean {
  try {
    const [pid, host] = readFileSync(file, "utf8").split(" ");
    // The signal 0 only tests whether a process exists.
    if (host === hostname()) process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}
