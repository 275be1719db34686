/** An nRF52840 whose wake-ups cost 7.3 µC beyond its radio and crystal. Each µC is 303 µs of processor time. */
import { defineBoard } from "resonance-sim/models";

export default defineBoard({
  like: "nrf52840",
  name: "nRF52840 at 7.3 µC",
  summary: "An nRF52840 with the highest measured price of a wake-up.",
  source: "docs/models/energy.md, The price of a wake-up",
  radios: { ieee802154: { frameWorkUs: 2212, assessmentWorkUs: 2212 / 2 } },
});
