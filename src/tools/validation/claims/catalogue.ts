/** All published claims, in page order. */
import type { Chapter } from "./claim.ts";
import { benchmark } from "./list/benchmark.ts";
import { frames } from "./list/frames.ts";
import { failures, mesh } from "./list/mesh.ts";
import { models } from "./list/models.ts";
import { proofOfResonance } from "./list/proof-of-resonance.ts";
import { silence } from "./list/silence.ts";
import { vectors } from "./list/vectors.ts";

export const chapters: readonly Chapter[] = [
  silence,
  benchmark,
  mesh,
  vectors,
  frames,
  models,
  proofOfResonance,
  failures,
];
