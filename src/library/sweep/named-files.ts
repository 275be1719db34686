/**
 * The files that the scenarios of a plan name. Their content is part of what results are kept under, so a plan holds only while
 * they are where and what they were. They are kept by their names from the scenario's folder: a folder of results tells nothing of
 * the machine that wrote it, and may move with them.
 */
import { dirname, relative, resolve, sep } from "node:path";
import type { PlannedCell, SweepStore } from "../../experiment/sweep/store.ts";
import { type ReadFile, readNamed } from "../scenario-file.ts";

/** Under which name a store notes them. */
const FILES = "files";

/** Name, from the scenario's folder → hash of the content. */
export type FileHashes = { readonly [name: string]: string };

interface Noted {
  /** From where names are to be understood: "" for the scenario's folder. The first versions named that, and files, by whole paths. */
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

  /** Reads each file once, however many combinations name it. */
  readonly read: ReadFile = (absolute) => {
    const content = this.known.get(absolute) ?? this.readNew(absolute);
    this.known.set(absolute, content);
    return content;
  };

  /** Those read so far. */
  get hashes(): FileHashes {
    const read = [...this.known].flatMap(([path, content]) =>
      "sha256" in content ? [[this.nameOf(path), content.sha256]] : [],
    );
    return Object.fromEntries(read);
  }

  /** What a file is called in what is kept. */
  nameOf(absolute: string): string {
    return nameFrom(this.directory, absolute);
  }

  /** What has become of the files of a store's plan; `moved` also where nothing is known of them. */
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
   * The cells, after the worlds and arms that a store knows were told where their files are now.
   * @param isAnew whether all that they say is to be written again, since it was damaged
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

/** Files that both stores were simulated with, but with different content: as their scenario names them. */
export function differingFiles(a: SweepStore, b: SweepStore): readonly string[] {
  const [here, there] = [a, b].map(notedIn);
  if (here === undefined || there === undefined) return [];
  return Object.entries(here).flatMap(([name, sha256]) => {
    const other = there[name];
    return other === undefined || other === sha256 ? [] : [name];
  });
}

/** Gives a store the files of another's plan. */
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

/** The same on every system. On another drive of Windows, a file keeps its whole path. */
function nameFrom(directory: string, absolute: string): string {
  return relative(directory, absolute).split(sep).join("/");
}
