/** Registry of Resonance protocols by scenario name. A new one needs a file and a line here. */

import { inference } from "../../../src/addons/language-models/protocol/inference/inference.ts";
import { latentStream } from "../../../src/addons/language-models/protocol/latent/latent-stream.ts";
import { asking } from "../../../src/addons/text/protocol/asking/question-protocol.ts";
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
