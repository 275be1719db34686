/** Studies for tests: small scenarios run over some seeds and thresholds, and synthetic ones of any size. */
import { uncodedDiagnostics } from "../../models/base/diagnostics/diagnostic.ts";
import type { Metrics } from "../../src/run/result/result.ts";
import { VERSION } from "../../src/run/version.ts";
import type { Arm, Measures, Parameters, Study, SweptAxis, SweptValue } from "../../src/study/study.ts";
import { textsOf } from "./diagnostics.ts";
import { runText } from "./scenarios.ts";

const KEPT = [
  "transmissions",
  "forwards",
  "bytesOnAir",
  "bytesByLayer",
  "airtimeS",
  "channelLoad",
  "deliveries",
  "expectedDeliveries",
  "deliveryRatio",
  "latencyS",
  "energyJ",
  "energyWithoutIdleListeningJ",
  "busiestTenthJ",
  "lifeDays",
  "deaths",
  "aliveS",
  "events",
  "trueEvents",
  "missedEvents",
  "falseAlarms",
  "anomalousWindows",
  "missedAnomalousWindows",
  "detectionDelayS",
  "nrmse",
] as const satisfies readonly (keyof Measures)[];

/** The subset of a protocol's metrics that a study keeps. */
export function measuresOf(metrics: Metrics): Measures {
  return Object.fromEntries(KEPT.map((name) => [name, metrics[name]])) as unknown as Measures;
}

/** An axis of one path. */
export function axisOf(path: string, values: readonly SweptValue[], isChoice: boolean): SweptAxis {
  return { paths: [path], steps: values.map((value) => [value]), isChoice };
}

/** The Cartesian product of the axes; without axes, one empty combination. */
export function combinations(axes: readonly SweptAxis[]): readonly Parameters[] {
  return axes.reduce<readonly Parameters[]>(
    (made, { paths, steps }) =>
      made.flatMap((one) =>
        steps.map((values) => ({ ...one, ...Object.fromEntries(paths.map((path, i) => [path, values[i]!])) })),
      ),
    [{}],
  );
}

/** A naive reference for sweeps: runs a scenario with every combination of settings and every seed. */
export function studyByRuns(text: string, axes: readonly SweptAxis[], seeds: readonly string[]): Study {
  const arms = new Map<string, Omit<Arm, "worlds"> & { worlds: (Measures | undefined)[] }>();
  let first: ReturnType<typeof runText> | undefined;
  for (const cell of combinations(axes)) {
    seeds.forEach((seed, position) => {
      const set = Object.entries(cell).map(([path, value]) => `${path}=${value}`);
      const result = runText(text, [...set, `seed=${seed}`]);
      first ??= result;
      for (const [protocol, { kind, readsTruth, metrics }] of Object.entries(result.protocols)) {
        const settings = partsOf(cell, protocol, axes);
        const id = JSON.stringify([protocol, settings]);
        const arm = arms.get(id) ?? { id, protocol, kind, readsTruth, ...settings, worlds: seeds.map(() => undefined) };
        arm.worlds[position] = measuresOf(metrics);
        arms.set(id, arm);
      }
    });
  }
  return madeStudy({
    title: first!.scenario,
    sensorUnit: first!.sensorUnit,
    nodes: first!.nodes,
    durationS: first!.durationS,
    diagnostics: uncodedDiagnostics(textsOf(first!)),
    assumptions: first!.assumptions,
    seeds,
    axes,
    arms: [...arms.values()],
  });
}

/** Splits a cell's settings into tuned parameters and factors, omitting those of other protocols. */
function partsOf(cell: Parameters, protocol: string, axes: readonly SweptAxis[]) {
  const isChoice = (path: string) => axes.some((axis) => axis.isChoice && axis.paths.includes(path));
  const read = Object.entries(cell).filter(
    ([path]) => !path.startsWith("protocols.") || path.startsWith(`protocols.${protocol}.`),
  );
  return {
    choices: Object.fromEntries(read.filter(([path]) => isChoice(path))),
    circumstances: Object.fromEntries(read.filter(([path]) => !isChoice(path))),
  };
}

/** A study with the given fields and plausible defaults for the rest. */
export function madeStudy(parts: Partial<Study>): Study {
  return {
    title: "Vibration monitoring in a small hall",
    description: "Made for tests.",
    version: VERSION,
    code: "0123456789abcdef",
    sensorUnit: "Hz",
    nodes: 12,
    durationS: 7200,
    seeds: ["1"],
    axes: [],
    arms: [],
    failures: [],
    diagnostics: [],
    assumptions: ["Routing is a static tree."],
    command: "npx resonance sweep scenarios/factory-hall.yaml --seeds 5",
    ...parts,
  };
}
