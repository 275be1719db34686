/** Tracks the currently active faults of one kind, without scanning all faults. */
import type { Kernel } from "../kernel/kernel.ts";
import type { IntervalFault } from "./fault.ts";

/** Faults are dated in calendar time, which is the sum of these two. */
export type Calendar = Pick<Kernel, "nowUs" | "skippedUs">;

/** A fault with each node's role in it; 0 means unaffected. */
export interface ActiveFault<F> {
  readonly fault: F;
  readonly roles: Uint8Array;
}

interface ActiveFaultsOptions<F> {
  /** How long a fault stays listed after its end. Default: 0. */
  readonly lingersUs?: number;
  /** Called when a fault leaves the list, even if it was never queried while active. */
  readonly ended?: (fault: F) => void;
}

const NONE: readonly ActiveFault<never>[] = [];

/** Returns a mask of the nodes that a fault affects. */
export function affectedNodeMask({ nodes }: IntervalFault, count: number): Uint8Array {
  const roles = new Uint8Array(count);
  for (const node of nodes) roles[node] = 1;
  return roles;
}

export class ActiveFaults<F extends IntervalFault> {
  private readonly faults: readonly F[];
  private readonly clock: Calendar;
  private readonly rolesOf: (fault: F) => Uint8Array;
  private readonly lingersUs: number;
  private readonly ended: ((fault: F) => void) | undefined;
  /** Number of faults that have started. */
  private startedCount = 0;
  /** When the next fault starts or an active one expires. */
  private nextChangeUs: number;
  private active: readonly ActiveFault<F>[] = [];
  /** By node, those of `active` that affect it, as far as they have been asked for. */
  private byNode: (readonly ActiveFault<F>[] | undefined)[] = [];

  /** @param faults in time order */
  constructor(
    faults: readonly F[],
    clock: Calendar,
    rolesOf: (fault: F) => Uint8Array,
    { lingersUs = 0, ended }: ActiveFaultsOptions<F> = {},
  ) {
    this.faults = faults;
    this.clock = clock;
    this.rolesOf = rolesOf;
    this.lingersUs = lingersUs;
    this.ended = ended;
    this.nextChangeUs = faults.length > 0 ? faults[0].atUs : Number.POSITIVE_INFINITY;
  }

  /** The active faults, in time order. */
  now(): readonly ActiveFault<F>[] {
    if (this.clock.nowUs + this.clock.skippedUs >= this.nextChangeUs) this.refresh();
    return this.active;
  }

  /** The active faults that affect a node. */
  at(node: number): readonly ActiveFault<F>[] {
    const current = this.now();
    return current.length === 0 ? NONE : (this.byNode[node] ?? this.findAt(node));
  }

  private findAt(node: number): readonly ActiveFault<F>[] {
    this.byNode[node] = this.active.filter(({ roles }) => roles[node] !== 0);
    return this.byNode[node];
  }

  private refresh(): void {
    const nowUs = this.clock.nowUs + this.clock.skippedUs;
    const { faults, lingersUs } = this;
    const isActive = (fault: F) => {
      const isKept = fault.untilUs + lingersUs > nowUs;
      if (!isKept) this.ended?.(fault);
      return isKept;
    };
    const active = this.active.filter(({ fault }) => isActive(fault));
    for (; this.startedCount < faults.length && faults[this.startedCount].atUs <= nowUs; this.startedCount++) {
      const fault = faults[this.startedCount];
      if (isActive(fault)) active.push({ fault, roles: this.rolesOf(fault) });
    }
    this.active = active;
    this.byNode = new Array(active[0]?.roles.length ?? 0).fill(undefined);
    this.nextChangeUs = this.startedCount < faults.length ? faults[this.startedCount].atUs : Number.POSITIVE_INFINITY;
    for (const { fault } of active) this.nextChangeUs = Math.min(this.nextChangeUs, fault.untilUs + lingersUs);
  }
}
