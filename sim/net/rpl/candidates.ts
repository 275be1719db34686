/**
 * A node's candidate parents and parent selection by MRHOF: minimum ETX with hysteresis (RFC 6719).
 * Constants follow Contiki-NG (os/net/routing/rpl-lite/rpl-mrhof.c, os/net/link-stats.c). Ranks and link costs are in 1/128 ETX.
 */

/** An ETX of 1; also the rank of a gateway. */
export const ONE_TRANSMISSION = 128;
/** The rank of a node without a route. */
export const INFINITE_RANK = 0xffff;
/** Costlier links and paths are not used. */
const LINK_COST_MAX = 4 * ONE_TRANSMISSION;
const WAY_COST_MAX = 32_768;
/** RPL_MAX_RANKINC: limit on a node's rank above its lowest so far, which bounds count-to-infinity. */
const RANK_INCREASE_MAX = 8 * ONE_TRANSMISSION;
/** A new parent is chosen at once if it is better by this much, or else after being better for this long. */
const HYSTERESIS = 192;
const HYSTERESIS_US = 600_000_000;
/** A failed frame counts as eight transmissions (CSMA_CONF_MAX_FRAME_RETRIES) plus a penalty of twelve. */
const LOST_TRANSMISSIONS = 8;
const LOST_COST = (LOST_TRANSMISSIONS + 12) * ONE_TRANSMISSION;
/** Weight of the latest frame in a link's cost, for fresh and stale statistics. */
const LATEST = { fresh: 10, stale: 25 };
/** Statistics are fresh with a count of four transmissions (halved every 15 minutes), the last within 10 minutes. */
const FRESH = 4;
const FRESH_MAX = 16;
const HALF_LIFE_US = 900_000_000;
const FRESH_US = 600_000_000;

interface Candidate {
  rank: number;
  linkCost: number;
  /** End time of the last frame to it, and the freshness count then. */
  usedUs: number;
  transmissions: number;
  /** Since when it has been better than the parent; `Infinity` if it is not. */
  betterSinceUs: number;
}

export class Candidates {
  private readonly all = new Map<number, Candidate>();
  /** The node's lowest rank since the table was last cleared. */
  private lowestRank = INFINITE_RANK;

  /**
   * Records a neighbour's advertised rank.
   * @param linkCost initial link cost, used for a new neighbour
   */
  heard(neighbour: number, rank: number, linkCost: number): void {
    const known = this.all.get(neighbour);
    if (known !== undefined) known.rank = rank;
    else if (linkCost <= LINK_COST_MAX) {
      const { NEGATIVE_INFINITY: usedUs, POSITIVE_INFINITY: betterSinceUs } = Number;
      this.all.set(neighbour, { rank, linkCost, usedUs, transmissions: 0, betterSinceUs });
    }
  }

  /** Updates a link's cost after an acknowledged or failed frame. Returns whether it changed. */
  frameEnded(neighbour: number, isAcknowledged: boolean, nowUs: number): boolean {
    const known = this.all.get(neighbour);
    if (known === undefined) return false;
    const before = known.linkCost;
    const latest = isAcknowledged ? ONE_TRANSMISSION : LOST_COST;
    const transmissions = remembered(known, nowUs) + (isAcknowledged ? 1 : LOST_TRANSMISSIONS);
    known.transmissions = Math.min(FRESH_MAX, transmissions);
    known.usedUs = nowUs;
    const weight = LATEST[isFresh(known, nowUs) ? "fresh" : "stale"];
    known.linkCost = Math.floor((before * (100 - weight) + latest * weight) / 100);
    return known.linkCost !== before;
  }

  forget(): void {
    this.all.clear();
    this.lowestRank = INFINITE_RANK;
  }

  /** The node's rank with this parent. */
  rankThrough(parent: number): number {
    const known = this.all.get(parent);
    return known === undefined ? INFINITE_RANK : this.costOf(known);
  }

  /** Chooses a stale link to probe: the parent's, otherwise the best or the least recently used. `undefined` if all are fresh. */
  leastKnown(parent: number | undefined, nowUs: number, isForBest: boolean): number | undefined {
    const stale = [...this.all].filter(([, candidate]) => !isFresh(candidate, nowUs));
    const worthOf = ([neighbour, { rank, linkCost, usedUs }]: (typeof stale)[number]) =>
      neighbour === parent ? Number.NEGATIVE_INFINITY : isForBest ? rank + linkCost : Math.max(0, usedUs);
    let least = stale[0];
    for (const one of stale) if (worthOf(one) < worthOf(least)) least = one;
    return least?.[0];
  }

  /**
   * Keeps the current parent unless another is sufficiently better; `undefined` if no candidate has a route.
   * @param isDescendant whether a neighbour's route leads through this node
   */
  choose(parent: number | undefined, nowUs: number, isBehind: (neighbour: number) => boolean): number | undefined {
    const before = parent === undefined ? INFINITE_RANK : this.rankThrough(parent);
    let best = before === INFINITE_RANK ? undefined : parent;
    let bestCost = INFINITE_RANK;
    for (const [neighbour, candidate] of this.all) {
      const cost = this.costOf(candidate);
      candidate.betterSinceUs = cost < before ? Math.min(candidate.betterSinceUs, nowUs) : Number.POSITIVE_INFINITY;
      if (neighbour === parent || cost > bestCost || cost === INFINITE_RANK) continue;
      if (cost + HYSTERESIS > before && nowUs - candidate.betterSinceUs <= HYSTERESIS_US) continue;
      if (cost >= before || (cost === bestCost && neighbour > best!) || isBehind(neighbour)) continue;
      best = neighbour;
      bestCost = cost;
    }
    if (best !== undefined) this.lowestRank = Math.min(this.lowestRank, this.rankThrough(best));
    return best;
  }

  private costOf({ rank, linkCost }: Candidate): number {
    const cost = rank + linkCost;
    const costMax = Math.min(WAY_COST_MAX, this.lowestRank + RANK_INCREASE_MAX);
    return linkCost > LINK_COST_MAX || cost > costMax ? INFINITE_RANK : cost;
  }
}

/** A neighbour's transmission count after decay. */
function remembered({ usedUs, transmissions }: Candidate, nowUs: number): number {
  const halvings = Math.floor(nowUs / HALF_LIFE_US) - Math.floor(usedUs / HALF_LIFE_US);
  return transmissions >> Math.min(halvings, FRESH_MAX);
}

function isFresh(candidate: Candidate, nowUs: number): boolean {
  return nowUs - candidate.usedUs < FRESH_US && remembered(candidate, nowUs) >= FRESH;
}
