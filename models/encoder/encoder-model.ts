/** The interface of an encoder model: its context, and the error for a wrong setting. */

import type { Key } from "../../sim/base/chance.ts";
import { ModelError } from "../../sim/base/setting-error.ts";
import type { Symbols } from "../../sim/base/symbols.ts";
import type { TextTable } from "../../sim/base/texts.ts";
import type { Work } from "../../sim/host.ts";
import type { Backend } from "./text/backend.ts";

/** What an encoder may use while it is built. */
export interface EncoderContext extends Symbols {
  /** The network-wide key: every node of a network derives the same codebook from it. */
  readonly key: Key;
  /** Smallest and largest value of the first tenth of all samples, or `undefined` where not known in advance. */
  readonly earlyRange: readonly [number, number] | undefined;
  /** For encoders that wait for files and networks, as a run cannot. */
  readonly encoded?: EncodeTexts | undefined;
}

/** A text's vector, and what encoding it costs a node. */
export interface EncodedText {
  readonly vector: Float32Array;
  readonly work: Work;
}

/**
 * Gives each text its vector.
 * @param encoder its name, or the path of a network as the scenario writes it
 * @param backend default: `wasm`
 * @throws EncoderError where there is no such encoder, or it cannot be used
 */
export type EncodeTexts = (encoder: string, texts: readonly string[], backend?: Backend) => readonly EncodedText[];

/** The texts that the scenario's sensor gives. @throws EncoderError where it gives readings */
export function requireTexts({ texts }: EncoderContext): TextTable {
  if (texts !== undefined) return texts;
  throw new EncoderError(
    "This encoder takes texts, and the sensor gives readings.",
    ["kind"],
    "Use level-hdc, or a sensor of kind text.",
  );
}

/** @throws EncoderError where the scenario's sensor gives texts, or several quantities at once */
export function requireReadings({ texts, quantities }: EncoderContext): void {
  if (texts === undefined && quantities === undefined) return;
  const [given, cure] =
    texts === undefined ? ["several quantities", "level-bundle"] : ["texts", "letter-grams, use-lite or network"];
  throw new EncoderError(
    `This encoder takes single readings, and the sensor gives ${given}.`,
    ["kind"],
    `Use ${cure}.`,
  );
}

/** A setting that cannot be satisfied (found while building). `path` is relative to the encoder's settings. */
export class EncoderError extends ModelError {
  override readonly name = "EncoderError";
}

/** An encoder that is not there, or broken. */
export class UnusableEncoderError extends EncoderError {
  readonly found: string;
  readonly expected = "one that can";
  constructor(message: string, path: readonly string[], hint: string) {
    super(message, path, hint);
    this.found = `an encoder that cannot be used (${message.replace(/\.$/u, "")})`;
  }
}
