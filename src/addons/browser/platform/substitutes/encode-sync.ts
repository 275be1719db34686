/** Browser stub for `src/addons/text/neural/encode-sync.ts`: pages run no neural networks. */

import { UnusableEncoderError } from "../../../../../models/encoder/encoder-model.ts";
import type * as original from "../../../text/neural/encode-sync.ts";

/** @throws EncoderError always */
export const encodeTextsSync: typeof original.encodeTextsSync = () => {
  throw new UnusableEncoderError(
    "browsers do not run neural networks here",
    [],
    "Run this scenario in a terminal: npx resonance run FILE. Or use the encoder letter-grams.",
  );
};
