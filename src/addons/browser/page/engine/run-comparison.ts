/**
 * Compares protocols seed by seed until the conclusion is certain, like `sweep --until certain`. A preview from the start of the first run
 * comes first.
 */

import { BoundedCache } from "../../../../../models/base/bounded-cache.ts";
import { formatRoundedDuration } from "../../../../../models/base/durations.ts";
import { US_PER_S } from "../../../../../models/base/units.ts";
import type { WorldSpec } from "../../../../../sim/world-spec.ts";
import { planStudyFromText, type StudyPlan } from "../../../../features/sweep/study-plan.ts";
import { countRunMisses } from "../../../../run/metrics/miss-count.ts";
import { buildWorld } from "../../../../run/setup/world.ts";
import { wilsonInterval } from "../../../../run/statistics/wilson-interval.ts";
import { splitByNetwork } from "../../../../scenario/network-overrides.ts";
import { concludeStudy, DAYS_PER_YEAR, evaluateExpectations, isCertain } from "../../../../study/conclusion/index.ts";
import { runStudy } from "../../../../study/runner.ts";
import { MemoryStore, type ResultCache } from "../../../../study/store/memory-store.ts";
import type { Study } from "../../../../study/study.ts";
import { UNTIL_CERTAIN } from "../../../../study/until-certain.ts";
import { writeHeadline } from "../../../../views/conclusion/headline.ts";
import { leadSentences, methodNotes } from "../../../../views/conclusion/result-text.ts";
import { armNames } from "../../../../views/protocols/arm-names.ts";
import type { ArmSummary } from "../../../../views/protocols/arm-summary.ts";
import {
  countMissed,
  formatCostRange,
  formatMissedCi,
  worstCaseNote,
} from "../../../../views/protocols/metric-text.ts";
import { type PrimaryMetric, primaryMetric } from "../../../../views/protocols/primary-metric.ts";
import { studyExpectationLines } from "../../../../views/run/expectation-text.ts";
import { factorGroups } from "../../../../views/study/factor-groups.ts";
import { SettingNames } from "../../../../views/study/setting-names.ts";
import type { ComparisonTableRow, ComparisonUpdate, EngineRequest, EngineResponse, RunSpec } from "../messages.ts";
import { localExecutor, parallelExecutor } from "./executor.ts";
import { createFileReader, openToSimulate, setupErrorToRefusal, toScenarioRequest } from "./open-spec.ts";
import { toProblemMessages } from "./run-requests.ts";
import { missedAlarmScene } from "./scenes.ts";

/** Results of recent comparisons. Our choice: about as many steps as a user goes back. */
const caches = new BoundedCache<ResultCache>(12);

/** Sends a result after each seed, in seed order regardless of worker timing. Never throws. */
export async function handleComparisonRequest(
  { id, asked: spec, worlds: maxSeeds }: Extract<EngineRequest, { readonly kind: "judge" }>,
  respond: (response: EngineResponse) => void,
  signal = new AbortController().signal,
): Promise<void> {
  try {
    openToSimulate(spec);
    const plan = planSpec(spec, maxSeeds);
    const cache = caches.get(JSON.stringify(spec), () => new Map());
    const store = new MemoryStore(plan, cache);
    const { arms, doneBySeed } = store.counts(plan.seeds);
    const preview = doneBySeed[0] === arms ? undefined : await runPreview(spec, plan, cache, signal);
    if (preview !== undefined) respond({ id, kind: "judged", ...preview });
    let seedsShown = 0;
    await runStudy(plan, {
      ...UNTIL_CERTAIN,
      store,
      executor: parallelExecutor(spec.files),
      signal,
      isEnough: (study) => {
        // Reinstating an arm repeats seeds, but the page never goes back.
        if (study.seeds.length <= seedsShown) return false;
        seedsShown = study.seeds.length;
        const isEnough = UNTIL_CERTAIN.isEnough(study);
        const update = buildUpdate(study, isEnough || seedsShown === plan.seeds.length, spec);
        respond({ id, kind: "judged", ...update, digests: store.digests() });
        return isEnough;
      },
      onProgress: (now) => respond({ id, kind: "progress", done: now.simulationsDone / now.simulations }),
    });
    respond({ id, kind: "done" });
  } catch (error) {
    respond({ id, kind: "refused", problems: toProblemMessages(error) });
  }
}

function planSpec(spec: RunSpec, seeds: number): StudyPlan {
  return planStudyFromText(spec.scenario, { ...toScenarioRequest(spec), seeds }, createFileReader(spec.files));
}

/** Total over all nodes. Our choice: about a second of computing. */
const PREVIEW_SAMPLES = 2000;

/** @throws {Refusal} once if the world cannot be built, instead of one failure per protocol */
function buildWorldOrRefuse({ opened, request }: StudyPlan): WorldSpec {
  try {
    return buildWorld(splitByNetwork(opened.scenario)[0], opened.text).world;
  } catch (error) {
    throw setupErrorToRefusal(error, { opened, request });
  }
}

/**
 * Simulates the start of the first run. Skipped if the run is short or cannot be shortened, has faults (which the start may miss), or has a
 * warm-up (which is not measured).
 */
async function runPreview(
  spec: RunSpec,
  full: StudyPlan,
  cache: ResultCache,
  signal: AbortSignal,
): Promise<ComparisonUpdate | undefined> {
  const { durationUs, warmupUs, nodes, faults } = buildWorldOrRefuse(full);
  const samples = nodes.reduce((sum, { sensor }) => sum + (sensor?.count ?? 0), 0);
  if (faults !== undefined || warmupUs !== undefined || samples < 2 * PREVIEW_SAMPLES) return undefined;
  const previewS = Math.ceil((durationUs / US_PER_S) * (PREVIEW_SAMPLES / samples));
  const shorter = { ...spec, set: [...(spec.set ?? []), `duration=${previewS}s`] };
  const plan = planSpec(shorter, 1);
  const store = new MemoryStore(plan, cache);
  const { study, isWhole } = await runStudy(plan, { store, executor: localExecutor(spec.files), signal });
  if (!isWhole || study.failures.length > 0) return undefined;
  const update = buildUpdate(study, false, shorter);
  const headline = `First look: ${update.headline}`;
  return { ...update, worlds: 0, isSettled: false, headline, sentences: [], digests: {} };
}

/** @param isSpent no more seeds will follow */
function buildUpdate(study: Study, isSpent: boolean, spec: RunSpec): Omit<ComparisonUpdate, "digests"> {
  const simulated = { asked: spec, seeds: study.seeds };
  // The page stops as soon as the result is certain, so only anytime-valid intervals hold.
  const decision = concludeStudy(study, { isSpent, isSequential: true });
  const metric = primaryMetric(study);
  const best = factorGroups(study, decision, metric)[0]?.best ?? [];
  const conclusion = writeHeadline(decision);
  const rangeNote = worstCaseNote(best, study.leavesOpen);
  return {
    worlds: study.seeds.length,
    durationS: study.durationS - (study.warmupS ?? 0),
    lasts: formatRoundedDuration(study.durationS * US_PER_S),
    isSettled: isCertain(decision),
    headline: [...conclusion, ...(study.hasExampleAlarms === true ? ["The alarm limits are examples."] : [])].join(" "),
    sentences: [
      ...decision.groups.flatMap((group) => leadSentences(group, armNames(study), study)),
      ...[rangeNote ?? []].flat().map((range) => `Lifetimes in the table are ${range}.`),
      ...methodNotes(decision),
      ...studyExpectationLines(evaluateExpectations(study), new SettingNames(study), study),
      ...(study.validation === undefined ? [] : [study.validation.text]),
    ],
    metricLabel: rangeNote === undefined ? metric.name : `${metric.name} (${rangeNote.split(",")[0]})`,
    metric: metric.kind,
    rows: best.map((summary) => ({
      ...buildRow(summary, metric),
      scene: summary.missed?.missed ? missedAlarmScene(summary, best, simulated) : null,
    })),
  };
}

function buildRow(summary: ArmSummary, metric: PrimaryMetric): Omit<ComparisonTableRow, "scene"> {
  const { arm, label, cost, missed, worstYears } = summary;
  const accuracy = summary.estimate((run) => run.accuracy)?.mean;
  const typicalDays = metric.kind === "life" && cost !== undefined ? cost.mean * DAYS_PER_YEAR : null;
  return {
    protocol: arm.protocol,
    label,
    missed: formatMissedCi(missed),
    ...(accuracy !== undefined && { accuracy: `${(100 * accuracy).toFixed(1)} %` }),
    alarms: missed
      ? { missed: missed.missed && countMissed(missed).gone, of: missed.alarms, share: missed.share }
      : null,
    amount: cost === undefined ? "not known" : formatCostRange(summary, metric),
    leastDays: typicalDays === null ? null : Math.min(typicalDays, (worstYears ?? Infinity) * DAYS_PER_YEAR),
    missedRange: missRateInterval(missed),
    missedIn: arm.worlds.map((run) => (run && countRunMisses(run)?.missed) ?? null),
    energiesJ: arm.worlds.map((run) => run?.energyJ ?? null),
    unheard: Math.max(0, ...arm.worlds.map((run) => run?.unheardAfterFaults ?? 0)),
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
