import type { WorldSpec } from "../../../../sim/world-spec.ts";
import type { MovableSetting } from "../../messages.ts";
import { type Changes, locate, type Readable, stepOf } from "./step.ts";

interface Powered {
  readonly gateways: number;
  readonly mains?: unknown;
  readonly relays?: unknown;
}

/** Whether a radio preset is a LoRaWAN data rate. */
export function isDataRate(preset: string): boolean {
  return /^DR\d+$/u.test(preset);
}

/**
 * Whether some nodes need others to reach a gateway.
 * @param nodes with mains-powered relays
 */
export function hasRelays(nodes: WorldSpec["nodes"]): boolean {
  return nodes.some(({ isLeaf, isGateway }) => !isGateway && isLeaf !== true);
}

/**
 * Offers a switch between battery relays (low-power listening, if supported) and mains relays (always on), which matters more than the
 * protocol. `undefined` if the scenario names its relays or can have none.
 */
export function relaysOf(readable: Readable): MovableSetting | undefined {
  const { gateways, mains = "none", relays } = readable.nodes as Powered;
  const { kind, preset } = readable.radio as { readonly kind: string; readonly preset?: string };
  const listening = locate("radio.listening", readable);
  const canCheck = listening?.parameter.type === "variant" && "lpl" in listening.parameter.catalogue;
  const { kind: policy } = (listening?.value ?? {}) as { readonly kind?: string };
  // Abstract links are always on, and LoRaWAN devices talk only to gateways.
  const mayRelay = canCheck ? policy === "lpl" || policy === "always-on" : kind !== "link" && !isDataRate(preset ?? "");
  if (gateways === 0 || typeof mains !== "string" || relays !== undefined || !mayRelay) return undefined;
  const isOnMains = mains === "relays";
  const leaves = locate("radio.leaves", readable);
  const toBatteries: Changes = [
    ["nodes.mains", "none"],
    ...(canCheck ? [["radio.listening", "lpl"] as const] : []),
    ...(leaves === undefined ? [] : [[leaves.path, null] as const]),
  ];
  const toMains: Changes = [
    ["nodes.mains", "relays"],
    ...(canCheck ? [["radio.listening", "always-on"] as const] : []),
  ];
  const steps = [
    stepOf("on batteries", isOnMains ? toBatteries : []),
    stepOf("on the mains", isOnMains ? [] : toMains),
  ];
  return { name: "nodes that relay", isOrdered: false, steps, own: isOnMains ? 1 : 0 };
}
