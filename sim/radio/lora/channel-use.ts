/**
 * Per-node channel utilisation: the fraction of the last minute spent receiving or sending, in six 10 s buckets as in Meshtastic
 * (airtime.cpp).
 */

const PART_US = 10_000_000;
const PARTS = 6;

export class ChannelUse {
  /** Per node and bucket: the bucket's absolute index, and its busy time. */
  private readonly parts: Int32Array;
  private readonly usedUs: Float64Array;

  constructor(nodes: number) {
    this.parts = new Int32Array(nodes * PARTS).fill(-PARTS);
    this.usedUs = new Float64Array(nodes * PARTS);
  }

  /** Records a frame that has just been sent or received. */
  add(node: number, durationUs: number, nowUs: number): void {
    const part = Math.floor(nowUs / PART_US);
    const place = node * PARTS + (part % PARTS);
    if (this.parts[place] !== part) {
      this.parts[place] = part;
      this.usedUs[place] = 0;
    }
    this.usedUs[place] += durationUs;
  }

  /** 0 to 1. */
  share(node: number, nowUs: number): number {
    const part = Math.floor(nowUs / PART_US);
    let usedUs = 0;
    for (let place = node * PARTS; place < (node + 1) * PARTS; place++)
      if (this.parts[place] > part - PARTS) usedUs += this.usedUs[place];
    return Math.min(1, usedUs / (PARTS * PART_US));
  }
}
