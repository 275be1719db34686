/** Per-node FIFO queues of transmissions. The lists are intrusive, so an empty queue takes three words. */
import { NO_TRANSMISSION, type TransmissionPool } from "./transmission.ts";

export class TransmissionQueues {
  private readonly pool: TransmissionPool;
  private readonly heads: Int32Array;
  private readonly tails: Int32Array;
  private readonly lengths: Int32Array;

  constructor(nodes: number, pool: TransmissionPool) {
    this.pool = pool;
    this.heads = new Int32Array(nodes).fill(NO_TRANSMISSION);
    this.tails = new Int32Array(nodes).fill(NO_TRANSMISSION);
    this.lengths = new Int32Array(nodes);
  }

  length(node: number): number {
    return this.lengths[node];
  }

  /** The head of the queue, or {@link NO_TRANSMISSION}. */
  first(node: number): number {
    return this.heads[node];
  }

  has(node: number, index: number): boolean {
    let at = this.heads[node];
    while (at !== NO_TRANSMISSION && at !== index) at = this.pool.at(at).next;
    return at !== NO_TRANSMISSION;
  }

  /** @param index a transmission that is in no queue */
  push(node: number, index: number): void {
    this.pool.at(index).next = NO_TRANSMISSION;
    if (this.tails[node] === NO_TRANSMISSION) this.heads[node] = index;
    else this.pool.at(this.tails[node]).next = index;
    this.tails[node] = index;
    this.lengths[node]++;
  }

  /** Removes a transmission from any position, if it is in this node's queue. */
  remove(node: number, index: number): void {
    let before = NO_TRANSMISSION;
    let at = this.heads[node];
    while (at !== index) {
      if (at === NO_TRANSMISSION) return;
      before = at;
      at = this.pool.at(at).next;
    }
    const { next } = this.pool.at(index);
    if (before === NO_TRANSMISSION) this.heads[node] = next;
    else this.pool.at(before).next = next;
    if (next === NO_TRANSMISSION) this.tails[node] = before;
    this.lengths[node]--;
  }

  /** Removes and releases a transmission. */
  drop(node: number, index: number): void {
    this.remove(node, index);
    this.pool.release(index);
  }

  /** Drops all of a node's queued transmissions. */
  clear(node: number): void {
    while (this.heads[node] !== NO_TRANSMISSION) this.drop(node, this.heads[node]);
  }
}
