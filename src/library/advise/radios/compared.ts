/** Compares all radios on one log: network lifetime, unusable radios, and changes that would reverse the result. */
import type { FreeSettings } from "../../../scenario/description.ts";
import type { ScenarioProblem } from "../../../scenario/problem.ts";
import { type KnownWay, WAYS } from "../../../scenario/radio-ways.ts";
import type { Request } from "../../command.ts";
import { ScenarioError } from "../../load-scenario.ts";
import type { Deployment } from "../deployment.ts";
import { straysIn } from "../plant.ts";
import { questionOf } from "../question.ts";
import type { Rounds } from "../rounds.ts";
import { compareLives } from "./life.ts";
import { type Candidate, type TriedWay, triedWay } from "./tried.ts";
import { type Turn, turnsOf } from "./turns.ts";

/** A radio excluded from the comparison, with the reason. */
export interface LeftOut {
  readonly way: KnownWay;
  readonly reason: string;
}

export interface Compared {
  /** The simulated radios, best first. */
  readonly ways: readonly TriedWay[];
  /** The best and those tied with it; empty if none meets the reliability target. */
  readonly taken: readonly TriedWay[];
  readonly leftOut: readonly LeftOut[];
  readonly turns: readonly Turn[];
}

export interface ComparisonAsked {
  readonly deployment: Deployment;
  readonly mayMiss: number;
  /** Called with the excluded radios before any simulation. */
  readonly onLeftOut?: (leftOut: readonly LeftOut[]) => void;
}

/**
 * Runs the comparison. The simulations depend only on the log and the deployment.
 * @param drafted scenario for the log; its paths are relative to the scenarios of `runs`
 * @throws {ScenarioError} if no radio is usable
 */
export async function comparedRadios(
  drafted: FreeSettings,
  { deployment, mayMiss, onLeftOut }: ComparisonAsked,
  runs: Rounds,
): Promise<Compared> {
  const file = runs.fileOf("judge");
  const problems: ScenarioProblem[] = [];
  const leftOut: LeftOut[] = [];
  const candidates = WAYS.flatMap((way): readonly Candidate[] => {
    try {
      const question = questionOf(drafted, { ...deployment, ways: [way] }, file, mayMiss);
      return [{ way, question, reachM: reachM(question.world, { file, seed: "1", set: [] }) }];
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      problems.push(...error.problems);
      leftOut.push({ way, reason: reasonOf(error) });
      return [];
    }
  });
  if (candidates.length === 0) throw new ScenarioError(problems);
  onLeftOut?.(leftOut);
  const tried: TriedWay[] = [];
  // Multi-hop networks are slowest to simulate.
  const quickFirst = candidates.toSorted((a, b) => Number(!a.way.devices) - Number(!b.way.devices));
  for (const candidate of quickFirst) {
    const found = await triedWay(candidate, mayMiss, runs.asideFor(fileName(candidate.way)));
    if (found === undefined) leftOut.push({ way: candidate.way, reason: "there was no time to simulate it (--time)" });
    else tried.push(found);
  }
  const ways = tried.toSorted((a, b) => compareLives(a.life, b.life, 0));
  const [first] = ways;
  const taken = first?.life.doesWork ? ways.filter(({ life }) => compareLives(first.life, life) === 0) : [];
  return { ways, taken, leftOut, turns: turnsOf(ways, taken) };
}

/** "esp-now". */
function fileName({ name }: KnownWay): string {
  return name.toLowerCase().replace(/[^a-z0-9]+/gu, "-");
}

function reasonOf({ problems }: ScenarioError): string {
  const [{ found, expected }] = problems as readonly [ScenarioProblem];
  return `${found}; needed: ${expected}`;
}

// Radio range over one link, from the scenario's path loss and the radio's criterion for a usable link.

/** Upper bound for all radios here. */
const FARTHEST_M = 200_000;
/** Enough for two significant digits. */
const STEP = 1.02;

/** Range from this board to a gateway at mean path loss (no shadowing), in m; 0 if it reaches none. */
export function reachM(world: FreeSettings, request: Request): number {
  const { pathLoss } = (world.channel ?? {}) as FreeSettings;
  const { shadowing: _shadowing, ...mean } = (pathLoss ?? {}) as FreeSettings;
  const { board } = world.nodes as FreeSettings;
  const reaches = (distanceM: number): boolean => {
    const site = {
      nodes: { board, gateways: 1, placement: { kind: "line", spacing: `${distanceM} m` } },
      radio: world.radio,
      channel: { pathLoss: { ...mean, shadowing: "0 dB" } },
    };
    return straysIn(site, 1, request, 1) === 0;
  };
  let [near, far] = [1, FARTHEST_M];
  if (!reaches(near)) return 0;
  while (far / near > STEP) {
    const middle = Math.sqrt(near * far);
    if (reaches(middle)) near = middle;
    else far = middle;
  }
  return Number(near.toPrecision(2));
}
