/** What a sweep asks of its workers, and what they answer: plain data, so that it can cross. */
import type { Finished, MissingJob } from "../../experiment/sweep/store.ts";
import type { FileHashes } from "./named-files.ts";

/** Simulations in one world, by the code under whose hash they are kept, and with the files as they were planned. */
export type SweepJob = MissingJob & {
  readonly code: string;
  /** From where the world names its files. */
  readonly directory: string;
  readonly hashes: FileHashes;
};

/** What a worker says. */
export type SweepAnswer =
  /** Simulations have ended; more of the job may follow. */
  | { readonly kind: "finished"; readonly finished: readonly Finished[]; readonly about: WorldFacts | undefined }
  /** The worker is free. */
  | { readonly kind: "idle"; readonly memoryBytes: number };

/** What a reader must know of a world, whatever runs in it. */
export interface WorldFacts {
  readonly nodes: number;
  readonly durationS: number;
  readonly warmupS?: number | undefined;
  readonly sensorUnit: string | null;
  readonly warnings: readonly string[];
  readonly assumptions: readonly string[];
}
