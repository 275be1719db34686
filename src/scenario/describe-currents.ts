/** `nodes.currents`: overrides for a custom board. */
import { setting } from "../../sim/base/parameters.ts";

export const currentsSetting = setting({
  type: "group",
  doc: "Currents of your own board where they differ from the catalogue; the rest comes from nodes.board.",
  optional: true,
  members: {
    sleep: { type: "quantity", dimension: "current", doc: "The whole board asleep.", optional: true },
    cpu: { type: "quantity", dimension: "current", doc: "The processor active, radios asleep.", optional: true },
    receive: { type: "quantity", dimension: "current", doc: "Its radio receiving or listening.", optional: true },
    transmit: { type: "quantity", dimension: "current", doc: "Its radio transmitting, at any power.", optional: true },
  },
});
