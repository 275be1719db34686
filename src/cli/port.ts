/** Jobs and replies exchanged between commands and their worker threads. */
import type { RunResult } from "../experiment/result.ts";
import type { FolderFiles } from "../experiment/store/layout.ts";
import type { ProtocolProfile } from "../experiment/trace/profile.ts";
import type { Request } from "../library/command.ts";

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
