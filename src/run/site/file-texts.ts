/** Access to the input files that a scenario names. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import type { EncodedText, EncodeTexts, ListWords } from "../../../models/encoder/text-network.ts";

/** A file in chunks, with a hash that identifies its content. */
export type LongText = Iterable<string> & { readonly sha256?: string | undefined };

/** Returns the preloaded text of a file. */
export interface FileTexts {
  (path: string): string;
  /** Streams a log that is too long for one string; `undefined` for other files. */
  readonly long?: ((path: string) => LongText | undefined) | undefined;
  /** One for each file that is not UTF-8. */
  readonly encodingWarnings?: readonly Diagnostic[] | undefined;
  /** Text vectors from encoders that run outside the simulation. */
  readonly encoded?: EncodeTexts | undefined;
  readonly words?: ListWords | undefined;
  /** What `encoded` and `words` have supplied so far. */
  readonly usedVectors?: StoredVectors;
}

/** The vectors of texts, in the form in which a result folder keeps them. */
export interface StoredVectors {
  /** The commit that each `model@revision` named. */
  readonly commits: Map<string, string>;
  /** The vectors by `networkKey`, and then by text. */
  readonly networks: Map<string, Map<string, EncodedText>>;
  /** The words from which anchors were drawn, by `networkKey`. */
  readonly words: Map<string, readonly string[]>;
  /** Whether a float model's vectors also stand for `weights: ternary`, as in folders that predate its rounding. */
  predatesRounding: boolean;
}
