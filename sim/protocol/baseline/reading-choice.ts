/** Selection of the readings to report: periodic or on change. */
import type { Codeword } from "../../base/encoder.ts";
import type { PlainData, SampleBlock } from "../../host.ts";
import type { Comparison } from "../mesh/comparing.ts";
import { exceedsThreshold, type SemanticFilterRule } from "../mesh/semantic-filter.ts";

/** Change detector: a `ReportRule` with a deadband, or a {@link SemanticChangeFilter}. */
export interface ChangeFilter {
  /** Whether the reading has changed enough to report. Pure. */
  isDue(value: number, label: number): boolean;
  /** See {@link Comparing.compare}. */
  compare(value: number, label: number): Comparison | undefined;
  published(value: number, label: number): void;
  snapshot(): PlainData;
}

/** Resonance's filter: passes a value whose embedding is far enough from the last one reported. */
export class SemanticChangeFilter implements ChangeFilter {
  readonly #rule: SemanticFilterRule;
  #last: Codeword | undefined;

  constructor(rule: SemanticFilterRule, state?: PlainData) {
    this.#rule = rule;
    const components = state as Uint8Array | null | undefined;
    this.#last = components ? rule.encoder.recognise(Int8Array.from(components)) : undefined;
  }

  isDue(value: number, label: number): boolean {
    return Number.isFinite(value) && exceedsThreshold(this.#rule, this.#rule.encoder.encode(value, label), this.#last);
  }
  compare(value: number, label: number): Comparison | undefined {
    const { encoder, threshold } = this.#rule;
    if (this.#last === undefined) return undefined;
    return { found: encoder.distance(encoder.encode(value, label), this.#last), limit: threshold };
  }
  published(value: number, label: number): void {
    this.#last = this.#rule.encoder.encode(value, label);
  }
  snapshot(): PlainData {
    return this.#last === undefined ? null : Uint8Array.from(this.#last.components);
  }
}

type SelectorState = {
  readonly isAwaited: boolean;
  readonly filter: PlainData;
};

export class ReadingSelector {
  readonly #filter: ChangeFilter | undefined;
  /** Whether the next reading is due regardless of value. */
  #isForced: boolean;

  /** @param filter builds the filter from its snapshot; without one, only {@link forceNext} makes a reading due */
  constructor(filter: ((state?: PlainData) => ChangeFilter) | undefined, state?: PlainData) {
    const saved = state as SelectorState | undefined;
    this.#filter = filter?.(saved?.filter);
    this.#isForced = saved?.isAwaited ?? true;
  }

  /** See {@link ProtocolNode.scanSamples}. */
  scan({ values, labels }: SampleBlock, from: number, to: number): number {
    if (!this.#isForced && this.#filter === undefined) return to;
    for (let i = from; i < to; i++)
      if (this.#isForced ? Number.isFinite(values[i]) : this.#filter!.isDue(values[i], labels[i])) return i;
    return to;
  }

  /** See {@link Comparing.compare}. */
  compare(value: number, label: number): Comparison | undefined {
    return this.#isForced ? undefined : this.#filter?.compare(value, label);
  }

  isDue(block: SampleBlock, index: number): boolean {
    return this.scan(block, index, index + 1) === index;
  }

  markReported({ values, labels }: SampleBlock, index: number): void {
    this.#isForced = false;
    this.#filter?.published(values[index], labels[index]);
  }

  /** Makes the next reading due regardless of value. The caller must rescan the samples. */
  forceNext(): void {
    this.#isForced = true;
  }

  snapshot(): PlainData {
    return { isAwaited: this.#isForced, filter: this.#filter?.snapshot() ?? null } satisfies SelectorState;
  }
}
