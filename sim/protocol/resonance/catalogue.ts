/** Registry of Resonance protocols by scenario name. A new one needs a file and a line here. */
import { asking } from "./asking/question-protocol.ts";
import { inference } from "./inference/inference.ts";
import { latentStream } from "./latent/latent-stream.ts";
import { por } from "./por/por-protocol.ts";
import { resonance, resonanceAligned, resonancePor } from "./resonance.ts";

export const resonanceProtocols = {
  resonance,
  por,
  "resonance-por": resonancePor,
  "latent-stream": latentStream,
  "resonance-aligned": resonanceAligned,
  asking,
  inference,
} as const;
