/** The model kinds of this add-on. */
import { letterGrams, network, useLite } from "./models/encoder/catalogue.ts";
import { text } from "./models/sensor/text-sensor.ts";
import { asking } from "./protocol/asking/question-protocol.ts";

export const kinds = {
  resonanceProtocols: { asking },
  sensors: { text },
  encoders: { "letter-grams": letterGrams, "use-lite": useLite, network },
} as const;
