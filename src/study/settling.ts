/** Detects arms whose mean current or error differs between the halves of the measured time. */

import { type Diagnostic, diagnose } from "../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../models/base/number-format.ts";
import { meanOf } from "../../models/base/sums.ts";
import { US_PER_S } from "../../models/base/units.ts";
import { readGoals } from "../run/expect/goals.ts";
import { operandsOf } from "../run/metrics/metric-columns.ts";
import { describeMetric } from "../run/metrics/registry.ts";
import { summarizeSample } from "../run/statistics/confidence-sequence.ts";
import { studentInterval } from "../run/statistics/paired-comparison.ts";
import { quantityText } from "../scenario/quantity.ts";
import type { Arm, Measures, Study } from "./study.ts";

/** Halves within this factor count as equal. Our choice. */
const DRIFT_FACTOR = 1.1;
/** For a whole study. Half of the 5 % that we promise, since differences are only roughly normal. */
const ALPHA = 0.025;

const FIGURES = [
  { figure: "current", keys: ["firstCurrentA", "secondCurrentA"] },
  { figure: "error", keys: ["firstError", "secondError"] },
] as const;

type DriftTest = (typeof FIGURES)[number] & { readonly runs: readonly NonNullable<Measures["halves"]>[] };

/**
 * At most one diagnostic per arm, by paired t-tests with Bonferroni's correction. An arm needs two runs with stored halves.
 * @param ofRuns the diagnostics of an arm's runs. A drift that they account for would only advise a second warm-up.
 */
export function driftDiagnostics(
  { arms, verdict }: Pick<Study, "arms" | "verdict">,
  ofRuns = (_arm: Arm): readonly Diagnostic[] => [],
): { arm: Arm; diagnostic: Diagnostic }[] {
  const sought = readGoals({ verdict }).soughtMetrics.flatMap(operandsOf);
  const isAboutEnergy = verdict?.by === "energy" || sought.some((path) => describeMetric(path).unit === "J");
  const tests = arms.map(listTests);
  const alpha = ALPHA / tests.flat().length;
  return arms.flatMap((arm, i) => {
    const isLifeFollowed = !isAboutEnergy && arm.worlds.some((run) => typeof run?.followedDays === "number");
    const all = tests[i].flatMap((test) =>
      ofRuns(arm).some((diagnostic) => accountsFor(diagnostic, test))
        ? []
        : (testDrift(test, alpha, isLifeFollowed) ?? []),
    );
    const found = all.find(({ level }) => level === "warning") ?? all.at(0);
    return found === undefined ? [] : [{ arm, diagnostic: { ...found, protocol: arm.protocol } }];
  });
}

/** A start-up can move both figures, Trickle timers only the current, and a wait for estimates only the error. The jitter moves neither. */
function accountsFor({ code, values }: Diagnostic, { figure }: DriftTest): boolean {
  if (code !== "not-settled" || values.reason === "jitter") return false;
  if (figure === "error") return values.reason !== "trickle";
  return values.reason !== "first-estimates" || values.maxIntervalS !== undefined;
}

function listTests({ worlds }: Arm): DriftTest[] {
  const all = worlds.flatMap((run) => (run?.halves ? [run.halves] : []));
  const tests = FIGURES.map((figure) => ({
    ...figure,
    runs: all.filter((run) => Number.isFinite(run[figure.keys[0]])),
  }));
  return tests.filter(({ runs }) => runs.length >= 2);
}

function testDrift({ figure, keys, runs }: DriftTest, alpha: number, isLifeFollowed: boolean): Diagnostic | undefined {
  const [first, second] = keys.map((key) => meanOf(runs.map((run) => run[key])));
  if (Math.max(first, second) <= DRIFT_FACTOR * Math.min(first, second)) return undefined;
  const { low, high } = studentInterval(summarizeSample(runs.map((run) => run[keys[1]] - run[keys[0]])), alpha);
  if (low <= 0 && high >= 0) return undefined;
  const gap = formatShare(1 - Math.min(first, second) / Math.max(first, second), 0);
  const finding = `the mean ${figure} is ${gap} lower in the ${first < second ? "first" : "second"} half of the measured time`;
  const values = { reason: "drift", figure, [keys[0]]: first, [keys[1]]: second };
  if (runs.some(({ driftExpected }) => driftExpected === 1))
    return diagnose("not-settled", `${finding}, as faults, deaths, daylight or recorded data can cause.`, {
      level: "note",
      values,
    });
  if (figure === "current" && isLifeFollowed)
    return diagnose("not-settled", `${finding}. That affects the energy; the lifetimes are followed, not projected.`, {
      level: "note",
      values,
    });
  const [{ midpointS }] = runs;
  const suggestedWarmupS = midpointS < 300 ? Math.ceil(midpointS) : 60 * Math.ceil(midpointS / 60);
  const text = `${finding}, beyond the noise between seeds. Set warmup to ${lengthText(suggestedWarmupS)}, and measure an even number of any long cycle, such as the heartbeat or a duty-cycle limit's hour. If that does not help, look for growing queues.`;
  return diagnose("not-settled", text, { path: "warmup", values: { ...values, suggestedWarmupS } });
}

/** A warm-up or a duration as a scenario writes it. */
export const lengthText = (lengthS: number): string => quantityText("time", lengthS * US_PER_S);
