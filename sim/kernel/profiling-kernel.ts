/** A kernel that profiles simulation and wall time per event kind. It is a subclass, so normal runs have no overhead. */
import type { EventHandler } from "./event-records.ts";
import { Kernel } from "./kernel.ts";

/** Totals of one event kind. */
export interface KindProfile {
  readonly name: string;
  readonly fired: number;
  /** Total simulation time between each of these events and the event before it. */
  readonly advancedUs: number;
  /** Wall time in their handlers and the queue. */
  readonly realNs: number;
}

export class ProfilingKernel extends Kernel {
  private readonly clockNs: () => number;
  private readonly firedByKind: number[] = [];
  private readonly advancedUsByKind: number[] = [];
  private readonly realNsByKind: number[] = [];

  /**
   * @param clockNs wall clock; it does not affect the run
   * @param tieKey see {@link Kernel}, as for `takesShortcuts`
   */
  constructor(clockNs: () => number, tieKey?: number, takesShortcuts?: boolean) {
    super(tieKey, takesShortcuts);
    this.clockNs = clockNs;
  }

  override register(name: string, handler: EventHandler): number {
    const kind = super.register(name, handler);
    this.firedByKind[kind] = 0;
    this.advancedUsByKind[kind] = 0;
    this.realNsByKind[kind] = 0;
    return kind;
  }

  /** The profile by descending wall time, with ties in registration order. */
  profile(): readonly KindProfile[] {
    const rows = this.kindNames.map((name, kind) => ({
      name,
      fired: this.firedByKind[kind],
      advancedUs: this.advancedUsByKind[kind],
      realNs: this.realNsByKind[kind],
    }));
    return rows.sort((row, other) => other.realNs - row.realNs);
  }

  /** Always false, so that every event is profiled separately. */
  override isQuietFor(): boolean {
    return false;
  }

  protected override fire(slot: number): void {
    const kind = this.queue.kindOf(slot);
    this.firedByKind[kind]++;
    this.advancedUsByKind[kind] += this.queue.timeOf(slot) - this.nowUs;
    const startNs = this.clockNs();
    super.fire(slot);
    this.realNsByKind[kind] += this.clockNs() - startNs;
  }
}
