/**
 * Schedules downlinks to class A devices. A frame waits for an uplink and is sent in one of the following receive windows, at most one per
 * uplink. If several gateways have a frame, the one with the best link sends it, as a network server would choose.
 */

import { setAndReturn } from "../../../models/base/set-and-return.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import { RECEIVE_DELAYS_US } from "./class-a-timing.ts";
import type { ReceiveWindows } from "./receive-windows.ts";
import type { LoraTransmission, LoraTxParameters } from "./transmission.ts";

/** Parameters of a device's last uplink. */
export type Uplink = Pick<LoraTxParameters, "spreadingFactor" | "channel">;

/** A gateway's queue for one device, and that device's last uplink. */
interface DownlinkQueue {
  readonly gateway: number;
  readonly device: number;
  /** Frame indices, oldest first. */
  readonly waiting: number[];
  heardUs: number;
  spreadingFactor: number;
  channel: number;
  /** Whether a frame is scheduled for, or was sent in, this uplink's windows. */
  isPlanned: boolean;
}

export interface DownlinkSchedulerOptions {
  readonly kernel: Kernel;
  /** Queue capacity per device. */
  readonly queueFrames: number;
  readonly windows: Pick<ReceiveWindows, "laterUs" | "secondFactorOf">;
  /** Whether a frame is dropped if it misses the next windows. */
  isFleeting(): boolean;
  /** Link quality, in any unit. */
  quality(gateway: number, device: number): number;
  /**
   * Sends a frame as a window opens. Returns false if the gateway is transmitting or duty-cycle limited.
   * @param secondFactor the RX2 spreading factor; `undefined` for RX1
   */
  answer(gateway: number, index: number, uplink: Uplink, secondFactor: number | undefined): boolean;
  /**
   * Drops a frame.
   * @param isRedundant true if another gateway sends one
   */
  drop(gateway: number, index: number, isRedundant: boolean): void;
}

export class DownlinkScheduler {
  private readonly parts: DownlinkSchedulerOptions;
  /** By device, then by gateway. */
  private readonly queues = new Map<number, Map<number, DownlinkQueue>>();
  private readonly answerKind: number;

  constructor(parts: DownlinkSchedulerOptions) {
    this.parts = parts;
    this.answerKind = parts.kernel.register("answer in a window", (gateway, device, window) => {
      this.answer(this.queueFor(gateway, device), window);
    });
  }

  /** Queues a frame. Returns false if the queue is full. */
  hold(gateway: number, device: number, index: number): boolean {
    const line = this.queueFor(gateway, device);
    if (line.waiting.length >= this.parts.queueFrames) return false;
    line.waiting.push(index);
    this.plan(line);
    return true;
  }

  onUplink(gateway: number, { transmitter, endUs, spreadingFactor, channel }: LoraTransmission): void {
    const line = this.queueFor(gateway, transmitter);
    line.heardUs = endUs + this.parts.windows.laterUs(transmitter);
    line.spreadingFactor = spreadingFactor;
    line.channel = channel;
    line.isPlanned = false;
    this.plan(line);
  }

  /**
   * Discards the queues of a gateway that has gone down.
   * @param release called for each frame
   */
  forget(gateway: number, release: (index: number) => void): void {
    for (const ofDevice of this.queues.values()) {
      const line = ofDevice.get(gateway);
      if (line === undefined) continue;
      for (const index of line.waiting) release(index);
      ofDevice.delete(gateway);
    }
  }

  /** Schedules the next remaining window if a frame is waiting. */
  private plan(line: DownlinkQueue): void {
    const { kernel } = this.parts;
    if (line.isPlanned || line.waiting.length === 0) return;
    const window = RECEIVE_DELAYS_US.findIndex((afterUs) => line.heardUs + afterUs >= kernel.nowUs);
    if (window >= 0) this.expectWindow(line, window);
  }

  private expectWindow(line: DownlinkQueue, window: number): void {
    const { kernel } = this.parts;
    line.isPlanned = true;
    const afterUs = line.heardUs + RECEIVE_DELAYS_US[window] - kernel.nowUs;
    kernel.after(afterUs, line.gateway, this.answerKind, line.device, window);
  }

  private answer(line: DownlinkQueue, window: number): void {
    const { kernel, isFleeting, answer, drop, windows } = this.parts;
    const { gateway, waiting } = line;
    const isDue = line.heardUs + RECEIVE_DELAYS_US[window] === kernel.nowUs;
    if (waiting.length === 0 || !isDue) return;
    const secondFactor = window === 0 ? undefined : windows.secondFactorOf(line.device);
    if (this.isRedundant(line)) drop(gateway, waiting.shift()!, true);
    else if (answer(gateway, waiting[0], line, secondFactor)) waiting.shift();
    else if (window + 1 < RECEIVE_DELAYS_US.length) this.expectWindow(line, window + 1);
    else if (isFleeting()) drop(gateway, waiting.shift()!, false);
    else line.isPlanned = false;
  }

  /** Whether a gateway with a better link answers the same uplink. */
  private isRedundant({ gateway, device, heardUs }: DownlinkQueue): boolean {
    const { quality } = this.parts;
    const own = quality(gateway, device);
    for (const other of this.queues.get(device)!.values()) {
      if (other.gateway === gateway || other.heardUs !== heardUs || !other.isPlanned) continue;
      const better = quality(other.gateway, device) - own || gateway - other.gateway;
      if (better > 0) return true;
    }
    return false;
  }

  private queueFor(gateway: number, device: number): DownlinkQueue {
    const ofDevice = this.queues.get(device) ?? setAndReturn(this.queues, device, new Map());
    let line = ofDevice.get(gateway);
    if (line === undefined) {
      const never = Number.NEGATIVE_INFINITY;
      line = { gateway, device, waiting: [], heardUs: never, spreadingFactor: 0, channel: 0, isPlanned: false };
      ofDevice.set(gateway, line);
    }
    return line;
  }
}
