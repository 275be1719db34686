/** Internal messages between the page's worker pool and its workers, in addition to those of the `Engine` interface. */
import type { SweepAnswer } from "../../features/sweep/worker-messages.ts";
import type { EngineRequest, EngineResponse, RunSpec } from "../messages.ts";

/** The results of all jobs of one seed. */
export type SeedResults = readonly SweepAnswer[];

export type WorkerRequest =
  | EngineRequest
  /** Finishes the `advise` request with this id, using the results so far. */
  | { readonly id: number; readonly kind: "conclude" }
  /** Simulates the seed with index `place` for another worker's comparison. */
  | {
      readonly id: number;
      readonly kind: "world";
      readonly asked: RunSpec;
      readonly worlds: number;
      readonly place: number;
    }
  /** Informs the `judge` request with this id that a helper has started, finished or abandoned (`null`) a seed. */
  | { readonly id: number; readonly kind: "help"; readonly place: number; readonly told?: SeedResults | null };

export type WorkerResponse =
  | EngineResponse
  /** The comparing worker simulates this seed itself. */
  | { readonly id: number; readonly kind: "takes"; readonly place: number }
  | { readonly id: number; readonly kind: "world"; readonly told: SeedResults };
