/** Runs a measured network, and compares its delivery, latency and duty cycle. */
import { meanOf } from "../../../../../models/base/sums.ts";
import { loadScenario } from "../../../../platform/node/load-scenario.ts";
import type { GivenProtocols } from "../../../../platform/node/user-modules/protocol-objects.ts";
import type { Metrics } from "../../../../run/result/result.ts";
import { type RunOptions, run } from "../../../../run/run.ts";
import { cited, once, type PublishedRow, type Tags } from "../../published.ts";

const SEEDS = ["1", "2", "3"];
/** Our choice, as for the emulated ContikiMAC. */
const PDR_POINTS = 3;

type Program = GivenProtocols[string];

/** Runs a scenario with one of the test programs, which it calls `test`. */
export function runTest(text: string, test: Program, set: readonly string[], seed: string, options: RunOptions = {}) {
  const opened = loadScenario({ text }, { protocols: { test }, set, seed });
  return run(opened.scenario, opened.text, { ...options, ownCode: "trusted" });
}

/** The metrics of each seed, which are simulated on first use. */
export function runsOf(text: string, test: Program, set: readonly string[], seeds: readonly string[] = SEEDS) {
  return once(() => seeds.map((seed) => runTest(text, test, set, seed).result.protocols.test.metrics));
}

/** Controls have one seed. */
export const CONTROL_SEEDS: readonly string[] = SEEDS.slice(0, 1);

const FIGURES = {
  PDR: ["%", ({ recorded }) => (100 * recorded.received.count) / recorded.sent.count],
  "median latency": ["ms", ({ recorded }) => recorded.latencyMs.p50],
  "mean round trip": ["ms", ({ recorded }) => recorded.latencyMs.mean],
  "duty cycle": ["%", ({ radioDutyCycle }) => 100 * radioDutyCycle!],
} as const satisfies { readonly [name: string]: readonly [unit: string, of: (metrics: Metrics) => number] };

export type Figure = keyof typeof FIGURES;

export const meanFigure = (runs: readonly Metrics[], figure: Figure): number => meanOf(runs.map(FIGURES[figure][1]));

export interface MeasuredNetwork {
  readonly name: string;
  readonly source: string;
  readonly tags: Tags;
  readonly runs: () => readonly Metrics[];
}

/** A measured value, and why ours misses it where that is known. */
export type Measured = readonly [value: string, reason?: string];

export function networkRows(
  { name, source, tags, runs }: MeasuredNetwork,
  kind: "measured" | "control",
  measured: { readonly [figure in Figure]?: Measured },
): PublishedRow[] {
  return (Object.entries(measured) as [Figure, Measured][]).map(([figure, [value, reason]]) => ({
    ...cited(source, FIGURES[figure][0])(`${name}: ${figure}`, value, kind, () => meanFigure(runs(), figure), reason),
    tags,
    ...(figure === "PDR" && { within: PDR_POINTS }),
    ...(figure === "duty cycle" && { outcome: "dutyCycle" }),
  }));
}
