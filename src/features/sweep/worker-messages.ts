/** Messages between a sweep and its worker threads. */
import type { MissingJob, SimulationOutcome } from "../../study/store/sweep-store.ts";
import type { FileHashes } from "./input-files.ts";

/** Simulations that share one world, with the expected hashes of code and input files. */
export type SweepJob = MissingJob & {
  readonly code: string;
  /** Base of the world's relative file names. */
  readonly directory: string;
  readonly hashes: FileHashes;
};

/** A message from a worker. */
export type SweepAnswer =
  /** Some results; more of the job may follow. */
  | {
      readonly kind: "finished";
      readonly finished: readonly SimulationOutcome[];
      readonly about: RunMetadata | undefined;
    }
  /** The job is done. */
  | { readonly kind: "idle"; readonly memoryBytes: number };

/** Properties of a run that do not depend on the protocol. */
export interface RunMetadata {
  readonly nodes: number;
  readonly durationS: number;
  readonly warmupS?: number | undefined;
  readonly sensorUnit: string | null;
  readonly warnings: readonly string[];
  readonly assumptions: readonly string[];
}
