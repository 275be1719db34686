/**
 * Per-node channel utilisation: the fraction of the last minute spent receiving or sending, in six 10 s buckets as in Meshtastic
 * (airtime.cpp).
 */

const BUCKET_US = 10_000_000;
const BUCKETS = 6;

export class ChannelUtilisation {
  /** Per node and bucket: the bucket's absolute index, and its busy time. */
  private readonly parts: Int32Array;
  private readonly usedUs: Float64Array;

  constructor(nodes: number) {
    this.parts = new Int32Array(nodes * BUCKETS).fill(-BUCKETS);
    this.usedUs = new Float64Array(nodes * BUCKETS);
  }

  /** Records a frame that has just been sent or received. */
  add(node: number, durationUs: number, nowUs: number): void {
    const part = Math.floor(nowUs / BUCKET_US);
    const place = node * BUCKETS + (part % BUCKETS);
    if (this.parts[place] !== part) {
      this.parts[place] = part;
      this.usedUs[place] = 0;
    }
    this.usedUs[place] += durationUs;
  }

  /** 0 to 1. */
  share(node: number, nowUs: number): number {
    const part = Math.floor(nowUs / BUCKET_US);
    let usedUs = 0;
    for (let place = node * BUCKETS; place < (node + 1) * BUCKETS; place++)
      if (this.parts[place] > part - BUCKETS) usedUs += this.usedUs[place];
    return Math.min(1, usedUs / (BUCKETS * BUCKET_US));
  }
}
