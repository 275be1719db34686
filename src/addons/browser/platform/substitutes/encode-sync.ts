/** Browser stub for `src/addons/text/neural/encode-sync.ts`: pages run no neural networks. */
import { type EncodedText, UnusableEncoderError } from "../../../../../models/encoder/encoder-model.ts";

/** @throws EncoderError always */
export function encodeTextsSync(): readonly EncodedText[] {
  throw new UnusableEncoderError(
    "browsers do not run neural networks here",
    [],
    "Run this scenario in a terminal: npx resonance run FILE. Or use the encoder letter-grams.",
  );
}
