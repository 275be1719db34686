/**
 * Tracks the input files of a sweep. Their content is part of each result's cache key, so a plan is valid only while they are unchanged.
 * Names are relative to the scenario's folder, so that results are portable.
 */
import { dirname, relative, resolve, sep } from "node:path";
import type { PlannedCell, SweepStore } from "../../experiment/sweep/store.ts";
import { type ReadFile, readNamed } from "../scenario-file.ts";

/** Key in the store's metadata. */
const FILES = "files";

/** Content hash by name relative to the scenario's folder. */
export type FileHashes = { readonly [name: string]: string };

interface Noted {
  /** Base of the names: "" for the scenario's folder. Early versions stored absolute paths. */
  readonly directory: string;
  readonly hashes: FileHashes;
}

export class NamedFiles {
  /** The scenario's folder, absolute. */
  readonly directory: string;
  private readonly known = new Map<string, ReturnType<ReadFile>>();
  private readonly readNew: ReadFile;

  /** @param scenario the scenario file */
  constructor(scenario: string, readNew = readNamed) {
    this.directory = resolve(dirname(scenario));
    this.readNew = readNew;
  }

  /** Reads each file once, however many cells use it. */
  readonly read: ReadFile = (absolute) => {
    const content = this.known.get(absolute) ?? this.readNew(absolute);
    this.known.set(absolute, content);
    return content;
  };

  /** Hashes of the files read so far. */
  get hashes(): FileHashes {
    const read = [...this.known].flatMap(([path, content]) =>
      "sha256" in content ? [[this.nameOf(path), content.sha256]] : [],
    );
    return Object.fromEntries(read);
  }

  nameOf(absolute: string): string {
    return nameFrom(this.directory, absolute);
  }

  /** Compares the files with those of a store's plan; `moved` also if none were recorded. */
  since(store: SweepStore): "same" | "moved" | "changed" {
    const text = store.about(FILES);
    if (text === undefined) return "moved";
    const { directory, hashes } = JSON.parse(text) as Noted;
    const files = Object.entries(hashes);
    if (files.length > 0 && directory !== "") return "moved";
    for (const [name] of files) this.read(resolve(this.directory, name));
    const now = this.hashes;
    return files.every(([name, sha256]) => now[name] === sha256) ? "same" : "changed";
  }

  noteIn(store: SweepStore): void {
    store.note(FILES, JSON.stringify({ directory: "", hashes: this.hashes } satisfies Noted));
  }

  /**
   * Yields the cells after updating the file paths in their stored worlds and arms.
   * @param rewriteAll rewrite the settings even without input files, to repair corruption
   */
  *placedIn(store: SweepStore, cells: Iterable<PlannedCell>, isAnew: boolean): Generator<PlannedCell> {
    const worldIn = store.statement("UPDATE worlds SET settings = ? WHERE id = ?");
    const armIn = store.statement("UPDATE arms SET world = ?, protocol = ?, kind = ?, entry = ? WHERE key = ?");
    for (const cell of cells) {
      if (isAnew || this.known.size > 0) {
        const world = store.worldOf(cell.world);
        worldIn.run(JSON.stringify(cell.world.settings), world);
        for (const { key, protocol, kind, entry } of cell.arms) {
          armIn.run(world, protocol, kind, JSON.stringify(entry), key);
        }
      }
      yield cell;
    }
  }
}

/** Names the files whose content differs between two stores. */
export function differingFiles(a: SweepStore, b: SweepStore): readonly string[] {
  const [here, there] = [a, b].map(notedIn);
  if (here === undefined || there === undefined) return [];
  return Object.entries(here).flatMap(([name, sha256]) => {
    const other = there[name];
    return other === undefined || other === sha256 ? [] : [name];
  });
}

/** Copies the record of input files to another store. */
export function copyFiles(into: SweepStore, from: SweepStore): void {
  const text = from.about(FILES);
  if (text !== undefined) into.note(FILES, text);
}

/** The input files of a store's plan; `undefined` if they were not recorded. */
export function notedIn(store: SweepStore): FileHashes | undefined {
  const text = store.about(FILES);
  if (text === undefined) return undefined;
  const { directory, hashes } = JSON.parse(text) as Noted;
  if (directory === "") return hashes;
  return Object.fromEntries(Object.entries(hashes).map(([path, sha256]) => [nameFrom(directory, path), sha256]));
}

/** Uses "/" on every system. A file on another Windows drive keeps its absolute path. */
function nameFrom(directory: string, absolute: string): string {
  return relative(directory, absolute).split(sep).join("/");
}
