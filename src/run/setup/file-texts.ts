/** Access to the input files that a scenario names. */

import type { EncodeTexts } from "../../../models/encoder/encoder-model.ts";

/** Returns the preloaded text of a file. */
export interface FileTexts {
  (path: string): string;
  /** Streams a log that is too long for one string; `undefined` for other files. */
  readonly long?: ((path: string) => Iterable<string> | undefined) | undefined;
  /** Text vectors from encoders that run outside the simulation. */
  readonly encoded?: EncodeTexts | undefined;
}
