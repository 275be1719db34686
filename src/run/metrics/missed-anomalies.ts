import type { World } from "../../../sim/world.ts";
import type { RunRecord } from "../recorders/run-record.ts";

const BLOCK_SAMPLES = 4096;

/** Counts over all nodes. */
export interface Anomalies {
  samples: number;
  missedSamples: number;
  windows: number;
  missedWindows: number;
}

/** Compares the samples sent with ground truth; `undefined` if no sensor has alarm windows. */
export function countMissedAnomalies(world: World, record: RunRecord): Anomalies | undefined {
  const { nodes, warmupUs } = world.spec;
  if (nodes.every(({ sensor }) => sensor?.windows === undefined)) return undefined;
  const counts: Anomalies = { samples: 0, missedSamples: 0, windows: 0, missedWindows: 0 };
  const values = new Float64Array(BLOCK_SAMPLES);
  const labels = new Uint8Array(BLOCK_SAMPLES);
  nodes.forEach(({ sensor, bootUs }, node) => {
    if (sensor === undefined) return;
    const first = sensor.countBefore(Math.max(bootUs, warmupUs ?? 0));
    const end = Math.max(first, sensor.countBefore(samplingEndUs(world, node)));
    for (let from = first; from < end; from += BLOCK_SAMPLES) {
      const to = Math.min(end, from + BLOCK_SAMPLES);
      if (sensor.readLabels === undefined) sensor.read(from, to, values, labels);
      else sensor.readLabels(from, to, labels);
      for (let i = 0; i < to - from; i++) {
        if (labels[i] === 0) continue;
        counts.samples++;
        if (!record.isPublished(node, from + i)) counts.missedSamples++;
      }
    }
    // A window counts if it begins after the warm-up and contains a sample. It is missed if none of its samples was sent.
    for (const [startUs, endUs] of sensor.windows ?? []) {
      if (warmupUs !== undefined && startUs < warmupUs) continue;
      const from = Math.max(first, sensor.countBefore(startUs));
      const to = Math.min(end, sensor.countBefore(endUs));
      if (to <= from) continue;
      counts.windows++;
      let isSent = false;
      for (let ordinal = from; ordinal < to && !isSent; ordinal++) isSent = record.isPublished(node, ordinal);
      if (!isSent) counts.missedWindows++;
    }
  });
  return counts;
}

/** Counts the samples that a node took after the warm-up while it was up. */
export function samplesTaken(world: World, node: number): number {
  const { sensor, bootUs } = world.spec.nodes[node];
  if (sensor === undefined) return 0;
  const endUs = samplingEndUs(world, node);
  const { warmupUs = 0 } = world.spec;
  // A text that still waits for the encoder at the end would otherwise seem to have been suppressed.
  const queue = world.queues.get(node);
  const evaluated = queue?.countBefore(endUs - queue.sampleUs) ?? Number.POSITIVE_INFINITY;
  const countBetween = (fromUs: number, toUs: number) =>
    Math.max(0, Math.min(evaluated, sensor.countBefore(toUs)) - sensor.countBefore(Math.max(fromUs, warmupUs)));
  return world.power
    .downSpansOf(node)
    .reduce(
      (taken, { fromUs, toUs }) => taken - countBetween(fromUs, Math.min(toUs, endUs)),
      countBetween(bootUs, endUs),
    );
}

/** Solar nodes that recover are counted to the end; anomalies during their outages are missed. */
function samplingEndUs(world: World, node: number): number {
  // A node that is destroyed before its first boot has no time of death.
  const { destroyedUs = Infinity } = world.spec.nodes[node];
  return Math.min(world.diedUs[node], destroyedUs, world.spec.durationUs);
}
