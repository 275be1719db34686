/**
 * Starts transmissions, and fast-forwards to their end if no other event is due first, as is usual under light load. An undisturbed unicast
 * frame is then not tracked at each receiver.
 */
import type { Kernel } from "../../kernel/kernel.ts";
import type { Air } from "../../net/air/air.ts";
import { TO_ALL } from "../../net/air/air-contract.ts";
import * as phy from "./standard.ts";

export class Transmissions {
  private readonly kernel: Kernel;
  private readonly air: Air;
  /** False with LPL or CSL, where the next event is usually too close. */
  private readonly isSteady: boolean;

  constructor(kernel: Kernel, air: Air, isSteady: boolean) {
    this.kernel = kernel;
    this.air = air;
    this.isSteady = isSteady;
  }

  /** See {@link Kernel.skip}. */
  skip(delayUs: number): boolean {
    return this.isSteady && this.kernel.skip(delayUs);
  }

  /**
   * Starts a transmission; must be the event's last action. Returns true if the clock was advanced to its end, so that {@link Air.end} is
   * due; otherwise the caller schedules the end.
   */
  begin(node: number, mpduBytes: number, to: number): boolean {
    const { kernel, air } = this;
    const airtimeUs = phy.airtimeUs(mpduBytes);
    // A CCA that ends just after the frame still overlaps it.
    const isQuiet = this.isSteady && kernel.isQuietFor(airtimeUs + phy.CCA_US);
    const isUndisturbed = isQuiet && to !== TO_ALL && air.beginUndisturbed(node, mpduBytes, to);
    if (!isUndisturbed) air.begin(node, mpduBytes, to);
    if (isQuiet) kernel.pass(airtimeUs);
    return isQuiet;
  }
}
