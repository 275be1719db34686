/** Current draw and receive windows of a LoRaWAN device against published measurements. */
import { receiveWindow } from "../../../../sim/radio/lora/class-a-timing.ts";
import { symbolUs } from "../../../../sim/radio/lora/modulation.ts";
import { presetsByRegion } from "../../../../sim/radio/lora/presets.ts";
import type { PublishedModel, PublishedRow } from "../published.ts";
import { simulated } from "../simulated.ts";

const SUPPLY_V = 3.3;
const MILLI = 1e3;

/** One device next to its gateway, sending one reading per minute. */
const DEVICE = `
title: A device of LoRaWAN
duration: 1 h
nodes: { count: 1, board: rak4631, placement: { kind: line, spacing: 5 m } }
radio: { kind: lora, preset: DR5 }
channel: { pathLoss: { kind: log-distance } }
sensor: { kind: vibration, every: 60 s }
audience: sink
protocols: { lorawan: }
`;

/** Transmit current, mA. */
function transmittingMa(powerDbm: number): number {
  const { metrics } = simulated(DEVICE, [`radio.txPower=${powerDbm} dBm`]).protocols.lorawan;
  return (metrics.energyByStateJ.transmit / SUPPLY_V / metrics.airtimeS) * MILLI;
}

const transmitting = (
  [
    [14, "86"],
    [10, "70"],
    [4, "52"],
    [0, "41"],
  ] as const
).map(
  ([powerDbm, published]): PublishedRow => ({
    row: `transmitting at ${powerDbm} dBm`,
    published,
    unit: "mA",
    source:
      "Seeed Studio forum, LoRa-E5 FW bug, TX EU868 => 85mA (2021), table: ST firmware; an STM32WLE5, which holds an SX126x and its amplifier for 22 dBm",
    kind: "restated",
    ours: () => transmittingMa(powerDbm),
  }),
);

const windows = (
  [
    ["DR5", "12.29"],
    ["DR3", "49.15"],
    ["DR0", "262.14"],
  ] as const
).map(
  ([name, published]): PublishedRow => ({
    row: `first receive window without an answer, ${name}`,
    published,
    unit: "ms",
    source:
      "L. Casals, B. Mir, R. Vidal, C. Gomez, Modeling the Energy Performance of LoRaWAN, Sensors 17(10), 2364, 2017: MultiConnect mDot; as quoted in lkrzak/ijet2023, lora_transaction.m",
    kind: "measured",
    ours: () => receiveWindow(symbolUs(presetsByRegion.eu868[name])).lengthUs / MILLI,
    reason:
      "the mDot listens for 12 symbols, or 8 of the longest; ours, as LoRaMac-node, for 6, and for longer where clocks may be off by more",
  }),
);

export const lorawanDevices: PublishedModel = {
  name: "lorawan",
  tags: { radio: "lora", board: "rak4631", protocol: "lorawan" },
  title: "Devices of LoRaWAN",
  about:
    "What a RAK4631 draws while it sends by LoRaWAN, in a simulation, beside another module with the same radio; and how long a device listens after it.",
  rows: [...transmitting, ...windows],
};
