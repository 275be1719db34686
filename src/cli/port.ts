/** Jobs and answers between commands and threads, as plain data. */
import type { RunResult } from "../experiment/result.ts";
import type { FolderFiles } from "../experiment/store/layout.ts";
import type { ProtocolProfile } from "../experiment/trace/profile.ts";
import type { Request } from "../library/command.ts";

/** What a run is looked at with. */
export interface Looks {
  /** Rows that each protocol's trace keeps at most; `undefined`: there is no trace. */
  readonly traceRows: number | undefined;
  /** µs of the run from which on it keeps any; left out: from the begin on. */
  readonly traceFromUs?: number | undefined;
  /** Whether protocols are watched for what must hold in every run; left out: no. */
  readonly isChecked?: boolean;
  readonly isProfiled: boolean;
}

/** A scenario to be run, and whether more than the result is wanted. */
export interface RunJob {
  readonly kind: "run";
  readonly request: Request;
  /** Whether the request's file is a checkpoint from which the run goes on, rather than a scenario. */
  readonly isResumed: boolean;
  /** Of a run from a checkpoint: whether it begins afresh, rather than by what the checkpoint says of the time before. */
  readonly isFresh: boolean;
  /** Where to leave a checkpoint, µs of the run; `undefined`: nowhere. */
  readonly saveAtUs: number | undefined;
  /** The folder in which the run is to be kept; `undefined`: nowhere. */
  readonly keptIn: string | undefined;
  /** Whether the files that the scenario names travel with the page. */
  readonly withLog?: boolean;
  /** Whether the same is also run with common faults: what happens if something breaks? */
  readonly withFaults?: boolean;
  readonly looks: Looks;
}

/** Stored results, of which the page is to be drawn again. */
export interface PageJob {
  readonly kind: "page";
  readonly folder: string;
  /** Whether every chart is wanted as PNG as well. */
  readonly withPng: boolean;
  /** Whether the files that the scenario names travel with the page. */
  readonly withLog: boolean;
}

/** What a run gives. */
export interface Outcome {
  readonly result: RunResult;
  /** Parts of the scenario that a single run leaves aside. */
  readonly ignored: readonly string[];
  /** Sentences about settings that come from a checkpoint. */
  readonly notes: readonly string[];
  /** Of each protocol, where it was asked for. */
  readonly profiles: readonly ProtocolProfile[];
  /** Sentences about what its traces do not hold. */
  readonly traceNotes: readonly string[];
  /** Where it is to be kept. */
  readonly kept: KeptFiles | undefined;
}

/** Everything that the folder of a run holds, or what went wrong as it was made. */
export type KeptFiles = { readonly files: FolderFiles } | { readonly fault: string };

/**
 * How far a job is. A world is built first, of so many nodes where that is known; runs tell their share; drawing takes a
 * second, whatever the run.
 */
export type Stage =
  | { readonly name: "building"; readonly nodes: number | undefined }
  | { readonly name: "simulating"; readonly done: number; readonly protocol?: ProtocolProgress }
  | { readonly name: "drawing" };

/** The protocol that is being simulated. */
export interface ProtocolProgress {
  readonly name: string;
  /** Share of its own run, 0 … 1. */
  readonly done: number;
  readonly isLast: boolean;
}

/** What a thread says; `Answer` is what its job was to give. */
export type Report<Answer> =
  | { readonly kind: "progress"; readonly stage: Stage }
  | { readonly kind: "rejected"; readonly sentences: readonly string[] }
  /** A run did not come to what it came to before. */
  | { readonly kind: "drifted"; readonly sentences: readonly string[] }
  | { readonly kind: "done"; readonly answer: Answer };

/** Takes what a thread says. */
export type Tell<Answer> = (report: Report<Answer>) => void;
