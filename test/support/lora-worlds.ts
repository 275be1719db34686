/** LoRa test networks with an explicit received power for each link. */
import { createLinearBattery } from "../../models/battery/linear.ts";
import { boardCatalogue } from "../../models/board/catalogue.ts";
import { createBernoulli } from "../../models/link/loss-catalogue.ts";
import { buildRows } from "../../sim/net/air/power-rows.ts";
import { captureRules } from "../../sim/radio/lora/capture.ts";
import type { LoraSpec } from "../../sim/radio/lora/spec.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";

/** SF7 at 125 kHz: a symbol lasts 1,024 µs, and a preamble of 5 symbols is all that a receiver needs. */
export const FAST = { spreadingFactor: 7, bandwidthHz: 125_000, codingRate: 5, preambleSymbols: 5 };

/**
 * Node 0 is the gateway; all nodes boot at time 0.
 * @param aboveNoiseDb the SNR of a directed link, dB; `undefined` if there is no signal at all
 */
export function loraWorld(
  nodes: number,
  aboveNoiseDb: (from: number, to: number) => number | undefined,
  changes: Partial<LoraSpec> = {},
  durationUs = 60_000_000,
): WorldSpec {
  const noiseDbm = -117;
  const dbm = (from: number, to: number) => noiseDbm + (aboveNoiseDb(from, to) ?? Number.NEGATIVE_INFINITY);
  const medium: LoraSpec = {
    kind: "lora",
    rows: buildRows({
      nodes,
      noiseDbm: () => noiseDbm,
      lockThresholdDb: -23,
      pairsOf: (node, add) => {
        for (let other = node + 1; other < nodes; other++) add(other, dbm(node, other), dbm(other, node));
      },
    }),
    modulation: FAST,
    spreadingFactors: new Uint8Array(nodes).fill((changes.modulation ?? FAST).spreadingFactor),
    demodulators: new Uint8Array(nodes).fill(1),
    channels: [{ band: 0 }],
    shares: [1],
    dutyRule: "none",
    isPatient: true,
    access: "aloha",
    capture: captureRules.goursaud,
    loss: createBernoulli(0),
    headerBytes: 4,
    longestFrameBytes: 255,
    transmitPowerDbm: 14,
    queueFrames: 16,
    ...changes,
  };
  return {
    seed: "lora",
    durationUs,
    epochMs: 1_767_225_600_000,
    nodes: Array.from({ length: nodes }, (_, node) => ({
      name: `node-${node}`,
      isGateway: node === 0,
      board: boardCatalogue.rak4631,
      battery: node === 0 ? undefined : createLinearBattery(7200),
      sensor: undefined,
      bootUs: 0,
      clockDriftPpm: 0,
    })),
    medium,
    digestWindowUs: 1_000_000,
  };
}
