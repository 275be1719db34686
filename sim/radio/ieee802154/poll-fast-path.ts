/**
 * Fast path that simulates a frame and its ACK in one step.
 * Empty polls dominate a lightly loaded network. If no other event is due before the exchange ends, the channel is clear, there is no
 * interference, and the frame-error draws can be made early. Callbacks, energy and draws match the step-by-step MAC (`mac.ts`), at the same
 * instants.
 */
import { NO_BYTES } from "../../../models/base/bytes.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import { RADIO_MODE } from "../../net/air/channel-types.ts";
import type { RadioListener } from "../../net/air/radio-listener.ts";
import type { WirelessChannel } from "../../net/air/wireless-channel.ts";
import type { FrameQueue } from "./frame-queue.ts";
import type { ListenTimeAccount } from "./listen-time-account.ts";
import * as phy from "./standard.ts";
import type { WakeSchedule } from "./wake-schedule.ts";

const ACK_AIRTIME_US = phy.airtimeUs(phy.ACK_MPDU_BYTES);
/** From the end of a frame to the end of its ACK. */
export const ACKNOWLEDGED_AFTER_US: number = phy.TURNAROUND_US + ACK_AIRTIME_US;
/** Any transmission in progress ends within this time. */
const LONGEST_FRAME_US = phy.airtimeUs(phy.MAX_MPDU_BYTES);

export interface PollFastPathOptions {
  readonly kernel: Kernel;
  readonly air: WirelessChannel;
  readonly queue: FrameQueue;
  readonly listening: WakeSchedule;
  readonly listener: RadioListener;
  readonly account: ListenTimeAccount;
  readonly mac: {
    drawBackoffUs(node: number, busyAttempts: number): number;
    undoDraw(node: number): void;
    numberExchange(node: number, to: number): void;
    ifsLeftUs(node: number): number;
    startIfs(node: number, frame: Uint8Array): void;
  };
}

export class PollFastPath {
  private readonly parts: PollFastPathOptions;

  constructor(parts: PollFastPathOptions) {
    this.parts = parts;
  }

  /**
   * Simulates an acknowledged frame from a sleeping leaf, or returns false with no effect if success is not certain. Advances the clock to
   * the end of the ACK, so the event may do nothing afterwards but handle the ACK.
   */
  trySend(leaf: number, to: number, frame: Uint8Array): boolean {
    const { kernel, mac } = this.parts;
    if (!this.areIdle(leaf, to)) return false;
    const mpduBytes = frame.length + phy.MAC_OVERHEAD_BYTES;
    const ccaEndUs = mac.ifsLeftUs(leaf) + mac.drawBackoffUs(leaf, 0) + phy.CCA_US;
    if (!this.willSucceed(leaf, to, ccaEndUs + phy.TURNAROUND_US, mpduBytes)) {
      mac.undoDraw(leaf);
      return false;
    }
    kernel.pass(ccaEndUs);
    mac.numberExchange(leaf, to);
    this.send(leaf, to, frame, mpduBytes);
    this.acknowledge(leaf, to);
    mac.startIfs(leaf, frame);
    this.sleep(leaf);
    return true;
  }

  private send(leaf: number, to: number, frame: Uint8Array, mpduBytes: number): void {
    const { kernel, air, listener, account } = this.parts;
    const airtimeUs = phy.airtimeUs(mpduBytes);
    account.book(leaf, phy.CCA_US);
    listener.radioState(leaf, "listen", false, "transmit");
    kernel.pass(phy.TURNAROUND_US);
    listener.radioState(leaf, "transmit");
    listener.frameOnAir(leaf, airtimeUs, mpduBytes + phy.PHY_OVERHEAD_BYTES, to, frame);
    kernel.pass(airtimeUs);
    listener.radioState(leaf, "listen");
    air.mode[leaf] = RADIO_MODE.listening;
    air.fastPath.keepBusy(leaf, airtimeUs);
    listener.outcomeAt(to, leaf, "received");
  }

  private acknowledge(leaf: number, to: number): void {
    const { kernel, air, listener } = this.parts;
    kernel.pass(phy.TURNAROUND_US);
    listener.radioState(to, "transmit");
    listener.frameOnAir(to, ACK_AIRTIME_US, phy.ACK_MPDU_BYTES + phy.PHY_OVERHEAD_BYTES, leaf, NO_BYTES);
    kernel.pass(ACK_AIRTIME_US);
    listener.radioState(to, "listen");
    air.startTurnaround(to, phy.TURNAROUND_US);
    air.fastPath.keepBusy(to, ACK_AIRTIME_US);
    listener.outcomeAt(leaf, to, "received");
  }

  private sleep(leaf: number): void {
    const { air, listener, account } = this.parts;
    air.mode[leaf] = RADIO_MODE.asleep;
    account.recordSleep(leaf);
    listener.radioState(leaf, "off");
  }

  /** Whether both nodes are idle. */
  private areIdle(leaf: number, to: number): boolean {
    const { air, queue, listening, listener } = this.parts;
    const isIdle = air.mode[leaf] === RADIO_MODE.asleep && queue.size(leaf) === 0;
    if (!isIdle || air.mode[to] !== RADIO_MODE.listening || listening.isDutyCycled(to)) return false;
    return listener.isNearEnd?.(leaf) !== true && listener.isNearEnd?.(to) !== true;
  }

  /** Whether a frame starting in `afterUs` is acknowledged with no intervening event. */
  private willSucceed(leaf: number, to: number, afterUs: number, mpduBytes: number): boolean {
    const { kernel, air } = this.parts;
    const acknowledgedUs = afterUs + phy.airtimeUs(mpduBytes) + phy.TURNAROUND_US;
    // Also excludes overlapping CCAs and transmissions in progress.
    const quietUs = Math.max(acknowledgedUs + ACK_AIRTIME_US + phy.CCA_US, LONGEST_FRAME_US);
    return (
      kernel.isQuietFor(quietUs) &&
      air.fastPath.willArrive(leaf, to, afterUs, mpduBytes) &&
      air.fastPath.willArrive(to, leaf, acknowledgedUs, phy.ACK_MPDU_BYTES)
    );
  }
}
