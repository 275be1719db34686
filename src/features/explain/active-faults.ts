/** Looks up the injected faults that affect a link, node or sensor at a given time. */
import { DEFAULT_CHANNEL } from "../../../models/base/channel-numbers.ts";
import { type FrameLossFault, faultsOfKind, type IntervalFault, type WorldFault } from "../../../sim/faults/fault.ts";
import type { TimePhrases } from "../../run/text/run-dates.ts";

/** Returns the active fault with the highest loss rate on a link, if any. */
export function findLinkFault(
  faults: readonly WorldFault[] | undefined,
  from: number,
  to: number,
  atUs: number,
  channel = DEFAULT_CHANNEL,
): FrameLossFault | undefined {
  const active = faultsOfKind(faults, "loss").filter(
    (fault) => fault.atUs <= atUs && atUs < fault.untilUs && fault.channels?.includes(channel) !== false,
  );
  const matching = active.filter(
    (fault) => (fault.isInwards && affectsLink(fault, to, from)) || (fault.isOutwards && affectsLink(fault, from, to)),
  );
  return matching.sort((a, b) => b.share - a.share)[0];
}

function affectsLink({ nodes, others }: FrameLossFault, node: number, other: number): boolean {
  if (!nodes.includes(node)) return false;
  return others === "all" || (others === "rest" ? !nodes.includes(other) : others.includes(other));
}

/** Whether a fault delays the frames arriving at a node. */
export function hasDelayFault(faults: readonly WorldFault[] | undefined, node: number, atUs: number): boolean {
  return faultsOfKind(faults, "arrivals").some((fault) => fault.delayUs > 0 && isActiveAt(fault, node, atUs));
}

/** Whether a node has a wrong clock, receives corrupted messages, or transmits continuously. */
export function hasFault(
  faults: readonly WorldFault[] | undefined,
  kind: "clock" | "corrupt" | "babble",
  node: number,
  atUs: number,
): boolean {
  return faultsOfKind(faults, kind).some((fault) => isActiveAt(fault, node, atUs));
}

function isActiveAt({ nodes, atUs, untilUs }: IntervalFault, node: number, nowUs: number): boolean {
  return atUs <= nowUs && nowUs < untilUs && nodes.includes(node);
}

/** Describes a node's sensor faults in an interval, one sentence each. */
export function describeSensorFaults(
  faults: readonly WorldFault[] | undefined,
  { node, fromUs, untilUs }: { readonly node: number; readonly fromUs: number; readonly untilUs: number },
  when: TimePhrases,
): readonly string[] {
  return faultsOfKind(faults, "sensor")
    .filter((fault) => fault.nodes.includes(node) && fault.atUs < untilUs && fault.untilUs > fromUs)
    .map(({ atUs, isStuck }) => `Its sensor was ${isStuck ? "stuck" : "faulty"} ${when.from(atUs)}: a fault.`);
}
