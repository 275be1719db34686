/** Interface for running the simulation stages of a recommendation, in a folder or in memory. */
import type { StudyPlan } from "../../../features/sweep/study-plan.ts";
import type { StudyOutcome } from "../../../study/runner.ts";
import type { Study } from "../../../study/study.ts";

/** `look`: search many settings with one seed. `judge`: confirm the best with many. `vary`: change assumptions. `break`: inject faults. */
export type Stage = "look" | "judge" | "vary" | "break";

export interface StageRequest {
  /** Maximum number of seeds. */
  readonly seeds?: number;
  readonly isEnough?: (study: Study) => boolean;
  /** Run at least one seed regardless of the time limit, since the answer depends on it. */
  readonly isNeeded?: boolean;
  /** The cells to run, if not the scenario's whole sweep. */
  readonly plan?: StudyPlan;
}

/** The results, and whether all requested runs finished. */
export type StageResult = Pick<StudyOutcome, "study" | "isWhole">;

export interface StageRunner {
  /** Whether the time limit has passed. */
  readonly isExpired: boolean;
  /** Path of a stage's scenario, as used in messages and other scenarios. */
  readonly scenarioPath: (stage: Stage) => string;
  /** Saves a stage's scenario for manual follow-up. */
  readonly write: (stage: Stage, scenario: string) => void;
  /** Runs a scenario with its sweep. */
  readonly run: (stage: Stage, scenario: string, request?: StageRequest) => Promise<StageResult>;
  /**
   * A runner for another question about the log, sharing the remaining time.
   * @param name base name of its scenario and results
   */
  readonly subRunner: (name: string) => StageRunner;
}
