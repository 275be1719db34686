/** Tables of one node that samples windows of a signal: an excerpt of the signal, and each protocol's messages and resulting states. */

import { formatSampleValue } from "../../../models/base/symbolic-samples.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import { SHOWN_SLOT } from "../evaluation/evaluate.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { EstimateRecord } from "../recorders/estimate-record.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import { isSubscribed } from "../truth/evaluated-subscribers.ts";
import { stateChanges } from "../truth/state-changes.ts";
import { TableBuilder } from "./table-builder.ts";
import type { Table } from "./table-schemas.ts";

/** Our choice: about two pixels per window on a page, and as many channels as stay legible. */
const MAX_WINDOWS = 500;
const MAX_CHANNELS = 4;

/** The windows [first, end) of a node, and the time that they cover. */
export interface SignalExcerpt {
  readonly node: number;
  readonly name: string;
  readonly sensor: SensorSeries;
  readonly first: number;
  readonly end: number;
  readonly fromUs: number;
  readonly untilUs: number;
}

/** Selects the first node with windows after the warm-up, from shortly before its first change of state; `undefined` for other sensors. */
export function selectExcerpt({ world, audience }: BuiltWorld): SignalExcerpt | undefined {
  const { nodes, durationUs, warmupUs = 0 } = world;
  const { evaluated, samplePeriodUs } = audience;
  for (const [node, { name, sensor, bootUs }] of nodes.entries()) {
    if (sensor?.signal === undefined || !isSubscribed(evaluated, SHOWN_SLOT, node)) continue;
    const earliest = sensor.countBefore(Math.max(bootUs, warmupUs));
    if (earliest === sensor.count) continue;
    const [changeUs = 0] = stateChanges(sensor, earliest, durationUs, samplePeriodUs).startUs;
    const first = Math.max(
      earliest,
      Math.min(sensor.countBefore(changeUs) - MAX_WINDOWS / 5, sensor.count - MAX_WINDOWS),
    );
    const end = Math.min(sensor.count, first + MAX_WINDOWS);
    const untilUs = Math.min(durationUs, sensor.timeUs(end - 1) + samplePeriodUs);
    return { node, name, sensor, first, end, fromUs: sensor.timeUs(first), untilUs };
  }
  return undefined;
}

/** Builds the table `signal`, which is empty without an excerpt. */
export function buildSignalTable(excerpt: SignalExcerpt | undefined): Table<"signal"> {
  const table = new TableBuilder("signal");
  if (excerpt === undefined) return table.table();
  const { name: node, sensor, first, end, untilUs } = excerpt;
  const { channels, length, hop, read } = sensor.signal!;
  const windows = new Float64Array(end - first);
  sensor.read(first, end, windows, new Uint8Array(windows.length));
  const samples = new Float32Array(length * channels.length);
  windows.forEach((window, i) => {
    read(window, samples);
    const startS = sensor.timeUs(first + i) / US_PER_S;
    const endS = (i + 1 < windows.length ? sensor.timeUs(first + i + 1) : untilUs) / US_PER_S;
    const state = sensor.subjects!.nameOf(sensor.subjects!.at(first + i));
    channels.slice(0, MAX_CHANNELS).forEach((channel, c) => {
      let low = Number.POSITIVE_INFINITY;
      let high = Number.NEGATIVE_INFINITY;
      for (let sample = Math.max(0, length - hop); sample < length; sample++) {
        low = Math.min(low, samples[sample * channels.length + c]);
        high = Math.max(high, samples[sample * channels.length + c]);
      }
      table.push({ node, startS, endS, state, channel, low, high });
    });
  });
  return table.table();
}

/** Appends one protocol's rows to the tables `states` and `sends`. */
export function appendStateRows(
  { node, name, sensor, fromUs, untilUs }: SignalExcerpt,
  protocol: string,
  record: EstimateRecord,
  states: TableBuilder<"states">,
  sends: TableBuilder<"sends">,
): void {
  for (const atUs of record.publishedUs(node))
    if (atUs >= fromUs && atUs < untilUs) sends.push({ protocol, node: name, atS: atUs / US_PER_S });
  const updates = record.updates(SHOWN_SLOT, node);
  const held = bisectFirst(-1, updates.length, (i) => updates.atUs(i) > fromUs) - 1;
  let last = "";
  for (let i = Math.max(0, held); i < updates.length && updates.atUs(i) < untilUs; i++) {
    const state = updates.value(i) < 0 ? formatSampleValue(sensor, updates.value(i)) : "";
    if (state !== last) states.push({ protocol, node: name, atS: Math.max(fromUs, updates.atUs(i)) / US_PER_S, state });
    last = state;
  }
}
