/** Evaluates one radio on a log: finds its best protocol, then varies one assumption at a time. */

import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import type { RadioOption } from "../../../scenario/radio-options.ts";
import type { Parameters } from "../../../scenario/sweep/axis.ts";
import type { Arm } from "../../../study/study.ts";
import { armsUnder, type DescribedVariation, doubleSpacing, oneAtATime } from "../../../study/variations/variation.ts";
import type { ArmSummary } from "../../../views/protocols/arm-summary.ts";
import { bestPerProtocol } from "../best-settings.ts";
import { boardName } from "../board-text.ts";
import { planConfirmation } from "../evaluation.ts";
import type { Question } from "../question.ts";
import type { Recommendation } from "../recommendation.ts";
import { recommend } from "../recommendation.ts";
import { renderScenario } from "../scenario.ts";
import { searchSettings } from "../search.ts";
import type { StageRunner } from "../stages.ts";
import { safeThresholds } from "../thresholds.ts";
import type { Lifetime } from "./lifetime.ts";
import { armLifetime, compareLifetimes, NO_LIFETIME } from "./lifetime.ts";

interface RadioVariation extends DescribedVariation {
  /** Whether it applies to all radios alike. */
  readonly isOfAll?: true;
  /** What the radio needs then, and did not before: ", if relays are mains-powered". */
  readonly proviso?: string;
}

/** Lists the variations: another board, the next duty cycle, other device settings, and twice the distance. */
function listVariations(way: RadioOption, question: Question, fixed: Parameters): readonly RadioVariation[] {
  const { world, power } = question;
  const board = questionBoard(question);
  const otherBoards = Object.entries(builtInCatalogues.boards)
    .filter(([name, { radios }]) => name !== board && way.radio in radios)
    .map(([value]) => ({ path: "nodes.board", usual: board, value, words: `on ${boardName(value)} boards` }));
  const { path, values, words } = power.radio;
  const dutyCycles = values
    .slice(1)
    .map((value, i) => ({ path, usual: values[i]!, value, words: `if nodes ${words![i + 1]}` }));
  const proviso = way.devices === undefined && power.kind === "direct" ? ", if relays are mains-powered" : "";
  return [
    ...otherBoards.slice(0, 1),
    ...dutyCycles.filter(({ usual }) => usual === fixed[path]),
    ...(way.others ?? []),
    ...doubleSpacing(world).map((one) => ({ ...one, isOfAll: true as const, proviso })),
  ];
}

/** Sample budgets per search round (all nodes, settings and seeds) and per confirmation run; a comparison takes about 20 s. Our choices. */
const SAMPLES = { round: 20_000, world: 10_000 };
/** Seeds that confirm the best protocol, the same for all radios. Our choice. */
const SEEDS = 4;

/** Reduced search space for battery-powered relays, which are slow to simulate. Our choices. */
const RELAYING = { protocols: ["mqtt", "mqtt-deadband", "deadband", "resonance"], intervals: 3, worlds: 2 };

/** A radio that can carry the log's readings. */
export interface RadioCandidate {
  readonly way: RadioOption;
  readonly question: Question;
  readonly reachM: number;
}

export interface RadioTrial extends RadioCandidate {
  /** The best protocol according to the confirmation runs. */
  readonly recommendation: Recommendation;
  readonly one: ArmSummary;
  readonly life: Lifetime;
  /** The lifetime in each of those runs. */
  readonly lives: readonly Lifetime[];
  /** Single-run lifetimes, unchanged and under each variation. */
  readonly asIs: Lifetime;
  readonly changed: readonly { readonly change: RadioVariation; readonly life: Lifetime }[];
  /** Scenario file for follow-up runs. */
  readonly scenario: string;
}

/**
 * Runs the search, the confirmation and the variations for one radio.
 * @returns `undefined` if time ran out or nothing could be simulated
 */
export async function runRadioTrial(
  candidate: RadioCandidate,
  mayMiss: number,
  runner: StageRunner,
): Promise<RadioTrial | undefined> {
  const { way } = candidate;
  const baseQuestion =
    candidate.question.power.kind === "batteries" ? narrowSearch(candidate.question) : candidate.question;
  let best = await findBest(way, baseQuestion, runner);
  // Missed alarms may be due to the threshold, not the radio: retry with finer ones, then the finest.
  for (const isLast of [false, true]) {
    if (best === undefined || armLifetime(best.one.arm, mayMiss).doesWork) break;
    const { change } = best.recommendation.adviceFor(best.one);
    if (change !== undefined) best = await findBest(way, refineBelow(isLast ? 0 : change, baseQuestion), runner);
  }
  if (best === undefined) return undefined;
  const { question, part, recommendation, one } = best;
  const variations = listVariations(way, question, part.fixed);
  const scenario = renderScenario(question, { ...part, worlds: 1, ...oneAtATime(variations, true) });
  const varied = await runner.run("vary", scenario);
  const lifetimeWith = (variation?: RadioVariation): Lifetime => {
    const [arm] = armsUnder(varied.study, variations, variation);
    return arm === undefined ? NO_LIFETIME : armLifetime(arm, mayMiss);
  };
  return {
    ...candidate,
    question,
    recommendation,
    one,
    life: armLifetime(one.arm, mayMiss),
    lives: recommendation.study.seeds.map((_, world) => armLifetime(one.arm, mayMiss, world)),
    asIs: lifetimeWith(),
    changed: varied.isWhole ? variations.map((change) => ({ change, life: lifetimeWith(change) })) : [],
    scenario: runner.scenarioPath("judge"),
  };
}

/** Searches for the best protocol and settings, and confirms them on other seeds. */
async function findBest(way: RadioOption, question: Question, runner: StageRunner) {
  const isRelaying = question.power.kind === "batteries";
  const searched = await searchSettings(question, (text, isNeeded) => runner.run("look", text, { isNeeded }), {
    samples: SAMPLES.round,
    // One seed is enough when radios sleep.
    worlds: isRelaying ? RELAYING.worlds : 1,
    // Near ties may differ in poor conditions. With relays they seldom do, and there is more to search.
    isThorough: way.devices !== undefined,
  });
  const [first, ...others] = bestPerProtocol(searched.arms, question);
  if (first === undefined || !searched.isWhole) return undefined;
  const lifeIn = (arm: Arm): Lifetime => armLifetime(arm, question.mayMiss);
  const chosen = others.reduce((best, arm) => (compareLifetimes(lifeIn(arm), lifeIn(best)) < 0 ? arm : best), first);
  const part = { ...planConfirmation(question, [chosen], SAMPLES.world), varied: [], worlds: SEEDS };
  const { study, isWhole } = await runner.run("judge", renderScenario(question, part));
  const recommendation = recommend(study, { question, fixed: part.fixed, isSpent: true });
  const [one] = recommendation.best;
  return one === undefined || !isWhole ? undefined : { question, part, recommendation, one };
}

/** Keeps the thresholds below `change` that report all of the log's alarms, or else the finest. */
function refineBelow(change: number, question: Question): Question {
  const choices = question.choices.map((choice) => {
    if (choice.tried === undefined) return choice;
    const finer = choice.tried.filter((one, index) => index === 0 || one.change < change);
    const changes = safeThresholds(finer, question.measure, question.mayMiss).map((one) => one.change);
    return { ...choice, changes, values: choice.written ? changes.map(choice.written) : changes };
  });
  return { ...question, choices };
}

/** Reduces the protocols and settings to choose from. */
function narrowSearch({ power, choices, protocols, ...question }: Question): Question {
  const { values, words } = power.radio;
  const step = Math.ceil(values.length / RELAYING.intervals);
  const isKept = (_: unknown, index: number) => index % step === step - 1;
  const radio = { ...power.radio, values: values.filter(isKept), words: words!.filter(isKept) };
  return {
    ...question,
    power: { ...power, radio, keepAlivesUs: power.keepAlivesUs.filter(isKept) },
    choices: choices.flatMap((one) => (one === power.radio ? [radio] : one.path.endsWith(".batch") ? [] : [one])),
    protocols: Object.fromEntries(Object.entries(protocols).filter(([name]) => RELAYING.protocols.includes(name))),
  };
}

/** The board name in a question's scenario. */
export function questionBoard({ world }: Question): string {
  return String((world.nodes as FreeSettings).board);
}
