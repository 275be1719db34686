/** Encoders available to a scenario. To add one, write its file and list it here. */

import { letterGrams, network, useLite } from "../../src/addons/text/models/encoder/catalogue.ts";
import { levelBundle } from "./level-bundle.ts";
import { levelHdc } from "./level-hdc.ts";
import { oracleLabel } from "./oracle-label.ts";
import { encoderList } from "./trained/encoder-list.ts";
import { trained } from "./trained/trained.ts";

export const encoders = {
  "level-hdc": levelHdc,
  "level-bundle": levelBundle,
  "letter-grams": letterGrams,
  "use-lite": useLite,
  network,
  trained,
  list: encoderList,
  "oracle-label": oracleLabel,
} as const;
