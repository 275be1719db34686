/**
 * Sweeps a scenario and its baseline over the same seeds, and sends the summary of `sweep` as the seeds complete. A preview from the start of
 * the first run comes first.
 */

import { duration } from "../../../../../models/base/number-format.ts";
import { sumBy } from "../../../../../models/base/sums.ts";
import { US_PER_S } from "../../../../../models/base/units.ts";
import { section } from "../../../../../reports/answer/answer.ts";
import { conclusionLines, toShortForm } from "../../../../../reports/answer/short-form.ts";
import { keepUnitsTogether } from "../../../../../reports/page/html.ts";
import type { WorldSpec } from "../../../../../sim/world-spec.ts";
import { bareComparison } from "../../../../features/answer/answer.ts";
import { withAllDiagnostics } from "../../../../features/answer/answer-diagnostics.ts";
import { layOutSummary } from "../../../../features/answer/summary.ts";
import { summaryCsv } from "../../../../features/answer/summary-csv.ts";
import { planStudyFromText, type StudyPlan } from "../../../../features/sweep/study-plan.ts";
import type { BuiltWorld } from "../../../../run/plan/built-world.ts";
import { buildWorld } from "../../../../run/setup/world.ts";
import { splitByNetwork } from "../../../../scenario/network-overrides.ts";
import { compareStudy } from "../../../../study/comparison.ts";
import { concludeStudy, evaluateExpectations } from "../../../../study/conclusion/index.ts";
import { runStudy } from "../../../../study/runner.ts";
import { MemoryStore, type ResultCache } from "../../../../study/store/memory-store.ts";
import { hasTraffic, type Study } from "../../../../study/study.ts";
import { derivedLines } from "../../../../views/derived-text.ts";
import { explainColumns } from "../../../../views/protocols/column-meanings.ts";
import { primaryMetric } from "../../../../views/protocols/primary-metric.ts";
import { studyExpectationLines } from "../../../../views/run/expectation-text.ts";
import { factorGroups } from "../../../../views/study/factor-groups.ts";
import { SettingNames } from "../../../../views/study/setting-names.ts";
import { showingChangedAlarms, withChanges } from "../../../../views/summary/changes.ts";
import { hasSamples } from "../../../../views/summary/filters.ts";
import { Refusal } from "../../platform/refusal.ts";
import type { ComparisonSummary, EngineRequest, EngineResponse, RunSpec } from "../messages.ts";
import { localExecutor, parallelExecutor } from "./executor.ts";
import { createFileReader, openToSimulate, setupErrorToRefusal } from "./open-spec.ts";
import { oneCellOverrides, prepareRecipe } from "./repeat-comparison.ts";
import { toProblemMessages } from "./run-requests.ts";
import { missedAlarmScene } from "./scenes.ts";

type ComparisonRequest = Extract<EngineRequest, { readonly kind: "judge" }>;

/** What all summaries of one comparison share. */
interface SummaryContext {
  readonly recipeFor: ReturnType<typeof prepareRecipe>;
  /** A fact for the site's line. */
  readonly sampling: readonly string[];
}

/** The changed scenario or its baseline. */
interface Side {
  readonly spec: RunSpec;
  readonly plan: StudyPlan;
  readonly cache: ResultCache;
  readonly store: MemoryStore;
}

/** Sends a result whenever both sides have completed further seeds. Never throws. */
export async function handleComparisonRequest(
  request: ComparisonRequest,
  respond: (response: EngineResponse) => void,
  signal = new AbortController().signal,
): Promise<void> {
  const { id } = request;
  // If one side fails, the other must stop too.
  const ended = new AbortController();
  try {
    await compareSides(request, respond, AbortSignal.any([signal, ended.signal]));
    respond({ id, kind: "done" });
  } catch (error) {
    respond({ id, kind: "refused", problems: toProblemMessages(error) });
  } finally {
    ended.abort();
  }
}

async function compareSides(
  { id, asked, baseline, baselineRuns = new Map(), worlds: seeds }: ComparisonRequest,
  respond: (response: EngineResponse) => void,
  signal: AbortSignal,
): Promise<void> {
  // A protocol that the change does not reach has the baseline's keys, and is not simulated again.
  const sides = [asked, baseline ?? []].flat().map((spec) => openSide(spec, seeds, new Map(baselineRuns)));
  const [own] = sides;
  const built = buildWorldOrRefuse(own.plan);
  const context = { recipeFor: prepareRecipe(asked, seeds), sampling: describeSampling(own.plan, built) };
  const send = (summary: ComparisonSummary, worlds: number): void => {
    const digests = worlds === 0 ? {} : own.store.digests();
    respond({ id, kind: "judged", ...summary, worlds, digests, baselineRuns: sides.at(-1)!.cache });
  };
  const preview = countCompleteSeeds(own) > 0 ? undefined : await runPreview(sides, built.world, context, signal);
  if (preview !== undefined) send(preview, 0);

  let seedsShown = 0;
  const onProgress = (): void => {
    if (signal.aborted) return;
    const complete = Math.min(...sides.map(countCompleteSeeds));
    if (complete > seedsShown) send(summarise(sides, complete, context), complete);
    seedsShown = complete;
    const { arms, doneBySeed } = own.store.counts(own.plan.seeds);
    respond({ id, kind: "progress", done: doneBySeed.reduce((sum, done) => sum + done) / (arms * seeds) });
  };
  const executor = parallelExecutor(asked.files);
  // An elimination rule makes the runner share the first seed among the workers. This one drops no protocol.
  const beatenIn = (): ReadonlySet<string> => new Set();
  await Promise.all(sides.map(({ plan, store }) => runStudy(plan, { store, executor, signal, beatenIn, onProgress })));
  // Stored runs may leave nothing to simulate.
  onProgress();
}

function openSide(spec: RunSpec, seeds: number, cache: ResultCache): Side {
  const { opened, request } = openToSimulate(spec);
  const set = [...request.set, ...oneCellOverrides(opened.scenario)];
  const plan = planStudyFromText(spec.scenario, { ...request, set, seeds }, createFileReader(spec.files));
  return { spec, plan, cache, store: new MemoryStore(plan, cache) };
}

/** The number of leading seeds on which every protocol has ended. */
function countCompleteSeeds({ plan, store }: Side): number {
  const { arms, doneBySeed } = store.counts(plan.seeds);
  return [...doneBySeed, 0].findIndex((done) => done < arms);
}

function readStudy({ plan, store }: Side, seeds: number): Study {
  return store.read(plan.header(plan.seeds.slice(0, seeds), store.code, store.metadata()));
}

/** Total over all nodes. Our choice: about a second of computing. */
const PREVIEW_SAMPLES = 2000;

/** @throws {Refusal} once if the world cannot be built, instead of one failure per protocol */
function buildWorldOrRefuse({ opened, request }: StudyPlan): BuiltWorld {
  try {
    return buildWorld(splitByNetwork(opened.scenario)[0], opened.text);
  } catch (error) {
    throw setupErrorToRefusal(error, { opened, request });
  }
}

/** "a sample every 10 min"; nothing if groups have sensors of their own. */
function describeSampling({ opened }: StudyPlan, { audience }: BuiltWorld): readonly string[] {
  const { groups = [] } = opened.scenario.settings.nodes;
  return groups.some(({ sensor }) => sensor) ? [] : [`a sample every ${duration(audience.samplePeriodUs / US_PER_S)}`];
}

/**
 * Simulates the start of the first run. Skipped if the run is short or cannot be shortened, has faults (which the start may miss), or has a
 * written warm-up (which is not measured). A derived one shrinks with the run.
 */
async function runPreview(
  sides: readonly Side[],
  { durationUs, warmupUs, nodes, faults }: WorldSpec,
  context: SummaryContext,
  signal: AbortSignal,
): Promise<ComparisonSummary | undefined> {
  const samples = sumBy(nodes, ({ sensor }) => sensor?.count ?? 0);
  const hasFixedWarmup = sides[0].plan.opened.scenario.written.warmup !== undefined && warmupUs !== undefined;
  if (faults !== undefined || hasFixedWarmup || samples < 2 * PREVIEW_SAMPLES) return undefined;
  if (sides.some(({ plan }) => plan.opened.scenario.settings.faults?.length)) return undefined;
  const previewS = Math.ceil((durationUs / US_PER_S) * (PREVIEW_SAMPLES / samples));
  const shorter = sides.map(({ spec, cache }) =>
    openSide({ ...spec, set: [...(spec.set ?? []), `duration=${previewS}s`] }, 1, cache),
  );
  for (const { spec, plan, store } of shorter) {
    const { study, isWhole } = await runStudy(plan, { store, executor: localExecutor(spec.files), signal });
    if (!isWhole || study.failures.length > 0) return undefined;
  }
  return summarise(shorter, 1, context);
}

/**
 * Returns what `sweep` prints first for this many seeds, with the changes against the baseline.
 * @throws {Refusal} if every simulation failed
 */
function summarise(
  [own, baseline]: readonly Side[],
  seeds: number,
  { recipeFor, sampling }: SummaryContext,
): ComparisonSummary {
  const before = baseline && readStudy(baseline, seeds);
  const written = readStudy(own, seeds);
  const study = before ? showingChangedAlarms(written, before) : written;
  const decision = concludeStudy(study);
  const comparison = compareStudy(study);
  const answer = withAllDiagnostics(bareComparison(study, decision, comparison), study, decision, true);
  const summary = answer.tables.find(({ isSummary }) => isSummary);
  if (summary === undefined) throw new Refusal(study.failures.slice(0, 1));
  const compared = before ? withChanges(summary, layOutSummary(decision, comparison), decision, before) : summary;
  const { tables, footnote } = toShortForm({ ...answer, tables: [compared] });
  const expected = studyExpectationLines(evaluateExpectations(study), new SettingNames(study), study);
  const sections = section("expectations", "Expectations", expected);
  const conclusion = conclusionLines({ ...answer, sections });
  // The page has no folder whose cell a command could repeat.
  const warnings = answer.warnings.map((warning) => warning.replaceAll(/--cell \d+ --seed[ =]/g, "seed "));
  // Texts and generated messages have no fixed interval.
  const isSampled =
    !study.hasTexts && study.arms.some(hasSamples) && !study.arms.some(({ worlds }) => worlds.some(hasTraffic));
  const best = factorGroups(study, decision, primaryMetric(study))[0]?.best ?? [];
  const rowIds = tables[0].groups.flatMap(({ rows }) => rows.map(({ id }) => id));
  const inTableOrder = best.toSorted((a, b) => rowIds.indexOf(a.arm.protocol) - rowIds.indexOf(b.arm.protocol));
  return {
    ...recipeFor(study.show === written.show ? undefined : study.show),
    site: [`${answer.facts.toSpliced(1, 0, ...(isSampled ? sampling : [])).join(", ")}.`, answer.limits ?? []]
      .flat()
      .join(" "),
    table: tables[0],
    csv: summaryCsv(decision, { ...answer, warnings, sections }, before)!,
    footnote,
    sentences: Object.values(conclusion).flat().filter(Boolean).map(keepUnitsTogether),
    meanings: explainColumns(tables.slice(0, 1)),
    warnings,
    derived: derivedLines(study.derived),
    scenes: inTableOrder.flatMap((summary) => {
      const scene = summary.missed?.missed
        ? missedAlarmScene(summary, best, { asked: own.spec, seeds: study.seeds })
        : null;
      return scene === null ? [] : { label: summary.label, scene };
    }),
  };
}
