/** The LoRa mesh firmwares Meshtastic and MeshCore. */
import type { Addon } from "../addon.ts";
import { kinds } from "./kinds.ts";

export const loraMeshAddon = {
  name: "lora-mesh",
  kinds,
} as const satisfies Addon;
