import type { WorldSpec } from "../../../../sim/world-spec.ts";
import type { AdjustableSetting } from "../../messages.ts";
import { type SettingOverrides, locateSetting, type ReadableSettings, createStep } from "./step.ts";

interface PowerSettings {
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
export function relayPowerSetting(readable: ReadableSettings): AdjustableSetting | undefined {
  const { gateways, mains = "none", relays } = readable.nodes as PowerSettings;
  const { kind, preset } = readable.radio as { readonly kind: string; readonly preset?: string };
  const listening = locateSetting("radio.listening", readable);
  const supportsLpl = listening?.parameter.type === "variant" && "lpl" in listening.parameter.catalogue;
  const { kind: policy } = (listening?.value ?? {}) as { readonly kind?: string };
  // Abstract links are always on, and LoRaWAN devices talk only to gateways.
  const mayRelay = supportsLpl ? policy === "lpl" || policy === "always-on" : kind !== "link" && !isDataRate(preset ?? "");
  if (gateways === 0 || typeof mains !== "string" || relays !== undefined || !mayRelay) return undefined;
  const isOnMains = mains === "relays";
  const leaves = locateSetting("radio.leaves", readable);
  const toBatteries: SettingOverrides = [
    ["nodes.mains", "none"],
    ...(supportsLpl ? [["radio.listening", "lpl"] as const] : []),
    ...(leaves === undefined ? [] : [[leaves.path, null] as const]),
  ];
  const toMains: SettingOverrides = [
    ["nodes.mains", "relays"],
    ...(supportsLpl ? [["radio.listening", "always-on"] as const] : []),
  ];
  const steps = [
    createStep("on batteries", isOnMains ? toBatteries : []),
    createStep("on the mains", isOnMains ? [] : toMains),
  ];
  return { name: "nodes that relay", isOrdered: false, steps, own: isOnMains ? 1 : 0 };
}
