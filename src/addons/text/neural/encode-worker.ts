/** Worker thread that encodes texts while the calling thread blocks. */
import { type EncodedText, EncoderError } from "../../../../models/encoder/encoder-model.ts";
import type { Backend } from "../../../../models/encoder/text-encoder.ts";
import { serveBlockingCall } from "../../../platform/node/blocking-call.ts";
import { openEncoder } from "./open-encoder.ts";

export interface EncodeJob {
  /** Passed to {@link openEncoder}. */
  readonly encoder: string;
  readonly backend: Backend;
  readonly texts: readonly string[];
}

export type EncodeAnswer =
  | { readonly kind: "encoded"; readonly texts: readonly EncodedText[] }
  | { readonly kind: "refused"; readonly message: string; readonly path: readonly string[]; readonly hint: string };

await serveBlockingCall(answer);

async function answer({ encoder, backend, texts }: EncodeJob): Promise<EncodeAnswer> {
  try {
    const opened = await openEncoder(encoder, { backend });
    const vectors = await opened.vectorsOf(texts);
    return { kind: "encoded", texts: vectors.map((vector, at) => ({ vector, work: opened.workOf(texts[at]!) })) };
  } catch (error) {
    if (error instanceof EncoderError)
      return { kind: "refused", message: error.message, path: error.path, hint: error.hint };
    throw error;
  }
}
