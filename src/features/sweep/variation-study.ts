/** Collects the variations that a sweep asks for (conditions and common faults), and runs its chosen settings under them. */

import { join } from "node:path";
import { toWriteError } from "../../platform/node/managed-files.ts";
import { loadStudyHeader, saveStudyHeader } from "../../platform/node/study-header.ts";
import type { FaultImpactReport } from "../../run/common-faults/fault-impact.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { scenarioOfProtocols } from "../../scenario/network-overrides.ts";
import {
  type ConclusionOptions,
  concludeStudy,
  type Decision,
  isEligible,
  judgeCondition,
} from "../../study/conclusion/index.ts";
import { dependsOnRange } from "../../study/search/error-range.ts";
import { limitsWholeRun } from "../../study/search/run-lengths.ts";
import { RESULTS_FILE } from "../../study/store/store-file.ts";
import { SweepStore } from "../../study/store/sweep-store.ts";
import {
  type Arm,
  type ConditionOutcome,
  failsCondition,
  type Parameters,
  parametersKey,
  parametersOf,
  type Study,
  type TestedCondition,
} from "../../study/study.ts";
import { primaryMetric } from "../../views/protocols/primary-metric.ts";
import { type FactorGroup, factorGroups } from "../../views/study/factor-groups.ts";
import {
  baselineOverridesOf,
  faultRunChanges,
  impactOf,
  losesRelay,
  MAX_FAULT_SEEDS,
  NO_RELAY,
  namedConditions,
  overridesOf,
  planFaults,
  runVariations,
  usualConditions,
  type VariedRun,
} from "../variations/index.ts";
import { FAULTS_FOLDER, saveFaultSummary } from "./fault-summary-file.ts";
import { ReadingRanges } from "./reading-ranges.ts";
import { type SweepOptions, sweep } from "./run-sweep.ts";
import { planStudy, type StudyPlan, type StudyRequest } from "./study-plan.ts";

/** The usual conditions run on this many seeds. Our choice: tuned networks have collapsed in one of eight. */
export const USUAL_SEEDS = 8;

/** A search knows how short and small a run can be. */
export interface ShortRuns {
  /** Returns the changes that shorten the run of a setting, or cut out a part of its site. */
  changesFor(parameters: Parameters): Parameters;
  /** Whether the site is so large that the study's own number of seeds must suffice. */
  readonly isLarge: boolean;
}

export interface VariationStudyOptions
  extends Pick<SweepOptions, "onProgress" | "onFailure" | "signal" | "workers" | "threads"> {
  /** The study's folder; the runs go into a subfolder. */
  readonly folder: string;
  /** Hash of the simulator's code. */
  readonly code: string;
  /** Whether all common faults are wanted. */
  readonly faults?: boolean | undefined;
  /** Present after a search. */
  readonly shortRuns?: ShortRuns | undefined;
}

export interface VariationResults {
  readonly conditions: readonly TestedCondition[];
  readonly broken: FaultImpactReport | undefined;
}

interface Context extends Pick<VariationStudyOptions, "faults" | "shortRuns"> {
  readonly decision: Decision;
  readonly plan: StudyPlan;
  /** Whether the usual conditions and the gateway's outage are tested. */
  readonly testsUsual: boolean;
}

type Results = ReadonlyMap<VariedRun, Arm>;

/**
 * Runs the conditions and faults of a finished study, and stores their outcomes in its folder.
 * @throws {ScenarioError | SweepStoreError} or the signal's reason
 */
export async function withVariations(
  study: Study,
  request: StudyRequest,
  { at, ...options }: VariationStudyOptions & Pick<ConclusionOptions, "at">,
): Promise<{ readonly study: Study; readonly broken: FaultImpactReport | undefined }> {
  const decision = concludeStudy(study, { isSpent: true, at });
  const { conditions, broken } = await runVariationStudy(
    decision,
    factorGroups(study, decision, primaryMetric(study)),
    request,
    options,
  );
  try {
    if (broken !== undefined) saveFaultSummary(options.folder, { code: study.code, broken });
    if (conditions.length > 0) await saveConditions(options.folder, conditions);
  } catch (error) {
    throw toWriteError(error, options.folder);
  }
  return { study: conditions.length > 0 ? { ...study, conditions } : study, broken };
}

/** Runs the best settings of some groups under all variations that the study and the options ask for. */
export async function runVariationStudy(
  decision: Decision,
  groups: readonly FactorGroup[],
  request: StudyRequest,
  { folder, code, faults, shortRuns, ...options }: VariationStudyOptions,
): Promise<VariationResults> {
  const { study } = decision;
  const testsUsual = shortRuns !== undefined || study.verdict?.also === "usual";
  const own = planStudy({ ...request, flip: false, seeds: USUAL_SEEDS });
  const plan = { ...own, seeds: chooseSeeds(study, shortRuns?.isLarge === false ? own.seeds : undefined) };
  const context: Context = { decision, plan, testsUsual, faults, shortRuns };
  const planned = groups
    .filter(({ best }) => best.length > 0)
    .map((group, at) => {
      const trials = testsUsual || (faults && at === 0) ? group.best.map((one) => planFaultTrial(one, context)) : [];
      return { group, trials, conditions: group.best.flatMap(({ arm }, i) => planConditions(arm, trials[i], context)) };
    });
  const runs = planned.flatMap(({ trials, conditions }) => [
    ...conditions.flatMap(({ run }) => run ?? []),
    ...trials.flatMap(({ pairs }) => pairs.flatMap(({ run, baseline }) => (baseline ? [run, baseline] : run))),
  ]);
  const results = await runVariations(
    plan,
    runs,
    async (varied) => (await sweep(varied, join(folder, FAULTS_FOLDER), code, options)).study,
  );
  options.signal?.throwIfAborted();
  const ranges = new ReadingRanges(plan);
  const [first, ...others] = planned.flatMap(({ group, trials }) =>
    trials.length === 0 ? [] : reportFaults(group, trials, results),
  );
  const untested = groups.length - 1 - others.length;
  return {
    conditions: planned.flatMap(({ group, conditions }) =>
      Array.from(Map.groupBy(conditions, ({ condition }) => condition.name).values(), (same) =>
        reportCondition(group, same, results, ranges, context),
      ),
    ),
    broken: first && {
      ...first,
      ...(others.length > 0 && { others }),
      ...(untested > 0 && { untestedCombinations: untested }),
    },
  };
}

/** Required conditions decide, so they get the seeds that the conclusion quotes. */
function chooseSeeds({ verdict, added, seeds }: Study, usual: readonly string[] | undefined): readonly string[] {
  if (verdict?.also !== undefined) return added?.seeds.length ? added.seeds : seeds;
  return usual ?? seeds.slice(0, MAX_FAULT_SEEDS);
}

/** The changes that every run of a condition shares. One that decides keeps the study's length and size. */
function conditionBase(arm: Arm, isRequired: boolean, { plan, shortRuns }: Context): Parameters {
  const { scenario } = plan.open(parametersOf(arm));
  if (limitsWholeRun(scenario.settings)) return {};
  return { ...faultRunChanges(scenario), ...(!isRequired && shortRuns?.changesFor(parametersOf(arm))) };
}

/** Plans one setting's common faults, each with the run that it is measured against. */
function planFaultTrial({ arm, label }: FactorGroup["best"][number], context: Context) {
  const { plan, testsUsual, faults: wantsAll, shortRuns, decision } = context;
  const parameters = parametersOf(arm);
  // A required relay fails at full size, where a collapse must show too.
  const isWhole = shortRuns?.isLarge && decision.study.verdict?.also === "usual";
  const short = isWhole ? {} : (shortRuns?.changesFor(parameters) ?? {});
  const { scenario } = plan.open(parameters, short);
  const changes = { ...short, ...faultRunChanges(scenario, testsUsual) };
  const planOn = (seed: string) => {
    const opened = plan.open(parameters, changes, seed);
    return planFaults(opened.scenario, opened.text, arm.protocol, testsUsual);
  };
  // With random positions or shadowing, only some seeds may need a relay.
  let found = planOn(plan.seeds[0]);
  for (const seed of plan.seeds.slice(1)) if (found.network.relayLoss.relays === 0) found = planOn(seed);
  const hasOwnRuns = plan.seeds.every((seed, at) => seed === decision.study.seeds[at] && arm.worlds[at]);
  const pairs = found.faults
    .filter(({ name }) => wantsAll || name !== "jam")
    .map((fault) => {
      const overrides = baselineOverridesOf({ ...fault, changes }, scenario);
      const baseline = hasOwnRuns && Object.keys(overrides).length === 0 ? undefined : { arm, overrides };
      return { fault, run: { arm, overrides: overridesOf({ ...fault, changes }, scenario) }, baseline };
    });
  return {
    ...found,
    arm,
    label,
    pairs,
    isProjected: scenario.settings.lifetime?.kind === "followed",
    isCutOut: "nodes.count" in short,
  };
}

type FaultTrial = ReturnType<typeof planFaultTrial>;

function reportFaults(
  { label: factors }: FactorGroup,
  trials: readonly FaultTrial[],
  results: Results,
): FaultImpactReport {
  const protocols = trials.map(({ arm, label, pairs, network, timing }) => {
    const harms = pairs.flatMap(({ fault, run, baseline }) => {
      const [faulted, undisturbed] = [results.get(run), baseline ? results.get(baseline) : arm];
      const impact = faulted && undisturbed && impactOf(fault, faulted, undisturbed, timing);
      return impact === undefined ? [] : [[fault.name, impact]];
    });
    return { id: arm.id, label, harms: Object.fromEntries(harms), relayLoss: network.relayLoss };
  });
  const [{ network, isProjected, isCutOut }] = trials;
  return {
    ...trials.find((one) => one.network.relayDownShare !== undefined)?.network,
    ...network,
    protocols: trials.some(({ pairs }) => pairs.length > 0) ? protocols : [],
    ...(isProjected && { isProjected }),
    ...(isCutOut && { isCutOut }),
    ...(factors && { factors }),
  };
}

/** Plans one setting's conditions. A named one replaces the usual one of its name. */
function planConditions(arm: Arm, trial: FaultTrial | undefined, context: Context) {
  const { plan, testsUsual, decision } = context;
  const parameters = parametersOf(arm);
  const { scenario } = plan.open(parameters);
  const named = namedConditions(scenario.settings);
  const listUsual = () => {
    const opened = plan.open(parameters, conditionBase(arm, decision.study.verdict?.also === "usual", context));
    const built = buildWorld(scenarioOfProtocols(opened.scenario, [arm.protocol]), opened.text);
    return usualConditions(opened.scenario, built)
      .filter(({ name }) => !named.some((one) => one.name === name))
      .map((one) =>
        losesRelay(one.faults) && trial!.network.relayLoss.relays === 0 ? { ...one, leftOut: NO_RELAY } : one,
      );
  };
  return [...named, ...(testsUsual ? listUsual() : [])].map((condition) => {
    const base = conditionBase(arm, condition.isRequired, context);
    const run =
      condition.leftOut === undefined
        ? { arm, overrides: { ...base, ...overridesOf(condition, scenario) } }
        : undefined;
    return { arm, condition, base, run };
  });
}

/** @param planned the same condition for each chosen setting */
function reportCondition(
  { decision: { factors, entries } }: FactorGroup,
  planned: ReturnType<typeof planConditions>,
  results: Results,
  ranges: ReadingRanges,
  { decision, plan }: Context,
): TestedCondition {
  const applied = planned.filter(({ run }) => run !== undefined);
  const { condition, base } = applied[0] ?? planned[0];
  const { name, isRequired, leftOut } = condition;
  const common = { name, factors, isRequired, changes: overridesOf(condition, { readable: {} }) };
  if (leftOut !== undefined) return { ...common, leftOut, outcomes: [] };
  const arms = applied.map(({ arm, run, base, condition }) => {
    const result = results.get(run!) ?? { ...arm, worlds: [] };
    const isShortened = "duration" in base || "nodes.count" in base;
    if (!isShortened || !dependsOnRange(decision.rule.question)) return result;
    const whole = { ...parametersOf(arm), ...condition.changes };
    return ranges.convert(result, plan.seeds, { ...whole, ...base }, whole);
  });
  const searches = decision.study.search?.searches.filter(
    (one) => parametersKey(one.factors) === parametersKey(factors),
  );
  const outcomes = judgeCondition(decision, arms).map((one): ConditionOutcome => {
    const wasDropped = searches?.some(
      ({ protocol, unmetConditions }) => protocol === one.protocol && unmetConditions?.includes(name),
    );
    return wasDropped ? { ...one, isUnmetInSearch: true } : one;
  });
  const eligible = entries.filter(isEligible);
  const isWaived =
    isRequired &&
    eligible.length > 0 &&
    eligible.every(({ arm }) =>
      outcomes.some((one) => one.protocol === arm.protocol && one.status !== "failed" && failsCondition(one)),
    );
  return {
    ...common,
    outcomes,
    ...(isWaived && { isWaived }),
    ...("nodes.count" in base && { cutOutNodes: Number(base["nodes.count"]) }),
  };
}

/** Adds the tested conditions to the header in a study's folder, so that every later conclusion has them. */
async function saveConditions(folder: string, conditions: readonly TestedCondition[]): Promise<void> {
  const file = await SweepStore.open(join(folder, RESULTS_FILE));
  try {
    saveStudyHeader(file, { ...loadStudyHeader(file)!, conditions });
  } finally {
    file.close();
  }
}
