/** Reads the roles of nodes from a file's own words. */
import { isGap } from "../table/number.ts";
import { markGateways } from "./gateway-labels.ts";
import type { MeshNode } from "./mesh.ts";

type StatedRole = Pick<MeshNode, "role" | "keepsBattery" | "unknownRole">;

/** The words of Zigbee, Thread, Meshtastic and our own settings, in lower-case letters. Our collection. */
const ROLE_WORDS: readonly (readonly [words: RegExp, role: StatedRole])[] = [
  [/^(router(late|client)?|leader)$/u, { role: "relay" }],
  [/^(relay|repeater|forwarder)(node)?$/u, { role: "relay", keepsBattery: true }],
  [/^(leaf(node)?|(sleepy|minimal|full)?end(device|node)|[smf]ed|child|client(mute|hidden))$/u, { role: "leaf" }],
  // These describe what every node does, and leave open whether it forwards.
  [/^(sensor|client|sender|source|device|mote|tag|beacon|nonroot)(node)?$|^node$/u, {}],
];

function findRole(label: string): StatedRole | undefined {
  const letters = label.toLowerCase().replace(/\P{L}/gu, "");
  return isGap(label) ? {} : ROLE_WORDS.find(([words]) => words.test(letters))?.[1];
}

/** Returns each node's role. Which labels mark gateways depends on the others. */
export function parseRoles(labels: readonly string[]): readonly StatedRole[] {
  const roles = labels.map(findRole);
  // Otherwise "router" would be a word that all labels share, and "border router" would lose it.
  const isGateway = markGateways(labels.map((label, i) => (roles[i] ? "" : label)));
  return roles.map((role, i) => role ?? (isGateway[i] ? { role: "gateway" } : { unknownRole: labels[i] }));
}

/** Whether a label marks a gateway, a relay or a leaf. */
export function namesRole(label: string): boolean {
  return parseRoles([label])[0].role !== undefined;
}
