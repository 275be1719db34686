/** TSCH's slot timing, and a node's estimate of when slots begin on its own clock. */

// The default timeslot template of IEEE Std 802.15.4-2015, as in Contiki-NG's os/net/mac/tsch/tsch-timeslot-timing.c.
export const SLOT_US = 10_000;
/** From the start of a slot to that of its frame. */
export const TX_OFFSET_US = 2120;
/** From the end of a frame to the start of its acknowledgement, and the sender's window around that. */
export const ACK_DELAY_US = 1000;
export const ACK_WINDOW_US = 400;

/** Drift is measured over at least 4 s, and averaged over 8 measurements (Contiki-NG, tsch-adaptive-timesync.c). */
const MEASUREMENT_SLOTS = 400;
const MEASUREMENTS = 8;

/** The largest correction that a node takes from one acknowledgement (Contiki-NG, tsch-slot-operation.c: SYNC_IE_BOUND). */
export const maxAckCorrectionUs = (receiveWindowUs: number): number => receiveWindowUs / 4;

export class SlotClock {
  /** The slot `anchorAsn` begins at `anchorUs`. */
  private anchorAsn = 0;
  private anchorUs = 0.5;
  /** The length of a slot on the node's clock. */
  private slotUs = SLOT_US + 0.5;
  /** The latest measured slot lengths, oldest first. */
  private measuredUs: number[] = [];
  /** The start of the current measurement, and the corrections since. */
  private measuredFromAsn = 0;
  private correctedUs = 0;
  /** Whether the time source has yet to correct this clock. */
  private isSourceNew = false;

  /** Whether the drift is known well enough for rarer keep-alives. */
  get hasLearnedDrift(): boolean {
    return !this.isSourceNew && this.measuredUs.length === MEASUREMENTS;
  }

  /** @param slotUs the length of a slot, if the drift is known */
  set(asn: number, startUs: number, slotUs?: number): void {
    this.anchorAsn = this.measuredFromAsn = asn;
    this.anchorUs = startUs;
    this.slotUs = slotUs ?? SLOT_US;
    this.measuredUs = slotUs === undefined ? [] : new Array(MEASUREMENTS).fill(slotUs);
    this.correctedUs = 0;
    this.isSourceNew = slotUs === undefined;
  }

  /** A new time source's first correction discards the known drift, and only starts a measurement (`tsch_timesync_update`). */
  changeSource(): void {
    this.isSourceNew = true;
  }

  startUs(asn: number): number {
    return Math.round(this.anchorUs + (asn - this.anchorAsn) * this.slotUs);
  }

  asnAt(atUs: number): number {
    return this.anchorAsn + Math.floor((atUs - this.anchorUs) / this.slotUs);
  }

  /** Delays slots from `asn` on by `byUs`, and learns the drift from it. */
  correct(asn: number, byUs: number): void {
    this.anchorUs += (asn - this.anchorAsn) * this.slotUs + byUs;
    this.anchorAsn = asn;
    if (this.isSourceNew) {
      this.set(asn, this.anchorUs);
      this.isSourceNew = false;
      return;
    }
    this.correctedUs += byUs;
    const slots = asn - this.measuredFromAsn;
    if (slots < MEASUREMENT_SLOTS) return;
    if (this.hasLearnedDrift) this.measuredUs.shift();
    this.measuredUs.push(this.slotUs + this.correctedUs / slots);
    this.slotUs = this.measuredUs.reduce((sum, us) => sum + us) / this.measuredUs.length;
    this.measuredFromAsn = asn;
    this.correctedUs = 0;
  }
}
