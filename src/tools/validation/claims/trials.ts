import { resolve } from "node:path";
import { duration, formatCountOf } from "../../../../models/base/number-format.ts";
import { run } from "../../../features/run/run.ts";
import { loadScenario } from "../../../platform/node/load-scenario.ts";
import type { Metrics, RunResult } from "../../../run/result/result.ts";
import { anytimeValidInterval, summarizeSample } from "../../../run/statistics/confidence-sequence.ts";
import { root } from "../../project.ts";
import type { Case, Found } from "./claim.ts";

/** The fewest seeds that give an interval: see `statistics/confidence-sequence.ts`. */
export const SEEDS = ["1", "2", "3", "4", "5", "6"] as const;
/** The significance level of the intervals. */
const ALPHA = 0.05;

/** A calculated value, with an interval of zero width. */
export function reckoned(value: number): Found {
  return { value, low: value, high: value };
}

/** The mean of several runs or measurements, with its 95 % confidence interval. @param over a description of the sample */
export function typical(values: readonly number[], over: string): Found {
  const sample = summarizeSample(values);
  return { value: sample.mean, ...anytimeValidInterval(sample, ALPHA), over };
}

export function arithmetic(when: string, compute: () => number, more: Partial<Case> = {}): Case {
  return { when, by: "arithmetic", find: () => reckoned(compute()), ...more };
}

/** A shipped scenario with `--set` overrides. */
export interface Setting {
  /** Its path in `scenarios/`. */
  readonly file: string;
  readonly set?: readonly string[];
}

type ByProtocol = { readonly [name: string]: Metrics };

/** Simulates scenarios with seeds 1 to 6 and takes one value per seed. @param settings the scenarios that the value is computed from */
export function simulation(
  when: string,
  settings: readonly [Setting, ...Setting[]],
  value: (...each: readonly ByProtocol[]) => number,
  more: Partial<Case> = {},
): Case {
  const find = () => {
    const worlds = settings.map(runSeeds);
    const { nodes, durationS } = worlds[0][0];
    return typical(
      SEEDS.map((_, i) => value(...worlds.map((results) => metricsOf(results[i])))),
      `${formatCountOf(nodes, "node")} for ${duration(durationS)}, seeds ${SEEDS[0]} to ${SEEDS.at(-1)}`,
    );
  };
  return { when, by: "simulation", command: settings.map(commandOf).join(" && "), find, ...more };
}

/** The command that reproduces one of the runs. */
export function commandOf({ file, set = [] }: Setting): string {
  const changes = set.map((change) => ` --set "${change.replaceAll('"', "'")}"`).join("");
  return `npx resonance run scenarios/${file}${changes} --seed 1`;
}

const metricsOf = ({ protocols }: RunResult): ByProtocol =>
  Object.fromEntries(Object.entries(protocols).map(([name, { metrics }]) => [name, metrics]));

/** Cache of the results that several claims share. */
const cache = new Map<string, readonly RunResult[]>();

function runSeeds({ file, set = [] }: Setting): readonly RunResult[] {
  const name = JSON.stringify([file, set]);
  const path = resolve(root, "scenarios", file);
  const results = cache.get(name) ?? SEEDS.map((seed) => run(loadScenario(path, { set, seed })).result);
  cache.set(name, results);
  return results;
}
