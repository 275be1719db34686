/** Jobs and answers of repeated runs: plain data for a thread. */
import type { RunComparison, Pair } from "../experiment/diff/compare.ts";
import type { Explained, Question } from "../experiment/explain/explain.ts";

/** Digests by protocol. */
export interface Digests {
  readonly [protocol: string]: string;
}

/** A run to repeat. */
export interface ReplayJob {
  readonly kind: "replay";
  /** A scenario file, a result folder or a checkpoint. */
  readonly run: string;
  /** Simulation time at which to stop; `undefined`: the end. */
  readonly untilUs: number | undefined;
  /** Whether to compare with the stored digests or, for a scenario file, with a second run. */
  readonly isVerified: boolean;
}

export interface ReplayResult {
  readonly untilUs: number;
  readonly digests: Digests;
  /** The reference digests, when verifying. */
  readonly expected: Digests | undefined;
  /** The version that stored the run; `undefined` for a scenario file. */
  readonly storedBy: string | undefined;
  /** Result-affecting changes since that version. */
  readonly changes: readonly string[];
  /** When verifying: problems with files in the folder that the replay does not need. */
  readonly damages: readonly string[];
}

/** Two runs to compare. */
export interface DiffJob {
  readonly kind: "diff";
  /** Scenario files, result folders or checkpoints. */
  readonly runs: Pair<string>;
  /** Overrides for each: "path=value". */
  readonly set: Pair<readonly string[]>;
  /** `undefined`: all protocols in common. */
  readonly protocol: string | undefined;
  readonly context: number;
  /** Simulation time at which the comparison starts; `undefined`: 0. */
  readonly fromUs?: number | undefined;
}

/** A protocol that no longer reproduces its stored digest. */
export interface DigestDrift {
  readonly run: string;
  readonly protocol: string;
  readonly stored: string;
  readonly found: string;
  /** The version that stored it. */
  readonly storedBy: string;
}

export interface DiffResult {
  readonly runs: Pair<string>;
  /** The versions that stored them; `null` for scenario files. */
  readonly storedBy: Pair<string | null>;
  /** Result-affecting changes since the older version. */
  readonly changes: readonly string[];
  readonly drifts: readonly DigestDrift[];
  /** Protocols present in only one run. */
  readonly only: Pair<readonly string[]>;
  readonly comparisons: readonly (RunComparison & { readonly protocol: string })[];
}

/** A run to explain. */
export interface ExplainJob {
  readonly kind: "explain";
  /** A scenario file, a result folder or a checkpoint. */
  readonly run: string;
  /** Overrides: "path=value". */
  readonly set: readonly string[];
  /** `undefined`: all protocols. */
  readonly protocol: string | undefined;
  readonly question: Question;
}

export interface ExplainedRun {
  readonly protocols: readonly Explained[];
  /** Node names by index. */
  readonly names: readonly string[];
  /** The version that stored the run; `null` for a scenario file. */
  readonly storedBy: string | null;
  /** Protocols that did not reproduce their stored digests. */
  readonly drifted: readonly string[];
}

export type RerunJob = ReplayJob | DiffJob | ExplainJob;
export type RerunAnswer<Job extends RerunJob> = Job extends ReplayJob
  ? ReplayResult
  : Job extends DiffJob
    ? DiffResult
    : ExplainedRun;

/** The protocols whose digests differ. */
export function differingProtocols(expected: Digests, found: Digests): readonly string[] {
  const protocols = new Set([...Object.keys(expected), ...Object.keys(found)]);
  return [...protocols].filter((protocol) => expected[protocol] !== found[protocol]);
}
