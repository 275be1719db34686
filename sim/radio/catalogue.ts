/** Registry of the radios that a scenario can select by name. Each is implemented in its own folder. */
import { ble } from "./ble/radio.ts";
import { ieee802154 } from "./ieee802154/radio.ts";
import { lora } from "./lora/radio.ts";
import { wifi } from "./wifi/radio.ts";

export { defineRadio } from "./packet/define-radio.ts";
// For user-defined radios.
export type { RadioDefinition } from "./packet/definition.ts";
export { PACKET_RADIO_SETTINGS } from "./packet/definition.ts";

export const radioCatalogue = { ieee802154, lora, wifi, ble };

/** Used when nodes have positions and the scenario names no radio. */
export const DEFAULT_RADIO: keyof typeof radioCatalogue = "ieee802154";
