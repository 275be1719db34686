/** Makes readings change, to tell a filter that is rightly silent from one that is mute. */
import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import type { SensorFault } from "../../../sim/faults/fault.ts";
import { NO_SAMPLE } from "../../../sim/host.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { HEALTHY_SENSOR } from "../site/faults.ts";

/** Readings that swing by more than a deadband exceed it from any reference once they are doubled. Own choice: twice that. */
const PROBE_GAIN = 4;

/** The nodes whose samples are numbers, which a probe can amplify. */
export function probedNodes({ nodes }: WorldSpec): number[] {
  return nodes.flatMap(({ sensor }, node) =>
    sensor === undefined || sensor.traffic || isSymbolic(sensor) ? [] : node,
  );
}

/** Amplifies the readings until the run ends. The sign changes with each step, since one gain would pin them to an end of an encoder's range. */
export function probeFaults(spec: WorldSpec, fromUs: number, steps: number): SensorFault[] {
  const nodes = probedNodes(spec);
  const startUs = (step: number) => Math.floor(fromUs + (step * (spec.durationUs - fromUs)) / steps);
  return Array.from({ length: steps }, (_, step) => ({
    kind: "sensor",
    ...HEALTHY_SENSOR,
    nodes,
    atUs: startUs(step),
    untilUs: startUs(step + 1),
    gain: step % 2 === 0 ? PROBE_GAIN : -PROBE_GAIN,
  }));
}

/** Lengthens a world by playing its samples several times. */
export function repeatSamples(spec: WorldSpec, rounds: number): WorldSpec {
  const { durationUs } = spec;
  const repeat = (series: SensorSeries): SensorSeries => {
    const { texts, quantities, signal, traffic, windows } = series;
    const count = series.countBefore(durationUs);
    return {
      texts,
      quantities,
      signal,
      traffic,
      windows,
      count: rounds * count,
      timeUs: (ordinal) => Math.floor(ordinal / count) * durationUs + series.timeUs(ordinal % count),
      countBefore: (timeUs) =>
        timeUs >= rounds * durationUs
          ? rounds * count
          : Math.trunc(timeUs / durationUs) * count + series.countBefore(timeUs % durationUs),
      read(from, to, values, labels) {
        for (let at = from; at < to; at += count - (at % count)) {
          const first = at % count;
          series.read(first, Math.min(count, first + to - at), values.subarray(at - from), labels.subarray(at - from));
        }
      },
    };
  };
  const nodes = spec.nodes.map((node) =>
    node.sensor?.count ? { ...node, sensor: repeat(node.sensor), otherSensors: node.otherSensors?.map(repeat) } : node,
  );
  return { ...spec, nodes, durationUs: rounds * durationUs };
}

/** Whether a message passed a filter: it is no heartbeat, and does not repeat the sample of its node's previous one. */
export function isUpdate(ordinal: number, previous: number | undefined, isHeartbeat = false): boolean {
  return !isHeartbeat && (ordinal === NO_SAMPLE || ordinal !== previous);
}
