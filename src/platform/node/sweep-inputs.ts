/**
 * Tracks the input files of a sweep. Their content is part of each result's cache key, so a plan is valid only while they are unchanged.
 * Names are relative to the scenario's folder, so that results are portable.
 */
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { maskSettings } from "../../../models/encoder/text-masks.ts";
import { isModulePath } from "../../../sim/protocol/custom/custom-kind.ts";
import { fileTexts, type OpenedFile, type ReadFile } from "../../loader/input-files.ts";
import { SetupError } from "../../run/base/setup-error.ts";
import { build } from "../../run/setup/build.ts";
import type { FileTexts } from "../../run/site/file-texts.ts";
import type { StoredVectors } from "../../run/store/stored-vectors.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { FileKind } from "../../scenario/file-references.ts";
import { neuralEncoders } from "../../scenario/trained-encoders.ts";
import type { InputHashes } from "../../study/job.ts";
import { contentKey } from "../../study/store/cache-keys.ts";
import type { PlannedCell, SweepStore } from "../../study/store/sweep-store.ts";
import { ScenarioError } from "./load-scenario.ts";
import { type OpenedScenario, readInputFile, setupProblem } from "./scenario-file.ts";

/** Key in the store's metadata. */
const FILES_KEY = "files";

interface StoredFileList {
  /** Base of the names: "" for the scenario's folder. Early versions stored absolute paths. */
  readonly directory: string;
  readonly hashes: InputHashes;
  /** The files that are guests or recordings, whose hash may cover several files. */
  readonly guests?: { readonly [name: string]: FileKind };
  readonly copies?: CopyList;
}

/** The copies of input files in a sweep's folder. It is empty if the files cannot be copied. */
export interface CopyList {
  /** A file's name, the last key of a setting that names it, and the path of its copy in the folder. */
  readonly files: readonly { readonly name: string; readonly key: string; readonly copy: string }[];
  /** Hashes by path in the folder, also of the modules' imports. */
  readonly contents: { readonly [path: string]: string };
}

export class InputFiles {
  /** The scenario's folder, absolute. */
  readonly directory: string;
  /** The files of the scenarios opened so far, each with the last key of its setting. */
  readonly used = new Map<string, OpenedFile & { readonly key: string }>();
  private readonly scenarioFile: string;
  private readonly cache = new Map<string, ReturnType<ReadFile>>();
  private readonly guests = new Map<string, FileKind>();
  /** One scenario for each combination of texts and networks. */
  private readonly withNetworks = new Map<string, OpenedScenario>();
  private readonly readUncached: ReadFile;

  /** @param scenario the scenario file */
  constructor(scenario: string, readUncached = readInputFile) {
    this.directory = resolve(dirname(scenario));
    this.scenarioFile = scenario;
    this.readUncached = readUncached;
  }

  /** Reads each file once, however many cells use it. */
  readonly read: ReadFile = (absolute, guest) => {
    // A stored plan may have had the file read as a module.
    if (guest !== undefined && !this.guests.has(this.relativeName(absolute))) this.cache.delete(absolute);
    if (guest !== undefined) this.guests.set(this.relativeName(absolute), guest);
    const content = this.cache.get(absolute) ?? this.readUncached(absolute, guest);
    this.cache.set(absolute, content);
    return content;
  };

  /** Adds the files of an opened scenario to {@link used}. */
  markUsed(opened: OpenedScenario): void {
    const { files, scenario } = opened;
    const { sensor, encoder, protocols } = scenario.settings;
    // Word anchors are texts too, and the first model of a list supplies their words.
    const anchors = Object.values(protocols).flatMap((protocol) => {
      const { from, seed, anchors } = (protocol as { alignment?: FreeSettings }).alignment ?? {};
      return from === "words" ? [protocol.encoder ?? encoder, seed, anchors] : [];
    });
    for (const { network, settings } of neuralEncoders(scenario.settings)) {
      const masks = Object.entries(settings).filter(([name]) => name in maskSettings);
      const key = JSON.stringify([sensor, anchors, network, masks]);
      if (!this.withNetworks.has(key)) this.withNetworks.set(key, opened);
    }
    for (const file of files) {
      const key = file.path.findLast((key) => typeof key === "string")!;
      this.used.set(`${key} ${file.absolute}`, { ...file, written: file.absolute, key });
    }
  }

  /**
   * Encodes the texts of the scenarios opened so far, by setting them up, and returns their vectors.
   * @throws ScenarioError if an encoder is unusable
   */
  encodeTexts(): readonly StoredVectors[] {
    return [...new Set(this.withNetworks.values())].map(({ scenario, text }) => {
      try {
        if (text.usedVectors!.networks.size === 0) build(scenario, text);
      } catch (error) {
        // The check of the cells reports any other error, with its cell.
        if (error instanceof SetupError && error.path.includes("encoder"))
          throw new ScenarioError([
            setupProblem({ file: this.scenarioFile, set: [], seed: undefined }, scenario, error),
          ]);
      }
      return text.usedVectors!;
    });
  }

  /** The texts of the used files as they were read, by absolute path. */
  texts(): FileTexts {
    const read = [...this.cache].flatMap(([path, content]) =>
      "text" in content ? [[path, content.text] as const] : [],
    );
    return fileTexts(new Map(read), [...this.used.values()]);
  }

  /** The files read so far. In a resumed sweep, {@link used} lacks those of swept values. */
  list() {
    return [...this.cache].flatMap(([path, content]) =>
      "text" in content ? [{ ...content, path, kind: this.guests.get(this.relativeName(path)) }] : [],
    );
  }

  /** This value changes when a cell needs further files or vectors. */
  get revision(): string {
    return `${this.cache.size} ${this.guests.size} ${this.withNetworks.size}`;
  }

  /** Hashes of the files read so far. */
  get hashes(): InputHashes {
    const read = [...this.cache].flatMap(([path, content]) =>
      "sha256" in content ? [[this.relativeName(path), contentKey(content)]] : [],
    );
    return Object.fromEntries(read);
  }

  relativeName(absolute: string): string {
    return portableRelativePath(this.directory, absolute);
  }

  /** Compares the files with those of a store's plan; `moved` also if none were recorded. */
  compareWith(store: SweepStore): "same" | "moved" | "changed" {
    const stored = readFileList(store);
    if (stored === undefined) return "moved";
    if (Object.keys(stored.hashes).length > 0 && stored.directory !== "") return "moved";
    return this.findChanged(store).length === 0 ? "same" : "changed";
  }

  /** Names the files of a store's plan that have changed or are missing. */
  findChanged(store: SweepStore): readonly string[] {
    const guests = readFileList(store)?.guests;
    const changed = Object.entries(loadFileHashes(store) ?? {}).filter(([name, hash]) => {
      const content = this.read(resolve(this.directory, name), guests?.[name]);
      // A stored hash may cover the line ends.
      return "reason" in content || ![contentKey(content), content.sha256].includes(hash);
    });
    return changed.map(([name]) => name);
  }

  saveTo(store: SweepStore): void {
    const guests = this.guests.size > 0 && { guests: Object.fromEntries(this.guests) };
    store.note(FILES_KEY, JSON.stringify({ directory: "", hashes: this.hashes, ...guests } satisfies StoredFileList));
  }

  /**
   * Yields the cells after updating the file paths in their stored worlds and arms.
   * @param rewriteAll rewrite the settings even without input files
   */
  *updateStoredPaths(store: SweepStore, cells: Iterable<PlannedCell>, rewriteAll: boolean): Generator<PlannedCell> {
    const updateWorld = store.statement("UPDATE worlds SET settings = ? WHERE id = ?");
    const updateArm = store.statement("UPDATE arms SET world = ?, protocol = ?, kind = ?, entry = ? WHERE key = ?");
    for (const cell of cells) {
      if (rewriteAll || this.cache.size > 0) {
        const world = store.ensureWorld(cell.world);
        updateWorld.run(JSON.stringify(cell.world.settings), world);
        for (const { key, protocol, kind, entry } of cell.arms) {
          updateArm.run(world, protocol, kind, JSON.stringify(entry), key);
        }
      }
      yield cell;
    }
  }
}

/** What a store knows of the content of its input files. */
type InputVersions = Required<Pick<StoredFileList, "hashes" | "copies">>;

/** The list of a folder whose files were not copied. */
export const NO_COPIES: CopyList = { files: [], contents: {} };

/** Reads what {@link differingFiles} compares. */
export function loadInputVersions(store: SweepStore): InputVersions {
  return { hashes: loadFileHashes(store) ?? {}, copies: loadCopyList(store) ?? NO_COPIES };
}

/** Names the files whose content differs between two plans. Only the copies tell a module from its imports. */
export function differingFiles(a: InputVersions, b: InputVersions): readonly string[] {
  const differing = (hashes: InputHashes, other: InputHashes) =>
    Object.keys(hashes).filter((name) => (other[name] ?? hashes[name]) !== hashes[name]);
  const names = differing(a.hashes, b.hashes).flatMap((name) => {
    const sources = differing(sourceHashes(name, a.copies), sourceHashes(name, b.copies));
    return sources.length > 0 ? sources : describeInput(name);
  });
  return [...new Set(names)];
}

/** The hashes of a copied module and its imports, by their original names. Each module has its own folder of copies. */
function sourceHashes(name: string, { files, contents }: CopyList): InputHashes {
  const copy = files.find((file) => file.name === name)?.copy;
  if (copy === undefined || basename(copy) !== basename(name)) return {};
  const originalName = (path: string) => join(name, relative(copy, path)).split(sep).join("/");
  const sources = Object.entries(contents).filter(([path]) => path.split("/")[1] === copy.split("/")[1]);
  return Object.fromEntries(sources.map(([path, hash]) => [originalName(path), hash]));
}

/** Names what an input file's hash covers. */
export function describeInput(name: string): string {
  return isModulePath(name) ? `${name} or a file that it imports` : name;
}

/** Copies the record of input files to another store. */
export function copyFileHashes(into: SweepStore, from: SweepStore): void {
  const text = from.getMeta(FILES_KEY);
  if (text !== undefined) into.note(FILES_KEY, text);
}

/** The input files of a store's plan; `undefined` if they were not recorded. */
export function loadFileHashes(store: SweepStore): InputHashes | undefined {
  const stored = readFileList(store);
  if (stored === undefined || stored.directory === "") return stored?.hashes;
  const files = Object.entries(stored.hashes);
  return Object.fromEntries(files.map(([path, sha256]) => [portableRelativePath(stored.directory, path), sha256]));
}

/** `undefined` if no copies were made for the store's plan. */
export function loadCopyList(store: SweepStore): CopyList | undefined {
  return readFileList(store)?.copies;
}

/** Adds the copies to the record of input files, which the next plan replaces. */
export function saveCopyList(store: SweepStore, copies: CopyList): void {
  store.note(FILES_KEY, JSON.stringify({ ...readFileList(store), copies }));
}

function readFileList(store: SweepStore): StoredFileList | undefined {
  const text = store.getMeta(FILES_KEY);
  return text === undefined ? undefined : JSON.parse(text);
}

/** Uses "/" on every system. A file on another Windows drive keeps its absolute path. */
export function portableRelativePath(directory: string, absolute: string): string {
  return relative(directory, absolute).split(sep).join("/") || ".";
}
