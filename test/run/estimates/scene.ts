/** Small scenes written by hand: one sensor, what it really read, and what each member heard of it when. */

import { TextTable } from "../../../models/base/text-table.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import type { Heartbeat } from "../../../sim/protocol/mesh/protocol-model.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { EstimateRecord } from "../../../src/run/estimates/estimate-record.ts";
import { evaluateEstimates } from "../../../src/run/estimates/evaluate.ts";
import { selectSubscribers } from "../../../src/run/estimates/evaluated-subscribers.ts";
import type { Evaluation } from "../../../src/run/estimates/evaluation-result.ts";
import type { EvaluationInput, EvaluationRules } from "../../../src/run/estimates/evaluation-rules.ts";
import { SIGNAL } from "../../support/made-up-windows.ts";

/** A message that arrived: which sample it tells of, and when it was there. */
export interface News {
  readonly ordinal: number;
  readonly atUs: number;
  /** What it says; left out: the sample's value. */
  readonly value?: number;
}

/** Times in µs. Node 0 is the sensor's; the members are nodes 1, 2, … */
export interface Scene {
  readonly durationUs: number;
  readonly periodUs: number;
  readonly samples: readonly (readonly [atUs: number, value: number])[];
  /** Labelled; left out: nothing is labelled. */
  readonly windows?: readonly (readonly [number, number])[];
  /** What each sample is about, where samples are texts, whose numbers are the values. */
  readonly about?: readonly number[];
  /** Each sample's state, or −1, where samples are windows of a signal. */
  readonly states?: readonly number[];
  /** What each member heard, in the order of arrival. */
  readonly heard: readonly (readonly News[])[];
  /** When each member was told by a broker that the node is connected, or lost. */
  readonly told?: readonly (readonly (readonly [atUs: number, isConnected: boolean])[])[];
  readonly rules?: Partial<EvaluationRules>;
  readonly signsOfLife?: readonly Heartbeat[];
  /** When the sensor's node died. */
  readonly diedUs?: number;
  /** When the members died. */
  readonly membersDiedUs?: number;
  /** When the sensor's node booted; 0 if left out. */
  readonly bootUs?: number;
  readonly warmupUs?: number;
  /** Whether the first member is a gateway. */
  readonly isSink?: boolean;
}

const OF_TEXTS = { tolerance: 0, bySubject: true } as const;

export function judgeScene(scene: Scene): Evaluation {
  const { durationUs, periodUs, rules, signsOfLife, diedUs = Infinity, membersDiedUs = Infinity } = scene;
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
    signsOfLife: signsOfLife ?? [],
    diedUs: Float64Array.from(nodes, (_, node) => (node === 0 ? diedUs : membersDiedUs)),
  };
  return evaluateEstimates(recordOf(scene, nodes), subject);
}

function nodesOf(scene: Scene): NodeSpec[] {
  const common = { board: boardCatalogue.nrf52840, battery: undefined, bootUs: 0, clockDriftPpm: 0 };
  const sensor = { ...common, name: "sensor", isGateway: false, bootUs: scene.bootUs ?? 0, sensor: seriesOf(scene) };
  const members = scene.heard.map((_, i) => {
    const isGateway = i === 0 && scene.isSink !== false;
    return { ...common, name: `member-${i}`, isGateway, sensor: undefined };
  });
  return [sensor, ...members];
}

/** Every sample is published, under its ordinal as time stamp. */
function recordOf({ samples, heard, told }: Scene, nodes: readonly NodeSpec[]): EstimateRecord {
  const members = Int32Array.from(nodes, (_, node) => (node === 0 ? -1 : node));
  const sampled = nodes.map(({ name }) => ({ name, samples: samples.length }));
  const record = new EstimateRecord(
    nodes.map(({ name }) => name),
    selectSubscribers(members, sampled, "seed"),
  );
  for (const [ordinal, [atUs]] of samples.entries()) record.published(0, ordinal, ordinal, atUs);
  heard.forEach((news, i) => {
    for (const { ordinal, atUs, value } of news)
      record.delivered(i + 1, "sensor", ordinal, value ?? samples[ordinal][1], 1, atUs);
  });
  told?.forEach((statuses, i) => {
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
