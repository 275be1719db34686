/** Studies made up for the tests of their verdicts. */
import seedrandom from "seedrandom";
import type { Arm, Measures, Parameters, Study } from "../../../src/study/study.ts";
import { mqttMetrics } from "../../reports/sample.ts";

export interface MadeArm {
  readonly protocol: string;
  readonly kind?: string;
  readonly readsTruth?: boolean;
  readonly choices?: Parameters;
  readonly circumstances?: Parameters;
  /** Energy, J: of all worlds, or by position. */
  readonly energyJ: number | ((position: number) => number);
  /** What else differs from the sample's MQTT, by position; `undefined` for a world that failed. */
  readonly world?: (position: number) => Partial<Measures> | undefined;
}

/** How much worlds differ for all arms alike, and between arms. */
const ALIKE = 0.3;
const APART = 0.01;

/** A study of so many worlds. Nothing is missed unless an arm says so. */
export function studyOf(arms: readonly MadeArm[], worlds: number, seeds = worlds): Study {
  const shared = seedrandom("worlds");
  const weather = Array.from({ length: seeds }, () => 1 + ALIKE * shared());
  return {
    title: "Made up",
    description: undefined,
    version: "1",
    code: "0",
    sensorUnit: null,
    nodes: 10,
    durationS: 3600,
    seeds: weather.map((_, i) => `world-${i + 1}`),
    axes: [],
    arms: arms.map((arm) => madeArm(arm, weather, worlds)),
    failures: [],
    warnings: [],
    assumptions: [],
    verdict: { by: "energy" },
    command: "resonance sweep made-up.yaml",
  };
}

function madeArm(made: MadeArm, weather: readonly number[], count: number): Arm {
  const { protocol, kind = protocol, readsTruth = false, choices = {}, circumstances = {}, energyJ, world } = made;
  const id = JSON.stringify([protocol, choices, circumstances]);
  const own = seedrandom(id);
  const worlds = weather.map((factor, position) => {
    const noise = 1 + APART * (own() - 0.5);
    const more = world === undefined ? {} : world(position);
    if (position >= count || more === undefined) return undefined;
    const joules = typeof energyJ === "number" ? energyJ : energyJ(position);
    return { ...mqttMetrics, missedEvents: 0, energyJ: joules * factor * noise, ...more };
  });
  return { id, protocol, kind, readsTruth, choices, circumstances, worlds };
}
