/** The copies of a sweep's input files in its folder, from which its runs are repeated once the originals have changed or gone. */
import { existsSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { shortList } from "../../../models/data/table/name-text.ts";
import { restoreContent } from "../../run/store/line-ends.ts";
import { type FolderFiles, INPUTS_FOLDER, isInputCopy } from "../../run/store/result-folder.ts";
import { sha256Hex } from "../../run/store/sha256.ts";
import type { SweepStore } from "../../study/store/sweep-store.ts";
import { copyInputs, NOT_COPIED } from "./input-copies.ts";
import { judgeFile } from "./output/ledger.ts";
import { copyAside, openLedger, removeManaged, writeManaged } from "./output/managed-files.ts";
import {
  type CopyList,
  type InputFiles,
  loadCopyList,
  NO_COPIES,
  portableRelativePath,
  saveCopyList,
} from "./sweep-inputs.ts";
import { tryRead } from "./try-read.ts";

/** A sweep's folder with its open store. */
interface SweepFolder {
  readonly folder: string;
  readonly store: SweepStore;
}

type OnNote = (sentence: string) => void;

/** Copies the files that a plan has read, all or none, in place of the folder's earlier copies. */
export function keepInputs(target: SweepFolder, inputs: InputFiles, onNote?: OnNote): void {
  const used = [...inputs.used.values()];
  // The originals must not be replaced or removed.
  if (used.some(({ absolute }) => portableRelativePath(target.folder, absolute).startsWith(`${INPUTS_FOLDER}/`)))
    return;
  const { copies, copyOf } = copyInputs(used, inputs.texts(), inputs.encodeTexts());
  const contents = Object.fromEntries(Object.entries(copies).map(([path, content]) => [path, sha256Hex(content)]));
  if (used.some((file) => copyOf(file) === null)) {
    onNote?.(NOT_COPIED);
    writeCopies(target, { files: [], contents }, copies, onNote);
    return;
  }
  const files = used.map((file) => ({ name: inputs.relativeName(file.absolute), key: file.key, copy: copyOf(file)! }));
  writeCopies(target, { files, contents }, copies, onNote);
}

/** Gives a merged folder the copies of the first shard that has them intact. */
export function adoptInputs(target: SweepFolder, shards: readonly SweepFolder[], onNote?: OnNote): void {
  const source = shards.find((shard) => !lacksCopies(shard));
  if (source === undefined) return;
  const list = loadCopyList(source.store)!;
  const copies = Object.keys(list.contents).map((path) => [path, readCopy(source.folder, list, path)!]);
  writeCopies(target, list, Object.fromEntries(copies), onNote);
}

/** A user's file in the way prevents the copies, but not the sweep. */
function writeCopies({ folder, store }: SweepFolder, list: CopyList, copies: FolderFiles, onNote?: OnNote): void {
  const ledger = openLedger(folder);
  const missing = Object.entries(copies).filter(([path]) => readCopy(folder, list, path) === undefined);
  const [obstacle] = missing.find(([path]) => judgeFile(folder, path, ledger) === "foreign") ?? [];
  if (obstacle !== undefined) {
    onNote?.(`The input files were not copied, since that would replace your ${join(folder, obstacle)}.`);
    return;
  }
  const replaced = Object.keys(ledger).filter(
    (path) => isInputCopy(path) && existsSync(join(folder, path)) && readCopy(folder, list, path) === undefined,
  );
  if (replaced.length > 0) {
    // These may be the only copies of a file that has been edited since.
    const kept = copyAside(join(folder, INPUTS_FOLDER), join(folder, "earlier-inputs"));
    onNote?.(
      `The earlier sweep read other input files (${shortList(
        replaced.map((path) => basename(path)),
        3,
      )}). Its copies are kept in ${kept}; restore them to repeat it.`,
    );
  }
  removeManaged(folder, (path) => isInputCopy(path) && !Object.hasOwn(copies, path));
  if (missing.length > 0) writeManaged(folder, Object.fromEntries(missing));
  saveCopyList(store, list);
}

function readCopy(folder: string, { contents }: CopyList, path: string): Buffer | undefined {
  if (!isInputCopy(path)) return undefined;
  return tryRead(() => restoreContent(readFileSync(join(folder, path)), [contents[path]]));
}

/** The path of a copy that has changed or is missing, if any. */
export function findDamagedCopy({ folder, store }: SweepFolder): string | undefined {
  const list = loadCopyList(store) ?? NO_COPIES;
  const paths = new Set([...Object.keys(list.contents), ...list.files.map(({ copy }) => copy)]);
  const damaged = [...paths].find((path) => readCopy(folder, list, path) === undefined);
  return damaged && join(folder, damaged);
}

/** Whether {@link keepInputs} has yet to run for the folder's plan, or must run again. */
export function lacksCopies(sweep: SweepFolder): boolean {
  return loadCopyList(sweep.store) === undefined || findDamagedCopy(sweep) !== undefined;
}

/** The folder's copies; `undefined` if it has none, or one is damaged. */
export function readCopies(sweep: SweepFolder): CopyList | undefined {
  const list = loadCopyList(sweep.store);
  return list?.files.length && findDamagedCopy(sweep) === undefined ? list : undefined;
}

/** Makes stored settings, as JSON, name the copies. It does not use the settings' descriptions, since loading those runs modules. */
export function withCopies(json: string, { files }: CopyList): string {
  const relocate = (key: string, value: unknown): unknown => {
    if (Array.isArray(value)) return value.map((item) => relocate(key, item));
    return files.find((file) => file.key === key && file.name === value)?.copy ?? value;
  };
  return JSON.stringify(JSON.parse(json, relocate));
}

/**
 * The absolute path of the copy of a file that the folder's scenario names. A path from `--set` was relative to a working directory that
 * is not stored, so a unique base name also identifies a file.
 */
export function locateCopy(folder: string, { files }: CopyList, absolute: string): string | undefined {
  const namesakes = files.filter(({ name }) => basename(name) === basename(absolute));
  const isUnique = new Set(namesakes.map(({ name }) => name)).size === 1;
  // A swept name is applied as an override, and so resolves from the working directory.
  const file = namesakes.find(({ name }) => isUnique || [resolve(folder, name), resolve(name)].includes(absolute));
  return file && resolve(folder, file.copy);
}
