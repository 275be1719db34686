/** Reads the files that settings name, through the reader that the platform supplies. */

import { statSync } from "node:fs";
import { BoundedCache } from "../../models/base/bounded-cache.ts";
import { type Diagnostic, distinctDiagnostics } from "../../models/base/diagnostics/diagnostic.ts";
import { pathKeys, SettingError } from "../../models/base/setting-error.ts";
import { encodingWarnings } from "../../models/data/table/invalid-bytes.ts";
import { baseName } from "../../models/data/table/name-text.ts";
import type { LogText } from "../../models/data/table/sample.ts";
import { isModulePath } from "../../sim/protocol/custom/custom-kind.ts";
import { importers } from "../addons/assembled.ts";
import { SetupError } from "../run/base/setup-error.ts";
import type { FileTexts } from "../run/site/file-texts.ts";
import { collectFiles, type FileKind, type FileReference } from "../scenario/file-references.ts";
import type { Settings } from "../scenario/resolved.ts";
import type { InvalidSetting, SettingPath } from "../scenario/value-error.ts";

/** A referenced file that has been read. */
export interface OpenedFile extends FileReference {
  /** Hexadecimal hash of its bytes. */
  readonly sha256: string;
  /** Its hash with LF line ends, if it may have others. Sweeps key their results by it. */
  readonly lfSha256?: string;
  /** It is a set of recordings, or listed as part of one, and so has no text of its own. */
  readonly isSet?: true;
}

/** Why a file cannot be read. */
export interface ReadFailure {
  readonly reason: string;
  readonly expected?: string;
  readonly hint?: string;
}

/** Returns a file's text and hash, or a failure. */
export type ReadFile = (
  absolute: string,
  kind?: FileKind,
) => ({ readonly text: string | LogText } & Pick<OpenedFile, "sha256" | "lfSha256" | "isSet">) | ReadFailure;

/** More than the files of all but the largest sets of recordings. Our choice. */
const MAX_REMEMBERED_FILES = 64;

/** A reader that reads each file once, for a command that loads its scenario several times. */
export function rememberFiles(read: ReadFile): ReadFile {
  const contents = new BoundedCache<ReturnType<ReadFile>>(MAX_REMEMBERED_FILES);
  return (absolute, kind) => contents.get(`${kind} ${absolute}`, () => read(absolute, kind));
}

/** The files of some settings. The other members are complete only without errors. */
export interface OpenedInputs {
  /** One for each file that cannot be read. */
  readonly errors: readonly InvalidSetting[];
  readonly files: readonly OpenedFile[];
  /** By the written names. The exports of a mesh are plain tables here. */
  readonly texts: ReadonlyMap<string, string | LogText>;
  /** The same, as models ask for them. */
  readonly text: FileTexts;
  /** One for each file of data that is not UTF-8. */
  readonly encodingWarnings: readonly Diagnostic[];
}

/** The settings that name a site's files. */
type FileSettings = Pick<Settings, "nodes" | "channel"> & { readonly topology?: { readonly kind: string } | undefined };

/**
 * @param directory the scenario's
 * @throws SettingError if a known program's export of a mesh is unusable
 */
export function readInputFiles(settings: FileSettings, directory: string, read: ReadFile): OpenedInputs {
  const errors: InvalidSetting[] = [];
  const files: OpenedFile[] = [];
  const texts = new Map<string, string | LogText>();
  for (const reference of collectFiles(settings as Settings, directory)) {
    const { path, absolute, isRecordings } = reference;
    if (reference.isForTraining) continue;
    const content = checkSize(reference) ?? read(absolute, isRecordings ? "recordings" : reference.guest);
    if ("reason" in content) {
      const { reason, expected = reference.expected ?? "a readable file", hint = reference.remedy } = content;
      errors.push({ path, about: "value", found: `${absolute} (${reason})`, expected, ...(hint && { hint }) });
      continue;
    }
    texts.set(reference.written, content.text);
    const isSet = content.isSet || (isRecordings && typeof path.at(-1) === "number" && importers?.sets);
    const { sha256, lfSha256 } = content;
    files.push({ ...reference, sha256, ...(lfSha256 && { lfSha256 }), ...(isSet && { isSet: true }) });
  }
  const warnings = encodingWarningsOf(files, texts);
  if (errors.length === 0)
    for (const [path, table] of convertMeshes(settings as Settings, texts)) texts.set(path, table);
  return { errors, files, texts, text: fileTexts(texts, files), encodingWarnings: warnings };
}

/** The error of an input file as one of the scenario. One without a whole path comes from the sensor's log. */
export function toInvalidSetting(error: SettingError<string | SettingPath>): InvalidSetting {
  const { found, expected, hint, cause } = error;
  const path = error instanceof SetupError ? error.path : ["sensor", ...pathKeys(error.path)];
  return { path, about: "value", found, expected, cause, ...(hint && { hint }) };
}

/** Refuses a file beyond its setting's limit without reading it. */
function checkSize({ absolute, limit }: FileReference): ReadFailure | undefined {
  if (limit === undefined) return undefined;
  const bytes = sizeOf(absolute);
  if (bytes <= limit.bytes) return undefined;
  return {
    reason: `it has ${Math.ceil(bytes / 1e6)} MB`,
    expected: `a file of at most ${limit.bytes / 1e6} MB`,
    hint: limit.remedy,
  };
}

/** 0 for a file that cannot be examined, since its reader names the cause. */
function sizeOf(file: string): number {
  try {
    return statSync(file).size;
  } catch {
    return 0;
  }
}

/** By hash and name: a sweep opens its files for every job. */
const encodingWarningCache = new BoundedCache<readonly Diagnostic[]>(256);

function encodingWarningsOf(files: readonly OpenedFile[], texts: OpenedInputs["texts"]): Diagnostic[] {
  const dataFiles = files.filter(({ guest, absolute }) => guest === undefined && !isModulePath(absolute));
  const warnings = dataFiles.flatMap(({ written, sha256 }) =>
    encodingWarningCache.get(`${sha256} ${written}`, () => encodingWarnings(texts.get(written)!, baseName(written))),
  );
  return distinctDiagnostics(warnings);
}

/** Returns plain tables, by path, for the mesh exports that a scenario names. */
function convertMeshes(
  { nodes, topology, channel }: Settings,
  texts: OpenedInputs["texts"],
): ReadonlyMap<string, string> {
  const [links = channel?.links?.file, positions] = [topology, nodes.placement].map((source) =>
    source?.kind === "file" ? source.path : undefined,
  );
  const textOf = (path: string): string | undefined => {
    const content = texts.get(path);
    return typeof content === "string" ? content : undefined;
  };
  return importers?.convertMeshes({ links, positions }, textOf) ?? new Map();
}

/** Gives models access to the texts of opened files, by their written names. */
export function fileTexts(texts: ReadonlyMap<string, string | LogText>, files: readonly OpenedFile[]): FileTexts {
  const text = (path: string): string => {
    const content = texts.get(path);
    if (content === undefined) throw new Error(`The model requests ${path}, which no setting refers to.`);
    if (typeof content === "string") return content;
    throw new SettingError({
      path: "file",
      found: `${path}, which is very long`,
      expected: "a log, or a shorter file",
    });
  };
  const set = files.filter(({ isSet }) => isSet);
  const readSignal = (settings: object) =>
    importers!.sets!.read(
      set.map(({ absolute }) => absolute),
      settings,
    );
  const long = (path: string) => {
    const entry = set.find(({ written }) => written === path);
    if (entry !== undefined) return Object.assign([text(path)], { sha256: entry.sha256, readSignal });
    const content = texts.get(path);
    if (typeof content !== "object") return undefined;
    const sha256 = files.find(({ written }) => written === path)?.sha256;
    return { [Symbol.iterator]: () => content.pieces()[Symbol.iterator](), sha256 };
  };
  return Object.assign(text, { long });
}
