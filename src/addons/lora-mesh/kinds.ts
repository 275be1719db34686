/** The model kinds of this add-on. */
import { meshcore } from "./protocol/meshcore/meshcore.ts";
import { meshtastic } from "./protocol/meshtastic/meshtastic.ts";

export const kinds = { baselineProtocols: { meshtastic, meshcore } } as const;
