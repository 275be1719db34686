/** Accumulates the engine's responses to a what-if comparison. */
import type { ComparisonUpdate, EngineResponse } from "../messages.ts";

export interface ComparisonProgress {
  /** The result with the most seeds. */
  readonly update?: Omit<ComparisonUpdate, "baselineRuns">;
  /** Fraction done. */
  readonly done: number;
  readonly isOver: boolean;
  /** Errors that prevent a result. */
  readonly problems: readonly string[];
}

export const INITIAL_PROGRESS: ComparisonProgress = { done: 0, isOver: false, problems: [] };

/** Returns the progress after one more response. A comparison that is started again repeats seeds, but its result never goes back. */
export function applyResponse(progress: ComparisonProgress, answer: EngineResponse): ComparisonProgress {
  switch (answer.kind) {
    case "judged": {
      const { baselineRuns: _, ...update } = answer;
      return update.worlds > (progress.update?.worlds ?? -1) ? { ...progress, update } : progress;
    }
    case "progress":
      return { ...progress, done: Math.max(progress.done, answer.done) };
    case "done":
      return { ...progress, done: 1, isOver: true };
    case "refused":
      return { ...progress, isOver: true, problems: answer.problems.map(stripLocation) };
    default:
      return progress;
  }
}

/** Removes the file position or flag, which means nothing on a page. */
function stripLocation(problem: string): string {
  return problem.replace(/^(?:--\S+ (?:"[^"]*"|'[^']*'|\S+)|[^\n:]+:\d+:\d+) /, "");
}
