/**
 * The gaps between a strobe's copies, in which the sender listens for the ACK. Only gaps after a copy that the destination locked on to are
 * simulated. While locked on to a frame the sender sends no copies; unless that frame was its ACK, it then resumes the strobe.
 */

import type { Kernel } from "../../kernel/kernel.ts";
import type { WirelessChannel } from "../../net/air/air.ts";
import { RADIO_MODE } from "../../net/air/air-contract.ts";
import { COPY_GAP_US } from "./low-power-listening.ts";
import { TURNAROUND_US } from "./standard.ts";
import type { StrobeTable } from "./trains.ts";

export class StrobeGaps {
  private readonly kernel: Kernel;
  private readonly air: WirelessChannel;
  private readonly trains: StrobeTable;
  private readonly listenKind: number;
  private readonly leaveKind: number;

  constructor(kernel: Kernel, air: WirelessChannel, trains: StrobeTable) {
    this.kernel = kernel;
    this.air = air;
    this.trains = trains;
    this.listenKind = kernel.register("gap: listen", (node, serial) => this.listen(node, serial));
    this.leaveKind = kernel.register("gap: leave", (node, serial) => this.leave(node, serial));
  }

  /** The destination has locked on to a copy that starts now, so the next gap may bring an ACK. */
  expect(node: number): void {
    this.kernel.after(this.trains.copyUs(node), node, this.listenKind, this.trains.serial(node));
  }

  /** Resumes an unfinished strobe after the sender's reception ends. */
  released(node: number): void {
    if (this.trains.release(node) && this.air.mode[node] === RADIO_MODE.listening) this.air.mode[node] = RADIO_MODE.transmitting;
  }

  private listen(node: number, serial: number): void {
    const { air, kernel, trains } = this;
    if (trains.serial(node) !== serial || !trains.isActive(node) || trains.leftUs(node) <= 0) return;
    air.mode[node] = RADIO_MODE.listening;
    air.deafen(node, TURNAROUND_US);
    // Latest turnaround for the next copy; an ACK would have begun by then.
    kernel.after(COPY_GAP_US - TURNAROUND_US, node, this.leaveKind, serial);
  }

  private leave(node: number, serial: number): void {
    const { air, trains } = this;
    if (trains.serial(node) !== serial || !trains.isActive(node)) return;
    if (air.mode[node] === RADIO_MODE.listening) air.mode[node] = RADIO_MODE.transmitting;
    else trains.hold(node);
  }
}
