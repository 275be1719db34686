/** Browser stub for `src/addons/text/neural/model-hash.ts`: pages run no neural networks. */
import type * as original from "../../../text/neural/model-hash.ts";

/** Treats a network like any other file. */
export const hashModel: typeof original.hashModel = () => undefined;
