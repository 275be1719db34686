/**
 * The service of the pairs of a sender and one of its destinations. Their messages are never repeated, so a pair is served until it loses
 * one, and its service then ends with the last that ever arrives. Times are calendar times.
 */

import { sumBy } from "../../../models/base/sums.ts";
import { destinationAddresses } from "../../../sim/destinations.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";

const NEVER = -1;
/** If a scenario has more pairs than this, an evenly spread sample is followed. Our choice: about 20 MB. */
const PAIRS_MAX = 100_000;

/** A pair, with the times of its last delivery and of its last two messages. */
interface Pair {
  readonly origin: number;
  readonly destination: number;
  heardUs: number;
  publishedUs: number;
  publishedBeforeUs: number;
}

export class AddressedPairs {
  /** The longest mean time between the messages of a pair in the scenario; 0 if it has none. */
  readonly periodUs: number = 0;
  private readonly nodes: readonly NodeSpec[];
  private readonly addressOf: (node: number) => number;
  /** By origin × nodes + destination. */
  private readonly pairs = new Map<number, Pair>();

  constructor(nodes: readonly NodeSpec[]) {
    this.nodes = nodes;
    this.addressOf = destinationAddresses(nodes);
    const total = sumBy(nodes, ({ destinations }) => destinations?.candidates.length ?? 0);
    const stride = Math.ceil(total / PAIRS_MAX);
    for (const [origin, { destinations }] of nodes.entries()) {
      if (destinations === undefined) continue;
      const { candidates, periodUs } = destinations;
      this.periodUs = Math.max(this.periodUs, periodUs);
      for (let at = origin % stride; at < candidates.length; at += stride)
        if (candidates[at] !== this.addressOf(origin)) this.add(origin, candidates[at]);
    }
  }

  /** @param isAlive messages for a dead destination are no loss, since its service has ended with it */
  published(origin: number, to: readonly number[], atUs: number, isAlive: (node: number) => boolean): void {
    // A user's module chooses its destinations at run time, so its pairs are added on first use.
    const isPlanned = this.nodes[origin].destinations !== undefined;
    for (const destination of to) {
      const pair = this.find(origin, destination) ?? (isPlanned ? undefined : this.add(origin, destination));
      if (pair === undefined || !isAlive(destination)) continue;
      pair.publishedBeforeUs = pair.publishedUs;
      pair.publishedUs = atUs;
    }
  }

  get isEmpty(): boolean {
    return this.pairs.size === 0;
  }

  delivered(node: number, origin: number, atUs: number): void {
    const pair = this.find(origin, this.addressOf(node));
    if (pair !== undefined) pair.heardUs = atUs;
  }

  /** See {@link ServiceRecord.skip}. */
  skip(sinceUs: number, skipEndUs: number, diedUs: Float64Array): void {
    this.visit(diedUs, (pair, firstDeathUs) => {
      if (pair.heardUs > sinceUs || hasNoLoss(pair, sinceUs))
        pair.heardUs = Math.max(pair.heardUs, Math.min(skipEndUs, firstDeathUs));
    });
  }

  /** See {@link ServiceRecord.endsUs}. */
  endsUs(sinceUs: number, diedUs: Float64Array): number[] {
    const endsUs: number[] = [];
    this.visit(diedUs, (pair, firstDeathUs) => {
      const isHeard = firstDeathUs === Infinity && pair.heardUs > sinceUs;
      endsUs.push(isHeard || hasNoLoss(pair, sinceUs) ? firstDeathUs : Math.max(0, pair.heardUs));
    });
    return endsUs;
  }

  private find(origin: number, destination: number): Pair | undefined {
    return this.pairs.get(origin * this.nodes.length + destination);
  }

  private add(origin: number, destination: number): Pair {
    const pair = { origin, destination, heardUs: NEVER, publishedUs: NEVER, publishedBeforeUs: NEVER };
    this.pairs.set(origin * this.nodes.length + destination, pair);
    return pair;
  }

  /** The gateways are one destination, which dies with the last of them. */
  private visit(diedUs: Float64Array, visit: (pair: Pair, firstDeathUs: number) => void): void {
    if (this.isEmpty) return;
    const sinkDiedUs = this.nodes.reduce((us, { isGateway }, node) => (isGateway ? Math.max(us, diedUs[node]) : us), 0);
    for (const pair of this.pairs.values()) {
      const { origin, destination } = pair;
      visit(pair, Math.min(diedUs[origin], this.nodes[destination].isGateway ? sinkDiedUs : diedUs[destination]));
    }
  }
}

/** A message sent after `sinceUs` may still be under way. */
function hasNoLoss({ heardUs, publishedUs, publishedBeforeUs }: Pair, sinceUs: number): boolean {
  return heardUs >= (publishedUs > sinceUs ? publishedBeforeUs : publishedUs);
}
