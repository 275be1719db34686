/** Scheduled changes to a running world: seed, protocol or faults. */

import type { WorldFault } from "./faults/fault.ts";
import { buildFaultEvents, type FaultEvent } from "./faults/fault-events.ts";
import type { Protocol } from "./host.ts";

/** A change applies before all events at its instant, so earlier events match a run without it. */
export interface WorldChange {
  /** Simulation time. */
  readonly atUs: number;
  /**
   * New seed for all later draws: losses, delays, receptions, back-off and the nodes' streams. Earlier draws remain: frames in flight over
   * links, timers and radio wake-up times.
   */
  readonly seed?: string;
  /**
   * New protocol, restored from each node's current state ({@link Protocol.restore}). Its work per sample must equal the previous
   * protocol's.
   */
  readonly protocol?: Protocol;
  /** The start or end of a fault. */
  readonly event?: FaultEvent;
}

/**
 * Merges changes and faults into a new list sorted by time, faults first within an instant.
 * @throws RangeError if the changes are unsorted or a protocol's work per sample differs, which would break the closed form of processor
 * time
 */
export function buildChangeSchedule(
  { sampleWork }: Protocol,
  changes: readonly WorldChange[],
  faults: readonly WorldFault[] = [],
  isTraced = false,
): WorldChange[] {
  changes.forEach(({ atUs, protocol }, i) => {
    if (i > 0 && atUs < changes[i - 1].atUs) throw new RangeError("changes of a run are given in the order of time");
    if (protocol === undefined) return;
    const { operations, bytes } = protocol.sampleWork;
    if (operations !== sampleWork.operations || bytes !== sampleWork.bytes)
      throw new RangeError("a protocol cannot be replaced mid-run by one with different per-sample work");
  });
  const events = buildFaultEvents(faults, isTraced).map(({ atUs, ...event }) => ({ atUs, event }));
  return [...events, ...changes].sort((a, b) => a.atUs - b.atUs);
}
