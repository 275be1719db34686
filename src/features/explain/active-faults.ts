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
    (one) => one.atUs <= atUs && atUs < one.untilUs && one.channels?.includes(channel) !== false,
  );
  const matching = active.filter(
    (one) => (one.isInwards && affectsLink(one, to, from)) || (one.isOutwards && affectsLink(one, from, to)),
  );
  return matching.sort((a, b) => b.share - a.share)[0];
}

function affectsLink({ nodes, others }: FrameLossFault, node: number, other: number): boolean {
  if (!nodes.includes(node)) return false;
  return others === "all" || (others === "rest" ? !nodes.includes(other) : others.includes(other));
}

/** Whether a fault delays the frames arriving at a node. */
export function hasDelayFault(faults: readonly WorldFault[] | undefined, node: number, atUs: number): boolean {
  return faultsOfKind(faults, "arrivals").some((one) => one.delayUs > 0 && isActiveAt(one, node, atUs));
}

/** Whether a node has a wrong clock, receives corrupted messages, or transmits continuously. */
export function hasFault(
  faults: readonly WorldFault[] | undefined,
  kind: "clock" | "corrupt" | "babble",
  node: number,
  atUs: number,
): boolean {
  return faultsOfKind(faults, kind).some((one) => isActiveAt(one, node, atUs));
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
    .filter((one) => one.nodes.includes(node) && one.atUs < untilUs && one.untilUs > fromUs)
    .map(({ atUs, isStuck }) => `Its sensor was ${isStuck ? "stuck" : "faulty"} ${when.from(atUs)}: a fault.`);
}
