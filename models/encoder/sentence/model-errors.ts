/** The two reasons for which a sentence model cannot be run. */
import { EncoderError } from "../encoder-model.ts";

/** The error for a sound model that needs something that we do not compute. */
export function unsupportedModel(
  cause: string,
  remedy = "Use a BERT or MPNet model of sentence-transformers, or compute the vectors in Python and use kind: table.",
): EncoderError {
  return new EncoderError(`The model is not supported: ${cause}.`, [], remedy);
}

/** The error for a file that is missing, or that no sound model has. */
export function damagedModel(cause: string): EncoderError {
  const remedy = "Download the model again, or write its folder with SentenceTransformer.save in Python.";
  return new EncoderError(`The model cannot be read: ${cause}.`, [], remedy);
}
