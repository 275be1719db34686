/** The protocols tried on a log of readings, and their tunable settings. */
import type { FreeSettings } from "../../../scenario/description.ts";
import type { SweptValue } from "../../../scenario/sweep/axis.ts";
import { levelThreshold } from "./level-filter.ts";
import type { Readings } from "./readings.ts";
import {
  type AlarmFilter,
  type ReadingFilter,
  type SignalStats,
  safeThresholds,
  type ThresholdTrial,
  tryThresholds,
} from "./thresholds.ts";

/** A scenario setting that the search tunes, with its candidate values from the most responsive to the most energy-saving. */
export interface TunedParameter {
  /** The setting's path in a scenario: "protocols.coap.delta". */
  readonly path: string;
  readonly values: readonly SweptValue[];
  /** The advice to print for each value ("poll every 20 s"); "" if there is nothing to configure. */
  readonly labels?: readonly string[];
  /** Only for a reporting threshold: each value as a deadband in the sensor's unit; `undefined` sends every reading. */
  readonly deltas?: readonly (number | undefined)[];
  /** Only for a reporting threshold: converts a deadband to the setting's value. */
  readonly toValue?: (delta: number) => SweptValue;
  /** Only for a reporting threshold: every deadband evaluated on the log, including those that miss too many alarms. */
  readonly trials?: readonly ThresholdTrial[];
}

/** Finds the parameter that sets a protocol's reporting threshold; `undefined` if the protocol sends every reading. */
export function thresholdParameter({ choices }: AdviceSpace, protocol: string | undefined): TunedParameter | undefined {
  return choices.find(({ path, deltas }) => deltas !== undefined && path.startsWith(`protocols.${protocol}.`));
}

/** Whether the setting at `path` affects a protocol: it is the protocol's own, or common to all. */
export function appliesTo(path: string, protocol: string): boolean {
  return !path.startsWith("protocols.") || path.startsWith(`protocols.${protocol}.`);
}

export interface AdviceSpace {
  /** By name, each with its initial settings. */
  readonly protocols: { readonly [name: string]: FreeSettings };
  readonly choices: readonly TunedParameter[];
}

interface SpaceOptions {
  readonly signal: SignalStats;
  readonly mayMiss: number;
  /** Selects the alarms used to tune thresholds. */
  readonly isForTuning: AlarmFilter;
  readonly sensorUnit: string | undefined;
  /** Resonance's filter for a threshold. */
  readonly levelFilterFor: (delta: number) => ReadingFilter | undefined;
}

/** Longest batching delay, equal to Zigbee2MQTT's maximum reporting interval. Alarms are sent at once. */
const BATCH = "1 h";
/** Readings with a longer period are not batched. */
const MAX_BATCH_PERIOD_US = 1800e6;
/** Protocols that support batching. */
const BATCHING = ["mqtt", "mqtt-deadband", "mqtt-sn", "coap"];

/** Parameters besides thresholds: connectionless, unacknowledged MQTT-SN (QoS −1), and batching. */
export function otherParameters(protocols: readonly string[], periodUs = 0): readonly TunedParameter[] {
  const batchable = periodUs > MAX_BATCH_PERIOD_US ? [] : BATCHING.filter((name) => protocols.includes(name));
  return [
    { path: "protocols.mqtt-sn.qos", values: [0, -1], labels: ["", "at QoS −1"] },
    ...batchable.map((name) => ({
      path: `protocols.${name}.batch`,
      values: ["off", BATCH],
      labels: ["", `in batches of up to ${BATCH}`],
    })),
  ];
}

/** Send-on-delta protocols. */
const DEADBANDS = ["mqtt-deadband", "mqtt-sn", "coap", "deadband", "prediction"];

export function buildSearchSpace(readings: Readings, options: SpaceOptions): AdviceSpace {
  const { signal, mayMiss, isForTuning, sensorUnit, levelFilterFor } = options;
  const parameterOf = (path: string, trials: readonly ThresholdTrial[], toValue: (delta: number) => SweptValue) => {
    const deltas = safeThresholds(trials, signal, mayMiss, isForTuning).map(({ delta }) => delta);
    return { path, values: deltas.map(toValue), deltas, toValue, trials };
  };
  const exactTrials = tryThresholds(readings, signal);
  const inUnit = (delta: number) => (sensorUnit === undefined ? delta : `${delta} ${sensorUnit}`);
  const deadbands = DEADBANDS.map((name) => parameterOf(`protocols.${name}.delta`, exactTrials, inUnit));
  // Resonance reports the nearest encoder level (`models/encoder/level-hdc.ts`), so the same threshold detects less than a deadband does.
  const quantizedTrials = tryThresholds(readings, signal, levelFilterFor);
  const toThreshold = (delta: number) => levelThreshold(delta, sensorUnit);
  const resonanceThreshold = parameterOf("protocols.resonance.threshold", quantizedTrials, toThreshold);
  const [delta] = deadbands[0].values;
  const protocols = {
    mqtt: {},
    ...Object.fromEntries(DEADBANDS.map((name) => [name, { delta }])),
    resonance: { threshold: resonanceThreshold.values[0], route: "tree" },
  };
  return {
    protocols,
    choices: [...deadbands, resonanceThreshold, ...otherParameters(Object.keys(protocols), readings.periodUs)],
  };
}
