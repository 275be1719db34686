/** Creates the LoRa medium: reachability, airtime limits and link layer. */

import { formatShare } from "../../../models/base/number-format.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { type Board, boardRadio } from "../../../models/board/board.ts";
import { radioMediumBase } from "../../net/air/power-rows.ts";
import type { Medium, SlowRadio } from "../../net/medium.ts";
import { airtimeUs } from "./airtime.ts";
import { captureRules } from "./capture.ts";
import { downlinkDbm } from "./downlinks.ts";
import { LoraLinkLayer } from "./link-layer.ts";
import { loraReachability } from "./reachability.ts";
import { OBSERVATION_US } from "./regions.ts";
import type { LoraSpec } from "./spec.ts";
import { transmissionUs } from "./transmission.ts";

/** Lists the LoRa modelling assumptions that affect all protocols. */
function describeLoraAssumptions(spec: LoraSpec): string[] {
  const { modulation, transmitPowerDbm, access } = spec;
  const { bandwidthHz, codingRate } = modulation;
  return [
    `LoRa with spreading factor ${formatSpreadingFactors(spec)}, ${bandwidthHz / 1000} kHz and coding rate 4/${codingRate}, ${transmitPowerDbm} dBm; ${ACCESS[access]}. ${describeRetries(spec)}`,
    ...describeRates(spec),
    ...describeDutyCycle(spec),
    describeCapture(spec),
    ...describeListening(spec),
    ...describeExtraLoss(spec),
  ];
}

export function describeCapture({ capture }: LoraSpec): string {
  return `Of frames at once those survive that stand high enough above the others (radio.capture ${captureRuleName(capture)}).`;
}

export function describeExtraLoss({ loss }: LoraSpec): string[] {
  if (!(loss.meanLoss > 0)) return [];
  return [
    `In addition to noise and interference, ${formatShare(loss.meanLoss)} of frames are lost in transit (channel.loss or topology.link.loss).`,
  ];
}

function describeRetries({ retries }: LoraSpec): string {
  if (retries === undefined) return "Frames are not acknowledged.";
  return `Frames to one node are acknowledged, and repeated up to ${retries} times.`;
}

function describeRates({ rateRange, rows }: LoraSpec): string[] {
  if (rateRange === undefined) return [];
  const { slowest } = rateRange;
  return [
    `With a network server (LoRaWAN), devices start at spreading factor ${slowest} and full power, and the server then adapts these. Lifetimes exclude the cost of this slow start.`,
    ...(rows.follow
      ? [
          "Payloads must fit the slowest data rate that a device needs on its path. ADR is made for standing devices; radio.adaptive: false keeps the preset's data rate.",
        ]
      : []),
  ];
}

function formatSpreadingFactors({ spreadingFactors }: LoraSpec): string {
  const used = [...new Set(spreadingFactors)].sort((a, b) => a - b);
  return used.length === 1 ? `${used[0]}` : `${used[0]} to ${used[used.length - 1]}`;
}

function describeListening(spec: LoraSpec): string[] {
  const { downlink } = spec;
  const shown = "energy and lifetime are shown with and without idle listening.";
  if (downlink === undefined) return [`Receivers are always on; ${shown}`];
  return [
    downlink.deviceClass === "A"
      ? `Devices sleep except for two short receive windows after each transmission (class A); ${shown}`
      : `Devices are always on (class C); ${shown}`,
    `LoRaWAN devices do not relay. They receive only from gateways, which send at ${downlinkDbm(spec, downlink.first)} dBm in RX1 and ${downlinkDbm(spec, downlink.second)} dBm in RX2.`,
  ];
}

const ACCESS = {
  cad: "nodes wait a random time and send if they detect no other frame",
  aloha: "nodes send at once",
  receiving: "nodes send unless they receive a frame",
} as const;

const DUTY_RULE = {
  allowance: "of each hour, also at once",
  hour: "of any hour",
  silence: "of the time, enforced by an off time after each frame",
} as const;

function describeDutyCycle({ dutyRule, shares: dutyCycles, isPatient: waitsForBudget, ...spec }: LoraSpec): string[] {
  const limited = dutyCycles.filter((share) => share < 1);
  if (dutyRule === "none" || limited.length === 0) return ["There is no duty-cycle limit."];
  const bands = [...new Set(spec.channels.map(({ band }) => band))];
  const percent = [...new Set(bands.map((band) => `${dutyCycles[band] * 100} %`))].join(" or ");
  const where = bands.length > 1 ? `, in each of ${bands.length} sub-bands` : "";
  const rx2 = spec.downlink ? ` In RX2, a gateway may send for ${dutyCycles[spec.downlink.second.band] * 100} %.` : "";
  return [
    `A node may send for ${percent} ${DUTY_RULE[dutyRule]}${where}; excess traffic ${waitsForBudget ? "waits" : "is dropped"}.${rx2}`,
  ];
}

function captureRuleName(capture: LoraSpec["capture"]): string {
  return Object.entries(captureRules).find(([, rule]) => rule === capture)?.[0] ?? "of its own";
}

export function loraMedium(spec: LoraSpec): Medium {
  const { rows } = spec;
  const isClassADevice = (node: number) => spec.isDevice?.[node] === 1 && spec.downlink?.deviceClass === "A";
  return {
    payloadBytes: spec.longestFrameBytes - spec.headerBytes,
    slow: slowRadio(spec),
    ...hourlyAirtime(spec),
    queueFrames: spec.queueFrames,
    reachability: () => loraReachability(spec),
    ...radioMediumBase(rows),
    // Empty receive windows count as idle listening too.
    isAlwaysOn: () => true,
    hearsBroadcasts: (node) => !isClassADevice(node),
    isStar: spec.isDevice !== undefined,
    sleepsUnasked: isClassADevice,
    wakeC: (_, board) => wakeC(board),
    checksA: () => 0,
    assumptions: () => describeLoraAssumptions(spec),
    carrier: (parts) => new LoraLinkLayer(spec, parts),
  };
}

function slowRadio(spec: LoraSpec): SlowRadio {
  const { modulation, headerBytes, channels, shares: dutyCycles, dutyRule, downlink } = spec;
  const spreadingFactor = spec.spreadingFactors.reduce((most, factor) => Math.max(most, factor), 0);
  return {
    share: dutyRule === "none" ? 1 : Math.min(...channels.map(({ band }) => dutyCycles[band])),
    headerBytes,
    airtimeUs: (bytes) => airtimeUs({ ...modulation, spreadingFactor }, bytes),
    ...(downlink?.deviceClass === "C" && {
      downlink: {
        share: dutyRule === "none" ? 1 : dutyCycles[downlink.second.band],
        airtimeUs: (bytes) => transmissionUs(modulation, { ...downlink.second, channel: 0, isDownlink: true }, bytes),
      },
    }),
  };
}

function hourlyAirtime({ dutyRule, channels, shares, downlink }: LoraSpec): Pick<Medium, "hourlyAirtimeUs"> {
  const bands = new Set(channels.map(({ band }) => band));
  if (downlink !== undefined) bands.add(downlink.second.band);
  // One hour can span two allowances.
  const allowances = dutyRule === "allowance" ? 2 : 1;
  const share = sumBy(bands, (band) => shares[band]);
  return dutyRule === "none" || share >= 1 ? {} : { hourlyAirtimeUs: allowances * share * OBSERVATION_US };
}

/** Charge from sleep to standby. Always-on radios wake only once. */
function wakeC(board: Board): number {
  const { standbyA, wakeUs } = boardRadio(board, "lora");
  return ((standbyA - board.sleepA) * wakeUs) / US_PER_S;
}
