/**
 * Decides when RPL repairs precomputed routes (`routing: repaired`). A repair begins when a router halts or a fault destroys a frame. Once
 * nothing has been broken for some time, the precomputed routes hold again. That stands for the probes and DIOs by which RPL returns to them.
 */
import { US_PER_MIN } from "../../../models/base/units.ts";
import type { Kernel } from "../../kernel/kernel.ts";

/** Twice the longest heartbeat interval of `reporting`, so that a repair is paid for before routes are free again. Our choice. */
export const WHOLE_US = 120 * US_PER_MIN;

/** What nodes know without paying for it, and the planner of their routes. */
export interface RepairParts {
  neighboursOf(node: number): readonly number[];
  isUp(node: number): boolean;
  /** Whether a fault now destroys frames on a link, in either direction. */
  isCut(from: number, to: number): boolean;
  /** Whether any fault that destroys frames is in force. */
  hasLossFault(): boolean;
  /** Returns every fixed node to its precomputed parent. */
  replan(): void;
}

export class RepairPeriod {
  isUnderWay = false;
  private readonly kernel: Kernel;
  private readonly parts: RepairParts;
  private readonly changed: () => void;
  private readonly haltedRouters = new Set<number>();
  private readonly checkKind: number;
  /** The latest time at which something was seen to be broken. */
  private brokenUs = 0;

  /** @param changed called when a repair has begun or ended */
  constructor(kernel: Kernel, parts: RepairParts, changed: () => void) {
    this.kernel = kernel;
    this.parts = parts;
    this.changed = changed;
    this.checkKind = kernel.register("repair may end", (node) => this.check(node));
  }

  /** @param node a node that the break concerns, under which the kernel files the timer */
  broke(node: number): void {
    this.brokenUs = this.kernel.nowUs;
    if (this.isUnderWay) return;
    this.isUnderWay = true;
    this.kernel.after(WHOLE_US, node, this.checkKind);
    this.changed();
  }

  routerDown(node: number): void {
    this.haltedRouters.add(node);
    this.broke(node);
  }

  routerUp(node: number): void {
    if (this.haltedRouters.delete(node)) this.broke(node);
  }

  private check(node: number): void {
    const { kernel, parts } = this;
    // A cut that routes bypass destroys no more frames.
    if (this.haltedRouters.size > 0 || parts.hasLossFault()) this.brokenUs = kernel.nowUs;
    const leftUs = this.brokenUs + WHOLE_US - kernel.nowUs;
    if (leftUs > 0) {
      kernel.after(leftUs, node, this.checkKind);
      return;
    }
    this.isUnderWay = false;
    this.changed();
  }
}
