/** Scheduled fault events, which change a node or the network at an instant, and their trace rows. */

import type { FaultKind } from "../host.ts";
import type { NodePower } from "../node/node-power.ts";
import type { WakeSchedules } from "../node/wake-schedules.ts";
import { NO_ROW, NOBODY, type Trace } from "../trace/trace.ts";
import { isPowerFault, type WorldFault } from "./fault.ts";

/** Prefixes of the trace row kinds. */
const BEGINS = "fault begins: ";
const ENDS = "fault ends: ";

/** The start or end of a fault. */
export interface FaultEvent {
  readonly fault: WorldFault;
  readonly isOver: boolean;
}

export interface FaultEventContext {
  readonly power: NodePower;
  readonly wakeSchedules: WakeSchedules;
  readonly effectiveFaults: Set<WorldFault>;
  /** Called when nodes join the network. */
  readonly joined: () => void;
  readonly spec: { readonly trace?: Trace | undefined };
}

/**
 * Returns the events to schedule: power and join faults, and changes of a clock's rate. Other faults are polled by the components that they
 * affect, and get events only in a traced run.
 */
export function buildFaultEvents(
  faults: readonly WorldFault[],
  isTraced: boolean,
): readonly (FaultEvent & { readonly atUs: number })[] {
  return faults.flatMap((fault) => {
    const start = { atUs: fault.atUs, fault, isOver: fault.kind === "up" };
    if (isPowerFault(fault) || fault.kind === "join") return [start];
    if (!isTraced && !changesClockRate(fault)) return [];
    const hasEnd = fault.kind !== "uptime-wrap" && fault.untilUs !== Number.POSITIVE_INFINITY;
    return hasEnd ? [start, { atUs: fault.untilUs, fault, isOver: true }] : [start];
  });
}

/** Applies a fault event. A trace gets one row per affected node, recorded as the cause of the immediate effects. */
export function applyFaultEvent(
  { fault, isOver: isEnd }: FaultEvent,
  atUs: number,
  { power, wakeSchedules, effectiveFaults, joined, spec }: FaultEventContext,
): void {
  const { trace } = spec;
  if (trace !== undefined) {
    const kind = trace.kind(`${isEnd ? ENDS : BEGINS}${faultKindName(fault)}`, "node");
    const nodes = "nodes" in fault ? fault.nodes : [fault.node];
    for (const node of nodes) trace.current = trace.add(atUs, node, kind, NO_ROW, NOBODY, 0, 0);
  }
  if (isPowerFault(fault)) power.applyFault(fault);
  else if (fault.kind === "join") {
    effectiveFaults.add(fault);
    joined();
  } else if (changesClockRate(fault)) for (const node of fault.nodes) wakeSchedules.clockRateChanged(node);
  if (trace !== undefined) trace.current = NO_ROW;
}

function changesClockRate(fault: WorldFault): boolean {
  return fault.kind === "clock" && fault.driftPpm !== 0;
}

/** Whether a trace row kind is that of a fault. */
export function isFaultRow(kind: string): boolean {
  return kind.startsWith(BEGINS) || kind.startsWith(ENDS);
}

/** Returns a fault's name as written in scenarios. */
export function faultKindName(fault: WorldFault): FaultKind {
  switch (fault.kind) {
    case "up":
      return "down";
    case "join":
      return "added";
    case "loss":
      return fault.others === "all" ? "jammed" : "partition";
    case "arrivals":
      return fault.delayUs === 0 ? "duplicated" : "delayed";
    case "corrupt":
      return "corrupted";
    case "sensor":
      return fault.isStuck ? "sensor-stuck" : fault.noise > 0 ? "sensor-noise" : "sensor-drift";
    case "babble":
      return "babbling";
    case "replay":
      return "replaying";
    default:
      return fault.kind;
  }
}
