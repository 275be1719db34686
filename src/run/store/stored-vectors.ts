/** The vectors that a result used. With them, its folder is repeated without the neural networks that computed them. */

import { UnusableEncoderError } from "../../../models/encoder/encoder-model.ts";
import type { EncodedText } from "../../../models/encoder/text-network.ts";
import type { StoredVectors } from "../site/file-texts.ts";
import { sha256Hex } from "./sha256.ts";

export type { StoredVectors };

/** A vector is written as little-endian 32-bit floats, in Base64. */
type Row = readonly [text: string, operations: number, weightCount: number, vector: string];

interface Content {
  /** Absent from the folders of 0.13.0, and from their repetitions. */
  readonly roundsWeights?: true;
  readonly commits: { readonly [name: string]: string };
  readonly networks: readonly {
    readonly network: object;
    readonly texts: readonly Row[];
    readonly words?: readonly string[] | undefined;
  }[];
}

const FORMAT = 1;

/** Returns a record without vectors. */
export function noVectors(): StoredVectors {
  return { commits: new Map(), networks: new Map(), words: new Map(), predatesRounding: false };
}

/** Adds a network's vectors to a record. */
export function addVectors(
  { networks }: StoredVectors,
  key: string,
  texts: Iterable<readonly [string, EncodedText]>,
): void {
  const known = networks.get(key) ?? new Map<string, EncodedText>();
  for (const [text, encoded] of texts) known.set(text, encoded);
  networks.set(key, known);
}

/** The file that holds all these records; `undefined` if they have no vectors. */
export function formatStoredVectors(records: readonly StoredVectors[]): string | undefined {
  const all = noVectors();
  for (const { networks } of records) for (const [key, texts] of networks) addVectors(all, key, texts);
  if (all.networks.size === 0) return undefined;
  const content: Content = {
    ...(!records.some(({ predatesRounding }) => predatesRounding) && { roundsWeights: true }),
    commits: Object.fromEntries(records.flatMap(({ commits }) => [...commits])),
    networks: Array.from(all.networks, ([key, texts]) => ({
      network: JSON.parse(key),
      texts: Array.from(texts, toRow),
      words: records.find(({ words }) => words.has(key))?.words.get(key),
    })),
  };
  return JSON.stringify({ format: FORMAT, sha256: sha256Hex(JSON.stringify(content)), ...content });
}

/**
 * Reads what {@link formatStoredVectors} wrote.
 * @throws EncoderError if the file is damaged
 */
export function parseStoredVectors(json: string, file: string): StoredVectors {
  try {
    const { format, sha256, ...content } = JSON.parse(json) as Content & { format: unknown; sha256: unknown };
    if (format !== FORMAT || sha256 !== sha256Hex(JSON.stringify(content))) throw new SyntaxError();
    const stored = {
      ...noVectors(),
      commits: new Map(Object.entries(content.commits)),
      predatesRounding: !content.roundsWeights,
    };
    for (const { network, texts, words } of content.networks) {
      const key = JSON.stringify(network);
      addVectors(stored, key, texts.map(fromRow));
      if (words !== undefined) stored.words.set(key, words);
    }
    return stored;
  } catch {
    const remedy = "Restore the file, or run the original scenario again.";
    throw new UnusableEncoderError(`The vectors in ${file} are damaged, or from a later version.`, [], remedy);
  }
}

function toRow([text, { vector, operations, weightCount }]: readonly [string, EncodedText]): Row {
  const bytes = Buffer.alloc(vector.byteLength);
  for (let at = 0; at < vector.length; at++) bytes.writeFloatLE(vector[at], 4 * at);
  return [text, operations, weightCount, bytes.toString("base64")];
}

function fromRow([text, operations, weightCount, base64]: Row): [string, EncodedText] {
  const bytes = Buffer.from(base64, "base64");
  const vector = new Float32Array(bytes.length / 4).map((_, at) => bytes.readFloatLE(4 * at));
  return [text, { vector, operations, weightCount }];
}

/** A local model is too large to copy, so its text as an input file is this reference. */
export interface ModelReference {
  /** The hash of all its files. */
  readonly modelSha256: string;
  /** Its place, relative to the directory in which the result was computed. */
  readonly original: string;
}

/** The text of a reference. */
export function formatModelReference({ modelSha256, original }: ModelReference): string {
  return JSON.stringify({ modelSha256, original });
}

/** Reads a reference; `undefined` for any other text. */
export function parseModelReference(text: string): ModelReference | undefined {
  if (!/^\{"modelSha256":"[0-9a-f]{64}","original":"/.test(text)) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
