/** Synthetic studies of any size, in which energy and missed events follow simple formulas. */
import type { Arm, Measures, Parameters, Study, SweptAxis } from "../../src/study/study.ts";
import { mqttMetrics } from "../reports/sample.ts";
import { axisOf, combinations, madeStudy, measuresOf } from "./studies.ts";

export interface MadeStudy {
  /** Names of the protocols with their kinds. */
  readonly protocols?: readonly (readonly [name: string, kind: string])[];
  /** Values of a threshold that every protocol has; a larger one saves more energy and misses more events. */
  readonly thresholds?: readonly number[];
  readonly circumstances?: readonly SweptAxis[];
  readonly worlds?: number;
  /** Transforms the metrics of each seed of each arm. */
  readonly change?: (measures: Measures, arm: Omit<Arm, "worlds">, seedIndex: number) => Measures | undefined;
}

const PROTOCOLS = [
  ["mqtt", "mqtt"],
  ["deadband", "deadband"],
  ["resonance", "resonance"],
] as const;

/** Builds the study. Seeds differ by a few per cent, in the same way for all arms. */
export function madeUp({
  protocols = PROTOCOLS,
  thresholds = [],
  circumstances = [],
  worlds = 8,
  change = (measures) => measures,
}: MadeStudy = {}): Study {
  const seeds = Array.from({ length: worlds }, (_, i) => String(i + 1));
  const thresholdAxes = protocols.map(([name]) => axisOf(`protocols.${name}.threshold`, thresholds, true));
  const arms = combinations(circumstances).flatMap((factors, at) =>
    protocols.flatMap(([protocol, kind], position) =>
      combinations(thresholds.length === 0 ? [] : [thresholdAxes[position]!]).map((choices): Arm => {
        const arm = { id: JSON.stringify([protocol, choices, factors]), protocol, kind, readsTruth: false };
        const own = { ...arm, choices, circumstances: factors };
        const threshold = Number(Object.values(choices)[0] ?? 0);
        return {
          ...own,
          worlds: seeds.map((_, seedIndex) =>
            change(syntheticMeasures(position, at, threshold, seedIndex), own, seedIndex),
          ),
        };
      }),
    ),
  );
  return madeStudy({ seeds, arms, axes: [...(thresholds.length === 0 ? [] : thresholdAxes), ...circumstances] });
}

function syntheticMeasures(protocol: number, factors: number, threshold: number, seedIndex: number): Measures {
  const seedEffect = 1 + 0.03 * Math.sin(7 * seedIndex + 1);
  const cost =
    (1 + 0.1 * ((protocol + factors) % 7)) * (1 - 0.3 * threshold) * seedEffect * (1 + 0.002 * ((seedIndex * 5) % 7));
  const missed = Math.round(200 * Math.max(0, threshold - 0.2));
  const days = 1500 / cost;
  return {
    ...measuresOf(mqttMetrics),
    energyJ: 10 * cost,
    bytesOnAir: Math.round(1e5 * cost),
    lifeDays: { firstDead: days, tenthDead: 1.1 * days, median: 1.2 * days, projected: true, atShelfLife: false },
    events: 200,
    trueEvents: 200,
    missedEvents: missed,
  };
}

/** Builds factor axes: for each setting path, the values 1 to the given count. */
export function circumstancesOf(sizes: Parameters): readonly SweptAxis[] {
  return Object.entries(sizes).map(([path, size]) =>
    axisOf(
      path,
      Array.from({ length: Number(size) }, (_, i) => i + 1),
      false,
    ),
  );
}
