/** Browser stub for `src/platform/node/encoder/tfjs-model-files.ts`: pages run no neural networks. */

/** Treats a network like any other file. */
export function hashTfjsModel(): undefined {
  return undefined;
}
