/** The rules of LoRa radios that decide the outcome, in sentences. */
import { captureRules } from "./capture.ts";
import type { LoraSpec } from "./spec.ts";

/** Lists the LoRa modelling assumptions that affect all protocols. */
export function describeLoraAssumptions(spec: LoraSpec): string[] {
  const { modulation, transmitPowerDbm, access, capture, loss } = spec;
  const { bandwidthHz, codingRate } = modulation;
  return [
    `LoRa with spreading factor ${formatSpreadingFactors(spec)}, ${bandwidthHz / 1000} kHz and coding rate 4/${codingRate}, ${transmitPowerDbm} dBm; ${ACCESS[access]}. ${describeRetries(spec)}`,
    ...describeRates(spec),
    ...describeDutyCycle(spec),
    `Of frames at once those survive that stand high enough above the others (radio.capture ${captureRuleName(capture)}).`,
    ...describeListening(spec),
    ...(loss.meanLoss > 0
      ? [
          `Beside noise and interference, ${Number((loss.meanLoss * 100).toPrecision(2))} % of all frames are lost on their way (channel.loss or topology.link.loss).`,
        ]
      : []),
  ];
}

function describeRetries({ retries }: LoraSpec): string {
  if (retries === undefined) return "Frames are not acknowledged.";
  return `Frames to one node are acknowledged, and repeated up to ${retries} times.`;
}

function describeRates({ rateRange }: LoraSpec): string[] {
  if (rateRange === undefined) return [];
  const { slowest } = rateRange;
  return [
    `Devices whose protocol has a network server (LoRaWAN) begin with spreading factor ${slowest} at full power, and it chooses from there on. Lifetimes exclude the cost of this slow start.`,
  ];
}

function formatSpreadingFactors({ spreadingFactors }: LoraSpec): string {
  const used = [...new Set(spreadingFactors)].sort((a, b) => a - b);
  return used.length === 1 ? `${used[0]}` : `${used[0]} to ${used[used.length - 1]}`;
}

function describeListening({ downlink }: LoraSpec): string[] {
  const shown = "energy and life are shown with and without idle listening.";
  if (downlink === undefined) return [`Receivers are always on; ${shown}`];
  return [
    downlink.deviceClass === "A"
      ? `Devices sleep, but for two short windows after each transmission in which gateways can answer (class A); ${shown}`
      : `Devices are always on (class C); ${shown}`,
    "Devices of LoRaWAN hear gateways only, and relay nothing.",
  ];
}

const ACCESS = {
  cad: "nodes wait for a random time and send where they detect no other frame",
  aloha: "nodes send at once",
  receiving: "nodes send unless they receive a frame",
} as const;

const DUTY_RULE = {
  allowance: "of each hour, also at once",
  hour: "of any hour",
  silence: "of the time, by an off time after each frame",
} as const;

function describeDutyCycle({ dutyRule, shares, isPatient }: LoraSpec): string[] {
  const limited = shares.filter((share) => share < 1);
  if (dutyRule === "none" || limited.length === 0) return ["Nodes may send for as long as they like."];
  const percent = limited.map((share) => `${share * 100} %`).join(" and ");
  return [
    `A node may send for ${percent} ${DUTY_RULE[dutyRule]}; what exceeds that ${isPatient ? "waits" : "is dropped"}.`,
  ];
}

function captureRuleName(capture: LoraSpec["capture"]): string {
  return Object.entries(captureRules).find(([, rule]) => rule === capture)?.[0] ?? "of its own";
}
