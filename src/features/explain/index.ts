/** Public API for explaining events of a run. */

import { type LoadedScenario, withSetupErrors } from "../../platform/node/load-scenario.ts";
import { QuestionError } from "../../run/input-error.ts";
import { toOpenedRun } from "../run/opened-run.ts";
import type { RunOptions } from "../run/run.ts";
import { buildRun, runToEnd } from "../run/simulation.ts";
import { type Explained, explainRun, type Question } from "./explain-run.ts";

/** Selects what to explain. */
export interface ExplainOptions extends Pick<RunOptions, "onProgress"> {
  /** A protocol of the scenario; default: all. */
  readonly protocol?: string;
  /** A node's name; default: all. */
  readonly node?: string;
  /** Explain the alarms that begin in this second of the run; default: the run's worst problems. */
  readonly atS?: number;
}

/**
 * Simulates a scenario and explains what went wrong or why an event happened, as `resonance explain` does.
 * @throws {ScenarioError} if the world cannot be built
 * @throws {QuestionError} if the run has no such protocol, node or time
 */
export function explain(loaded: LoadedScenario, options: ExplainOptions = {}): readonly Explained[] {
  const { protocol, node, atS, onProgress } = options;
  const question: Question = { node, atUs: atS === undefined ? undefined : atS * 1e6 };
  const built = withSetupErrors(loaded.request, loaded.scenario, () => buildRun(toOpenedRun(loaded.request, loaded)));
  const chosen = built.protocols.filter(({ name }) => protocol === undefined || name === protocol);
  if (chosen.length === 0) {
    const names = built.protocols.map(({ name }) => name).join(", ");
    throw new QuestionError(`found no protocol ${protocol}, expected one of ${names}.`);
  }
  return chosen.map((one, i) =>
    runToEnd(explainRun(built, one, question), (done) => onProgress?.((i + done) / chosen.length)),
  );
}
