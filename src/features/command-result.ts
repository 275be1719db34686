/** What a feature hands to the command line: its result, and its progress on the way. All of it is plain data, which threads can send. */
import type { Answer } from "../../reports/answer/answer.ts";
import type { TaskProgress } from "../platform/node/blocking-call.ts";
import type { RunResult } from "../run/result/result.ts";

export interface CommandResult<Data = unknown> {
  /** What `--json` prints. */
  readonly data: Data;
  /** What is printed otherwise, if anything. */
  readonly answer?: Answer;
  /** Lines for stderr. */
  readonly notes?: readonly string[];
  /** Present if the command found something wrong: lines for stderr, and exit code 1. */
  readonly failure?: readonly string[] | undefined;
}

/** Progress of a job: building the network (with its size, if known, and warnings that cannot wait), simulating, training a network, or rendering, which takes about a second. */
export type JobStage =
  | { readonly name: "building"; readonly nodes: number | undefined; readonly warnings?: readonly string[] }
  /** `isRepeat`: user code runs again to check its determinism, and `done` restarts at 0. So it does for `isTrial`. */
  | {
      readonly name: "simulating";
      readonly done: number;
      readonly protocol?: ProtocolProgress;
      /** A running protocol whose channel is overloaded. */
      readonly overloaded?: string;
      readonly isRepeat?: true;
      readonly isTrial?: true;
    }
  /** A protocol has ended, while others may still run. */
  | { readonly name: "ended"; readonly provisional: RunResult }
  | { readonly name: "training"; readonly network: string; readonly done: number }
  /** A model is downloaded, or encodes texts. */
  | ({ readonly name: "preparing" } & TaskProgress)
  /** Missing models have been written. */
  | { readonly name: "trained"; readonly notes: readonly string[] }
  | { readonly name: "drawing" };

/** The protocol being simulated. */
export interface ProtocolProgress {
  readonly name: string;
  /** Fraction of its own run, 0 … 1. */
  readonly done: number;
  readonly isLast: boolean;
}

export type OnStage = (stage: JobStage) => void;
