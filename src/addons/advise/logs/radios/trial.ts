/** Evaluates one radio on a log: finds its best protocol, then varies one assumption at a time. */

import { UNCHANGED, type Variation } from "../../../../features/variations/index.ts";
import { builtInCatalogues } from "../../../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../../../scenario/description.ts";
import type { Parameters } from "../../../../scenario/sweep/axis.ts";
import type { Arm } from "../../../../study/study.ts";
import type { ArmSummary } from "../../../../views/protocols/arm-summary.ts";
import { boardName } from "../assumptions.ts";
import { bestPerProtocol } from "../best-settings.ts";
import { planConfirmation } from "../evaluation.ts";
import type { AdviceQuestion } from "../question.ts";
import type { RadioOption } from "../radio-options.ts";
import { type Recommendation, recommend } from "../recommendation.ts";
import { renderScenario } from "../scenario.ts";
import { searchSettings } from "../search.ts";
import type { StageRunner } from "../stages.ts";
import { safeThresholds } from "../thresholds.ts";
import { doubleSpacing, runVariationStage, siteExponents } from "../variations.ts";
import { armLifetime, compareLifetimes, type Lifetime, NO_LIFETIME } from "./lifetime.ts";

interface RadioVariation extends Variation {
  /** Whether it applies to all radios alike. */
  readonly isCommon?: true;
  /** What the radio needs then, and did not before: ", if relays are mains-powered". */
  readonly proviso?: string;
}

/** Lists the variations: another board, the next duty cycle, other device settings, twice the distance, and other path losses. */
function listVariations(
  technology: RadioOption,
  question: AdviceQuestion,
  fixed: Parameters,
): readonly RadioVariation[] {
  const { world, power } = question;
  const board = questionBoard(question);
  const otherBoards = Object.entries(builtInCatalogues.boards)
    .filter(([name, { radios }]) => name !== board && technology.radio in radios)
    .map(([value]) => ({ name: `on ${boardName(value)} boards`, changes: { "nodes.board": value } }));
  const { path, values, labels } = power.radio;
  const next = values.indexOf(fixed[path]) + 1;
  const proviso = technology.devices === undefined && power.kind === "direct" ? ", if relays are mains-powered" : "";
  return [
    ...otherBoards.slice(0, 1),
    ...(next > 0 && next < values.length
      ? [{ name: `if nodes ${labels![next]}`, changes: { [path]: values[next] } }]
      : []),
    ...(technology.others ?? []).map(({ words, path, value }) => ({ name: words, changes: { [path]: value } })),
    ...[...doubleSpacing(world), ...siteExponents(world)].map((variation) => ({
      ...variation,
      isCommon: true as const,
      proviso,
    })),
  ];
}

/** Sample budgets per search round (all nodes, settings and seeds) and per confirmation run; a comparison takes about 20 s. Our choices. */
const SAMPLES = { round: 20_000, run: 10_000 };
/** Seeds that confirm the best protocol, the same for all radios. Our choice. */
const SEEDS = 4;

/** Reduced search space for battery-powered relays, which are slow to simulate. Our choices. */
const RELAYING = { protocols: ["mqtt", "mqtt-deadband", "deadband", "resonance"], intervals: 3, seeds: 2 };

/** A radio that can carry the log's readings. */
export interface RadioCandidate {
  readonly technology: RadioOption;
  readonly question: AdviceQuestion;
  readonly reachM: number;
}

export interface RadioTrial extends RadioCandidate {
  /** The best protocol according to the confirmation runs. */
  readonly recommendation: Recommendation;
  readonly summary: ArmSummary;
  readonly life: Lifetime;
  /** The lifetime in each of those runs. */
  readonly lives: readonly Lifetime[];
  /** Single-run lifetimes, unchanged and under each variation. */
  readonly baseline: Lifetime;
  readonly variations: readonly { readonly variation: RadioVariation; readonly life: Lifetime }[];
  /** Scenario file for follow-up runs. */
  readonly scenario: string;
}

/**
 * Runs the search, the confirmation and the variations for one radio.
 * @returns `undefined` if time ran out or nothing could be simulated
 */
export async function runRadioTrial(candidate: RadioCandidate, runner: StageRunner): Promise<RadioTrial | undefined> {
  const { technology } = candidate;
  const { power, mayMiss } = candidate.question;
  const baseQuestion = power.kind === "batteries" ? narrowSearch(candidate.question) : candidate.question;
  let best = await findBest(technology, baseQuestion, runner);
  // Missed alarms may be due to the threshold, not the radio: retry with finer ones, then the finest.
  for (const isLast of [false, true]) {
    if (best === undefined || armLifetime(best.summary.arm, mayMiss).meetsTarget) break;
    const { delta } = best.recommendation.adviceFor(best.summary);
    if (delta !== undefined) best = await findBest(technology, refineBelow(isLast ? 0 : delta, baseQuestion), runner);
  }
  if (best === undefined) return undefined;
  const { question, plan, recommendation, summary } = best;
  const variations = listVariations(technology, question, plan.fixed);
  const trials = [UNCHANGED, ...variations].map((variation) => ({ arm: summary.arm, variation }));
  const results = await runVariationStage("vary", { question, plan: { ...plan, seeds: 1 } }, trials, runner);
  const [baseline = NO_LIFETIME, ...varied] =
    results?.map((arm) => (arm ? armLifetime(arm, mayMiss) : NO_LIFETIME)) ?? [];
  return {
    ...candidate,
    question,
    recommendation,
    summary,
    life: armLifetime(summary.arm, mayMiss),
    lives: recommendation.study.seeds.map((_, i) => armLifetime(summary.arm, mayMiss, i)),
    baseline,
    variations: varied.map((life, at) => ({ variation: variations[at], life })),
    scenario: runner.scenarioPath("judge"),
  };
}

/** Searches for the best protocol and settings, and confirms them on other seeds. */
async function findBest(technology: RadioOption, question: AdviceQuestion, runner: StageRunner) {
  const isRelaying = question.power.kind === "batteries";
  const searched = await searchSettings(question, runner, {
    samples: SAMPLES.round,
    // One seed is enough when radios sleep.
    seedCount: isRelaying ? RELAYING.seeds : 1,
    // Near ties may differ in poor conditions. With relays they seldom do, and there is more to search.
    isThorough: technology.devices !== undefined,
  });
  const [first, ...others] = bestPerProtocol(searched.arms, question);
  if (first === undefined || !searched.isWhole) return undefined;
  const lifeIn = (arm: Arm): Lifetime => armLifetime(arm, question.mayMiss);
  const chosen = others.reduce((best, arm) => (compareLifetimes(lifeIn(arm), lifeIn(best)) < 0 ? arm : best), first);
  const plan = { ...planConfirmation(question, [chosen], SAMPLES.run), varied: [], seeds: SEEDS };
  const { study, isWhole } = await runner.run("judge", renderScenario(question, plan));
  const recommendation = recommend(study, { question, fixed: plan.fixed, isSpent: true });
  const [summary] = recommendation.best;
  return summary === undefined || !isWhole ? undefined : { question, plan, recommendation, summary };
}

/** Keeps the thresholds below `delta` that report all of the log's alarms, or else the finest. */
function refineBelow(delta: number, question: AdviceQuestion): AdviceQuestion {
  const choices = question.choices.map((choice) => {
    if (choice.trials === undefined) return choice;
    const finer = choice.trials.filter((trial, index) => index === 0 || trial.delta < delta);
    const deltas = safeThresholds(finer, question.signal, question.mayMiss).map((trial) => trial.delta);
    return { ...choice, deltas, values: choice.toValue ? deltas.map(choice.toValue) : deltas };
  });
  return { ...question, choices };
}

/** Reduces the protocols and settings to choose from. */
function narrowSearch({ power, choices, protocols, ...question }: AdviceQuestion): AdviceQuestion {
  const { values, labels } = power.radio;
  const step = Math.ceil(values.length / RELAYING.intervals);
  const isKept = (_: unknown, index: number) => index % step === step - 1;
  const radio = { ...power.radio, values: values.filter(isKept), labels: labels!.filter(isKept) };
  return {
    ...question,
    power: { ...power, radio, keepAlivesUs: power.keepAlivesUs.filter(isKept) },
    choices: choices
      .filter(({ path }) => !path.endsWith(".batch"))
      .map((choice) => (choice === power.radio ? radio : choice)),
    protocols: Object.fromEntries(Object.entries(protocols).filter(([name]) => RELAYING.protocols.includes(name))),
  };
}

/** The board name in a question's scenario. */
export function questionBoard({ world }: AdviceQuestion): string {
  return String((world.nodes as FreeSettings).board);
}
