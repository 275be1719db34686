/** Packs a sweep's input files for its workers. They keep their bytes and their layout, so that neither settings nor hashes change. */
import { existsSync, statSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { deflateSync } from "node:zlib";
import { isModulePath } from "../../../sim/protocol/custom/custom-kind.ts";
import { displayPath } from "../../platform/node/display-path.ts";
import { readInputFile } from "../../platform/node/scenario-file.ts";
import { type InputFiles, portableRelativePath } from "../../platform/node/sweep-inputs.ts";
import { fileBytesAt } from "../../platform/node/text-file.ts";
import { codeOf } from "../../platform/node/user-modules/load-module.ts";
import { InputError } from "../../run/input-error.ts";
import { VECTORS_FILE } from "../../run/store/result-folder.ts";
import { sha256Hex } from "../../run/store/sha256.ts";
import { formatStoredVectors, parseModelReference } from "../../run/store/stored-vectors.ts";
import type { FileKind } from "../../scenario/file-references.ts";
import { contentKey } from "../../study/store/cache-keys.ts";
import { importers } from "../assembled.ts";

/** An input as a setting names it, relative to the scenario's folder. It may consist of several files. */
interface NamedInput {
  readonly name: string;
  readonly kind: FileKind | undefined;
  readonly hash: string;
}

/** Paths start at the folder that all files have in common. */
export interface Manifest {
  /** The scenario's folder. */
  readonly directory: string;
  readonly inputs: readonly NamedInput[];
  /** `label` is the file's name in the messages of a local sweep. */
  readonly files: readonly { readonly path: string; readonly label: string; readonly chunks: readonly string[] }[];
}

export interface PackedInputs {
  /** The hash of the chunk that holds the manifest. */
  readonly manifest: string;
  /** The compressed chunks, by the hash of their content. */
  readonly chunks: ReadonlyMap<string, Buffer>;
}

/** A larger value would block the server while it is copied. Our choice. */
const CHUNK_BYTES = 4 * 2 ** 20;

/** Names the first input that is unreadable in a folder, or has another hash there. */
export function findDifferingInput(directory: string, inputs: readonly NamedInput[]): string | undefined {
  return inputs.find(({ name, kind, hash }) => {
    const content = readInputFile(resolve(directory, name), kind);
    return "reason" in content || contentKey(content) !== hash;
  })?.name;
}

/**
 * Packs the files that a plan has read. It never reads those that only training needs.
 * @throws {InputError} if one has changed since
 */
export function packInputs(source: InputFiles): PackedInputs {
  const vectors = formatStoredVectors(source.encodeTexts());
  const vectorsPath = join(source.directory, VECTORS_FILE);
  const listed = source.list().filter(({ path }) => path !== vectorsPath);
  const inputs = listed.map((file) => ({
    name: source.relativeName(file.path),
    kind: file.kind,
    hash: contentKey(file),
  }));
  const changed = findDifferingInput(source.directory, inputs);
  if (changed !== undefined) throw new InputError(`${changed} has changed since the sweep began: restart the sweep.`);

  const contents = new Map(listed.flatMap(filesOf));
  if (vectors !== undefined) contents.set(vectorsPath, Buffer.from(vectors));
  let root = source.directory;
  while ([...contents.keys()].some((path) => portableRelativePath(root, path).startsWith("../"))) root = dirname(root);

  const chunks = new Map<string, Buffer>();
  const addChunk = (bytes: Buffer): string => {
    const hash = sha256Hex(bytes);
    chunks.set(hash, deflateSync(bytes, { level: 1 }));
    return hash;
  };
  const files = Array.from(contents, ([path, bytes]) => ({
    path: portableRelativePath(root, path),
    label: displayPath(path),
    chunks: Array.from(splitFile(path, bytes), addChunk),
  }));
  const manifest: Manifest = { directory: portableRelativePath(root, source.directory), inputs, files };
  return { manifest: addChunk(Buffer.from(JSON.stringify(manifest))), chunks };
}

/** The files of an input. Those without bytes are read from the disk. */
function filesOf({ path, kind, text, isSet }: ReturnType<InputFiles["list"]>[number]): [string, Buffer | undefined][] {
  if (isSet) return importers!.sets!.list(path).map((file) => [file, undefined]);
  // A program travels as its bundle, and a neural network as a reference to its vectors.
  if (typeof text === "string" && (kind === "program" || parseModelReference(text))) return [[path, Buffer.from(text)]];
  if (isModulePath(path)) {
    // These are real paths, which a symbolic link may have moved away from the written one.
    const files = [...codeOf(path).files];
    const [[entry]] = files;
    return files.map(([file, bytes]) => [resolve(path, relative(entry, file)), bytes]);
  }
  // "#" selects a part of an archive.
  let file: string = path;
  while (!existsSync(file) && file.includes("#")) file = file.slice(0, file.lastIndexOf("#"));
  return [[file, undefined]];
}

function* splitFile(path: string, bytes: Buffer | undefined): Generator<Buffer> {
  const size = bytes?.length ?? statSync(path).size;
  for (let at = 0; at < size; at += CHUNK_BYTES)
    yield bytes?.subarray(at, at + CHUNK_BYTES) ?? fileBytesAt(path, at, Math.min(at + CHUNK_BYTES, size));
}
