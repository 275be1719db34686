/** Neighbour lists in a network with moving nodes, which hold only the senders that a node has received lately. */

/** Own choice: about the time in which a walker crosses the range of a low-power radio. */
export const NEIGHBOUR_TIMEOUT_US = 100_000_000;

/** Own choice: with light traffic, most entries of such a log expire before it is full. */
const LOG_ENTRIES_PER_NODE = 512;

export class HeardNeighbours {
  private readonly clock: { readonly nowUs: number };
  /** By receiver and sender: the time of the last frame. */
  private readonly heardUs = new Map<number, Map<number, number>>();
  /** Receptions not yet in the maps. Most protocols never ask, and an entry here costs far less than one there. */
  private readonly logNodes: Uint16Array;
  private readonly logUs: Float64Array;
  private logged = 0;

  constructor(clock: { readonly nowUs: number }, nodes: number) {
    this.clock = clock;
    this.logNodes = new Uint16Array(2 * LOG_ENTRIES_PER_NODE * nodes);
    this.logUs = new Float64Array(LOG_ENTRIES_PER_NODE * nodes);
  }

  record(receiver: number, sender: number): void {
    if (this.logged === this.logUs.length) this.applyLog();
    this.logNodes[2 * this.logged] = receiver;
    this.logNodes[2 * this.logged + 1] = sender;
    this.logUs[this.logged++] = this.clock.nowUs;
  }

  private applyLog(): void {
    const { heardUs, logNodes, logUs } = this;
    const oldestUs = this.clock.nowUs - NEIGHBOUR_TIMEOUT_US;
    // Forget those that have left, or the maps would grow to all pairs.
    if (this.logged === logUs.length)
      for (const senders of heardUs.values())
        for (const [sender, atUs] of senders) if (atUs < oldestUs) senders.delete(sender);
    for (let i = 0; i < this.logged; i++) {
      if (logUs[i] < oldestUs) continue;
      const receiver = logNodes[2 * i];
      (heardUs.get(receiver) ?? heardUs.getOrInsert(receiver, new Map())).set(logNodes[2 * i + 1], logUs[i]);
    }
    this.logged = 0;
  }

  /** A node loses its list with its power. */
  clear(node: number): void {
    this.applyLog();
    this.heardUs.delete(node);
  }

  /** Whether a sender is in a node's list. */
  has(node: number, sender: number): boolean {
    this.applyLog();
    return this.clock.nowUs - (this.heardUs.get(node)?.get(sender) ?? -Infinity) <= NEIGHBOUR_TIMEOUT_US;
  }

  /** A node's neighbours, ascending. */
  of(node: number): readonly number[] {
    this.applyLog();
    const senders = this.heardUs.get(node) ?? new Map<number, number>();
    for (const sender of senders.keys()) if (!this.has(node, sender)) senders.delete(sender);
    return [...senders.keys()].sort((a, b) => a - b);
  }
}
