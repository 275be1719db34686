/** Registry of Resonance protocols by scenario name. A new one needs a file and a line here. */

import { por } from "./phase-locking/por-protocol.ts";
import { resonance, resonanceAligned, resonanceFull, resonancePor } from "./resonance.ts";

export const resonanceProtocols = {
  resonance,
  por,
  "resonance-por": resonancePor,
  "resonance-aligned": resonanceAligned,
  "resonance-full": resonanceFull,
} as const;
