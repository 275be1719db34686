/**
 * All published cluster measurements. Machine speeds come from single-machine runs of the same program; one named beside a row also uses
 * the same model.
 */

import type { PublishedRun } from "./published-run.ts";
import { distributedLlama } from "./runs/distributed-llama.ts";
import { exo } from "./runs/exo.ts";
import { llamaCpp } from "./runs/llama-cpp.ts";
import { otherRuns } from "./runs/petals-vllm.ts";

export const publishedRuns: readonly PublishedRun[] = [...distributedLlama, ...llamaCpp, ...exo, ...otherRuns];
