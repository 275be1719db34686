/**
 * Reads a model's shape and bits per weight from a GGUF header (llama.cpp, Ollama).
 * Source: ggml-org/ggml, docs/gguf.md, version 3 (which differs from 2 only in byte order).
 */

import { sumBy } from "../../../../models/base/sums.ts";
import { BITS_PER_BYTE } from "../../../../models/base/units.ts";
import { type FileBytes, ModelFileError, type ModelInfo, modelFields } from "./model-config.ts";

const VERSIONS = [2, 3];
const STRING = 8;
const ARRAY = 9;
/** Size in bytes by value type; strings and arrays are length-prefixed. */
const SIZES = [1, 1, 2, 2, 4, 4, 4, 1, 0, 0, 8, 8, 8];
/** Our choices: several times the largest published models. */
const LIMITS = { pairs: 10_000, tensors: 200_000, elements: 10_000_000, keyBytes: 65_535, dimensions: 4, depth: 16 };

/**
 * Parses the header of a GGUF file.
 * @throws {ModelFileError}
 */
export function readGguf(file: FileBytes): ModelInfo {
  const reader = new Reader(file);
  const version = reader.uint32(4);
  if (!VERSIONS.includes(version))
    throw new ModelFileError(`it is GGUF version ${version}; only 2 and 3 are supported`);
  const tensors = reader.count("tensors", LIMITS.tensors);
  const pairs = reader.count("settings", LIMITS.pairs);
  const settings = new Map<string, unknown>();
  for (let pair = 0; pair < pairs; pair++) {
    const key = reader.text(LIMITS.keyBytes);
    settings.set(key, reader.value(reader.uint32()));
  }
  return { ...readShape(settings), weightBits: weightBits(reader, tensors) };
}

function readShape(settings: ReadonlyMap<string, unknown>): ModelInfo {
  const kind = String(settings.get("general.architecture"));
  const fields = modelFields("its header", (key) => settings.get(`${kind}.${key}`));
  const width = fields.required("embedding_length");
  const heads = fields.required("attention.head_count");
  const keyHeads = fields.optional("attention.head_count_kv") ?? heads;
  const headWidth = fields.optional("attention.key_length") ?? Math.floor(width / heads);
  const all = fields.optional("expert_count");
  const active = fields.optional("expert_used_count");
  const tokens = settings.get("tokenizer.ggml.tokens") as { readonly skippedElements?: number } | undefined;
  return {
    shape: {
      ...{ width, keyHeads, keyWidth: keyHeads * headWidth, queryWidth: heads * headWidth },
      layers: fields.required("block_count"),
      hidden: (all && fields.optional("expert_feed_forward_length")) ?? fields.required("feed_forward_length"),
      vocabulary: tokens?.skippedElements ?? fields.required("vocab_size"),
      ...(all !== undefined && active !== undefined && { experts: { all, active } }),
    },
  };
}

/** Mean bits per weight, from the tensor offsets. The last tensor's size is unknown and excluded. */
function weightBits(reader: Reader, tensors: number): number | undefined {
  const offsets: { readonly at: number; readonly weights: number }[] = [];
  for (let tensor = 0; tensor < tensors; tensor++) {
    reader.text(LIMITS.keyBytes);
    const dimensions = reader.uint32();
    if (dimensions > LIMITS.dimensions) throw new ModelFileError(`one of its tensors has ${dimensions} dimensions`);
    let weights = 1;
    for (let dimension = 0; dimension < dimensions; dimension++) weights *= reader.uint64();
    reader.uint32(); // tensor type
    offsets.push({ at: reader.uint64(), weights });
  }
  const last = offsets.reduce((best, next) => (next.at > best.at ? next : best), { at: 0, weights: 0 });
  const before = sumBy(offsets, ({ weights }) => weights) - last.weights;
  return before > 0 && last.at > 0 ? (BITS_PER_BYTE * last.at) / before : undefined;
}

/** Sequential reader of GGUF values. */
class Reader {
  private readonly file: FileBytes;
  private offset = 0;

  constructor(file: FileBytes) {
    this.file = file;
  }

  private take(length: number): Buffer {
    const bytes = this.file.at(this.offset, length);
    this.offset += length;
    return bytes;
  }

  /** @param skip bytes to skip first */
  uint32(skip = 0): number {
    this.offset += skip;
    return this.take(4).readUInt32LE();
  }

  /** No valid model has a value beyond the safe integer range. */
  uint64(): number {
    const value = Number(this.take(8).readBigUInt64LE());
    if (Number.isSafeInteger(value)) return value;
    throw new ModelFileError(`its header contains the value ${value.toExponential(1)}: it is corrupt or big-endian`);
  }

  count(what: string, max: number): number {
    const count = this.uint64();
    if (count <= max) return count;
    throw new ModelFileError(`its header declares ${count} ${what}: it is corrupt or big-endian`);
  }

  text(max: number): string {
    return this.take(this.count("characters in a name", max)).toString("utf8");
  }

  /** @returns a number, string, boolean or numeric array; for other arrays only their length */
  value(type: number): unknown {
    if (type === STRING) return this.take(this.count("bytes in a text", LIMITS.elements)).toString("utf8");
    if (type === ARRAY) return this.array();
    return decodeScalar(this.take(sizeOf(type)), type);
  }

  private array(depth = 1): unknown {
    if (depth > LIMITS.depth) throw new ModelFileError(`its header has lists nested more than ${LIMITS.depth} deep`);
    const type = this.uint32();
    const length = this.count("elements in a list", LIMITS.elements);
    if (type !== STRING && type !== ARRAY && length <= LIMITS.pairs)
      return Array.from({ length }, () => this.value(type));
    if (type !== STRING && type !== ARRAY) this.offset += length * sizeOf(type);
    else for (let item = 0; item < length; item++) type === STRING ? this.skipText() : this.array(depth + 1);
    return { skippedElements: length };
  }

  private skipText(): void {
    const length = this.count("bytes in a text", LIMITS.elements);
    this.offset += length;
  }
}

function sizeOf(type: number): number {
  const size = SIZES[type];
  if (size === undefined) throw new ModelFileError(`its header has a value of unknown type ${type}`);
  return size;
}

function decodeScalar(bytes: Buffer, type: number): number | boolean {
  if (type === 6) return bytes.readFloatLE();
  if (type === 12) return bytes.readDoubleLE();
  if (type === 7) return bytes[0] !== 0;
  if (type === 10) return Number(bytes.readBigUInt64LE());
  if (type === 11) return Number(bytes.readBigInt64LE());
  const isSigned = type % 2 === 1;
  return isSigned ? bytes.readIntLE(0, bytes.length) : bytes.readUIntLE(0, bytes.length);
}
