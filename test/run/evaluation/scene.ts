/** Hand-written test cases: one sensor, its true readings, and the updates that each subscriber received. */

import { TextTable } from "../../../models/base/text-table.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import type { Heartbeat } from "../../../sim/protocol/framework/protocol-model.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { computeMetricGroup } from "../../../src/run/base/metric-types.ts";
import { evaluateEstimates } from "../../../src/run/evaluation/evaluate.ts";
import type { Evaluation } from "../../../src/run/evaluation/evaluation-result.ts";
import { ESTIMATION_METRICS } from "../../../src/run/metrics/declared/estimation-metrics.ts";
import { EstimateRecord } from "../../../src/run/recorders/estimate-record.ts";
import { selectSubscribers } from "../../../src/run/truth/evaluated-subscribers.ts";
import type { EvaluationInput, EvaluationRules } from "../../../src/run/truth/evaluation-rules.ts";
import { SIGNAL } from "../../support/made-up-windows.ts";

/** A received message: the sample that it reports, and its arrival time. */
export interface Update {
  readonly ordinal: number;
  readonly atUs: number;
  /** The reported value; by default the sample's value. */
  readonly value?: number;
}

/** Times in µs. Node 0 has the sensor; the subscribers are nodes 1, 2, … */
export interface Scene {
  readonly durationUs: number;
  readonly periodUs: number;
  readonly samples: readonly (readonly [atUs: number, value: number])[];
  /** Labelled windows; by default none. */
  readonly windows?: readonly (readonly [number, number])[];
  /** For text samples, the subject of each. The sample values are then text indices. */
  readonly about?: readonly number[];
  /** Each sample's state, or −1, where samples are windows of a signal. */
  readonly states?: readonly number[];
  /** The updates that each subscriber received, in order of arrival. */
  readonly received: readonly (readonly Update[])[];
  /** For each subscriber, the broker's notices that the node is connected or lost. */
  readonly statusUpdates?: readonly (readonly (readonly [atUs: number, isConnected: boolean])[])[];
  readonly rules?: Partial<EvaluationRules>;
  readonly heartbeats?: readonly Heartbeat[];
  /** When the sensor's node died. */
  readonly diedUs?: number;
  /** When the subscribers died. */
  readonly subscribersDiedUs?: number;
  /** When the sensor's node booted; 0 if left out. */
  readonly bootUs?: number;
  readonly warmupUs?: number;
  /** Whether the first subscriber is a gateway. */
  readonly isSink?: boolean;
}

const OF_TEXTS = { tolerance: 0, bySubject: true } as const;

export function evaluateScene(scene: Scene): Evaluation {
  const { durationUs, periodUs, rules, heartbeats, diedUs = Infinity, subscribersDiedUs = Infinity } = scene;
  const nodes = nodesOf(scene);
  const subject: EvaluationInput = {
    nodes,
    durationUs,
    warmupUs: scene.warmupUs,
    samplePeriodUs: periodUs,
    rules: {
      tolerance: undefined,
      alarm: undefined,
      grace: 0,
      ...((scene.about ?? scene.states) && OF_TEXTS),
      ...rules,
    },
    heartbeats: heartbeats ?? [],
    diedUs: Float64Array.from(nodes, (_, node) => (node === 0 ? diedUs : subscribersDiedUs)),
  };
  const evaluation = evaluateEstimates(recordOf(scene, nodes), subject);
  return { ...evaluation, metrics: computeMetricGroup(ESTIMATION_METRICS, evaluation.totals) };
}

function nodesOf(scene: Scene): NodeSpec[] {
  const common = { board: boardCatalogue.nrf52840, battery: undefined, bootUs: 0, clockDriftPpm: 0 };
  const sensor = { ...common, name: "sensor", isGateway: false, bootUs: scene.bootUs ?? 0, sensor: seriesOf(scene) };
  const subscribers = scene.received.map((_, i) => {
    const isGateway = i === 0 && scene.isSink !== false;
    return { ...common, name: `member-${i}`, isGateway, sensor: undefined };
  });
  return [sensor, ...subscribers];
}

/** Every sample is published with its ordinal as the timestamp. */
function recordOf({ samples, received, statusUpdates }: Scene, nodes: readonly NodeSpec[]): EstimateRecord {
  const subscribers = Int32Array.from(nodes, (_, node) => (node === 0 ? -1 : node));
  const sampled = nodes.map(({ name }) => ({ name, samples: samples.length }));
  const record = new EstimateRecord(
    nodes.map(({ name }) => name),
    selectSubscribers(subscribers, sampled, "seed"),
  );
  for (const [ordinal, [atUs]] of samples.entries()) record.published(0, ordinal, ordinal, atUs);
  received.forEach((updates, i) => {
    for (const { ordinal, atUs, value } of updates)
      record.delivered(i + 1, "sensor", ordinal, value ?? samples[ordinal][1], 1, atUs);
  });
  statusUpdates?.forEach((statuses, i) => {
    for (const [atUs, isConnected] of statuses) record.toldOfConnection(i + 1, "sensor", isConnected, atUs);
  });
  return record;
}

function seriesOf({ samples, windows, about, states, durationUs }: Scene): SensorSeries {
  const taken = samples.filter(([atUs]) => atUs < durationUs);
  return {
    count: taken.length,
    timeUs: (ordinal) => taken[ordinal][0],
    countBefore: (timeUs) => taken.filter(([atUs]) => atUs < timeUs).length,
    read(from, to, values, labels) {
      for (let i = from; i < to; i++) values[i - from] = taken[i][1];
      labels.fill(0, 0, to - from);
    },
    windows,
    ...(states && {
      signal: SIGNAL,
      subjects: { at: (ordinal) => states[ordinal] + 1, nameOf: String, isAbout: () => false },
    }),
    ...(about && {
      texts: new TextTable(samples.map((_, text) => `text ${text}`)),
      subjects: {
        at: (ordinal) => about[ordinal],
        nameOf: String,
        isAbout: (text, subject) => samples.some(([, value], i) => value === text && about[i] === subject),
      },
    }),
  };
}
