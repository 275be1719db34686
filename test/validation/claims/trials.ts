/** Ways to try a claim: reckon, simulate shipped scenarios in several worlds, or measure. */
import { fileURLToPath } from "node:url";
import { duration } from "../../../reports/number-format.ts";
import { run } from "../../../src/features/run/run.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import type { Metrics, RunResult } from "../../../src/run/result.ts";
import { anytimeValidInterval, summarizeSample } from "../../../src/run/statistics/confidence-sequence.ts";
import type { Case, Found } from "./claim.ts";

/** As few as an interval can follow from: see `statistics/confidence-sequence.ts`. */
export const SEEDS = ["1", "2", "3", "4", "5", "6"] as const;
/** The probability with which an interval may miss what is typical. */
const ALPHA = 0.05;

/** What follows from numbers alone. */
export function reckoned(value: number): Found {
  return { value, low: value, high: value };
}

/** The mean of several worlds or measurements, with its 95 % interval. @param over what these are */
export function typical(values: readonly number[], over: string): Found {
  const sample = summarizeSample(values);
  return { value: sample.mean, ...anytimeValidInterval(sample, ALPHA), over };
}

export function arithmetic(when: string, compute: () => number, more: Partial<Case> = {}): Case {
  return { when, by: "arithmetic", find: () => reckoned(compute()), ...more };
}

/** A shipped scenario with changes as `--set` takes them. */
export interface Setting {
  /** Its path in `scenarios/`. */
  readonly file: string;
  readonly set?: readonly string[];
}

type ByProtocol = { readonly [name: string]: Metrics };

/** Simulates scenarios with the seeds 1 to 6, and takes one number of each world. @param settings what the number compares */
export function simulation(
  when: string,
  settings: readonly [Setting, ...Setting[]],
  value: (...each: readonly ByProtocol[]) => number,
  more: Partial<Case> = {},
): Case {
  const find = () => {
    const worlds = settings.map(worldsOf);
    const { nodes, durationS } = worlds[0]![0]!;
    return typical(
      SEEDS.map((_, i) => value(...worlds.map((results) => metricsOf(results[i]!)))),
      `${nodes} ${nodes === 1 ? "node" : "nodes"} for ${duration(durationS)}, seeds ${SEEDS[0]} to ${SEEDS.at(-1)}`,
    );
  };
  return { when, by: "simulation", command: settings.map(commandOf).join(" && "), find, ...more };
}

/** The command that shows one of the worlds. */
export function commandOf({ file, set = [] }: Setting): string {
  const changes = set.map((change) => ` --set "${change.replaceAll('"', "'")}"`).join("");
  return `npx resonance run scenarios/${file}${changes} --seed 1`;
}

const metricsOf = ({ protocols }: RunResult): ByProtocol =>
  Object.fromEntries(Object.entries(protocols).map(([name, { metrics }]) => [name, metrics]));

/** Results that several claims share. */
const kept = new Map<string, readonly RunResult[]>();

function worldsOf({ file, set = [] }: Setting): readonly RunResult[] {
  const name = JSON.stringify([file, set]);
  const path = fileURLToPath(new URL(`../../../scenarios/${file}`, import.meta.url));
  const results = kept.get(name) ?? SEEDS.map((seed) => run(loadScenario(path, { set, seed })).result);
  kept.set(name, results);
  return results;
}
