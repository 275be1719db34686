/**
 * History of values published without a timestamp. A received value is matched to the first equal one after the receiver's previous
 * reading. After losses, a constant value matches an earlier reading until it changes.
 */
import { stored } from "../base/stored.ts";

/** More than clients and broker buffer for one receiver. */
const KEPT = 2048;

interface Said {
  readonly timestampMs: number;
  readonly value: number;
}

export class SaidValues {
  /** By origin, in time order. */
  private readonly said = new Map<string, Said[]>();

  add(origin: string, timestampMs: number, value: number): void {
    const of = this.said.get(origin) ?? stored(this.said, origin, []);
    of.push({ timestampMs, value });
    if (of.length === 2 * KEPT) of.splice(0, KEPT);
  }

  /** Timestamp of the origin's first message after `afterMs` with this value. */
  stampOf(origin: string, value: number, afterMs: number): number | undefined {
    const of = this.said.get(origin) ?? [];
    let from = of.length;
    while (from > 0 && of[from - 1].timestampMs > afterMs) from--;
    for (let i = from; i < of.length; i++) if (of[i].value === value) return of[i].timestampMs;
    return undefined;
  }
}
