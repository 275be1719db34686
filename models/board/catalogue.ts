/** Boards available to a scenario, by name. */
import type { Board } from "./board.ts";
import { computers } from "./computer/catalogue.ts";
import { esp32 } from "./esp32.ts";
import { esp8266 } from "./esp8266.ts";
import { heltecV3 } from "./heltec-v3.ts";
import { nrf52840 } from "./nrf52840.ts";
import { rak4631 } from "./rak4631.ts";
import { ruuvitag } from "./ruuvitag.ts";
import { tBeam } from "./t-beam.ts";
import { telosb } from "./telosb.ts";

export const boardCatalogue = {
  nrf52840,
  telosb,
  rak4631,
  "heltec-v3": heltecV3,
  "t-beam": tBeam,
  esp32,
  esp8266,
  ruuvitag,
  ...computers,
} satisfies Readonly<Record<string, Board>>;
