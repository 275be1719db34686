/** Boards available to a scenario, by name. */

import type { Board } from "./board.ts";
import { computers } from "./computer/catalogue.ts";
import { heltecV3, rak4631, tBeam } from "./lora-boards.ts";
import { nrf52840, ruuvitag } from "./nrf52-boards.ts";
import { telosb } from "./telosb.ts";
import { esp32, esp8266 } from "./wifi-boards.ts";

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
