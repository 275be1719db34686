/** Log of temporary node outages, caused by faults or by an empty battery awaiting solar charge. */

export interface Outage {
  readonly fromUs: number;
  /** `Infinity` while it lasts. */
  toUs: number;
  /** True for an empty battery, false for a fault. */
  readonly isEmpty: boolean;
}

export class OutageLog {
  private readonly byNode = new Map<number, Outage[]>();

  begin(node: number, atUs: number, isEmpty: boolean): void {
    const outages = this.byNode.get(node) ?? [];
    this.byNode.set(node, outages);
    outages.push({ fromUs: atUs, toUs: Number.POSITIVE_INFINITY, isEmpty });
  }

  /** Closes the node's open outage, if any. */
  end(node: number, atUs: number): void {
    const last = this.of(node).at(-1);
    if (last?.toUs === Number.POSITIVE_INFINITY) last.toUs = atUs;
  }

  /** A node's outages in time order. */
  of(node: number): Outage[] {
    return this.byNode.get(node) ?? [];
  }

  /** A node's total downtime before `untilUs`. */
  downtimeUs(node: number, untilUs: number): number {
    const lastedUs = (sum: number, { fromUs, toUs }: Outage) =>
      sum + Math.min(toUs, untilUs) - Math.min(fromUs, untilUs);
    return this.of(node).reduce(lastedUs, 0);
  }
}
