/** Jobs and replies exchanged between commands and their worker threads. */

import type { Pair, RunComparison } from "../features/diff/compare-runs.ts";
import type { Explained, Question } from "../features/explain/explain-run.ts";
import type { Request } from "../platform/node/command.ts";
import type { RunResult } from "../run/result.ts";
import type { FolderFiles } from "../run/store/result-folder.ts";
import type { ProtocolProfile } from "../run/trace/instruments.ts";

/** Tracing, invariant checks and profiling of a run. */
export interface DiagnosticOptions {
  /** Row limit of each protocol's trace; `undefined`: no trace. */
  readonly traceRows: number | undefined;
  /** Simulation time at which tracing starts. Default: 0. */
  readonly traceFromUs?: number | undefined;
  /** Whether to check invariants. Default: false. */
  readonly isChecked?: boolean;
  readonly isProfiled: boolean;
}

/** A scenario to run, with output options. */
export interface RunJob {
  readonly kind: "run";
  readonly request: Request;
  /** Whether the request's file is a checkpoint rather than a scenario. */
  readonly isResumed: boolean;
  /** When resuming: start from time 0 instead of the checkpoint's state. */
  readonly isFresh: boolean;
  /** Simulation time at which to save a checkpoint, if any. */
  readonly saveAtUs: number | undefined;
  /** The result folder, if any. */
  readonly keptIn: string | undefined;
  /** Whether to embed the scenario's input files in the page. */
  readonly withLog?: boolean;
  /** Whether to repeat the run with common faults injected. */
  readonly withFaults?: boolean;
  readonly looks: DiagnosticOptions;
}

/** Stored results whose page is to be rendered again. */
export interface PageJob {
  readonly kind: "page";
  readonly folder: string;
  /** Whether to write every chart as PNG too. */
  readonly withPng: boolean;
  /** Whether to embed the scenario's input files in the page. */
  readonly withLog: boolean;
}

export interface RunOutcome {
  readonly result: RunResult;
  /** Scenario sections that a single run ignores. */
  readonly ignored: readonly string[];
  /** Notes on settings taken from a checkpoint. */
  readonly notes: readonly string[];
  /** One per protocol, if requested. */
  readonly profiles: readonly ProtocolProfile[];
  /** Notes on truncated traces. */
  readonly traceNotes: readonly string[];
  /** Only with a result folder. */
  readonly kept: RunFolderFiles | undefined;
}

/** The files of a run's folder, or the error that prevented them. */
export type RunFolderFiles = { readonly files: FolderFiles } | { readonly fault: string };

/** Progress of a job: building the network (with its size, if known), simulating, or rendering, which takes about a second. */
export type JobStage =
  | { readonly name: "building"; readonly nodes: number | undefined }
  | { readonly name: "simulating"; readonly done: number; readonly protocol?: ProtocolProgress }
  | { readonly name: "drawing" };

/** The protocol being simulated. */
export interface ProtocolProgress {
  readonly name: string;
  /** Fraction of its own run, 0 … 1. */
  readonly done: number;
  readonly isLast: boolean;
}

/** A message from a worker; `Answer` is the job's result type. */
export type WorkerMessage<Answer> =
  | { readonly kind: "progress"; readonly stage: JobStage }
  | { readonly kind: "rejected"; readonly sentences: readonly string[] }
  /** A repeated run gave a different result. */
  | { readonly kind: "drifted"; readonly sentences: readonly string[] }
  | { readonly kind: "done"; readonly answer: Answer };

/** Sends a message from a worker. */
export type PostMessage<Answer> = (report: WorkerMessage<Answer>) => void;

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
