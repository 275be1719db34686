/** Random outages for the small networks of `worlds.ts`: of any node, short or long, with or without loss of state. */
import * as fc from "fast-check";
import type { WorldFault } from "../../sim/faults/fault.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";

/** An outage of one node; times are fractions of the run's duration. */
export interface Outage {
  readonly node: number;
  readonly from: number;
  readonly lasts: number;
  readonly keepsMemory: boolean;
}

const share = fc.integer({ min: 0, max: 999 }).map((thousandths) => thousandths / 1000);
/** Some outages are shorter than a frame, so that an operation in progress outlasts them. */
const duration = fc.oneof(share, fc.constantFrom(0, 0.00001, 0.0005));

export const outages: fc.Arbitrary<readonly Outage[]> = fc.array(
  fc.record({ node: fc.nat(6), from: share, lasts: duration, keepsMemory: fc.boolean() }),
  { minLength: 1, maxLength: 6 },
);

/** Adds the outages to a world. Node indices wrap around the number of nodes. */
export function withOutages(spec: WorldSpec, drawn: readonly Outage[]): WorldSpec {
  const faults = drawn.flatMap(({ node: number, from, lasts, keepsMemory }): WorldFault[] => {
    const node = number % spec.nodes.length;
    const atUs = Math.floor(from * spec.durationUs);
    const untilUs = atUs + 1 + Math.floor(lasts * spec.durationUs);
    const down = { kind: "down", atUs, node, isForGood: untilUs >= spec.durationUs } as const;
    return down.isForGood
      ? [down]
      : [
          { ...down, untilUs },
          { kind: "up", atUs: untilUs, node, keepsMemory },
        ];
  });
  return { ...spec, faults: faults.sort((a, b) => a.atUs - b.atUs) };
}
