/** LoRa radios: delivery ratio under collisions. */

import { exponentialFromUniform } from "../../../../models/base/maths.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import type { FrameOutcome } from "../../../../sim/net/frame-outcome.ts";
import type { Observer } from "../../../../sim/observer.ts";
import { airtimeUs } from "../../../../sim/radio/lora/airtime.ts";
import { World } from "../../../../sim/world.ts";
import type { PublishedModel, PublishedRow } from "../published.ts";
import { broadcaster, worldOf } from "../simulated.ts";

const PER_CENT = 100;

/** Counts the outcomes of all frames. */
class Channel implements Observer {
  frames = 0;
  received = 0;

  frameOnAir(): void {
    this.frames++;
  }
  frameOutcome(_receiver: number, _transmitter: number, _atUs: number, outcome: FrameOutcome): void {
    if (outcome === "received") this.received++;
  }
}

interface Traffic {
  readonly nodes: number;
  readonly codingRate: number;
  readonly capture: "none" | "lorasim";
  /** Mean interval between a node's frames. */
  readonly meanUs: number;
}

const BYTES = 20;
const FRAMES = 40_000;

/**
 * The share of frames that a LoRaWAN gateway receives from nodes in range, all on one channel at the slowest data rate. The
 * path-loss exponent is LoRaSim's 2.08, applied to the natural logarithm of distance as in its source code.
 */
function receivedShare({ nodes, codingRate, capture, meanUs }: Traffic): number {
  const world = worldOf(`
title: LoRa around a gateway
seed: validation
duration: ${Math.round((meanUs * FRAMES) / nodes / US_PER_S)} s
nodes: { count: ${nodes}, gateways: 1, board: rak4631, placement: { kind: random, width: 195 m, height: 195 m } }
radio: { kind: lora, preset: DR0, codingRate: ${codingRate}, region: none, frequency: 868.1 MHz, txPower: 20 dBm, capture: ${capture} }
channel: { pathLoss: { kind: log-distance, exponent: 4.789, referenceDistance: 40 m, referenceLoss: 127.41 dB } }
sensor: { kind: vibration, every: 10000 h }
audience: sink
protocols: { send-all: }
`);
  const channel = new Channel();
  const chatter = broadcaster(BYTES, (host) => exponentialFromUniform(host.random(), meanUs));
  new World(world, { ...chatter, drivesRadio: true }, [channel]).run();
  return channel.received / channel.frames;
}

/** At 125 kHz, with a preamble of 8 symbols. */
function frameUs(spreadingFactor: number, codingRate: number, bytes: number): number {
  return airtimeUs({ spreadingFactor, bandwidthHz: 125_000, codingRate, preambleSymbols: 8 }, bytes);
}

/** @param offered the offered load: total airtime ÷ elapsed time */
const aloha = (offered: number, published: string): PublishedRow => ({
  row: `pure ALOHA: throughput where ${offered} is offered`,
  published,
  unit: "of the time",
  source: "N. Abramson, The ALOHA system, AFIPS 1970: S = G·e^(−2G)",
  kind: "exact",
  // Four standard deviations of 40,000 frames that collide in pairs.
  within: 0.012 * offered,
  ours: () => {
    const nodes = 400;
    const meanUs = (nodes * frameUs(12, 5, BYTES)) / offered;
    return offered * receivedShare({ nodes, codingRate: 5, capture: "none", meanUs });
  },
});

const SCALE = "M. Bor, U. Roedig, T. Voigt, J. Alonso, Do LoRa low-power wide-area networks scale?, corrected version";

/** Nodes at LoRaWAN's slowest data rate, each with 20 bytes every 1,000 s. */
const lorasim = (nodes: number, codingRate: number, capture: "none" | "lorasim", published: string) =>
  ({
    row: `LoRaSim: ${nodes} nodes, coding rate 4/${codingRate}, ${capture === "none" ? "no capture" : "the stronger survives"}`,
    ...{ published, unit: "%", source: SCALE, kind: "measured" },
    ours: () => PER_CENT * receivedShare({ nodes, codingRate, capture, meanUs: 1000 * US_PER_S }),
  }) as const satisfies PublishedRow;

export const lora: PublishedModel = {
  name: "lora",
  tags: { radio: "lora" },
  title: "LoRa: collisions",
  about:
    "Nodes around a gateway send at random on one channel, without listening for each other: which part of the time brings something, and which part of the frames arrives. In pure ALOHA, whatever overlaps is lost; in LoRaSim, a frame may survive others that are 6 dB weaker. LoRaSim's path loss goes with the natural logarithm of distance, which we follow here.",
  rows: [
    aloha(0.5, "0.184"),
    aloha(1, "0.135"),
    lorasim(200, 8, "none", "51"),
    lorasim(200, 8, "lorasim", "64"),
    lorasim(64, 5, "lorasim", "90"),
  ],
};
