/** Records which updates each evaluated subscriber received from each node, and derives its estimates. */

import { decimalOf } from "../../../sim/base/digits.ts";
import type { Observer } from "../../../sim/observer.ts";
import { Column } from "../metrics/column.ts";
import type { Case } from "./case.ts";
import { courseOf, type Trend } from "./course.ts";
import type { JudgedMembers } from "./judged-members.ts";
import type { Knowledge } from "./knowledge.ts";

/** A broker's report on a node's connection, as a subscriber received it. */
export interface Status {
  readonly atUs: number;
  readonly isConnected: boolean;
}

/** One origin's messages, by ascending timestamp. */
interface Published {
  readonly stampMs: Column;
  readonly takenUs: Column;
  readonly atUs: Column;
}

/**
 * Keeps only fresh updates: a message older than one already received changes no estimate. Takes 32 bytes per update and about a dozen per
 * message.
 */
export class BeliefRecord implements Observer {
  readonly judged: JudgedMembers;
  readonly #nodes: number;
  readonly #indexByName: ReadonlyMap<string, number>;
  readonly #published: (Published | undefined)[] = [];
  /** Per pair: index of the newest message received, or −1. */
  readonly #newest: Int32Array;
  readonly #pair = new Column();
  readonly #atUs = new Column();
  readonly #takenUs = new Column();
  readonly #value = new Column();
  /** Only for updates that carry a trend. */
  readonly #trends = new Map<number, Trend>();
  /** Per pair, in time order. */
  readonly #statuses = new Map<number, Status[]>();
  /** The updates of pair p are order[start[p]] … order[start[p + 1] − 1]. */
  #index: { readonly start: Int32Array; readonly order: Int32Array; readonly length: number } | undefined;

  constructor(names: readonly string[], judged: JudgedMembers) {
    this.judged = judged;
    this.#nodes = names.length;
    this.#indexByName = new Map(names.map((name, node) => [name, node]));
    this.#newest = new Int32Array(judged.slots * names.length).fill(-1);
  }

  published(node: number, _ordinal: number, timestampMs: number, takenAtUs: number, atUs: number): void {
    let published = this.#published[node];
    if (published === undefined) {
      published = { stampMs: new Column(8), takenUs: new Column(8), atUs: new Column(8) };
      this.#published[node] = published;
    }
    published.stampMs.push(timestampMs);
    published.takenUs.push(takenAtUs);
    published.atUs.push(atUs);
  }

  delivered(
    node: number,
    origin: string,
    timestampMs: number,
    value: number,
    _hops: number,
    atUs: number,
    perSample = 0,
  ): void {
    const slot = this.judged.slotOf[node];
    const from = this.#indexByName.get(origin);
    if (slot < 0 || from === undefined || this.judged.slotOf[from] === slot) return;
    const published = this.#published[from];
    const rank = published === undefined ? -1 : rankOf(published.stampMs, timestampMs);
    const pair = slot * this.#nodes + from;
    if (published === undefined || rank <= this.#newest[pair]) return;
    this.#newest[pair] = rank;
    if (perSample !== 0) this.#trends.set(this.#pair.length, { perSample, publishedUs: published.atUs.at(rank) });
    this.#pair.push(pair);
    this.#atUs.push(atUs);
    this.#takenUs.push(published.takenUs.at(rank));
    this.#value.push(decimalOf(value));
  }

  toldOfConnection(node: number, origin: string, isConnected: boolean, atUs: number): void {
    const slot = this.judged.slotOf[node];
    const from = this.#indexByName.get(origin);
    if (slot < 0 || from === undefined) return;
    const pair = slot * this.#nodes + from;
    const told = this.#statuses.get(pair);
    if (told === undefined) this.#statuses.set(pair, [{ atUs, isConnected }]);
    else told.push({ atUs, isConnected });
  }

  /** The connection reports about a node that this slot's subscriber received, in order. */
  statuses(slot: number, node: number): readonly Status[] {
    return this.#statuses.get(slot * this.#nodes + node) ?? [];
  }

  /** The updates from a node that this slot's subscriber received. */
  knowledge(slot: number, node: number): Knowledge {
    const { start, order } = this.#sorted();
    const pair = slot * this.#nodes + node;
    const first = start[pair];
    return {
      length: start[pair + 1] - first,
      atUs: (i) => this.#atUs.at(order[first + i]),
      takenUs: (i) => this.#takenUs.at(order[first + i]),
      value: (i) => this.#value.at(order[first + i]),
    };
  }

  /** This slot's estimate of a node, with trends extrapolated. */
  beliefs(
    slot: number,
    node: number,
    { samplePeriodUs, durationUs }: Pick<Case, "samplePeriodUs" | "durationUs">,
  ): Knowledge {
    const known = this.knowledge(slot, node);
    if (this.#trends.size === 0) return known;
    const { start, order } = this.#sorted();
    const first = start[slot * this.#nodes + node];
    return courseOf(known, (i) => this.#trends.get(order[first + i]), samplePeriodUs, durationUs);
  }

  /** Groups updates by pair with a stable counting sort, cached until more arrive. */
  #sorted(): { readonly start: Int32Array; readonly order: Int32Array } {
    const { length } = this.#pair;
    if (this.#index?.length === length) return this.#index;
    const start = new Int32Array(this.#newest.length + 1);
    for (let i = 0; i < length; i++) start[this.#pair.at(i) + 1]++;
    for (let pair = 0; pair < this.#newest.length; pair++) start[pair + 1] += start[pair];
    const next = start.slice();
    const order = new Int32Array(length);
    for (let i = 0; i < length; i++) order[next[this.#pair.at(i)]++] = i;
    this.#index = { start, order, length };
    return this.#index;
  }
}

/** Binary search that tries the last element first; −1 if absent. */
function rankOf(stamps: Column, stampMs: number): number {
  let low = 0;
  let high = stamps.length - 1;
  if (high >= 0 && stamps.at(high) === stampMs) return high;
  while (low <= high) {
    const middle = (low + high) >>> 1;
    const found = stamps.at(middle);
    if (found === stampMs) return middle;
    if (found < stampMs) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
}
