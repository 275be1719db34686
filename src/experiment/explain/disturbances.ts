/** Looks up the injected faults that affect a link, node or sensor at a given time. */
import { faultsOf, type Lasting, type LosesFrames, type WorldFault } from "../../../sim/faults/fault.ts";
import type { When } from "./when.ts";

/** Returns the active fault with the highest loss rate on a link, if any. */
export function disturbanceOf(
  faults: readonly WorldFault[] | undefined,
  from: number,
  to: number,
  atUs: number,
): LosesFrames | undefined {
  const there = faultsOf(faults, "loss").filter((one) => one.atUs <= atUs && atUs < one.untilUs);
  const striking = there.filter(
    (one) => (one.isInwards && strikes(one, to, from)) || (one.isOutwards && strikes(one, from, to)),
  );
  return striking.sort((a, b) => b.share - a.share)[0];
}

function strikes({ nodes, others }: LosesFrames, node: number, other: number): boolean {
  if (!nodes.includes(node)) return false;
  return others === "all" || (others === "rest" ? !nodes.includes(other) : others.includes(other));
}

/** Whether a fault delays the frames arriving at a node. */
export function isHeldUp(faults: readonly WorldFault[] | undefined, node: number, atUs: number): boolean {
  return faultsOf(faults, "arrivals").some((one) => one.lateUs > 0 && holdsAt(one, node, atUs));
}

/** Whether a fault affects a node's clock. */
export function hasWrongClock(faults: readonly WorldFault[] | undefined, node: number, atUs: number): boolean {
  return faultsOf(faults, "clock").some((one) => holdsAt(one, node, atUs));
}

/** Whether a fault corrupts the messages that a node receives. */
export function readsWrongly(faults: readonly WorldFault[] | undefined, node: number, atUs: number): boolean {
  return faultsOf(faults, "corrupt").some((one) => holdsAt(one, node, atUs));
}

/** Whether a fault makes a node transmit continuously. */
export function isBabbling(faults: readonly WorldFault[] | undefined, node: number, atUs: number): boolean {
  return faultsOf(faults, "babble").some((one) => holdsAt(one, node, atUs));
}

function holdsAt({ nodes, atUs, untilUs }: Lasting, node: number, nowUs: number): boolean {
  return atUs <= nowUs && nowUs < untilUs && nodes.includes(node);
}

/** Describes a node's sensor faults in an interval, one sentence each. */
export function sensorWords(
  faults: readonly WorldFault[] | undefined,
  { node, fromUs, untilUs }: { readonly node: number; readonly fromUs: number; readonly untilUs: number },
  when: When,
): readonly string[] {
  const there = faultsOf(faults, "sensor").filter(
    (one) => one.nodes.includes(node) && one.atUs < untilUs && one.untilUs > fromUs,
  );
  return there.map(({ atUs, isStuck }) => {
    const what = isStuck ? "was stuck" : "was faulty";
    return `Its sensor ${what} ${when.from(atUs)}: a fault.`;
  });
}
