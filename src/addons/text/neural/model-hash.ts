/** Hashes a local neural network with all its files. */
import { existsSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { withSlashes } from "../../../platform/node/display-path.ts";
import { hashFile } from "../../../platform/node/text-file.ts";
import { tryRead } from "../../../platform/node/try-read.ts";
import { sha256Hex } from "../../../run/store/sha256.ts";
import { isModelFile } from "./sentence/model-folder.ts";
import { hashTfjsModel } from "./tfjs-model-files.ts";
import { defaultCacheFolder } from "./user-cache.ts";

/** The hash of a sentence model's folder, or of a graph's model.json with its parts; `undefined` for any other path. */
export function hashModel(path: string): string | undefined {
  return tryRead(() => (existsSync(join(path, "config.json")) ? hashFolder(path) : hashTfjsModel(path)));
}

/** Every job of a sweep needs the hash, so the cache keeps it while the files' metadata stay the same. */
function hashFolder(folder: string): string {
  const names = globSync(["*", "*/*"], { cwd: folder }).map(withSlashes).filter(isModelFile).sort();
  const states = names.map((name) => {
    const { ino, size, mtimeMs, ctimeMs } = statSync(join(folder, name));
    return [name, ino, size, mtimeMs, ctimeMs];
  });
  const memo = join(defaultCacheFolder(), "models", sha256Hex(JSON.stringify([folder, states])));
  const known = tryRead(() => readFileSync(memo, "utf8")) ?? "";
  if (/^[0-9a-f]{64}$/.test(known)) return known;
  const hash = sha256Hex(JSON.stringify(names.map((name) => [name, hashFile(join(folder, name))])));
  try {
    mkdirSync(dirname(memo), { recursive: true });
    writeFileSync(memo, hash);
  } catch {
    // Without a writable cache, the folder is hashed each time.
  }
  return hash;
}
