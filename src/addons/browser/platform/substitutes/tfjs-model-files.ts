/** Browser stub for `src/addons/text/neural/tfjs-model-files.ts`: pages run no neural networks. */

/** Treats a network like any other file. */
export function hashTfjsModel(): undefined {
  return undefined;
}
