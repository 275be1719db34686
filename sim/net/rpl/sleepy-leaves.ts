/**
 * Parent selection of sleepy leaves, which receive no broadcasts. When its parent stops responding or advertises infinite rank, a leaf
 * solicits its neighbours, stays awake for the responses and chooses, as in OpenThread (src/core/thread/mle.cpp). Its routers always listen.
 * Ours may not, so the request is strobed: a router waits for one strobe before it responds, and the leaf for two.
 */

import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";
import type { StochasticLinkLayer } from "../link-layer.ts";
import type { Routes } from "../routes.ts";
import type { RplCounters } from "./counters.ts";
import { INFINITE_RANK, ParentCandidates } from "./parent-candidates.ts";
import type { RplSettings } from "./settings.ts";

/** OpenThread's kParentRequestRouterTimeout. */
const PARENT_REQUEST_TIMEOUT_US = 750_000;
/**
 * A leaf waits as long as its parent has lacked a route, so the back-off doubles: from half of the DIS interval up to
 * OPENTHREAD_CONFIG_MLE_ATTACH_BACKOFF_MAXIMUM_INTERVAL.
 */
const MAX_BACKOFF_US = 1_200_000_000;

interface SleepyLeavesParts {
  readonly kernel: Kernel;
  readonly routes: Routes;
  readonly settings: RplSettings;
  readonly counters: RplCounters;
  readonly batteryLeft: (node: number) => number;
  readonly nodes: number;
  readonly radio: Pick<StochasticLinkLayer, "seekParent" | "changeParent" | "strobeUsAt" | "signalStrengthDbm">;
  readonly linkCost: (from: number, to: number) => number;
  readonly sendDis: (leaf: number) => void;
  readonly sendDao: (leaf: number) => void;
}

export class SleepyLeaves {
  private readonly parts: SleepyLeavesParts;
  /** Responses received by each searching leaf. */
  private readonly responses = new Map<number, ParentCandidates>();
  /** Since when each leaf's parent has lacked a route. */
  private readonly lostUs = new Map<number, number>();
  private readonly seekEvent: Float64Array;
  private readonly chooseKind: number;
  private readonly seekKind: number;

  constructor(parts: SleepyLeavesParts) {
    this.parts = parts;
    this.seekEvent = new Float64Array(parts.nodes).fill(NO_EVENT);
    this.chooseKind = parts.kernel.register("leaf chooses a parent", (leaf) => this.choose(leaf));
    this.seekKind = parts.kernel.register("leaf seeks a parent", (leaf) => {
      if (this.lostUs.has(leaf)) parts.radio.seekParent?.(leaf);
    });
  }

  /** Solicits the neighbours, and schedules the choice of a parent. */
  startParentSearch(leaf: number): void {
    if (this.responses.has(leaf)) return;
    const { settings, batteryLeft } = this.parts;
    this.responses.set(leaf, new ParentCandidates(settings.objective, false, () => batteryLeft(leaf)));
    this.parts.sendDis(leaf);
    const strobeUs = this.parts.radio.strobeUsAt?.(leaf) ?? 0;
    this.parts.kernel.after(2 * strobeUs + PARENT_REQUEST_TIMEOUT_US, leaf, this.chooseKind);
  }

  handleDio(leaf: number, from: number, rank: number): void {
    const { kernel, routes, linkCost, radio } = this.parts;
    this.responses.get(leaf)?.updateRank(from, rank, linkCost(leaf, from), radio.signalStrengthDbm?.(leaf, from));
    if (from !== routes.nextHopToGateway(leaf)) return;
    if (rank !== INFINITE_RANK) this.lostUs.delete(leaf);
    else if (!this.lostUs.has(leaf)) {
      this.lostUs.set(leaf, kernel.nowUs);
      this.scheduleSearch(leaf, 0);
    }
  }

  nodeDown(leaf: number): void {
    this.responses.delete(leaf);
    this.lostUs.delete(leaf);
  }

  private choose(leaf: number): void {
    const { kernel, routes, radio, sendDao } = this.parts;
    const { nowUs } = kernel;
    const parent = this.responses
      .get(leaf)
      ?.chooseParent(undefined, nowUs, (other) => routes.leadsThrough(other, leaf));
    this.responses.delete(leaf);
    if (parent !== undefined && parent !== routes.nextHopToGateway(leaf)) {
      this.lostUs.delete(leaf);
      routes.turnTo(leaf, parent);
      radio.changeParent?.(leaf, parent);
      this.parts.counters.count("parentChanges");
      sendDao(leaf);
    }
    const lostUs = this.lostUs.get(leaf);
    if (lostUs === undefined) return;
    const minUs = Math.floor(this.parts.settings.disIntervalUs / 2);
    this.scheduleSearch(leaf, Math.max(minUs, Math.min(MAX_BACKOFF_US, nowUs - lostUs)));
  }

  /** Replaces a pending search, since the MAC starts searches too, and each would otherwise repeat for ever. */
  private scheduleSearch(leaf: number, afterUs: number): void {
    const { kernel } = this.parts;
    kernel.cancelIn(this.seekEvent, leaf);
    kernel.afterInto(this.seekEvent, leaf, afterUs, leaf, this.seekKind);
  }
}
