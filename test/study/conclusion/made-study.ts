/** Synthetic studies for the tests of conclusions. */
import seedrandom from "seedrandom";
import type { Arm, Measures, Parameters, Study } from "../../../src/study/study.ts";
import { mqttMetrics } from "../../reports/sample.ts";

export interface MadeArm {
  readonly protocol: string;
  readonly kind?: string;
  readonly readsTruth?: boolean;
  readonly choices?: Parameters;
  readonly circumstances?: Parameters;
  /** Energy, J: constant, or by seed index. */
  readonly energyJ: number | ((position: number) => number);
  /** Overrides of the sample's MQTT metrics, by seed index; `undefined` for a failed run. */
  readonly world?: (position: number) => Partial<Measures> | undefined;
}

/** Relative variation between seeds: common to all arms, and independent for each arm. */
const SHARED_NOISE = 0.3;
const ARM_NOISE = 0.01;

/** A study with results for the first `seedsRun` of its `seeds`. No event is missed unless an arm overrides that. */
export function studyOf(arms: readonly MadeArm[], seedsRun: number, seeds = seedsRun): Study {
  const shared = seedrandom("worlds");
  const seedFactors = Array.from({ length: seeds }, () => 1 + SHARED_NOISE * shared());
  return {
    title: "Made up",
    description: undefined,
    version: "1",
    code: "0",
    sensorUnit: null,
    nodes: 10,
    durationS: 3600,
    seeds: seedFactors.map((_, i) => `world-${i + 1}`),
    axes: [],
    arms: arms.map((arm) => madeArm(arm, seedFactors, seedsRun)),
    failures: [],
    diagnostics: [],
    assumptions: [],
    verdict: { by: "energy" },
    command: "resonance sweep made-up.yaml",
  };
}

function madeArm(made: MadeArm, seedFactors: readonly number[], count: number): Arm {
  const { protocol, kind = protocol, readsTruth = false, choices = {}, circumstances = {}, energyJ, world } = made;
  const id = JSON.stringify([protocol, choices, circumstances]);
  const own = seedrandom(id);
  const worlds = seedFactors.map((factor, position) => {
    const noise = 1 + ARM_NOISE * (own() - 0.5);
    const more = world === undefined ? {} : world(position);
    if (position >= count || more === undefined) return undefined;
    const joules = typeof energyJ === "number" ? energyJ : energyJ(position);
    return { ...mqttMetrics, missedEvents: 0, energyJ: joules * factor * noise, ...more };
  });
  return { id, protocol, kind, readsTruth, choices, circumstances, worlds };
}
