/**
 * Parent selection of sleepy leaves, which receive no broadcasts. When its parent stops responding or advertises infinite rank, a leaf
 * solicits its neighbours, stays awake for the responses and chooses, as in OpenThread (src/core/thread/mle.cpp).
 */
import type { Kernel } from "../../kernel/kernel.ts";
import type { StochasticLinkLayer } from "../carrier.ts";
import type { Routes } from "../routes.ts";
import { ParentCandidates, INFINITE_RANK } from "./candidates.ts";

/** OpenThread's kParentRequestRouterTimeout. */
const PARENT_REQUEST_TIMEOUT_US = 750_000;
/**
 * A leaf waits as long as its parent has lacked a route, so the back-off doubles: from half of RPL_DIS_INTERVAL up to
 * OPENTHREAD_CONFIG_MLE_ATTACH_BACKOFF_MAXIMUM_INTERVAL.
 */
const MIN_BACKOFF_US = 15_000_000;
const MAX_BACKOFF_US = 1_200_000_000;

export interface SleepyLeavesParts {
  readonly kernel: Kernel;
  readonly routes: Routes;
  readonly radio: Pick<StochasticLinkLayer, "seekParent" | "changeParent">;
  readonly linkCost: (from: number, to: number) => number;
  readonly sendDis: (leaf: number) => void;
  readonly sendDao: (leaf: number) => void;
}

export class SleepyLeaves {
  private readonly parts: SleepyLeavesParts;
  /** Responses received by each searching leaf. */
  private readonly answers = new Map<number, ParentCandidates>();
  /** Since when each leaf's parent has lacked a route. */
  private readonly lostUs = new Map<number, number>();
  private readonly chooseKind: number;
  private readonly seekKind: number;

  constructor(parts: SleepyLeavesParts) {
    this.parts = parts;
    this.chooseKind = parts.kernel.register("leaf chooses a parent", (leaf) => this.choose(leaf));
    this.seekKind = parts.kernel.register("leaf seeks a parent", (leaf) => {
      if (this.lostUs.has(leaf)) parts.radio.seekParent?.(leaf);
    });
  }

  /** Solicits the neighbours, and schedules the choice of a parent. */
  startParentSearch(leaf: number): void {
    if (this.answers.has(leaf)) return;
    this.answers.set(leaf, new ParentCandidates());
    this.parts.sendDis(leaf);
    this.parts.kernel.after(PARENT_REQUEST_TIMEOUT_US, leaf, this.chooseKind);
  }

  handleDio(leaf: number, from: number, rank: number): void {
    const { kernel, routes, linkCost } = this.parts;
    this.answers.get(leaf)?.updateRank(from, rank, linkCost(leaf, from));
    if (from !== routes.nextHopToGateway(leaf)) return;
    if (rank !== INFINITE_RANK) this.lostUs.delete(leaf);
    else if (!this.lostUs.has(leaf)) {
      this.lostUs.set(leaf, kernel.nowUs);
      kernel.after(0, leaf, this.seekKind);
    }
  }

  nodeDown(leaf: number): void {
    this.answers.delete(leaf);
    this.lostUs.delete(leaf);
  }

  private choose(leaf: number): void {
    const { kernel, routes, radio, sendDao: advertise } = this.parts;
    const { nowUs } = kernel;
    const parent = this.answers.get(leaf)?.chooseParent(undefined, nowUs, (other) => routes.leadsThrough(other, leaf));
    this.answers.delete(leaf);
    if (parent !== undefined && parent !== routes.nextHopToGateway(leaf)) {
      this.lostUs.delete(leaf);
      routes.turnTo(leaf, parent);
      radio.changeParent?.(leaf, parent);
      advertise(leaf);
    }
    const lostUs = this.lostUs.get(leaf);
    if (lostUs === undefined) return;
    kernel.after(Math.max(MIN_BACKOFF_US, Math.min(MAX_BACKOFF_US, nowUs - lostUs)), leaf, this.seekKind);
  }
}
