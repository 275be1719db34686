/** Compares all radios on one log: network lifetime, unusable radios, and changes that would reverse the result. */

import type { Request } from "../../../../platform/node/command.ts";
import { ScenarioError } from "../../../../platform/node/load-scenario.ts";
import { countMultiHopNodes } from "../../../../run/plan/connectivity.ts";
import type { FreeSettings } from "../../../../scenario/description.ts";
import type { ScenarioProblem } from "../../../../scenario/problem.ts";
import { POLICIES } from "../../../../study/comparison-policies.ts";
import { type Assumption, listAssumptions } from "../assumptions.ts";
import { countInWorstSeed, SEARCH_SEEDS, topologyScenario } from "../power-plan.ts";
import { buildQuestion, type LogQuestion } from "../question.ts";
import { RADIO_OPTIONS, type RadioOption } from "../radio-options.ts";
import type { StageRunner } from "../stages.ts";
import { compareLifetimes, type Lifetime, NO_LIFETIME } from "./lifetime.ts";
import { type RadioCandidate, type RadioTrial, runRadioTrial } from "./trial.ts";

/** A condition under which another radio wins: another seed, board or setting, or a longer distance. */
export interface Reversal {
  /** "on Heltec V3 boards". */
  readonly words: string;
  /** The radio that the change applies to; `undefined` for all. */
  readonly radio: string | undefined;
  /** The radio that then wins. */
  readonly better: string;
}

export function findReversals(trials: readonly RadioTrial[], selected: readonly RadioTrial[]): readonly Reversal[] {
  const [first] = selected;
  if (first === undefined) return [];
  const rivals = trials.filter((trial) => !selected.includes(trial));
  return [...bySeed(first, rivals), ...byRadioChange(selected, rivals), ...byCommonChange(trials, selected)];
}

function bySeed({ lives }: RadioTrial, rivals: readonly RadioTrial[]): readonly Reversal[] {
  return rivals.flatMap(({ technology, lives: others }) => {
    const better = lives.filter((life, i) => compareLifetimes(others[i] ?? NO_LIFETIME, life) < 0).length;
    const words = `in ${better} of ${lives.length} simulations`;
    return better === 0 ? [] : [{ words, radio: undefined, better: technology.name }];
  });
}

const isClearlyBetter = (a: Lifetime, b: Lifetime): boolean => compareLifetimes(a, b, POLICIES.radioVariation) < 0;

/** Variations that drop the winner below another radio, or lift another above it. */
function byRadioChange([first, ...tied]: readonly RadioTrial[], rivals: readonly RadioTrial[]): readonly Reversal[] {
  const [second] = [...tied, ...rivals];
  const reversalsOf = (varied: RadioTrial, winner: RadioTrial, isReversed: (life: Lifetime) => boolean) =>
    varied.variations
      .filter(({ variation, life }) => !variation.isCommon && isReversed(life))
      .map(({ variation: { name } }) => ({
        words: name,
        radio: varied.technology.name,
        better: winner.technology.name,
      }));
  return [
    ...(second === undefined ? [] : reversalsOf(first, second, (life) => isClearlyBetter(second.baseline, life))),
    ...rivals.flatMap((rival) => reversalsOf(rival, rival, (life) => isClearlyBetter(life, first.baseline))),
  ];
}

function byCommonChange(trials: readonly RadioTrial[], [first]: readonly RadioTrial[]): readonly Reversal[] {
  const common = trials.flatMap(({ variations }) => variations.filter(({ variation }) => variation.isCommon));
  return [...new Set(common.map(({ variation }) => variation.name))].flatMap((variationName) => {
    const changedIn = ({ variations }: RadioTrial) =>
      variations.find(({ variation }) => variation.name === variationName);
    const lifeOf = (technology: RadioTrial): Lifetime => changedIn(technology)?.life ?? NO_LIFETIME;
    const [best] = trials.toSorted((a, b) => compareLifetimes(lifeOf(a), lifeOf(b), POLICIES.exact));
    if (best === undefined || !isClearlyBetter(lifeOf(best), lifeOf(first))) return [];
    const words = `${variationName}${changedIn(best)?.variation.proviso ?? ""}`;
    return [{ words, radio: undefined, better: best.technology.name }];
  });
}

/** A radio excluded from the comparison, with the reason. */
export interface ExcludedRadio {
  readonly technology: RadioOption;
  readonly reason: string;
}

export interface RadioRanking {
  /** The simulated radios, best first. */
  readonly trials: readonly RadioTrial[];
  /** The best and those tied with it; empty if none meets the reliability target. */
  readonly selected: readonly RadioTrial[];
  readonly leftOut: readonly ExcludedRadio[];
  readonly reversals: readonly Reversal[];
  readonly assumed: readonly Assumption[];
}

export interface RadioListeners {
  /** Called with the excluded radios before any simulation. */
  readonly onLeftOut?: (leftOut: readonly ExcludedRadio[]) => void;
}

/**
 * Runs the comparison. The simulations depend only on the log and the deployment. Drafted paths are relative to the runner's scenarios.
 * @throws {ScenarioError} if no radio is usable
 */
export async function compareRadios(
  { drafted, deployment, mayMiss }: LogQuestion,
  runner: StageRunner,
  { onLeftOut }: RadioListeners = {},
): Promise<RadioRanking> {
  const file = runner.scenarioPath("judge");
  const problems: ScenarioProblem[] = [];
  const leftOut: ExcludedRadio[] = [];
  const candidates = RADIO_OPTIONS.flatMap((technology): readonly RadioCandidate[] => {
    try {
      const question = buildQuestion(drafted, { ...deployment, technologies: [technology] }, file, mayMiss);
      return [{ technology, question, reachM: reachM(question.world, { file, seed: "1", set: [] }) }];
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      problems.push(...error.problems);
      const [{ found, expected }] = error.problems;
      leftOut.push({ technology, reason: `${found}; needed: ${expected}` });
      return [];
    }
  });
  if (candidates.length === 0) throw new ScenarioError(problems);
  onLeftOut?.(leftOut);
  const trials: RadioTrial[] = [];
  // Multi-hop networks are slowest to simulate.
  const quickFirst = candidates.toSorted((a, b) => Number(!a.technology.devices) - Number(!b.technology.devices));
  for (const candidate of quickFirst) {
    const { technology } = candidate;
    const fileName = technology.name.toLowerCase().replace(/[^a-z0-9]+/gu, "-");
    const trial = await runRadioTrial(candidate, runner.subRunner(fileName));
    if (trial === undefined) leftOut.push({ technology, reason: "there was no time to simulate it (--time)" });
    else trials.push(trial);
  }
  trials.sort((a, b) => compareLifetimes(a.life, b.life, POLICIES.exact));
  const [first] = trials;
  const selected = first?.life.meetsTarget ? trials.filter(({ life }) => compareLifetimes(first.life, life) === 0) : [];
  const defaults = first === undefined ? [] : listAssumptions(first.question, deployment);
  // The table already lists the boards.
  const assumed = defaults.filter(([, flag]) => flag !== "--board");
  return { trials, selected, leftOut, reversals: findReversals(trials, selected), assumed };
}

/** Upper bound for all radios here. */
const MAX_RANGE_M = 200_000;
/** Enough for two significant digits. */
const STEP = 1.02;

/** Range from this board to a gateway at mean path loss (no shadowing), in m; 0 if it reaches none. */
export function reachM(world: FreeSettings, request: Request): number {
  const channel = (world.channel ?? {}) as FreeSettings;
  // Without its power supply, a scenario would ask how the node listens.
  const { board, mains } = world.nodes as FreeSettings;
  const reaches = (distanceM: number): boolean => {
    const layout = {
      nodes: { board, mains, gateways: 1, placement: { kind: "line", spacing: `${distanceM} m` } },
      radio: world.radio,
      channel: { ...channel, pathLoss: { ...(channel.pathLoss as FreeSettings), shadowing: "0 dB" } },
    };
    return countInWorstSeed(countMultiHopNodes, topologyScenario(layout, 1), request, SEARCH_SEEDS.slice(0, 1)) === 0;
  };
  let near = 1;
  let far = MAX_RANGE_M;
  if (!reaches(near)) return 0;
  while (far / near > STEP) {
    const middle = Math.sqrt(near * far);
    if (reaches(middle)) near = middle;
    else far = middle;
  }
  return Number(near.toPrecision(2));
}
