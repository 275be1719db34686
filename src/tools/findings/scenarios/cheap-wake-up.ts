/** An nRF52840 whose wake-ups cost 1.9 µC beyond its radio and crystal. Each µC is 303 µs of processor time. */
import { defineBoard } from "resonance-sim/models";

export default defineBoard({
  like: "nrf52840",
  name: "nRF52840 at 1.9 µC",
  summary: "An nRF52840 with the lowest measured price of a wake-up.",
  source: "docs/models/energy.md, The price of a wake-up",
  radios: { ieee802154: { frameWorkUs: 576, assessmentWorkUs: 576 / 2 } },
});
