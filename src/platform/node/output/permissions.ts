/** Moves files into a folder so that it stays as private, or as shared, as the user made it. */
import {
  accessSync,
  chmodSync,
  chownSync,
  closeSync,
  constants,
  existsSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { makeFolder, renamePath } from "../fs-helpers.ts";
import { tryRead } from "../try-read.ts";
import { openStaging } from "./staging.ts";

const { S_IRWXU, S_IRWXG, S_IRWXO, S_IRGRP, S_IWGRP, S_IROTH } = constants;
const SETGID = 0o2000;
/** Our choice. */
const COPY_CHUNK_BYTES = 2 ** 20;

/** Holds the permissions of a removed file until it is written again. */
const standInOf = (file: string): string => join(dirname(file), `.${basename(file)}.removed`);

/** Gives a file or folder the owner, group and mode of another, as far as this user may. It never opens it to another group. */
export function adoptPermissions(path: string, model: Pick<Stats, "uid" | "gid" | "mode">): void {
  // Only root can keep the owner, and only a member the group. Some file systems, such as FAT, have no permissions to keep.
  tryRead(() => chownSync(path, -1, model.gid));
  tryRead(() => chownSync(path, model.uid, -1));
  const withheld = statSync(path).gid === model.gid ? 0 : S_IRWXG & ~((model.mode & S_IRWXO) << 3);
  tryRead(() => chmodSync(path, model.mode & ~withheld));
}

/**
 * Moves a staged file into place atomically, with the permissions of the file that it replaces.
 * @param staged is in a staging folder on the same file system
 */
export function moveIntoPlace(staged: string, file: string): void {
  const earlier = [file, standInOf(file)].find((path) => lstatSync(path, { throwIfNoEntry: false })?.isFile());
  const model = earlier === undefined ? undefined : statSync(earlier);
  if (model && mayHideAcl(model)) replaceKeepingAcl(staged, file, earlier!, model);
  else {
    if (model) adoptPermissions(staged, model);
    renamePath(staged, file);
  }
  if (earlier !== undefined && earlier !== file) rmSync(earlier, { force: true });
}

/** With an access control list, the group's bits are only a limit for its entries. So the mode does not tell who reads such a file. */
const mayHideAcl = ({ mode }: Stats): boolean => (mode & (S_IRGRP | S_IROTH)) === S_IRGRP;

/** Node cannot copy an access control list, so the earlier file itself is refilled. Meanwhile, a private one has its name. */
function replaceKeepingAcl(staged: string, file: string, earlier: string, model: Stats): void {
  const reused = join(dirname(staged), ".reused");
  // Another name of the file, as in a backup, must keep its content.
  if (model.nlink === 1 && isWritable(earlier)) tryRead(() => linkSync(earlier, reused));
  const isReused = existsSync(reused);
  try {
    if (isReused) chmodSync(staged, model.mode & S_IRWXU);
    else adoptPermissions(staged, model);
    renamePath(staged, file);
    if (!isReused) return;
    copyContent(file, reused);
    renamePath(reused, file);
  } finally {
    rmSync(reused, { force: true });
  }
}

/** Moves a staged file into a subfolder. That may have its own device, group or default access control list, so the file is created again there. */
export function copyIntoPlace(staged: string, file: string): void {
  using staging = openStaging(dirname(file));
  const copy = join(staging.temporary, basename(file));
  copyContent(staged, copy);
  moveIntoPlace(copy, file);
  rmSync(staged);
}

/** Makes a new copy that nobody can read who cannot read the file. */
export function copyWithPermissions(file: string, copy: string): void {
  const model = statSync(file);
  writeFileSync(copy, "", { flag: "wx", mode: 0o600 });
  copyContent(file, copy);
  adoptPermissions(copy, mayHideAcl(model) ? { ...model, mode: model.mode & S_IRWXU } : model);
}

/** Removes a file that will be written again, perhaps by a later command. Unless a new file would get its permissions, an empty one keeps them. */
export function removeKeepingPermissions(file: string): void {
  using staging = openStaging(dirname(file));
  const empty = join(staging.temporary, "empty");
  writeFileSync(empty, "");
  const usual = statSync(empty);
  const own = statSync(file, { throwIfNoEntry: false }) ?? usual;
  if (usual.mode === own.mode && usual.gid === own.gid) rmSync(file, { force: true });
  else {
    renamePath(file, standInOf(file));
    moveIntoPlace(empty, standInOf(file));
  }
}

/**
 * Creates a subfolder and its parents. In a team's folder, the team can write to them too, whatever the umask.
 * @param modelFolder if given, each gets the permissions of its namesake in that folder
 */
export function makeSubfolder(folder: string, path: string, modelFolder?: string): void {
  const subfolder = join(folder, path);
  if (path === "." || existsSync(subfolder)) return;
  makeSubfolder(folder, dirname(path), modelFolder);
  if (modelFolder !== undefined) {
    mkdirSync(subfolder, { recursive: true, mode: S_IRWXU });
    adoptPermissions(subfolder, statSync(join(modelFolder, path)));
    return;
  }
  makeFolder(subfolder);
  const { mode } = statSync(dirname(subfolder));
  if (mode & SETGID && mode & S_IWGRP) tryRead(() => chmodSync(subfolder, statSync(subfolder).mode | (mode & S_IRWXG)));
}

function isWritable(path: string): boolean {
  return tryRead(() => accessSync(path, constants.W_OK) ?? true) ?? false;
}

/** Unlike `copyFileSync`, it does not copy the mode. */
function copyContent(from: string, to: string): void {
  using stack = new DisposableStack();
  const source = stack.adopt(openSync(from, "r"), closeSync);
  const target = stack.adopt(openSync(to, "w"), closeSync);
  const chunk = Buffer.allocUnsafe(COPY_CHUNK_BYTES);
  for (let size = readSync(source, chunk); size > 0; size = readSync(source, chunk))
    writeFileSync(target, chunk.subarray(0, size));
}
