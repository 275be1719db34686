/** Home Assistant ZHA devices and their neighbours, from its diagnostics or WebSocket API. */
import type { MeshLink, MeshNode } from "../../site/mesh.ts";
import { rssiFromLqi } from "../../site/quality.ts";
import type { MeshFormat } from "../mesh-kind.ts";
import { isObject, type JsonObject, type MeshText } from "../mesh-text.ts";
import { deviceRole } from "./zigbee.ts";

export const zha: MeshFormat = {
  name: "ZHA's devices",
  is: (file) => findDevices(file).length > 0,
  read(file) {
    const devices = findDevices(file);
    return { nodes: devices.map(zhaNode), links: devices.flatMap(zhaLinks) };
  },
};

function findDevices({ json }: MeshText): readonly JsonObject[] {
  const data = isObject(json) && isObject(json.data) ? json.data : json;
  const list = [data, isObject(data) && data.devices, isObject(data) && data.result].find(Array.isArray) ?? [];
  const devices = list.filter(isObject);
  return devices.some((one) => "ieee" in one && Array.isArray(one.neighbors)) ? devices : [];
}

function zhaNode(device: JsonObject): MeshNode {
  const address = String(device.ieee);
  const power = device.power_source;
  return {
    name: String(device.user_given_name ?? device.name ?? address),
    ids: [address, String(device.nwk)],
    where: address,
    role: deviceRole(device.device_type),
    hardware: typeof device.model === "string" ? device.model : undefined,
    isOnMains: typeof power === "string" ? /mains/iu.test(power) : undefined,
  };
}

function zhaLinks({ ieee, neighbors }: JsonObject): readonly MeshLink[] {
  const hearer = String(ieee);
  return (Array.isArray(neighbors) ? neighbors.filter(isObject) : []).map((one) => {
    return { where: hearer, hearer, heard: String(one.ieee), quality: rssiFromLqi(Number(one.lqi)) };
  });
}
