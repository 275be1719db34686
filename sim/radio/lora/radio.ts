/** The LoRa radio model: its entry in the radio catalogue. */

import { fromDecibel } from "../../../models/base/maths.ts";
import type { Values } from "../../../models/base/parameters.ts";
import { DEFAULT_MESH_FIRMWARE } from "../../../models/board/mesh-firmware.ts";
import type { PhysicalLayer } from "../../net/air/physical-layer.ts";
import type { RadioRows } from "../../net/air/power-rows.ts";
import { defineRadio } from "../radio-model.ts";
import type { RadioSite } from "../radio-site.ts";
import type { RateRange } from "./adaptive-data-rate.ts";
import { airtimeUs } from "./airtime.ts";
import type { CaptureRule } from "./capture.ts";
import { captureRatioDb, captureRules } from "./capture.ts";
import type { LoraConfig } from "./config.ts";
import { defaultPowerDbm, resolveLoraConfig } from "./config.ts";
import {
  chanceInNoise,
  DEMODULATION_WIDTH_DB,
  demodulationThresholdDb,
  noiseFloorDbm,
  sensitivityDbm,
} from "./demodulation.ts";
import { isLorawan, lorawanServer, payloadsByFactor, toLorawanSettings } from "./lorawan.ts";
import { loraMedium } from "./medium.ts";
import { symbolUs } from "./modulation.ts";
import type { Region } from "./regions.ts";
import { regions } from "./regions.ts";
import { parameters } from "./settings.ts";
import type { LoraSpec } from "./spec.ts";

// The configuration that determines the physical layer.

type PhyConfig = Pick<LoraConfig, "modulation" | "channelsHz" | "longestFrameBytes">;

function createLoraPhy({ modulation, channelsHz, longestFrameBytes }: PhyConfig, capture: CaptureRule): PhysicalLayer {
  const { spreadingFactor, bandwidthHz } = modulation;
  return {
    frequencyHz: channelsHz[0],
    longestFrameBytes,
    airtimeUs: (frameBytes) => airtimeUs(modulation, frameBytes),
    chanceInNoise: (_, signalToNoiseDb) => chanceInNoise(signalToNoiseDb, spreadingFactor),
    captureDb: captureRatioDb(capture, spreadingFactor, spreadingFactor),
    thermalNoiseDbm: noiseFloorDbm(bandwidthHz, 0),
    idealSensitivityDbm: sensitivityDbm(spreadingFactor, bandwidthHz, 0),
  };
}

// Builds a LoRa network spec from the settings and the site.

/** A frame survives same-factor interference 6 dB weaker, by the strictest published threshold. */
const HARMLESS_DB = 6;
/** Assumed duty cycle of pruned transmitters. Our choice: 1 %, the limit in most European bands. */
const ACTIVITY = 0.01;

type Settings = Values<typeof parameters>;

/** ADR margin above the demodulation threshold (The Things Stack, adr.go: DefaultADRMargin). */
const MARGIN_DB = 15;

/**
 * Builds the network spec for a site.
 * @throws RadioError for inconsistent settings
 */
function planLora(radio: Settings, site: RadioSite): LoraSpec {
  const plan = resolveLoraConfig(radio);
  const spec = buildSpec(radio, plan, site);
  site.checkReach(loraMedium(spec).reachability());
  if (plan.network === "lorawan") return spec;
  let beside: LoraSpec | undefined;
  return {
    ...spec,
    lorawan: () => {
      const settings = toLorawanSettings(radio);
      beside ??= buildSpec(settings, resolveLoraConfig(settings), site);
      return beside;
    },
  };
}

function buildSpec(radio: Settings, plan: LoraConfig, site: RadioSite): LoraSpec {
  const { vertices, loss } = site;
  const { modulation } = plan;
  const isLorawan = plan.network === "lorawan";
  const payloads = payloadsByFactor(radio.region === "none" ? "eu868" : radio.region, modulation.bandwidthHz);
  const slowest = isLorawan && radio.adaptive ? Math.max(...payloads.keys()) : modulation.spreadingFactor;
  const lockThresholdDb = demodulationThresholdDb(slowest) - DEMODULATION_WIDTH_DB;
  const noiseDbm = noiseFloorDbm(modulation.bandwidthHz, radio.noiseFigure);
  const transmitPowerDbm = radio.txPower ?? defaultPowerDbm(plan, site.boards);
  const rows = site.rowsOf({
    transmitPowerDbm,
    noiseDbm: () => noiseDbm,
    lockThresholdDb,
    faint: { belowNoiseDb: HARMLESS_DB - lockThresholdDb, activity: ACTIVITY },
  });
  const spreadingFactors = adaptedFactors(rows, vertices, modulation.spreadingFactor, slowest);
  // All devices send the same messages, so the slowest sets the payload limit.
  const payloadBytes = isLorawan ? payloads.get(Math.max(...spreadingFactors)) : undefined;
  return {
    kind: "lora",
    rows,
    ...nodeRoles(plan, vertices),
    modulation,
    downlink: plan.downlink,
    spreadingFactors,
    rateRange: isLorawan && radio.adaptive ? rateRange(radio, plan, payloads) : undefined,
    channels: plan.channelBands.map((band) => ({ band })),
    shares: plan.shares,
    dutyRule: plan.dutyRule,
    isPatient: plan.isPatient,
    access: plan.access,
    ...(radio.access === undefined && { isAccessLeft: true as const }),
    retries: radio.retries === 0 ? undefined : radio.retries,
    capture: captureRules[radio.capture],
    loss,
    headerBytes: plan.headerBytes,
    longestFrameBytes: payloadBytes === undefined ? plan.longestFrameBytes : payloadBytes + plan.headerBytes,
    transmitPowerDbm,
    queueFrames: radio.queue,
  };
}

/** From the slowest data rate that devices may use to the preset's. */
function rateRange(
  { region }: Settings,
  { modulation, headerBytes }: LoraConfig,
  payloads: ReadonlyMap<number, number>,
): RateRange {
  const longestFrameBytes: number[] = [];
  for (const [factor, payloadBytes] of payloads) longestFrameBytes[factor] = payloadBytes + headerBytes;
  const fastest = modulation.spreadingFactor;
  const slowest = Math.max(fastest, ...payloads.keys());
  const { weakestPower, joinShares }: Region = regions[region === "none" ? "eu868" : region];
  return { slowest, fastest, longestFrameBytes, weakestPower, joinShares };
}

/**
 * Steady-state ADR for protocols without a network server: each device's lowest spreading factor in the range that leaves the margin at its
 * best gateway.
 */
function adaptedFactors(
  rows: RadioRows,
  vertices: RadioSite["vertices"],
  fastest: number,
  slowest: number,
): Uint8Array {
  const { start, split, receiver, power, noise } = rows;
  return Uint8Array.from(vertices, ({ isGateway }, node) => {
    if (isGateway) return fastest;
    let best = 0;
    for (let link = start[node]; link < split[node]; link++) {
      const other = receiver[link];
      if (vertices[other].isGateway) best = Math.max(best, power[link] / noise[other]);
    }
    let factor = fastest;
    while (factor < slowest && best < fromDecibel(demodulationThresholdDb(factor) + MARGIN_DB)) factor++;
    return factor;
  });
}

/** In LoRaWAN gateways receive several frames at once, and devices hear only gateways. */
function nodeRoles(
  { network, gatewayDemodulators }: LoraConfig,
  vertices: RadioSite["vertices"],
): Pick<LoraSpec, "demodulators" | "isDevice"> {
  return {
    demodulators: Uint8Array.from(vertices, ({ isGateway }) => (isGateway ? gatewayDemodulators : 1)),
    isDevice: network === "mesh" ? undefined : Uint8Array.from(vertices, ({ isGateway }) => (isGateway ? 0 : 1)),
  };
}

export const lora = defineRadio({
  summary:
    "LoRa at 868 or 915 MHz (SX1262 and similar), for meshes or as LoRaWAN: positions and path loss, or a topology, determine connectivity.",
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
