/** Sensitivity analysis: checks whether the recommendation holds when a default assumption changes. */

import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { compare, POLICIES } from "../../study/comparison-policies.ts";
import { runCost } from "../../study/conclusion/cost-metric.ts";
import { findIneligibleArms } from "../../study/conclusion/ranking.ts";
import type { Deployment } from "./deployment.ts";
import { selectParts } from "./log-parts.ts";
import { minKeepAliveUs } from "./power-plan.ts";
import type { Question } from "./question.ts";
import type { Recommendation } from "./recommendation.ts";
import { renderScenario, type StagePlan } from "./scenario.ts";
import type { StageRunner } from "./stages.ts";

/** A change to one assumption. */
interface Change {
  readonly path: string;
  /** The assumed value and the alternative. */
  readonly values: readonly [string, string];
  /** "with nodes 50 m apart". */
  readonly words: string;
}

/** A change, and whether the recommended protocol still matches the best under it. */
export interface Variation {
  readonly words: string;
  readonly holds: boolean;
}

/** Samples of all nodes in each simulation. */
const SAMPLES = 10_000;

interface SensitivityOptions {
  readonly question: Question;
  readonly deployment: Deployment;
  /** The plan of the confirmation stage. */
  readonly part: StagePlan;
  readonly runs: Pick<StageRunner, "run">;
}

/** Tries each change separately with one seed. Skips changes that put nodes out of reach. */
export async function testSensitivity(
  { answer, best }: Recommendation,
  { question, deployment, part, runs }: SensitivityOptions,
): Promise<readonly Variation[]> {
  const changes = changesOf(question, deployment);
  const [named] = best;
  if (changes.length === 0 || named === undefined || answer.recommended.length === 0) return [];
  const { readings, nodes, plant } = question;
  const fixed = { ...part.fixed, ...Object.assign({}, ...best.map(({ arm }) => arm.choices), named.arm.choices) };
  const parts = selectParts(readings, {
    samples: SAMPLES,
    nodes,
    signUs: minKeepAliveUs(plant, [fixed[plant.radio.path]]),
  });
  const { study, isWhole } = await runs.run(
    "vary",
    renderScenario(question, {
      ...part,
      fixed,
      parts,
      varied: changes.map(({ path, values }) => ({ path, values })),
      except: exclusions(changes),
    }),
  );
  if (!isWhole) return [];
  return changes.flatMap(({ path, values, words }): readonly Variation[] => {
    const there = study.arms.filter(
      ({ circumstances, worlds }) => circumstances[path] === values[1] && worlds.some((world) => world !== undefined),
    );
    const own = there.find(({ protocol }) => protocol === named.arm.protocol);
    if (own === undefined) return [];
    const failures = findIneligibleArms(there, question.mayMiss);
    const needs = there.filter((arm) => !failures.has(arm)).map(({ worlds }) => runCost(worlds[0]!, "firstBattery"));
    return [
      {
        words,
        holds:
          !failures.has(own) &&
          compare(runCost(own.worlds[0]!, "firstBattery"), Math.min(...needs), POLICIES.protocolVariation) <= 0,
      },
    ];
  });
}

/** Conditions that allow only one change at a time. */
function exclusions(changes: readonly Change[]): readonly string[] {
  const [a, b] = changes;
  if (a === undefined || b === undefined) return [];
  return [0, 1].map((side) => `${a.path} = ${a.values[side]} and ${b.path} = ${b.values[side]}`);
}

/** Plausible alternatives to the settings that the user left open. */
function changesOf({ world }: Question, { areaM, board }: Deployment): readonly Change[] {
  const nodes = world.nodes as { readonly placement?: FreeSettings; readonly board?: string };
  const written = String(nodes.placement?.spacing);
  const spacing = parseQuantity("length", written);
  const [own, other] = nodes.board === "telosb" ? (["telosb", "nrf52840"] as const) : (["nrf52840", "telosb"] as const);
  const twice = spacing.ok ? `${2 * spacing.value} m` : "";
  return [
    ...(areaM === undefined && spacing.ok
      ? [{ path: "nodes.placement.spacing", values: [written, twice] as const, words: `with nodes ${twice} apart` }]
      : []),
    ...(board === undefined
      ? [
          {
            path: "nodes.board",
            values: [own, other] as const,
            words: `with another board (${builtInCatalogues.boards[other].name})`,
          },
        ]
      : []),
  ];
}
