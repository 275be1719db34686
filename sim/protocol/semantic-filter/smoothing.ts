/** `filter.smoothing`: an exponential average of a node's samples, ahead of any protocol's filter. */

import { TEMPORARY_SLOTS } from "../../../models/base/joint-samples.ts";
import type { Host, PlainData, Protocol, ProtocolNode, Sample, SampleBlock } from "../../host.ts";
import type { Comparison } from "../framework/change-comparison.ts";
import { TransparentLayer, withOverrides } from "../framework/node-layer.ts";
import { type ProtocolContext, ProtocolSettingError } from "../framework/protocol-model.ts";
import { crossesLimit, type WatchedAlarm, watchedAlarms } from "./crossings.ts";

/** Per quantity: a subtraction and a multiply-accumulate on two doubles. */
const AVERAGE_WORK = { operations: 3, bytes: 16 };

/** The blocks of samples that are read ahead take the first slots. */
const AVERAGE_SLOT = TEMPORARY_SLOTS - 1;

type Quantities = ProtocolContext["quantities"];
type SmoothedState = { readonly averages: readonly number[]; readonly alarmBits?: number; readonly inner: PlainData };

interface Smoothing {
  readonly smoothing: number;
  readonly quantities: Quantities;
  /** The alarms whose crossings the node sends. */
  readonly crossed: readonly WatchedAlarm[];
}

/**
 * Wraps a protocol so that its nodes see the average of their readings. Windows are left alone: their models average them.
 * @throws ProtocolSettingError for texts
 */
export function withSmoothing(protocol: Protocol, smoothing: number, context: ProtocolContext): Protocol {
  const { texts, quantities, signal } = context;
  if (smoothing === 0 || signal !== undefined) return protocol;
  if (texts !== undefined)
    throw new ProtocolSettingError("texts cannot be averaged", ["filter", "smoothing"], "leave it out");
  const { sampleWork, storedOf } = protocol;
  const count = quantities?.all.length ?? 1;
  const settingsOf = ({ name }: Host): Smoothing => ({
    smoothing,
    quantities,
    crossed: context.reportTimes?.sendsCrossings ? watchedAlarms(context, name) : [],
  });
  const wrap = (host: Host, createInner: (host: Host) => ProtocolNode, own: Omit<SmoothedState, "inner">) => {
    const latestSample = (): Sample | undefined => node.smooth(host.latestSample?.());
    const node = new SmoothedNode(createInner(withOverrides(host, { latestSample })), settingsOf(host), own);
    return node;
  };
  return {
    ...protocol,
    sampleWork: {
      ...sampleWork,
      operations: sampleWork.operations + count * AVERAGE_WORK.operations,
      bytes: sampleWork.bytes + count * AVERAGE_WORK.bytes,
    },
    create: (host) => wrap(host, (smoothed) => protocol.create(smoothed), { averages: [] }),
    restore(host, state) {
      const { inner, ...own } = state as SmoothedState;
      return wrap(host, (smoothed) => protocol.restore(smoothed, inner), own);
    },
    ...(storedOf && { storedOf: (state) => ({ averages: [], inner: storedOf((state as SmoothedState).inner) }) }),
  };
}

class SmoothedNode extends TransparentLayer {
  readonly #smoothing: number;
  readonly #quantities: Quantities;
  readonly #block = { firstOrdinal: 0, values: new Float64Array(1), labels: new Uint8Array(1) };
  /** One per quantity; empty before the first sample. */
  #averages: readonly number[];
  readonly #crossed: readonly WatchedAlarm[];
  /** A bit for each quantity whose reading is in alarm before it is averaged. */
  #alarmBits: number;

  constructor(inner: ProtocolNode, { smoothing, quantities, crossed }: Smoothing, state: Omit<SmoothedState, "inner">) {
    super(inner);
    this.#smoothing = smoothing;
    this.#quantities = quantities;
    this.#crossed = crossed;
    this.#averages = state.averages;
    this.#alarmBits = state.alarmBits ?? 0;
  }

  /** Every sample moves the average. */
  override scanSamples(_block: SampleBlock, from: number): number {
    return from;
  }

  override onSample({ firstOrdinal, values, labels }: SampleBlock, index: number, takenAtUs: number): void {
    const block = this.#block;
    const isMissing = !Number.isFinite(values[index]);
    if (!isMissing) this.#addToAverages(values[index]);
    block.firstOrdinal = firstOrdinal + index;
    block.values[0] = isMissing
      ? values[index]
      : (this.#quantities?.temporaryNumberOf(this.#averages, AVERAGE_SLOT) ?? this.#averages[0]);
    block.labels[0] = labels[index];
    if (this.inner.scanSamples(block, 0, 1) !== 0) return;
    if (!isMissing) block.values[0] = this.#valueOf(this.#averages);
    this.inner.onSample(block, 0, takenAtUs);
  }

  /** A quantity's average starts again at a crossing, which it would otherwise delay. */
  #addToAverages(value: number): void {
    const averages = this.#averagesWith(value);
    for (const { quantity, limits, joint } of this.#crossed) {
      const reading = joint?.readingOf(value, quantity) ?? value;
      if (!crossesLimit(reading, limits, (this.#alarmBits & (1 << quantity)) !== 0)) continue;
      this.#alarmBits ^= 1 << quantity;
      averages[quantity] = reading;
    }
    this.#averages = averages;
  }

  /** The latest sample as the wrapped node has seen it. */
  smooth(latest: Sample | undefined): Sample | undefined {
    const isAveraged = latest !== undefined && Number.isFinite(latest.value);
    return isAveraged ? { ...latest, value: this.#valueOf(this.#averages) } : latest;
  }

  override compare(value: number, label: number): Comparison | undefined {
    return super.compare(this.#valueOf(this.#averagesWith(value)), label);
  }

  snapshot(): SmoothedState {
    return {
      averages: this.#averages,
      ...(this.#alarmBits !== 0 && { alarmBits: this.#alarmBits }),
      inner: this.inner.snapshot(),
    };
  }

  #averagesWith(value: number): number[] {
    const readings = this.#quantities === undefined ? [value] : [...this.#quantities.readingsOf(value)];
    return readings.map((reading, i) => reading + this.#smoothing * ((this.#averages[i] ?? reading) - reading));
  }

  #valueOf(averages: readonly number[]): number {
    return this.#quantities?.numberOf(averages) ?? averages[0];
  }
}
