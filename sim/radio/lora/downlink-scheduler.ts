/**
 * Schedules downlinks to class A devices. A frame waits for an uplink and is sent in one of the following receive windows, at most one per
 * uplink. If several gateways have a frame, the one that received the uplink best sends it, as a network server would choose.
 */

import { isSameBytes } from "../../../models/base/bytes.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import { DEFAULT_DELAYS_US, type ReceiveDelays } from "../../lorawan/receive-delays.ts";
import type { ReceiveWindows } from "./receive-windows.ts";
import type { LoraTransmission, LoraTxParameters } from "./transmission.ts";

/** Parameters of a device's last uplink. */
export type Uplink = Pick<LoraTxParameters, "spreadingFactor" | "channel"> & { readonly device: number };

/** Why a gateway cannot send as a window opens. */
export type Refusal = "gateway-busy" | "duty-cycle" | "downlink-too-long";

/** A gateway's queue for one device, and that device's last uplink. */
interface DownlinkQueue {
  readonly gateway: number;
  readonly device: number;
  /** Frame indices, oldest first. */
  readonly waiting: number[];
  uplinkEndUs: number;
  delaysUs: ReceiveDelays;
  /** The uplink's bytes, if a protocol builds the frames. */
  uplink?: Uint8Array | undefined;
  spreadingFactor: number;
  channel: number;
  quality: number;
  /** Whether a frame is scheduled for, or was sent in, this uplink's windows. */
  isScheduled: boolean;
  /** Whether this uplink gets a downlink even if no frame waits. */
  needsAnswer: boolean;
  /** Why this uplink's RX1 could not be used. */
  rx1Refusal?: Refusal | undefined;
}

export interface DownlinkSchedulerOptions {
  readonly kernel: Kernel;
  /** Queue capacity per device. */
  readonly queueFrames: number;
  readonly windows: Pick<ReceiveWindows, "delaysUsOf" | "secondFactorOf">;
  /** Whether a frame is dropped if it misses the next windows. */
  dropsIfMissed(): boolean;
  /** Quality of the uplink that a gateway has just received, in any unit. */
  quality(gateway: number, device: number): number;
  /**
   * Sends a frame as a window opens. Returns why it could not, if so.
   * @param index `undefined` for a downlink without data
   * @param rx2Factor the RX2 spreading factor; `undefined` for RX1
   */
  answer(
    gateway: number,
    index: number | undefined,
    uplink: Uplink,
    rx2Factor: number | undefined,
  ): Refusal | undefined;
  /**
   * Drops a frame.
   * @param refusal `undefined` if another gateway sends one
   */
  drop(gateway: number, index: number, refusal: Refusal | undefined): void;
}

export class DownlinkScheduler {
  private readonly parts: DownlinkSchedulerOptions;
  /** By device, then by gateway. */
  private readonly queues = new Map<number, Map<number, DownlinkQueue>>();
  private readonly answerKind: number;

  constructor(parts: DownlinkSchedulerOptions) {
    this.parts = parts;
    this.answerKind = parts.kernel.register("answer in a window", (gateway, device, window) => {
      this.onWindow(this.queueFor(gateway, device), window);
    });
  }

  /** The FPending bit of a gateway's next downlink: whether more frames wait behind it (ChirpStack 4, downlink/data.rs: `set_phy_payloads`). */
  hasMore(gateway: number, device: number): boolean {
    return this.queueFor(gateway, device).waiting.length > 1;
  }

  /** The time until RX2 of an uplink; negative once that has passed, or the device has sent another frame. */
  windowsLeftUs(gateway: number, device: number, bytes: Uint8Array): number {
    const { uplink, uplinkEndUs, delaysUs } = this.queueFor(gateway, device);
    if (uplink === undefined || !isSameBytes(uplink, bytes)) return -1;
    return uplinkEndUs + delaysUs[1] - this.parts.kernel.nowUs;
  }

  /** Queues a frame. Returns false if the queue is full. */
  enqueue(gateway: number, device: number, index: number): boolean {
    const queue = this.queueFor(gateway, device);
    if (queue.waiting.length >= this.parts.queueFrames) return false;
    queue.waiting.push(index);
    this.schedule(queue);
    return true;
  }

  onUplink(
    gateway: number,
    { transmitter, endUs, spreadingFactor, channel }: LoraTransmission,
    needsAnswer = false,
    uplink?: Uint8Array,
  ): void {
    const queue = this.queueFor(gateway, transmitter);
    queue.uplink = uplink;
    queue.uplinkEndUs = endUs;
    queue.delaysUs = this.parts.windows.delaysUsOf(transmitter);
    queue.spreadingFactor = spreadingFactor;
    queue.channel = channel;
    queue.quality = this.parts.quality(gateway, transmitter);
    queue.isScheduled = false;
    queue.needsAnswer = needsAnswer;
    queue.rx1Refusal = undefined;
    this.schedule(queue);
  }

  /**
   * Discards the queues of a gateway that has gone down.
   * @param release called for each frame
   */
  clear(gateway: number, release: (index: number) => void): void {
    for (const byGateway of this.queues.values()) {
      const queue = byGateway.get(gateway);
      if (queue === undefined) continue;
      for (const index of queue.waiting) release(index);
      byGateway.delete(gateway);
    }
  }

  /** Schedules the next remaining window if a frame is waiting. */
  private schedule(queue: DownlinkQueue): void {
    const { kernel } = this.parts;
    if (queue.isScheduled || (queue.waiting.length === 0 && !queue.needsAnswer)) return;
    const window = queue.delaysUs.findIndex((afterUs) => queue.uplinkEndUs + afterUs >= kernel.nowUs);
    if (window >= 0) this.scheduleWindow(queue, window);
  }

  private scheduleWindow(queue: DownlinkQueue, window: number): void {
    const { kernel } = this.parts;
    queue.isScheduled = true;
    const afterUs = queue.uplinkEndUs + queue.delaysUs[window] - kernel.nowUs;
    kernel.after(afterUs, queue.gateway, this.answerKind, queue.device, window);
  }

  private onWindow(queue: DownlinkQueue, window: number): void {
    const { kernel, answer, drop, windows } = this.parts;
    const { gateway, waiting } = queue;
    const isDue = queue.uplinkEndUs + queue.delaysUs[window] === kernel.nowUs;
    if ((waiting.length === 0 && !queue.needsAnswer) || !isDue) return;
    const rx2Factor = window === 0 ? undefined : windows.secondFactorOf(queue.device);
    if (this.isRedundant(queue)) {
      if (waiting.length > 0) drop(gateway, waiting.shift()!, undefined);
      return;
    }
    const refusal = answer(gateway, waiting.at(0), queue, rx2Factor);
    if (refusal === undefined) waiting.shift();
    else if (window === 0) {
      queue.rx1Refusal = refusal;
      this.scheduleWindow(queue, 1);
    } else this.onRx2Refused(queue, refusal);
  }

  private onRx2Refused(queue: DownlinkQueue, refusal: Refusal): void {
    const { dropsIfMissed, drop } = this.parts;
    const { gateway, waiting, rx1Refusal } = queue;
    if (refusal === "downlink-too-long" && rx1Refusal === refusal) {
      // The server discards it, and goes on to the next (ChirpStack 4, downlink/data.rs: `get_next_device_queue_item`).
      drop(gateway, waiting.shift()!, refusal);
      this.onWindow(queue, 1);
    } else if (dropsIfMissed()) {
      // Without the duty cycle, a frame that it cost either window would have been sent.
      drop(gateway, waiting.shift()!, refusal === "duty-cycle" ? refusal : (rx1Refusal ?? refusal));
    } else queue.isScheduled = false;
  }

  /** Whether a gateway with a better link answers the same uplink. */
  private isRedundant({ gateway, device, uplinkEndUs, quality }: DownlinkQueue): boolean {
    for (const other of this.queues.get(device)!.values()) {
      if (other.gateway === gateway || other.uplinkEndUs !== uplinkEndUs || !other.isScheduled) continue;
      const better = other.quality - quality || gateway - other.gateway;
      if (better > 0) return true;
    }
    return false;
  }

  private queueFor(gateway: number, device: number): DownlinkQueue {
    const byGateway = this.queues.get(device) ?? this.queues.getOrInsert(device, new Map());
    let queue = byGateway.get(gateway);
    if (queue === undefined) {
      const noUplink = {
        uplinkEndUs: Number.NEGATIVE_INFINITY,
        delaysUs: DEFAULT_DELAYS_US,
        spreadingFactor: 0,
        channel: 0,
        quality: 0,
      };
      queue = { gateway, device, waiting: [], ...noUplink, isScheduled: false, needsAnswer: false };
      byGateway.set(gateway, queue);
    }
    return queue;
  }
}
