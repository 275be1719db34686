/** The protocols tried on a log of readings, and their tunable settings. */
import type { FreeSettings } from "../../scenario/description.ts";
import type { SweptValue } from "../../scenario/sweep/axis.ts";
import type { Choice } from "./choice.ts";
import type { Readings } from "./readings.ts";
import {
  type AlarmFilter,
  type Quantizer,
  type SignalStats,
  safeThresholds,
  type ThresholdTrial,
  tryThresholds,
} from "./thresholds.ts";

export interface SearchSpace {
  /** By name, each with its initial settings. */
  readonly protocols: { readonly [name: string]: FreeSettings };
  readonly choices: readonly Choice[];
}

export interface SpaceOptions {
  readonly measure: SignalStats;
  readonly mayMiss: number;
  /** Selects the alarms used to tune thresholds. */
  readonly isForTuning: AlarmFilter;
  readonly sensorUnit: string | undefined;
  /** The encoder's range. */
  readonly range: readonly [low: number, high: number];
  readonly dimensions: number;
}

/** Longest batching delay, equal to Zigbee2MQTT's maximum reporting interval. Alarms are sent at once. */
const BATCH = "1 h";
/** Readings with a longer period are not batched. */
const MAX_BATCH_PERIOD_US = 1800e6;
/** Protocols that support batching. */
const BATCHING = ["mqtt", "mqtt-deadband", "mqtt-sn", "coap"];

/** Choices besides thresholds: connectionless, unacknowledged MQTT-SN (QoS −1), and batching. */
export function extraChoices(protocols: readonly string[], periodUs = 0): readonly Choice[] {
  const batchable = periodUs > MAX_BATCH_PERIOD_US ? [] : BATCHING.filter((name) => protocols.includes(name));
  return [
    { path: "protocols.mqtt-sn.qos", values: [0, -1], words: ["", "at QoS −1"] },
    ...batchable.map((name) => ({
      path: `protocols.${name}.batch`,
      values: ["off", BATCH],
      words: ["", `in batches of up to ${BATCH}`],
    })),
  ];
}

/** Send-on-delta protocols. */
const DEADBANDS = {
  "mqtt-deadband": { payload: "compact" },
  "mqtt-sn": { payload: "compact" },
  coap: { payload: "compact" },
  deadband: {},
  prediction: {},
} as const;

export function buildSearchSpace(readings: Readings, options: SpaceOptions): SearchSpace {
  const { measure, mayMiss, isForTuning, sensorUnit, range, dimensions } = options;
  const choiceOf = (
    path: string,
    trials: readonly ThresholdTrial[],
    written: (change: number) => SweptValue,
  ): Choice => {
    const changes = safeThresholds(trials, measure, mayMiss, isForTuning).map(({ change }) => change);
    return { path, values: changes.map(written), changes, written, tried: trials };
  };
  const exactTrials = tryThresholds(readings, measure);
  const deltas = Object.keys(DEADBANDS).map((name) =>
    choiceOf(`protocols.${name}.delta`, exactTrials, (change) =>
      sensorUnit === undefined ? change : `${change} ${sensorUnit}`,
    ),
  );
  // The encoder quantises, so the same threshold detects less than a deadband does.
  const quantizedTrials = tryThresholds(readings, measure, levelQuantizer(range, dimensions));
  const thresholds = choiceOf("protocols.resonance.threshold", quantizedTrials, (change) =>
    Number((change / (range[1] - range[0])).toPrecision(3)),
  );
  const [delta] = deltas[0]!.values;
  const protocols = {
    mqtt: { payload: "compact" },
    ...Object.fromEntries(Object.entries(DEADBANDS).map(([name, own]) => [name, { delta, ...own }])),
    resonance: { threshold: thresholds.values[0], route: "tree" },
  };
  return { protocols, choices: [...deltas, thresholds, ...extraChoices(Object.keys(protocols), readings.periodUs)] };
}

/** Resonance reports the nearest encoder level (`models/encoder/level-hdc.ts`). */
function levelQuantizer([low, high]: readonly [number, number], dimensions: number): Quantizer {
  const step = (high - low) / (dimensions / 2);
  return (reading) => low + Math.round((reading - low) / step) * step;
}
