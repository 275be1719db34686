/** The model kinds of this add-on. */
import { inference } from "./protocol/inference/inference.ts";
import { latentStream } from "./protocol/latent/latent-stream.ts";

export const kinds = { resonanceProtocols: { "latent-stream": latentStream, inference } } as const;
