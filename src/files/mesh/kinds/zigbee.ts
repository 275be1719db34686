/** Readers for Zigbee networks exported by ZHA and Zigbee2MQTT. */
import type { MeshRole } from "../../site/mesh.ts";

const ROLES: { readonly [type: string]: MeshRole } = { coordinator: "gateway", router: "relay", enddevice: "leaf" };

/**
 * Maps a Zigbee device type to a mesh role.
 * @param type "EndDevice", "End Device" or "end_device"
 */
export function deviceRole(type: unknown): MeshRole | undefined {
  return ROLES[
    String(type)
      .toLowerCase()
      .replace(/[^a-z]/gu, "")
  ];
}
