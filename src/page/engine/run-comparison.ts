/**
 * Compares protocols seed by seed until the conclusion is certain, like `sweep --until certain`. A preview from the start of the first run
 * comes first.
 */

import { US_PER_S } from "../../../models/base/units.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { writeConclusion } from "../../features/compare/conclusion.ts";
import type { OpenedScenario } from "../../platform/node/scenario-file.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { wilsonInterval } from "../../run/statistics/wilson-interval.ts";
import { formatRoundedDuration } from "../../run/text/time-format.ts";
import { compareStudy } from "../../study/comparison.ts";
import { concludeStudy } from "../../study/conclusion/conclusion.ts";
import { DAYS_PER_YEAR } from "../../study/conclusion/cost-metric.ts";
import { countRunMisses } from "../../study/conclusion/miss-count.ts";
import type { Study } from "../../study/study.ts";
import { describeTestResult } from "../../views/conclusion/result-text.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";
import { countMissed, formatCostRange, formatMissedCi, worstCaseNote } from "../../views/protocols/metric-text.ts";
import { type PrimaryMetric, primaryMetric } from "../../views/protocols/primary-metric.ts";
import { factorGroups } from "../../views/study/factor-groups.ts";
import type { ComparisonTableRow, ComparisonUpdate, RunSpec } from "../messages.ts";
import { setupErrorToRefusal, toScenarioRequest } from "./open-spec.ts";
import { missedAlarmScene, type SimulatedRuns } from "./scenes.ts";
import { SeedRunner, type SeedTracker } from "./seed-runner.ts";
import type { SeedResults } from "./worker-messages.ts";

/** Progress, a result, a seed claimed by this worker, or `undefined` while waiting for helpers. */
export type ComparisonStep =
  | { readonly kind: "progress"; readonly done: number }
  | ({ readonly kind: "judged" } & ComparisonUpdate)
  | { readonly kind: "takes"; readonly place: number }
  | undefined;

interface CachedComparison {
  readonly told: Map<number, SeedResults>;
  look?: ComparisonStep;
}

/** LRU cache of recent comparisons. */
const comparisonCache = new Map<string, CachedComparison>();
/** Our choice: about as many steps as a user goes back. */
const MAX_CACHED_COMPARISONS = 12;

function getCachedComparison(asked: RunSpec, maxSeeds: number): CachedComparison {
  const key = JSON.stringify([asked, maxSeeds]);
  const known = comparisonCache.get(key) ?? { told: new Map<number, SeedResults>() };
  comparisonCache.delete(key);
  comparisonCache.set(key, known);
  if (comparisonCache.size > MAX_CACHED_COMPARISONS) comparisonCache.delete(comparisonCache.keys().next().value!);
  return known;
}

/**
 * Yields a result after each seed, in seed order regardless of worker timing.
 * @throws {ScenarioError}
 */
export function* runComparison(asked: RunSpec, maxSeeds: number, help: SeedTracker): Generator<ComparisonStep, void> {
  const worlds = new SeedRunner(asked, maxSeeds);
  const { seeds } = worlds.plan;
  const known = getCachedComparison(asked, maxSeeds);
  help.restore(known.told);
  for (const place of known.told.keys()) yield { kind: "takes", place };
  if (!known.told.has(0)) {
    known.look ??= yield* runPreview(worlds);
    yield known.look;
  }
  const evaluator = new SequentialEvaluator(worlds, help, known.told);
  yield* evaluator.ready();
  while (!evaluator.isOver) {
    const place = help.nextUnclaimed(seeds.length);
    if (place === undefined) yield undefined;
    else {
      yield { kind: "takes", place };
      const steps = worlds.simulate(place);
      let step = steps.next();
      for (; !step.done && !evaluator.isOver; step = steps.next()) {
        yield { kind: "progress", done: (help.told.size + step.value) / seeds.length };
        yield* evaluator.ready();
      }
      if (step.done) help.note(place, step.value);
    }
    yield* evaluator.ready();
  }
}

/** Total over all nodes. Our choice: about a second of computing. */
const PREVIEW_SAMPLES = 2000;

const NO_PREVIEW: ComparisonStep = { kind: "progress", done: 0 };

/** @throws {Refusal} once if the world cannot be built, instead of one failure per protocol */
function buildWorldOrRefuse(asked: RunSpec, opened: OpenedScenario): WorldSpec {
  try {
    return buildWorld(opened.scenario, opened.text).world;
  } catch (error) {
    throw setupErrorToRefusal(error, { opened, request: toScenarioRequest(asked) });
  }
}

/**
 * Simulates the start of the first run. Skipped if the run is short or cannot be shortened, has faults (which the start may miss), or has a
 * warm-up (which is not measured).
 */
function* runPreview({ asked, plan }: SeedRunner): Generator<ComparisonStep, ComparisonStep> {
  const { durationUs, warmupUs, nodes, faults } = buildWorldOrRefuse(asked, plan.opened);
  if (faults !== undefined || warmupUs !== undefined) return NO_PREVIEW;
  const samples = nodes.reduce((sum, { sensor }) => sum + (sensor?.count ?? 0), 0);
  if (samples < 2 * PREVIEW_SAMPLES) return NO_PREVIEW;
  const previewS = Math.ceil((durationUs / 1e6) * (PREVIEW_SAMPLES / samples));
  const shorter = { ...asked, set: [...(asked.set ?? []), `duration=${previewS}s`] };
  const look = new SeedRunner(shorter, 1);
  const steps = look.simulate(0);
  let step = steps.next();
  for (; !step.done; step = steps.next()) yield { kind: "progress", done: 0 };
  for (const answer of step.value) look.results.add(answer);
  const { seeds } = look.plan;
  const study = look.results.study(seeds);
  if (study.failures.length > 0) return NO_PREVIEW;
  const judged = buildUpdate(study, false, { asked: shorter, seeds });
  const headline = `First look: ${judged.headline}`;
  return { kind: "judged", ...judged, worlds: 0, isSettled: false, headline, sentences: [], digests: {} };
}

class SequentialEvaluator {
  isOver = false;
  readonly #worlds: SeedRunner;
  readonly #help: SeedTracker;
  readonly #known: Map<number, SeedResults>;
  #complete = 0;

  /** @param known cache that receives completed seeds */
  constructor(worlds: SeedRunner, help: SeedTracker, known: Map<number, SeedResults>) {
    this.#worlds = worlds;
    this.#help = help;
    this.#known = known;
  }

  /** Yields a result for each newly completed seed, until the conclusion is certain. */
  *ready(): Generator<ComparisonStep, void> {
    const { results, plan } = this.#worlds;
    for (let told = this.#next(); told !== undefined; told = this.#next()) {
      for (const answer of told) results.add(answer);
      this.#known.set(this.#complete, told);
      const seeds = plan.seeds.slice(0, ++this.#complete);
      const study = results.study(seeds);
      this.isOver = seeds.length === plan.seeds.length || concludeStudy(study, { isSpent: false }).isSettled;
      const simulated = { asked: this.#worlds.asked, seeds };
      yield { kind: "judged", ...buildUpdate(study, this.isOver, simulated), digests: results.digests(plan.seeds[0]!) };
    }
  }

  #next(): SeedResults | undefined {
    return this.isOver ? undefined : this.#help.told.get(this.#complete);
  }
}

/** @param isSpent no more seeds will follow */
function buildUpdate(study: Study, isSpent: boolean, simulated: SimulatedRuns): Omit<ComparisonUpdate, "digests"> {
  const verdict = concludeStudy(study, { isSpent });
  const gauge = primaryMetric(study);
  const best = factorGroups(study, verdict, gauge)[0]?.best ?? [];
  // The page stops as soon as the result is certain, so only anytime-valid intervals hold.
  const comparison = compareStudy({ ...study, isUntilCertain: true });
  const conclusion = writeConclusion({ study, comparison, names: new ArmNames(study) });
  const { circumstances, confidence } = describeTestResult(study, verdict);
  return {
    worlds: study.seeds.length,
    durationS: study.durationS - (study.warmupS ?? 0),
    lasts: formatRoundedDuration(study.durationS * US_PER_S),
    isSettled: verdict.isSettled,
    headline: [...conclusion, ...(study.hasExampleAlarms === true ? ["The alarm limits are examples."] : [])].join(" "),
    sentences: [
      ...circumstances.flatMap(({ headline, remarks }) => [headline, ...remarks]),
      ...[worstCaseNote(best, study.leavesOpen) ?? []].flat().map((range) => `Lifetimes in the table are ${range}.`),
      ...confidence,
    ],
    compared: gauge.name,
    metric: gauge.kind,
    rows: best.map((one) => ({ ...buildRow(one, gauge), scene: missedAlarmScene(one, best, simulated) })),
  };
}

function buildRow(one: ArmSummary, gauge: PrimaryMetric): Omit<ComparisonTableRow, "scene"> {
  const { arm, label, cost, missed, worstYears } = one;
  const typicalDays = gauge.kind === "life" && cost !== undefined ? cost.median * DAYS_PER_YEAR : null;
  return {
    protocol: arm.protocol,
    label,
    missed: formatMissedCi(missed),
    alarms: missed
      ? { missed: missed.missed && countMissed(missed).gone, of: missed.alarms, share: missed.share }
      : null,
    amount: cost === undefined ? "not known" : formatCostRange(one, gauge),
    leastDays: typicalDays === null ? null : Math.min(typicalDays, (worstYears ?? Infinity) * DAYS_PER_YEAR),
    missedRange: missRateInterval(missed),
    missedIn: arm.worlds.map((world) => (world && countRunMisses(world)?.missed) ?? null),
    energyJ: arm.worlds.reduce((sum, world) => sum + (world?.energyJ ?? 0), 0),
    unheard: Math.max(0, ...arm.worlds.map((world) => world?.unheardAfterFaults ?? 0)),
    firstBatteryDays: typicalDays,
  };
}

/** With a single seed, alarms are treated as independent. */
function missRateInterval(missed: ArmSummary["missed"]): ComparisonTableRow["missedRange"] {
  if (missed === undefined) return null;
  const { interval, share, alarms } = missed;
  const range = interval ?? wilsonInterval([{ hits: share * alarms, of: alarms }]);
  return range === undefined ? null : [range.low, range.high];
}
