/** Receive windows of LoRaWAN class A devices: RX1 after each uplink, then RX2 if RX1 was empty. */

import type { Kernel } from "../../kernel/kernel.ts";
import type { ReceiveDelays } from "../../lorawan/receive-delays.ts";
import { type DownlinkConfig, receiveWindow } from "./class-a-timing.ts";
import { type Modulation, symbolUs } from "./modulation.ts";
import type { LoraReceivers } from "./receivers.ts";
import type { LoraSpec } from "./spec.ts";
import type { LoraTransmission, LoraTxParameters } from "./transmission.ts";

/** Channel number of RX2. Dedicated RX1 channels are numbered above it. */
export const RX2_CHANNEL = 64;
const RX1_CHANNEL_BASE = 65;

export type Tuning = Pick<LoraTxParameters, "spreadingFactor" | "channel">;

/** The spreading factor and channel of RX1 after an uplink. */
export function rx1Tuning({ first }: DownlinkConfig, { bandwidthHz }: Modulation, uplink: Tuning): Tuning {
  const isAsWide = first.bandwidthHz === bandwidthHz;
  return {
    spreadingFactor: (isAsWide ? first.factorAfterWide : undefined) ?? uplink.spreadingFactor,
    channel: isAsWide && first.frequenciesHz === undefined ? uplink.channel : RX1_CHANNEL_BASE + uplink.channel,
  };
}

/** The centre frequency of a transmission's channel. */
export function frequencyHzOf({ channels, downlink }: LoraSpec, { channel, isDownlink }: LoraTxParameters): number {
  if (channel === RX2_CHANNEL) return downlink!.second.frequencyHz;
  const uplink = channel % RX1_CHANNEL_BASE;
  return (isDownlink ? downlink!.first.frequenciesHz?.[uplink] : undefined) ?? channels[uplink].frequencyHz;
}

/** Sets all nodes' initial tuning; class C devices listen with RX2 parameters. */
export function tuneAll(receivers: LoraReceivers, { spreadingFactors, downlink, isDevice }: LoraSpec): void {
  receivers.spreadingFactor.set(spreadingFactors);
  if (downlink?.deviceClass !== "C") return;
  isDevice?.forEach((is, node) => {
    if (is === 0) return;
    receivers.spreadingFactor[node] = downlink.second.spreadingFactor;
    receivers.channel[node] = RX2_CHANNEL;
  });
}

export interface ReceiveWindowOptions {
  readonly kernel: Kernel;
  readonly receivers: LoraReceivers;
  readonly modulation: Modulation;
  readonly plan: DownlinkConfig;
  /** By node; they change at a join. */
  readonly delaysUs: readonly ReceiveDelays[];
  /** Switches a device's receiver on or off. */
  listen(node: number, isOn: boolean): void;
  /** A device's last window has ended. */
  onEnded(node: number): void;
}

const NONE = 0;
const RX1 = 1;
const RX2 = 2;

export class ReceiveWindows {
  private readonly parts: ReceiveWindowOptions;
  /** Per device: the current or next window. */
  private readonly window: Uint8Array;
  /** Per device: generation counter that invalidates stale events. */
  private readonly serial: Int32Array;
  /** Reference time for the receive delays. */
  private readonly sentUs: Float64Array;
  private readonly isJoining: Uint8Array;
  private readonly rx2Factors: Uint8Array;
  private readonly isClosed: Uint8Array;
  private readonly hasReceived: Uint8Array;
  private readonly openKind: number;
  private readonly closeKind: number;

  constructor(parts: ReceiveWindowOptions) {
    const nodes = parts.receivers.mode.length;
    this.parts = parts;
    this.window = new Uint8Array(nodes);
    this.serial = new Int32Array(nodes);
    this.sentUs = new Float64Array(nodes);
    this.isJoining = new Uint8Array(nodes);
    this.rx2Factors = new Uint8Array(nodes).fill(parts.plan.second.spreadingFactor);
    this.isClosed = new Uint8Array(nodes);
    this.hasReceived = new Uint8Array(nodes);
    this.openKind = parts.kernel.registerTimer("receive window opens", this.serial, (node) => this.open(node));
    this.closeKind = parts.kernel.registerTimer("receive window closes", this.serial, (node) => this.close(node));
  }

  /** @param server the network server joined; `undefined` while joining */
  setServer(node: number, server: string | undefined): void {
    const { spreadingFactor, joinedFactors } = this.parts.plan.second;
    this.isJoining[node] = server === undefined ? 1 : 0;
    this.rx2Factors[node] = (server !== undefined && joinedFactors?.[server]) || spreadingFactor;
  }

  /** A device's RX2 spreading factor. */
  secondFactorOf(node: number): number {
    return this.rx2Factors[node];
  }

  /** How many of the channels a device uses; `undefined`: all. */
  channelCount(node: number): number | undefined {
    return this.isJoining[node] === 1 ? this.parts.plan.joinChannels : undefined;
  }

  /** A device's receive delays. */
  delaysUsOf(node: number): ReceiveDelays {
    return this.parts.delaysUs[node];
  }

  onUplinkEnded(uplink: LoraTransmission): void {
    const { receivers, plan, modulation } = this.parts;
    const { transmitter, endUs } = uplink;
    const { spreadingFactor, channel } = rx1Tuning(plan, modulation, uplink);
    this.serial[transmitter]++;
    this.sentUs[transmitter] = endUs;
    this.hasReceived[transmitter] = 0;
    receivers.spreadingFactor[transmitter] = spreadingFactor;
    receivers.channel[transmitter] = channel;
    this.scheduleWindow(transmitter, RX1);
  }

  /** Cancels a device's windows. */
  cancel(node: number): void {
    this.serial[node]++;
    this.window[node] = NONE;
  }

  onFrameReceived(node: number): void {
    this.hasReceived[node] = 1;
  }

  /** Called when a device's lock ends. */
  released(node: number): void {
    if (this.window[node] !== NONE && (this.isClosed[node] === 1 || this.hasReceived[node] === 1)) this.endWindow(node);
  }

  private windowTiming(node: number, window: number): ReturnType<typeof receiveWindow> {
    const { plan, receivers, modulation } = this.parts;
    const isRx1 = window === RX1;
    const spreadingFactor = isRx1 ? receivers.spreadingFactor[node] : this.rx2Factors[node];
    const { bandwidthHz } = isRx1 ? plan.first : plan.second;
    return receiveWindow(symbolUs({ ...modulation, spreadingFactor, bandwidthHz }));
  }

  private scheduleWindow(node: number, window: number): void {
    const { kernel } = this.parts;
    this.window[node] = window;
    const opensUs =
      this.sentUs[node] + this.delaysUsOf(node)[window - 1] + this.windowTiming(node, window).opensAfterUs;
    kernel.after(Math.max(0, opensUs - kernel.nowUs), node, this.openKind, this.serial[node]);
  }

  private open(node: number): void {
    const { kernel, receivers, listen } = this.parts;
    const { lengthUs } = this.windowTiming(node, this.window[node]);
    if (this.window[node] === RX2) {
      receivers.spreadingFactor[node] = this.rx2Factors[node];
      receivers.channel[node] = RX2_CHANNEL;
    }
    this.isClosed[node] = 0;
    kernel.after(lengthUs, node, this.closeKind, this.serial[node]);
    listen(node, true);
  }

  /** A reception in progress keeps the receiver on. */
  private close(node: number): void {
    this.isClosed[node] = 1;
    if (this.parts.receivers.lockCount[node] === 0) this.endWindow(node);
  }

  private endWindow(node: number): void {
    const isLast = this.window[node] === RX2 || this.hasReceived[node] === 1;
    this.cancel(node);
    if (isLast) this.parts.onEnded(node);
    else this.scheduleWindow(node, RX2);
    this.parts.listen(node, false);
  }
}
