/** Records which updates each evaluated subscriber received from each node, and derives its estimates. */

import { shortestFloat32Decimal } from "../../../models/base/reading-precision.ts";
import { toLocalUs, toSimulationUs } from "../../../models/sensor/sampling-clock.ts";
import { NO_SAMPLE } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import { NumberColumn } from "../base/number-column.ts";
import type { UpdateSeries } from "../truth/detection.ts";
import { type EvaluatedSubscribers, PairIndex } from "../truth/evaluated-subscribers.ts";
import type { EvaluationInput } from "../truth/evaluation-rules.ts";
import { PublishedMessages } from "./published-messages.ts";

/** A linear trend sent with a reading. */
interface Trend {
  /** Change per sample. */
  readonly perSample: number;
  /** Publication time; the value refers to the last sample before it. */
  readonly publishedUs: number;
}

/**
 * Expands updates with trends into a step series, with one step per sampling period.
 * @param trendOf the i-th update's trend; `undefined`: the value is constant
 * @param clockRate of the sender, whose samples the trend counts
 */
export function extrapolateTrends(
  updates: UpdateSeries,
  trendOf: (i: number) => Trend | undefined,
  samplePeriodUs: number,
  endUs: number,
  clockRate = 1,
): UpdateSeries {
  const atUs = new NumberColumn();
  const takenUs = new NumberColumn();
  const values = new NumberColumn();
  const pushEstimate = (instantUs: number, i: number, value: number): void => {
    atUs.push(instantUs);
    takenUs.push(updates.takenUs(i));
    values.push(value);
  };
  const lastLocalUs = (instantUs: number): number => toLocalUs(instantUs + 1, clockRate) - 1;
  for (let i = 0; i < updates.length; i++) {
    const trend = trendOf(i);
    const untilUs = i + 1 < updates.length ? updates.atUs(i + 1) : endUs;
    if (trend === undefined) {
      pushEstimate(updates.atUs(i), i, updates.value(i));
      continue;
    }
    // From here on, times are on the sender's clock.
    const { perSample } = trend;
    const publishedUs = lastLocalUs(trend.publishedUs);
    const sampleUs = publishedUs - ((publishedUs - toLocalUs(updates.takenUs(i), clockRate)) % samplePeriodUs);
    const localUntilUs = toLocalUs(untilUs, clockRate);
    let samples = Math.floor((lastLocalUs(updates.atUs(i)) - sampleUs) / samplePeriodUs);
    pushEstimate(updates.atUs(i), i, updates.value(i) + samples * perSample);
    for (let nextUs = sampleUs + ++samples * samplePeriodUs; nextUs < localUntilUs; nextUs += samplePeriodUs)
      pushEstimate(toSimulationUs(nextUs, clockRate), i, updates.value(i) + samples++ * perSample);
  }
  return {
    length: atUs.length,
    atUs: (i) => atUs.at(i),
    takenUs: (i) => takenUs.at(i),
    value: (i) => values.at(i),
  };
}

/** A broker's report on a node's connection, as a subscriber received it. */
export interface ConnectionStatus {
  readonly atUs: number;
  readonly isConnected: boolean;
}

/** A subscriber's first update from a node, which was not the first that the node published. */
export interface UpdateAfterMiss {
  readonly subscriber: number;
  readonly atUs: number;
  /** When the update before it was published. */
  readonly missedUs: number;
}

/** A record's updates as plain data, which threads can send. */
export interface RecordedUpdates {
  readonly columns: readonly Float64Array[];
  readonly trends: ReadonlyMap<number, Trend>;
}

/**
 * Keeps only the updates that a subscriber would take as fresh: by their timestamps, right or wrong, or else by the order of arrival.
 * Takes 32 bytes per update and about a dozen per message.
 */
export class EstimateRecord implements Observer {
  readonly evaluated: EvaluatedSubscribers;
  lastAfterMiss: UpdateAfterMiss | undefined;
  readonly #indexByName: ReadonlyMap<string, number>;
  readonly #published: (PublishedMessages | undefined)[] = [];
  readonly #pairs: PairIndex;
  /** Per pair: index of the message that gives the estimate, or −1. */
  readonly #held: Int32Array;
  /** Per pair whose messages have no timestamps, the readings of that message. */
  readonly #bareValues = new Map<number, number | string>();
  readonly #pair = new NumberColumn();
  readonly #atUs = new NumberColumn();
  readonly #takenUs = new NumberColumn();
  /** One column for each quantity. */
  readonly #values = [new NumberColumn()];
  /** Only for updates that carry a trend. */
  readonly #trends = new Map<number, Trend>();
  /** Per pair, in time order. */
  readonly #statuses = new Map<number, ConnectionStatus[]>();
  /** The updates of pair p are order[start[p]] … order[start[p + 1] − 1]. */
  #index: { readonly start: Int32Array; readonly order: Int32Array; readonly length: number } | undefined;

  constructor(names: readonly string[], evaluated: EvaluatedSubscribers) {
    this.evaluated = evaluated;
    this.#indexByName = new Map(names.map((name, node) => [name, node]));
    this.#pairs = new PairIndex(evaluated);
    this.#held = new Int32Array(this.#pairs.size).fill(-1);
  }

  published(
    node: number,
    ordinal: number,
    timestampMs: number,
    takenAtUs: number,
    atUs: number,
    _to?: readonly number[],
    isUntimed = false,
  ): void {
    if (ordinal === NO_SAMPLE) return;
    this.#published[node] ??= new PublishedMessages();
    this.#published[node].add(timestampMs, takenAtUs, atUs);
    this.#published[node].isUntimed = isUntimed;
  }

  delivered(
    node: number,
    origin: string,
    timestampMs: number,
    value: number,
    _hops: number,
    atUs: number,
    perSample = 0,
    _tensor?: unknown,
    readings?: Float64Array,
  ): void {
    const slot = this.evaluated.slotOf[node];
    const from = this.#indexByName.get(origin);
    if (slot < 0 || from === undefined || this.evaluated.slotOf[from] === slot) return;
    const published = this.#published[from];
    const pair = this.#pairs.of(slot, from);
    if (published === undefined || pair < 0) return;
    const rank = published.indexOf(timestampMs);
    if (rank < 0) return;
    const held = this.#held[pair];
    if (published.isUntimed) {
      // A copy of the held value, as from a second gateway, changes nothing.
      const bare = readings?.join() ?? value;
      if (rank <= held && Object.is(bare, this.#bareValues.get(pair))) return;
      this.#bareValues.set(pair, bare);
    } else if (held >= 0 && timestampMs <= published.stampMs.at(held)) return;
    if (held < 0 && rank > 0) this.lastAfterMiss = { subscriber: node, atUs, missedUs: published.atUs.at(rank - 1) };
    this.#held[pair] = rank;
    if (perSample !== 0) this.#trends.set(this.#pair.length, { perSample, publishedUs: published.atUs.at(rank) });
    this.#pair.push(pair);
    this.#atUs.push(atUs);
    this.#takenUs.push(published.takenUs.at(rank));
    this.#values[0].push(shortestFloat32Decimal(value));
    for (let i = 1; i < (readings?.length ?? 0); i++) {
      this.#values[i] ??= new NumberColumn();
      this.#values[i].push(shortestFloat32Decimal(readings![i]));
    }
  }

  toldOfConnection(node: number, origin: string, isConnected: boolean, atUs: number): void {
    const slot = this.evaluated.slotOf[node];
    const from = this.#indexByName.get(origin);
    if (slot < 0 || from === undefined) return;
    const pair = this.#pairs.of(slot, from);
    if (pair < 0) return;
    const statuses = this.#statuses.get(pair);
    if (statuses === undefined) this.#statuses.set(pair, [{ atUs, isConnected }]);
    else statuses.push({ atUs, isConnected });
  }

  /** When a node published its messages; not part of exported updates. */
  publishedUs(node: number): Float64Array {
    return this.#published[node]?.atUs.values() ?? new Float64Array();
  }

  /** Whether a node published the sample that it took at this time. */
  wasPublished(node: number, takenUs: number): boolean {
    return this.#published[node]?.takenUs.values().includes(takenUs) ?? false;
  }

  /** The connection reports about a node that this slot's subscriber received, in order. */
  statuses(slot: number, node: number): readonly ConnectionStatus[] {
    return this.#statuses.get(this.#pairs.of(slot, node)) ?? [];
  }

  /** The updates from a node that this slot's subscriber received, with the readings of one quantity. */
  updates(slot: number, node: number, quantity = 0): UpdateSeries {
    const values = this.#values[quantity];
    const { start, order } = this.#sorted();
    const pair = this.#pairs.of(slot, node);
    const first = start[pair];
    return {
      length: pair < 0 ? 0 : start[pair + 1] - first,
      atUs: (i) => this.#atUs.at(order[first + i]),
      takenUs: (i) => this.#takenUs.at(order[first + i]),
      value: (i) => values.at(order[first + i]),
    };
  }

  /** This slot's estimate of a node, with trends extrapolated. */
  estimates(
    slot: number,
    node: number,
    { nodes, samplePeriodUs, durationUs }: Pick<EvaluationInput, "nodes" | "samplePeriodUs" | "durationUs">,
    quantity = 0,
  ): UpdateSeries {
    const updates = this.updates(slot, node, quantity);
    if (this.#trends.size === 0) return updates;
    const { start, order } = this.#sorted();
    const first = start[this.#pairs.of(slot, node)];
    const trendOf = (i: number) => this.#trends.get(order[first + i]);
    return extrapolateTrends(updates, trendOf, samplePeriodUs, durationUs, nodes[node].sensor?.clockRate);
  }

  exportUpdates(): RecordedUpdates {
    return { columns: this.#columns().map((column) => column.values()), trends: this.#trends };
  }

  /** Fills an empty record with another's updates. */
  importUpdates({ columns, trends }: RecordedUpdates): void {
    while (this.#columns().length < columns.length) this.#values.push(new NumberColumn());
    for (const [i, column] of this.#columns().entries()) for (const value of columns[i]) column.push(value);
    for (const [update, trend] of trends) this.#trends.set(update, trend);
  }

  #columns(): readonly NumberColumn[] {
    return [this.#pair, this.#atUs, this.#takenUs, ...this.#values];
  }

  /** Groups updates by pair with a stable counting sort, cached until more arrive. */
  #sorted(): { readonly start: Int32Array; readonly order: Int32Array } {
    const { length } = this.#pair;
    if (this.#index?.length === length) return this.#index;
    const start = new Int32Array(this.#held.length + 1);
    for (let i = 0; i < length; i++) start[this.#pair.at(i) + 1]++;
    for (let pair = 0; pair < this.#held.length; pair++) start[pair + 1] += start[pair];
    const next = start.slice();
    const order = new Int32Array(length);
    for (let i = 0; i < length; i++) order[next[this.#pair.at(i)]++] = i;
    this.#index = { start, order, length };
    return this.#index;
  }
}
