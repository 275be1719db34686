/**
 * The experiment of `ns3-experiment.ts` on the full stack: virtual nodes that broadcast through the network layer, batteries, the
 * energy ledger and the digest. Payloads are shorter by the packet's compressed headers, so that frames are as long.
 */

import { DEFAULT_CHANNEL } from "../../../models/base/channel-numbers.ts";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { nrf52840 } from "../../../models/board/nrf52-boards.ts";
import { createBernoulli } from "../../../models/link/loss-catalogue.ts";
import type { Host, Protocol, ProtocolNode } from "../../../sim/host.ts";
import { aboveNoiseDb } from "../../../sim/net/air/physical-layer.ts";
import { layer } from "../../../sim/radio/ieee802154/phy.ts";
import type { ListeningSpec } from "../../../sim/radio/ieee802154/spec.ts";
import { CCA_ABOVE_SENSITIVITY_DB } from "../../../sim/radio/ieee802154/standard.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import {
  type GridOptions,
  gridRows,
  LOCK_THRESHOLD_DB,
  PAYLOAD_BYTES,
  PERIOD_US,
  startOffsetsUs,
} from "./ns3-experiment.ts";

/** Compressed IPv6 and UDP headers of a multicast. */
const HEADER_BYTES = 7;
const ALWAYS_ON: ListeningSpec = { kind: "always-on" };
const TIMER = 0;

/** The world of the experiment. */
export function gridWorld(options: GridOptions): WorldSpec {
  const names = Array.from({ length: options.nodes }, (_, node) => `n${node}`);
  return {
    seed: options.seed,
    durationUs: options.seconds * PERIOD_US,
    epochMs: 0,
    nodes: names.map((name) => ({
      name,
      isGateway: false,
      board: nrf52840,
      battery: createLinearBattery(7200),
      sensor: undefined,
      bootUs: 0,
      clockDriftPpm: 0,
    })),
    medium: {
      kind: "ieee802154",
      channel: DEFAULT_CHANNEL,
      rows: gridRows(options),
      listening: names.map(() => ALWAYS_ON),
      transmitPowerDbm: 0,
      lockThresholdDb: LOCK_THRESHOLD_DB,
      ccaAboveNoiseDb: aboveNoiseDb(layer, CCA_ABOVE_SENSITIVITY_DB),
      loss: createBernoulli(0),
      errorRule: options.errorRule,
      access: "csma-ca",
      queueFrames: 8,
    },
    digestWindowUs: PERIOD_US,
  };
}

/** Counters of a {@link chatter} protocol, summed over all nodes. */
export interface ChatterCounts {
  sent: number;
  received: number;
  dropped: number;
}

/** Every node broadcasts once a second, from its own start time. */
export function chatter(nodes: number): { readonly protocol: Protocol; readonly counts: ChatterCounts } {
  const counts: ChatterCounts = { sent: 0, received: 0, dropped: 0 };
  const offsetsUs = startOffsetsUs(nodes);
  const payload = new Uint8Array(PAYLOAD_BYTES - HEADER_BYTES);
  const create = (host: Host): ProtocolNode =>
    new Chatterer(host, offsetsUs[Number(host.name.slice(1))], payload, counts);
  return { protocol: { sampleWork: { operations: 0, bytes: 0 }, create, restore: create }, counts };
}

class Chatterer implements ProtocolNode {
  private readonly host: Host;
  private readonly offsetUs: number;
  private readonly payload: Uint8Array;
  private readonly counts: ChatterCounts;

  constructor(host: Host, offsetUs: number, payload: Uint8Array, counts: ChatterCounts) {
    this.host = host;
    this.offsetUs = offsetUs;
    this.payload = payload;
    this.counts = counts;
  }

  start(): void {
    this.host.setTimer(TIMER, this.offsetUs);
  }
  onTimer(): void {
    this.counts.sent++;
    this.host.broadcast(this.payload, 0);
    this.host.setTimer(TIMER, PERIOD_US);
  }
  onFrame(): void {
    this.counts.received++;
  }
  onSendOutcome(_token: number, outcome: string): void {
    if (outcome === "dropped") this.counts.dropped++;
  }
  scanSamples(_block: unknown, _from: number, to: number): number {
    return to;
  }
  onSample(): void {}
  onWorkDone(): void {}
  onStreamOpen(): void {}
  onStreamData(): void {}
  onStreamWritable(): void {}
  onStreamClosed(): void {}
  snapshot(): null {
    return null;
  }
}
