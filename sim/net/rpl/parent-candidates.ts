/**
 * A node's candidate parents, and parent selection by MRHOF (minimum ETX with hysteresis, RFC 6719) or OF0 (fewest hops, RFC 6552).
 * OF0 has a constant rank step and, like Contiki-NG's, accepts a link of any quality; it forgets only neighbours that are unreachable.
 * Constants follow Contiki-NG 9f80681d3 (os/net/routing/rpl-lite/rpl-neighbor.c, rpl-mrhof.c and rpl-of0.c; os/net/link-stats.c).
 * Ranks and link costs are in 1/128 ETX.
 */

import type { Objective } from "./settings.ts";

/** An ETX of 1; also MinHopRankIncrease, the rank of a gateway. */
export const ETX_UNIT = 128;
/** The rank of a node without a route. */
export const INFINITE_RANK = 0xffff;
/** OF0's rank increase, with the default step of 3, a factor of 1 and no stretch. It exceeds the hysteresis, so OF0 has none. */
const OF0_RANK_INCREASE = 3 * ETX_UNIT;
/** OF0 forgets a neighbour after this many lost frames in a row, until its next DIO. Own choice, after the three probes of IPv6 NUD. */
const OF0_LOSSES_MAX = 3;
/** Costlier links (with MRHOF) and paths are not used. */
const LINK_COST_MAX = 4 * ETX_UNIT;
const PATH_COST_MAX = 32_768;
/** RPL_MAX_RANKINC: limit on a node's rank above its lowest so far, which bounds count-to-infinity. */
const RANK_INCREASE_MAX = 8 * ETX_UNIT;
/** A new parent is chosen at once if it is better by this much, or else after being better for this long. */
const HYSTERESIS = 192;
const HYSTERESIS_US = 600_000_000;
/** Transmissions added for a frame that is never acknowledged (ETX_NOACK_PENALTY). */
const NO_ACK_PENALTY = 12;
/** Transmissions of a failed frame if the link layer counts none (CSMA_CONF_MAX_FRAME_RETRIES + 1). */
const LOST_TRANSMISSIONS = 8;
/** Weight of the latest frame in a link's cost, for fresh and stale statistics. */
const EWMA_WEIGHT_PERCENT = { fresh: 10, stale: 25 };
/** Statistics are fresh with a count of four transmissions (halved every 15 minutes), the last within 10 minutes. */
const FRESH_MIN = 4;
const FRESH_MAX = 16;
const HALF_LIFE_US = 900_000_000;
const FRESH_US = 600_000_000;

interface Candidate {
  rank: number;
  linkCost: number;
  /** End time of the last frame to it, and the freshness count then. */
  lastTxUs: number;
  transmissions: number;
  /** Frames lost since the last acknowledged one. */
  losses: number;
  /** Since when it has been better than the parent; `Infinity` if it is not. */
  betterSinceUs: number;
}

/** The rank that a link of this cost adds. */
export function rankIncrease(objective: Objective, linkCost: number): number {
  return objective === "of0" ? OF0_RANK_INCREASE : linkCost;
}

export class ParentCandidates {
  /** The best candidate, while it awaits a probe because its link estimate is stale. */
  urgentTarget: number | undefined = undefined;
  private readonly objective: Objective;
  private readonly prefersFresh: boolean;
  private readonly all = new Map<number, Candidate>();
  /** The node's lowest rank since it last joined. */
  private lowestRank = INFINITE_RANK;

  /** @param prefersFresh whether the node probes {@link urgentTarget}, and so can wait for a fresh estimate */
  constructor(objective: Objective = "mrhof", prefersFresh = false) {
    this.prefersFresh = prefersFresh;
    this.objective = objective;
  }

  /**
   * Records a neighbour's advertised rank.
   * @param linkCost initial link cost, used for a new neighbour
   */
  updateRank(neighbour: number, rank: number, linkCost: number): void {
    const entry = this.all.get(neighbour);
    if (entry !== undefined) entry.rank = rank;
    else if (this.isUsable(linkCost)) {
      const { NEGATIVE_INFINITY: usedUs, POSITIVE_INFINITY: betterSinceUs } = Number;
      this.all.set(neighbour, { rank, linkCost, lastTxUs: usedUs, transmissions: 0, losses: 0, betterSinceUs });
    }
  }

  /** Takes a link's estimate for fresh, as that of a precomputed parent is. */
  markFresh(neighbour: number, nowUs: number): void {
    const entry = this.all.get(neighbour);
    if (entry === undefined) return;
    entry.lastTxUs = nowUs;
    entry.transmissions = FRESH_MIN;
  }

  /**
   * Updates a link's cost after an acknowledged or failed frame (`link_stats_packet_sent`). Returns whether the choice of parent may change.
   * @param transmissions of the frame, including retries
   */
  frameEnded(
    neighbour: number,
    isAcknowledged: boolean,
    nowUs: number,
    transmissions: number = isAcknowledged ? 1 : LOST_TRANSMISSIONS,
  ): boolean {
    const entry = this.all.get(neighbour);
    if (entry === undefined) return false;
    entry.losses = isAcknowledged ? 0 : entry.losses + 1;
    if (this.objective === "of0" && entry.losses === OF0_LOSSES_MAX) return this.all.delete(neighbour);
    const oldCost = entry.linkCost;
    const wasFresh = isFresh(entry, nowUs);
    const latest = (transmissions + (isAcknowledged ? 0 : NO_ACK_PENALTY)) * ETX_UNIT;
    entry.transmissions = Math.min(FRESH_MAX, freshnessCount(entry, nowUs) + transmissions);
    entry.lastTxUs = nowUs;
    const weight = EWMA_WEIGHT_PERCENT[isFresh(entry, nowUs) ? "fresh" : "stale"];
    entry.linkCost = Math.floor((oldCost * (100 - weight) + latest * weight) / 100);
    return entry.linkCost !== oldCost || !wasFresh;
  }

  clear(): void {
    this.all.clear();
    this.lowestRank = INFINITE_RANK;
    this.urgentTarget = undefined;
  }

  /** Makes each neighbour unusable until its next DIO, but keeps the link estimates (`rpl_local_repair`). */
  forgetRanks(): void {
    for (const candidate of this.all.values()) candidate.rank = INFINITE_RANK;
    this.urgentTarget = undefined;
  }

  /** The node's rank with this parent. */
  rankThrough(parent: number): number {
    const entry = this.all.get(parent);
    return entry === undefined ? INFINITE_RANK : this.costOf(entry);
  }

  /** Chooses a stale link to probe: the urgent one, the parent's, otherwise the best or the least recently used. `undefined` if all are fresh. */
  probingTarget(parent: number | undefined, nowUs: number, isForBest: boolean): number | undefined {
    if (this.urgentTarget !== undefined) return this.urgentTarget;
    const stale = [...this.all].filter(([, candidate]) => !isFresh(candidate, nowUs));
    const priorityOf = ([neighbour, { rank, linkCost, lastTxUs: usedUs }]: (typeof stale)[number]) =>
      neighbour === parent ? Number.NEGATIVE_INFINITY : isForBest ? rank + linkCost : Math.max(0, usedUs);
    let target = stale[0];
    for (const one of stale) if (priorityOf(one) < priorityOf(target)) target = one;
    return target?.[0];
  }

  /**
   * Keeps the current parent unless another is sufficiently better; `undefined` if no candidate has a route.
   * If the best link is stale, it becomes {@link urgentTarget}, and a fresh one serves meanwhile (`rpl_neighbor_select_best`).
   * @param isDescendant whether a neighbour's route leads through this node
   */
  chooseParent(
    parent: number | undefined,
    nowUs: number,
    isDescendant: (neighbour: number) => boolean,
  ): number | undefined {
    const parentCost = parent === undefined ? INFINITE_RANK : this.rankThrough(parent);
    for (const one of this.all.values())
      one.betterSinceUs = this.costOf(one) < parentCost ? Math.min(one.betterSinceUs, nowUs) : Number.POSITIVE_INFINITY;
    const isStale = (neighbour: number) => !isFresh(this.all.get(neighbour)!, nowUs);
    let best = this.findBest(parent, nowUs, isDescendant);
    if (!this.prefersFresh || best === undefined || !isStale(best)) this.urgentTarget = undefined;
    else {
      this.urgentTarget ??= best;
      if (best !== parent) {
        const freshParent = parentCost === INFINITE_RANK || isStale(parent!) ? undefined : parent;
        const fresh = this.findBest(freshParent, nowUs, (other) => isStale(other) || isDescendant(other));
        // Only a node that is attached already falls back on a stale link.
        if (fresh !== undefined || parent === undefined) best = fresh;
      }
    }
    if (best !== undefined) this.lowestRank = Math.min(this.lowestRank, this.rankThrough(best));
    return best;
  }

  /**
   * Chooses a parent for a node that has none. Contiki-NG then drops the rank limit of RFC 6550 §8.2.2.4, which allows a long detour
   * (rpl-dag.c, `rpl_dag_update_state`). Its nodes advertise only after a DAO-ACK; ours do so at once, and would count to infinity if the
   * limit did not stay for neighbours that are cut off.
   */
  rejoin(
    nowUs: number,
    isDescendant: (neighbour: number) => boolean,
    isCutOff: (neighbour: number) => boolean,
  ): number | undefined {
    const { lowestRank } = this;
    this.lowestRank = INFINITE_RANK;
    const exceedsLimit = (other: number) => this.rankThrough(other) > lowestRank + RANK_INCREASE_MAX && isCutOff(other);
    const parent = this.chooseParent(undefined, nowUs, (other) => isDescendant(other) || exceedsLimit(other));
    if (parent === undefined || isCutOff(parent)) this.lowestRank = Math.min(this.lowestRank, lowestRank);
    return parent;
  }

  /** Applies the objective function, with hysteresis in favour of `parent`. */
  private findBest(
    parent: number | undefined,
    nowUs: number,
    isExcluded: (neighbour: number) => boolean,
  ): number | undefined {
    const parentCost = parent === undefined ? INFINITE_RANK : this.rankThrough(parent);
    let best = parentCost === INFINITE_RANK ? undefined : parent;
    let bestCost = INFINITE_RANK;
    for (const [neighbour, candidate] of this.all) {
      const cost = this.costOf(candidate);
      if (neighbour === parent || cost > bestCost || cost === INFINITE_RANK) continue;
      if (cost + HYSTERESIS > parentCost && nowUs - candidate.betterSinceUs <= HYSTERESIS_US) continue;
      if (cost >= parentCost || (cost === bestCost && this.winsTie(best!, neighbour)) || isExcluded(neighbour))
        continue;
      best = neighbour;
      bestCost = cost;
    }
    return best;
  }

  /** Between equal ranks, OF0 prefers the better link; then the lower index wins. */
  private winsTie(one: number, other: number): boolean {
    const difference = this.objective === "of0" ? this.all.get(one)!.linkCost - this.all.get(other)!.linkCost : 0;
    return (difference || one - other) < 0;
  }

  private costOf({ rank, linkCost }: Candidate): number {
    const cost = rank + rankIncrease(this.objective, linkCost);
    const costMax = Math.min(PATH_COST_MAX, this.lowestRank + RANK_INCREASE_MAX);
    return this.isUsable(linkCost) && cost <= costMax ? cost : INFINITE_RANK;
  }

  private isUsable(linkCost: number): boolean {
    return this.objective === "of0" || linkCost <= LINK_COST_MAX;
  }
}

/** A neighbour's transmission count after decay. */
function freshnessCount({ lastTxUs: usedUs, transmissions }: Candidate, nowUs: number): number {
  const halvings = Math.floor(nowUs / HALF_LIFE_US) - Math.floor(usedUs / HALF_LIFE_US);
  return transmissions >> Math.min(halvings, FRESH_MAX);
}

function isFresh(candidate: Candidate, nowUs: number): boolean {
  return nowUs - candidate.lastTxUs < FRESH_US && freshnessCount(candidate, nowUs) >= FRESH_MIN;
}
