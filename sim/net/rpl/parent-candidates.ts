/**
 * A node's candidate parents, their link estimates, and the choice among them by an objective function.
 * Constants follow Contiki-NG 9f80681d3 (os/net/routing/rpl-lite/rpl-neighbor.c and rpl-mrhof.c; os/net/link-stats.c).
 * Ranks and link costs are in 1/128 ETX.
 */

import { MRHOF, type Objective, type ParentCandidate } from "./objective.ts";

/** An ETX of 1; also MinHopRankIncrease, the rank of a gateway. */
export const ETX_UNIT = 128;
/** The rank of a node without a route. */
export const INFINITE_RANK = 0xffff;
/** Costlier paths are not used. */
export const PATH_COST_MAX = 32_768;
/** RPL_MAX_RANKINC: limit on a node's rank above its lowest so far, which bounds count-to-infinity. */
export const RANK_INCREASE_MAX = 8 * ETX_UNIT;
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
  readonly neighbour: number;
  rank: number;
  linkCost: number;
  signalStrengthDbm: number | undefined;
  /** The objective's latest rank increase. It is not rounded, so that its fraction breaks ties. */
  increase: number;
  /** End time of the last frame to it, and the freshness count then. */
  lastTxUs: number;
  transmissions: number;
  /** Frames lost since the last acknowledged one. */
  losses: number;
  /** Since when it has been better than the parent; `Infinity` if it is not. */
  betterSinceUs: number;
  /** Whether it is on the shortlist. */
  isListed: boolean;
}

/** Presents one node's candidates to its objective. It is reused, so that an evaluation allocates nothing. */
export class CandidateView implements ParentCandidate {
  rank = 0;
  etx = 0;
  signalStrengthDbm: number | undefined = undefined;
  isChargeRead = false;
  readonly #readCharge: () => number;

  constructor(readCharge: () => number) {
    this.#readCharge = readCharge;
  }

  /** A getter, since a followed life must know whether the charge is read. */
  get batteryLeft(): number {
    this.isChargeRead = true;
    return this.#readCharge();
  }

  /** What a node adds to this neighbour's rank: at least MinHopRankIncrease, or `Infinity` if it is unusable. */
  rankIncrease(objective: Objective, neighbour: Pick<Candidate, "rank" | "linkCost" | "signalStrengthDbm">): number {
    this.rank = neighbour.rank / ETX_UNIT;
    this.etx = neighbour.linkCost / ETX_UNIT;
    this.signalStrengthDbm = neighbour.signalStrengthDbm;
    return ETX_UNIT * Math.max(1, objective.cost(this));
  }
}

export class ParentCandidates {
  /** The best candidate, while it awaits a probe because its link estimate is stale. */
  urgentTarget: number | undefined = undefined;
  private readonly objective: Objective;
  private readonly view: CandidateView;
  private readonly prefersFresh: boolean;
  private readonly takesShortcuts: boolean;
  private readonly all = new Map<number, Candidate>();
  /**
   * Holds every candidate that gives a rank below {@link listedBelow}, which is what a new parent had to give at the last choice. A DIO
   * seldom raises that bar, so a choice among hundreds of neighbours visits only these few.
   */
  private readonly shortlist: Candidate[] = [];
  private listedBelow = 0;
  /** The node's lowest rank since it last joined. */
  private lowestRank = INFINITE_RANK;

  /**
   * @param prefersFresh whether the node probes {@link urgentTarget}, and so can wait for a fresh estimate
   * @param readCharge returns the share of the node's battery that is left
   * @param takesShortcuts false to compare all candidates at each choice
   */
  constructor(
    objective: Objective = MRHOF,
    prefersFresh = false,
    readCharge: () => number = () => 1,
    takesShortcuts = true,
  ) {
    this.takesShortcuts = takesShortcuts;
    this.prefersFresh = prefersFresh;
    this.objective = objective;
    this.view = new CandidateView(readCharge);
  }

  /** Whether costs can change without a DIO or a frame. */
  get dependsOnCharge(): boolean {
    return this.view.isChargeRead;
  }

  has(neighbour: number): boolean {
    return this.all.has(neighbour);
  }

  /**
   * Records a neighbour's advertised rank. A new neighbour is kept only if it is usable.
   * @param linkCost the initial cost of a new neighbour's link
   * @returns the objective's rank increase
   */
  updateRank(neighbour: number, rank: number, linkCost: number, signalStrengthDbm?: number): number {
    const known = this.all.get(neighbour);
    const entry = known ?? {
      neighbour,
      rank,
      linkCost,
      signalStrengthDbm,
      increase: Infinity,
      lastTxUs: -Infinity,
      transmissions: 0,
      losses: 0,
      betterSinceUs: Infinity,
      isListed: false,
    };
    entry.rank = rank;
    entry.signalStrengthDbm = signalStrengthDbm;
    this.evaluate(entry);
    if (known === undefined && entry.increase !== Infinity) this.all.set(neighbour, entry);
    return entry.increase;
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
    if (entry.losses === this.objective.lossesMax) {
      if (entry.isListed) this.shortlist.splice(this.shortlist.indexOf(entry), 1);
      return this.all.delete(neighbour);
    }
    const oldCost = entry.linkCost;
    const wasFresh = isFresh(entry, nowUs);
    const latest = (transmissions + (isAcknowledged ? 0 : NO_ACK_PENALTY)) * ETX_UNIT;
    entry.transmissions = Math.min(FRESH_MAX, freshnessCount(entry, nowUs) + transmissions);
    entry.lastTxUs = nowUs;
    const weight = EWMA_WEIGHT_PERCENT[isFresh(entry, nowUs) ? "fresh" : "stale"];
    entry.linkCost = Math.floor((oldCost * (100 - weight) + latest * weight) / 100);
    if (entry.linkCost !== oldCost) this.evaluate(entry);
    return entry.linkCost !== oldCost || !wasFresh;
  }

  clear(): void {
    this.all.clear();
    this.shortlist.length = 0;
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
    const ofParent = parent === undefined ? undefined : this.all.get(parent);
    if (ofParent !== undefined && !isFresh(ofParent, nowUs)) return parent;
    let target: number | undefined;
    let least = Infinity;
    for (const candidate of this.all.values()) {
      const { neighbour, rank, linkCost, lastTxUs } = candidate;
      const priority = isForBest ? rank + linkCost : Math.max(0, lastTxUs);
      if (priority >= least || isFresh(candidate, nowUs)) continue;
      target = neighbour;
      least = priority;
    }
    return target;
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
    if (this.dependsOnCharge) for (const candidate of this.all.values()) this.evaluate(candidate);
    const parentCost = parent === undefined ? INFINITE_RANK : this.rankThrough(parent);
    this.updateShortlist(parentCost, nowUs);
    const isStale = (neighbour: number) => !isFresh(this.all.get(neighbour)!, nowUs);
    let best = this.findBest(this.shortlist, parent, nowUs, isDescendant);
    if (!this.prefersFresh || best === undefined || !isStale(best)) this.urgentTarget = undefined;
    else {
      this.urgentTarget ??= best;
      if (best !== parent) {
        const freshParent = parentCost === INFINITE_RANK || isStale(parent!) ? undefined : parent;
        const rivals = freshParent === parent ? this.shortlist : this.all.values();
        const fresh = this.findBest(rivals, freshParent, nowUs, (other) => isStale(other) || isDescendant(other));
        // Only a node that is attached already falls back on a stale link.
        if (fresh !== undefined || parent === undefined) best = fresh;
      }
    }
    if (best !== undefined) this.lowestRank = Math.min(this.lowestRank, this.rankThrough(best));
    return best;
  }

  /**
   * Chooses a parent for a node that has none. Contiki-NG then drops the rank limit of RFC 6550 §8.2.2.4, which allows a long detour
   * (rpl-dag.c, `rpl_dag_update_state`). Nodes that are cut off do not count to infinity, since they get no DAO-ACK and so stay silent.
   */
  rejoin(nowUs: number, isDescendant: (neighbour: number) => boolean): number | undefined {
    this.lowestRank = INFINITE_RANK;
    return this.chooseParent(undefined, nowUs, isDescendant);
  }

  /** Leaves exactly the candidates that are better than the parent on the shortlist, and notes since when they are. */
  private updateShortlist(parentCost: number, nowUs: number): void {
    const { shortlist } = this;
    const bar = Math.min(parentCost, this.rankMax + 1);
    const hasRisen = bar > this.listedBelow;
    this.listedBelow = bar;
    if (hasRisen || !this.takesShortcuts) for (const candidate of this.all.values()) this.listIfCheap(candidate);
    let kept = 0;
    for (const candidate of shortlist) {
      candidate.isListed = this.costOf(candidate) < parentCost;
      candidate.betterSinceUs = candidate.isListed ? Math.min(candidate.betterSinceUs, nowUs) : Infinity;
      if (candidate.isListed) shortlist[kept++] = candidate;
    }
    if (kept < shortlist.length) shortlist.length = kept;
  }

  private listIfCheap(candidate: Candidate): void {
    if (candidate.isListed || !(candidate.rank + Math.round(candidate.increase) < this.listedBelow)) return;
    candidate.isListed = true;
    this.shortlist.push(candidate);
  }

  /** The one of `rivals` that gives the least rank, if the objective leaves `parent` for it. */
  private findBest(
    rivals: Iterable<Candidate>,
    parent: number | undefined,
    nowUs: number,
    isExcluded: (neighbour: number) => boolean,
  ): number | undefined {
    const parentCost = parent === undefined ? INFINITE_RANK : this.rankThrough(parent);
    let best = parentCost === INFINITE_RANK ? undefined : parent;
    let bestCost = INFINITE_RANK;
    for (const candidate of rivals) {
      const { neighbour } = candidate;
      const cost = this.costOf(candidate);
      if (cost >= parentCost || cost > bestCost || (cost === bestCost && this.winsTie(best!, neighbour))) continue;
      if (parentCost !== INFINITE_RANK) {
        const lead = { gain: (parentCost - cost) / ETX_UNIT, betterForUs: nowUs - candidate.betterSinceUs };
        if (!this.objective.shouldSwitch(lead)) continue;
      }
      if (isExcluded(neighbour)) continue;
      best = neighbour;
      bestCost = cost;
    }
    return best;
  }

  /** Between equal ranks, the one that was lower before rounding wins, and then the lower index. */
  private winsTie(challenger: number, other: number): boolean {
    const a = this.all.get(challenger)!;
    const b = this.all.get(other)!;
    return (a.rank + a.increase - (b.rank + b.increase) || challenger - other) < 0;
  }

  private evaluate(candidate: Candidate): void {
    candidate.increase = this.view.rankIncrease(this.objective, candidate);
    this.listIfCheap(candidate);
  }

  /** The highest rank that the node may take. */
  private get rankMax(): number {
    return Math.min(PATH_COST_MAX, this.lowestRank + RANK_INCREASE_MAX);
  }

  private costOf({ rank, increase }: Candidate): number {
    const cost = rank + Math.round(increase);
    return cost <= this.rankMax ? cost : INFINITE_RANK;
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
