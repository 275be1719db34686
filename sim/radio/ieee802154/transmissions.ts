/**
 * Starts transmissions, and fast-forwards to their end if no other event is due first, as is usual under light load. An undisturbed unicast
 * frame is then not tracked at each receiver.
 */
import type { Kernel } from "../../kernel/kernel.ts";
import type { WirelessChannel } from "../../net/air/air.ts";
import { TO_ALL } from "../../net/air/air-contract.ts";
import * as phy from "./standard.ts";

export class Transmitter {
  private readonly kernel: Kernel;
  private readonly air: WirelessChannel;
  /** False with LPL or CSL, where the next event is usually too close. */
  private readonly canFastForward: boolean;

  constructor(kernel: Kernel, air: WirelessChannel, isSteady: boolean) {
    this.kernel = kernel;
    this.air = air;
    this.canFastForward = isSteady;
  }

  /** See {@link Kernel.skip}. */
  skip(delayUs: number): boolean {
    return this.canFastForward && this.kernel.skip(delayUs);
  }

  /**
   * Starts a transmission; must be the event's last action. Returns true if the clock was advanced to its end, so that {@link WirelessChannel.end} is
   * due; otherwise the caller schedules the end.
   */
  begin(node: number, mpduBytes: number, to: number): boolean {
    const { kernel, air } = this;
    const airtimeUs = phy.airtimeUs(mpduBytes);
    // A CCA that ends just after the frame still overlaps it.
    const isQuiet = this.canFastForward && kernel.isQuietFor(airtimeUs + phy.CCA_US);
    const isUndisturbed = isQuiet && to !== TO_ALL && air.beginUndisturbed(node, mpduBytes, to);
    if (!isUndisturbed) air.begin(node, mpduBytes, to);
    if (isQuiet) kernel.pass(airtimeUs);
    return isQuiet;
  }
}
