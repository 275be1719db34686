/** The LoRa radio model: its entry in the radio catalogue. */
import { DEFAULT_MESH_FIRMWARE } from "../../../models/board/under-firmware.ts";
import { defineRadio } from "../radio-model.ts";
import { captureRules } from "./capture.ts";
import { createLoraPhy } from "./layer.ts";
import { isLorawan, lorawanServer } from "./lorawan.ts";
import { loraMedium } from "./medium.ts";
import { symbolUs } from "./modulation.ts";
import { planLora } from "./plan.ts";
import { resolveLoraConfig } from "./radio-plan.ts";
import { regions } from "./regions.ts";
import { parameters } from "./settings.ts";
import type { LoraSpec } from "./spec.ts";

export const lora = defineRadio({
  summary:
    "LoRa at 868 or 915 MHz (SX1262 and alike), for meshes or as LoRaWAN: positions and path loss, or a topology, determine connectivity.",
  source:
    "Semtech AN1200.13 and SX1276 data sheet; Semtech's SX126x driver; ns-3, module lorawan; Meshtastic's firmware; LoRaMac-node",
  parameters,
  build: (values) => createLoraPhy(resolveLoraConfig(values), captureRules[values.capture]),
  nameOf: ({ preset }) => `LoRa ${preset}`,
  usualHz: ({ region }) => regions[region === "us915" ? "us915" : "eu868"].meshHz,
  plan: planLora,
  medium: loraMedium,
  carriesStreams: false,
  // Senders never wait for a neighbour to wake up.
  decisive: [],
  wayToGateway: ({ preset }) => (isLorawan(preset) ? "server" : "flood"),
  // A LoRaWAN deployment could also switch to a mesh.
  moreReach: ({ preset }) =>
    isLorawan(preset)
      ? "take a slower radio.preset (DR0) or a mesh's (LongFast)"
      : "take a slower radio.preset (LongSlow)",
  toldProtocols: (spec) => ({
    symbolUs: symbolUs(spec.modulation),
    hearsAfterSending: spec.downlink?.deviceClass === "A",
    lorawanFrameBytes: () => lorawanServer.mediumOf(spec).longestFrameBytes,
  }),
  isDrivable: true,
  underFirmware: (spec, { detectsFrames }): LoraSpec =>
    detectsFrames === false && spec.isAccessLeft ? { ...spec, access: "receiving" } : spec,
  // LoRaWAN devices, including their processors, sleep between messages.
  usualFirmware: ({ downlink }) => (downlink === undefined ? DEFAULT_MESH_FIRMWARE : undefined),
  server: lorawanServer,
  priced: {
    title: "one device of LoRaWAN on a RAK4631",
    board: "rak4631",
    // The fastest data rate, a middle one and the slowest.
    settings: { "LoRa SF7": { preset: "DR5" }, "LoRa SF10": { preset: "DR2" }, "LoRa SF12": { preset: "DR0" } },
  },
  ways: [
    {
      name: "LoRaWAN",
      board: "rak4631",
      gateway: "a LoRaWAN gateway",
      carries: ({ usesLorawan }) => usesLorawan === true,
      devices: { path: "radio.adaptive", value: true, words: "let the network server choose data rates" },
    },
  ],
});
