/** Makes readings change, to tell a filter that is rightly silent from one that is mute. */
import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import type { SensorFault } from "../../../sim/faults/fault.ts";
import { NO_SAMPLE } from "../../../sim/host.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { HEALTHY_SENSOR } from "../setup/faults.ts";

/** Readings that swing by more than a deadband exceed it from any reference once they are doubled. Own choice: twice that. */
const PROBE_GAIN = 4;

/** The nodes whose samples are numbers, which a probe can amplify. */
export function probedNodes({ nodes }: WorldSpec): number[] {
  return nodes.flatMap(({ sensor }, node) => (sensor === undefined || isSymbolic(sensor) ? [] : node));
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

/** Whether a message only repeats the sample of its node's previous one, as a heartbeat may. */
export function isRepeat(ordinal: number, previous: number | undefined): boolean {
  return ordinal !== NO_SAMPLE && ordinal === previous;
}
