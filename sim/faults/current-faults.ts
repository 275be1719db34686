/** Tracks the currently active faults of one kind, without scanning all faults. */
import type { Kernel } from "../kernel/kernel.ts";
import type { Lasting } from "./fault.ts";

/** A fault with each node's role in it; 0 means unaffected. */
export interface Current<F> {
  readonly fault: F;
  readonly sides: Uint8Array;
}

interface More<F> {
  /** How long a fault stays listed after its end. Default: 0. */
  readonly lingersUs?: number;
  /** Called when a fault leaves the list, even if it was never queried while active. */
  readonly ended?: (fault: F) => void;
}

const NONE: readonly Current<never>[] = [];

/** Returns a mask of the nodes that a fault affects. */
export function sidesOfStruck({ nodes }: Lasting, count: number): Uint8Array {
  const sides = new Uint8Array(count);
  for (const node of nodes) sides[node] = 1;
  return sides;
}

export class CurrentFaults<F extends Lasting> {
  private readonly faults: readonly F[];
  private readonly clock: Pick<Kernel, "nowUs">;
  private readonly sidesOf: (fault: F) => Uint8Array;
  private readonly lingersUs: number;
  private readonly ended: ((fault: F) => void) | undefined;
  /** Number of faults that have started. */
  private begun = 0;
  /** When the next fault starts or an active one expires. */
  private changeUs: number;
  private known: readonly Current<F>[] = [];

  /** @param faults in time order */
  constructor(
    faults: readonly F[],
    clock: Pick<Kernel, "nowUs">,
    sidesOf: (fault: F) => Uint8Array,
    { lingersUs = 0, ended }: More<F> = {},
  ) {
    this.faults = faults;
    this.clock = clock;
    this.sidesOf = sidesOf;
    this.lingersUs = lingersUs;
    this.ended = ended;
    this.changeUs = faults.length > 0 ? faults[0].atUs : Number.POSITIVE_INFINITY;
  }

  /** The active faults, in time order. */
  now(): readonly Current<F>[] {
    if (this.clock.nowUs >= this.changeUs) this.look();
    return this.known;
  }

  /** The active faults that affect a node. Allocates nothing if there are none. */
  at(node: number): readonly Current<F>[] {
    const current = this.now();
    for (const { sides } of current) if (sides[node] !== 0) return current.filter((one) => one.sides[node] !== 0);
    return NONE;
  }

  private look(): void {
    const { nowUs } = this.clock;
    const { faults, lingersUs } = this;
    const lasts = (fault: F) => {
      const isKept = fault.untilUs + lingersUs > nowUs;
      if (!isKept) this.ended?.(fault);
      return isKept;
    };
    const known = this.known.filter(({ fault }) => lasts(fault));
    for (; this.begun < faults.length && faults[this.begun].atUs <= nowUs; this.begun++) {
      const fault = faults[this.begun];
      if (lasts(fault)) known.push({ fault, sides: this.sidesOf(fault) });
    }
    this.known = known;
    this.changeUs = this.begun < faults.length ? faults[this.begun].atUs : Number.POSITIVE_INFINITY;
    for (const { fault } of known) this.changeUs = Math.min(this.changeUs, fault.untilUs + lingersUs);
  }
}
