/** The protocols of a run in the order of its charts. */
import type { RunResult } from "../../src/experiment/result.ts";
import { studyOfRun } from "../../src/verdict/one-world.ts";
import { verdictOfStudy } from "../../src/verdict/verdict.ts";
import { type Gauge, gaugeOf } from "../protocols/gauge.ts";
import type { Summary } from "../protocols/summary.ts";
import { type Site, sitesOf } from "../study/sites.ts";

export interface RunAnswer {
  /** All protocols, the best first; those that miss the reliability target last. */
  readonly rows: readonly Summary[];
  readonly unable: Site["unable"];
  readonly gauge: Gauge;
}

/** Ranks the protocols of a run, which must have at least one. */
export function runAnswerOf(result: RunResult): RunAnswer {
  const study = studyOfRun(result);
  const gauge = gaugeOf(study);
  const [{ best, unable }] = sitesOf(study, verdictOfStudy(study, { isSpent: true }), gauge);
  return { rows: best, unable, gauge };
}
