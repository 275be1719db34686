/** Reads MeshCore contact exports and map data, keyed or as a list. */
import type { MeshNode, MeshPosition, MeshRole } from "../../../../../models/data/site/mesh.ts";
import { geoPosition, isObject, type JsonObject, type MeshFormat, type MeshText } from "../mesh-format.ts";

/** By advert type: chat, repeater, room server, sensor. Only repeaters forward messages. */
const ROLES: readonly (MeshRole | undefined)[] = [undefined, "leaf", "relay", "leaf", "leaf"];
/** Length of the key prefix that identifies a contact in MeshCore's apps. */
const SHOWN_DIGITS = 12;

export const meshcore: MeshFormat = {
  name: "MeshCore's contacts or map",
  matches: (file) => findContacts(file).length > 0,
  read: (file) => ({ nodes: findContacts(file).map(toNode), links: [] }),
};

function findContacts({ json }: MeshText): readonly JsonObject[] {
  const container = isObject(json) && Array.isArray(json.contacts) ? json.contacts : json;
  const contacts = (Array.isArray(container) ? container : isObject(container) ? Object.values(container) : []).filter(
    isObject,
  );
  return contacts.every((contact) => "adv_name" in contact || "adv_lat" in contact) ? contacts : [];
}

function toNode(contact: JsonObject, i: number): MeshNode {
  const key = String(contact.public_key ?? `contact ${i + 1}`);
  const ids = [key.slice(0, SHOWN_DIGITS), key];
  return {
    name: String(contact.adv_name ?? ids[0]),
    ids,
    where: ids[0],
    place: toPosition(contact),
    role: ROLES[Number(contact.type)],
  };
}

/** 0, 0 means that the contact shares no position. */
function toPosition({ adv_lat: latitude, adv_lon: longitude }: JsonObject): MeshPosition | undefined {
  return latitude === 0 && longitude === 0 ? undefined : geoPosition(latitude, longitude);
}
