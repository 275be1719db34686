/** Made-up studies of any size: what costs and what misses follows from simple formulas. */
import type { Arm, Measures, Parameters, Study, SweptAxis } from "../../src/study/study.ts";
import { mqttMetrics } from "../reports/sample.ts";
import { axisOf, combinations, madeStudy, measuresOf } from "./studies.ts";

export interface MadeStudy {
  /** Names of the protocols with their kinds. */
  readonly protocols?: readonly (readonly [name: string, kind: string])[];
  /** Values of a threshold that every protocol has; a larger one saves more and misses more. */
  readonly thresholds?: readonly number[];
  readonly circumstances?: readonly SweptAxis[];
  readonly worlds?: number;
  /** Changes every world of every arm. */
  readonly change?: (measures: Measures, arm: Omit<Arm, "worlds">, world: number) => Measures | undefined;
}

const PROTOCOLS = [
  ["mqtt", "mqtt"],
  ["deadband", "deadband"],
  ["resonance", "resonance"],
] as const;

/** The study; worlds differ by a few per cent, in the same way for all arms. */
export function madeUp({
  protocols = PROTOCOLS,
  thresholds = [],
  circumstances = [],
  worlds = 8,
  change = (measures) => measures,
}: MadeStudy = {}): Study {
  const seeds = Array.from({ length: worlds }, (_, i) => String(i + 1));
  const thresholdAxes = protocols.map(([name]) => axisOf(`protocols.${name}.threshold`, thresholds, true));
  const arms = combinations(circumstances).flatMap((place, at) =>
    protocols.flatMap(([protocol, kind], position) =>
      combinations(thresholds.length === 0 ? [] : [thresholdAxes[position]!]).map((choices): Arm => {
        const arm = { id: JSON.stringify([protocol, choices, place]), protocol, kind, readsTruth: false };
        const own = { ...arm, choices, circumstances: place };
        const threshold = Number(Object.values(choices)[0] ?? 0);
        return {
          ...own,
          worlds: seeds.map((_, world) => change(worldOf(position, at, threshold, world), own, world)),
        };
      }),
    ),
  );
  return madeStudy({ seeds, arms, axes: [...(thresholds.length === 0 ? [] : thresholdAxes), ...circumstances] });
}

function worldOf(protocol: number, place: number, threshold: number, world: number): Measures {
  const weather = 1 + 0.03 * Math.sin(7 * world + 1);
  const need = (1 + 0.1 * ((protocol + place) % 7)) * (1 - 0.3 * threshold) * weather * (1 + 0.002 * ((world * 5) % 7));
  const missed = Math.round(200 * Math.max(0, threshold - 0.2));
  const days = 1500 / need;
  return {
    ...measuresOf(mqttMetrics),
    energyJ: 10 * need,
    bytesOnAir: Math.round(1e5 * need),
    lifeDays: { firstDead: days, tenthDead: 1.1 * days, median: 1.2 * days, projected: true, atShelfLife: false },
    events: 200,
    trueEvents: 200,
    missedEvents: missed,
  };
}

/** A step of each of so many values for each of these settings of the world. */
export function circumstancesOf(sizes: Parameters): readonly SweptAxis[] {
  return Object.entries(sizes).map(([path, size]) =>
    axisOf(
      path,
      Array.from({ length: Number(size) }, (_, i) => i + 1),
      false,
    ),
  );
}
