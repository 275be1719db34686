/** Collects selected nodes' observables in a time span, and the last few before it. */

import { isSymbolic, type SampleSymbols, formatSampleValue } from "../../../sim/base/symbols.ts";
import type { FrameOutcome } from "../../../sim/net/outcome.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { Observable } from "./observable.ts";
import type { ComparedRun, TimeSpan } from "./side.ts";

export class EventCollector implements Observer {
  /** Per node, in order. */
  readonly within: readonly Observable[][];
  /** The last before the span, over all selected nodes, in time order. */
  readonly before: Observable[] = [];
  private readonly names: readonly string[];
  private readonly symbols: SampleSymbols;
  private readonly counted: readonly boolean[];
  private readonly span: TimeSpan;
  private readonly context: number;
  private readonly most: number;

  /**
   * @param counted per node: whether it is selected
   * @param context how many earlier observables to keep
   * @param most how many to keep per node
   */
  constructor(
    { names, symbols }: Pick<ComparedRun, "names" | "symbols">,
    counted: readonly boolean[],
    span: TimeSpan,
    context: number,
    most = Number.POSITIVE_INFINITY,
  ) {
    this.names = names;
    this.symbols = symbols;
    this.counted = counted;
    this.span = span;
    this.context = context;
    this.most = most;
    this.within = names.map(() => []);
  }

  booted(node: number, atUs: number): void {
    this.take(node, { atUs, node: this.names[node], what: "boot" });
  }
  died(node: number, atUs: number): void {
    this.take(node, { atUs, node: this.names[node], what: "death" });
  }
  frameOnAir(node: number, atUs: number, _airtimeUs: number, onAirBytes: number, to: number, frame: Uint8Array): void {
    const addressee = to < 0 ? null : this.names[to];
    this.take(node, {
      atUs,
      node: this.names[node],
      what: "frame on air",
      to: addressee,
      onAirBytes,
      frame: frame.slice(),
    });
  }
  copiesOnAir(node: number, _startUs: number, copies: number, airtimeUs: number, atUs: number): void {
    this.take(node, { atUs, node: this.names[node], what: "copies on air", copies, airtimeUs });
  }
  frameOutcome(node: number, transmitter: number, atUs: number, outcome: FrameOutcome): void {
    this.take(node, { atUs, node: this.names[node], what: "frame outcome", from: this.names[transmitter], outcome });
  }
  delivered(node: number, origin: string, timestampMs: number, value: number, hops: number, atUs: number): void {
    const isSaid = isSymbolic(this.symbols) && !Number.isNaN(value);
    const told = isSaid
      ? { value: null, number: value, said: formatSampleValue(this.symbols, value) }
      : { value: Number.isNaN(value) ? null : value };
    this.take(node, { atUs, node: this.names[node], what: "delivery", origin, timestampMs, ...told, hops });
  }

  private take(node: number, observable: Observable): void {
    if (!this.counted[node] || observable.atUs >= this.span.toUs) return;
    if (observable.atUs >= this.span.fromUs) {
      if (this.within[node].length < this.most) this.within[node].push(observable);
      return;
    }
    this.before.push(observable);
    if (this.before.length > this.context) this.before.shift();
  }
}
