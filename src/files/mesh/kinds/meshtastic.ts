/** Readers for Meshtastic data: `--info` and `--nodes` output, public maps, and NeighborInfo reports. */
import type { MeshRole } from "../../site/mesh.ts";

/** Formats a node number as the usual Meshtastic ID: "!" and eight hex digits. */
export function nodeId(number: unknown): string {
  const known = typeof number === "string" && /^\d{6,}$/u.test(number) ? Number(number) : number;
  return typeof known === "number" ? `!${known.toString(16).padStart(8, "0")}` : String(known);
}

/** Roles that never forward messages: https://meshtastic.org/docs/configuration/radio/device/#roles. */
const LEAF_ROLES = /^(?:CLIENT_MUTE|CLIENT_HIDDEN|SENSOR|TRACKER|TAK_TRACKER|LOST_AND_FOUND)$/u;
const RELAY_ROLES = /^(?:ROUTER|ROUTER_LATE|ROUTER_CLIENT|REPEATER)$/u;

/** Maps a Meshtastic role; `undefined` for the usual client, which forwards only if no other node does. */
export function parseRole(role: unknown): MeshRole | undefined {
  if (typeof role !== "string") return undefined;
  return RELAY_ROLES.test(role) ? "relay" : LEAF_ROLES.test(role) ? "leaf" : undefined;
}

/** Whether a node is externally powered, reported as a battery level above 100 %. */
export function isPowered(battery: unknown): boolean | undefined {
  if (battery === "Powered") return true;
  const percent = typeof battery === "string" ? Number.parseFloat(battery) : battery;
  return typeof percent === "number" && !Number.isNaN(percent) ? percent > 100 : undefined;
}
