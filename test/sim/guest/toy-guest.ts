/** Guests written directly against their host. */
import { guestProtocol, IDLE_NODE } from "../../../sim/guest/guest-protocol.ts";
import { World } from "../../../sim/world.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

export const S = 1e6;

export const toyGuest = (make, traits = { usesSockets: true, hasNoSnapshots: true }) =>
  guestProtocol(traits, () => ({ create: (host) => ({ ...IDLE_NODE, ...make(host) }) }));

/** The line 1 – 0 – 2 – 3 needs a route up the tree and down again. */
export function treeOf(changes = {}, recipe = {}) {
  const spec = worldOf({ ...PLAIN, nodes: 4, ...recipe });
  const graph = { order: 4, neighbours: [[1, 2], [0], [0, 3], [2]] };
  return { ...spec, medium: { ...spec.medium, graph }, durationUs: 300 * S, ...changes };
}

export function simulate(spec, protocol, observers = [], changes = []) {
  const world = new World(spec, protocol, observers, changes);
  world.run();
  return world;
}

export const outage = (node, fromS, toS, keepsMemory = false) => [
  { kind: "down", node, atUs: fromS * S, untilUs: toS * S, isForGood: false },
  { kind: "up", node, atUs: toS * S, keepsMemory },
];
