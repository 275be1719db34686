/** The configuration that determines the physical layer. */
import type { PhysicalLayer } from "../../net/air/physical-layer.ts";
import { airtimeUs } from "./airtime.ts";
import { type CaptureRule, captureRatioDb } from "./capture.ts";
import { chanceInNoise, noiseFloorDbm, sensitivityDbm } from "./demodulation.ts";
import type { LoraConfig } from "./radio-plan.ts";

type PhyConfig = Pick<LoraConfig, "modulation" | "channelsHz" | "longestFrameBytes">;

export function createLoraPhy({ modulation, channelsHz, longestFrameBytes }: PhyConfig, capture: CaptureRule): PhysicalLayer {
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
