/** Rules that select the samples to publish (all, or by deadband), and their processing cost. */

import { exceedsDeadband } from "../../../models/base/encoder.ts";
import { jointOf } from "../../../models/base/joint-samples.ts";
import type { SampleSymbols } from "../../../models/base/symbolic-samples.ts";
import type { Host, PlainData, SampleBlock, Work } from "../../host.ts";
import type { Comparison } from "../framework/change-comparison.ts";
import type { ProtocolContext } from "../framework/protocol-model.ts";
import { withAlarmCheckWork } from "../semantic-filter/crossings.ts";
import type { Batch } from "./batch.ts";
import { RECENT_TEXTS_MAX, type RepeatSettings, repeatNote } from "./text-repeats.ts";
import { type DeadbandSettings, resolveWindowCodec, windowNotes } from "./window-codec.ts";

const NO_WORK: Work = { operations: 0, bytes: 0 };
/** Subtraction, absolute value and comparison on two doubles. */
const DEADBAND_WORK: Work = { operations: 3, bytes: 16 };

/** FNV-1a: one XOR and one multiplication per byte. */
const HASH_OPERATIONS = 2;
/** A state machine masks numbers with two look-ups per byte: its class, and the next state. */
const MASK_OPERATIONS = 2;

/**
 * Per-sample cost of the deadband check. Texts are compared by hash, costed at the mean text length.
 * @param delta the deadband, if any
 */
export function deadbandWork(
  delta: number | undefined,
  { texts, quantities }: SampleSymbols = {},
  { numbers, within }: RepeatSettings = {},
): Work {
  if (delta === undefined) return NO_WORK;
  if (texts === undefined) {
    const count = quantities?.all.length ?? 1;
    return { operations: count * DEADBAND_WORK.operations, bytes: count * DEADBAND_WORK.bytes };
  }
  const bytes = Math.round(texts.meanBytes);
  const perByte = HASH_OPERATIONS + (numbers === false ? MASK_OPERATIONS : 0);
  // A look-up in a hash table finds the time of the last publication, whose age is checked like a deadband.
  const age = within === undefined ? NO_WORK : DEADBAND_WORK;
  return { operations: perByte * bytes + 1 + age.operations, bytes: bytes + 8 + age.bytes };
}

/** Total per-sample cost for a node that publishes samples singly or in batches. */
export function reportingWork(settings: DeadbandSettings & { readonly batch: Batch }, context: ProtocolContext): Work {
  const { delta, batch } = settings;
  const work = resolveWindowCodec(settings, context)?.work ?? deadbandWork(delta, context, settings);
  const isRateLimited = delta !== undefined && (context.reportTimes?.apartUs ?? 0) > 0;
  return withAlarmCheckWork(work, batch !== "off" || isRateLimited, context);
}

/** Describes the deadband, if any, for the user. */
export function deadbandNotes(settings: DeadbandSettings, context: ProtocolContext): readonly string[] {
  const { delta } = settings;
  const { sensorUnit, texts, quantities, signal } = context;
  if (signal !== undefined) return windowNotes(settings, context);
  if (delta === undefined) return [];
  if (texts !== undefined) return [repeatNote(settings)];
  if (quantities !== undefined && jointOf(context) === undefined) {
    const bands = quantities.all.map(({ name, unit, range: [low, high] }) => {
      return `${name} ${Number((delta * (high - low)).toPrecision(3))}${unit === "" ? "" : ` ${unit}`}`;
    });
    return [
      `A sample is published when a quantity differs from the last one published by more than its own deadband: ${bands.join(", ")}.`,
    ];
  }
  return [
    `A sample is published when it differs from the last one published by more than ${delta}${unitSuffix({ sensorUnit })}.`,
  ];
}

/** The sensor's unit with a leading space, or "". */
export function unitSuffix({ sensorUnit }: { readonly sensorUnit?: string | undefined }): string {
  return sensorUnit === undefined ? "" : ` ${sensorUnit}`;
}

/** Every sample, or (report by exception) those that differ from the last one published by more than `delta`. */
export class ReportRule {
  readonly #delta: number | undefined;
  readonly #distance: (a: number, b: number) => number;
  #last: number | undefined;

  /**
   * @param delta in sensor units, or `undefined` for every sample
   * @param state a {@link snapshot} to restore
   * @param distance distance between two samples
   */
  constructor(delta: number | undefined, state?: PlainData, distance = (a: number, b: number) => Math.abs(a - b)) {
    this.#delta = delta;
    this.#last = (state as number | null | undefined) ?? undefined;
    this.#distance = distance;
  }

  /** The value last published: the whole state. */
  get last(): number | undefined {
    return this.#last;
  }

  /** Whether to publish a sample: always the first, never a non-finite one. Pure. */
  isDue(value: number): boolean {
    if (!Number.isFinite(value)) return false;
    if (this.#delta === undefined || this.#last === undefined) return true;
    return exceedsDeadband(this.#distance(value, this.#last), this.#delta);
  }

  /** See {@link Comparing.compare}. */
  compare(value: number): Comparison | undefined {
    if (this.#delta === undefined || this.#last === undefined) return undefined;
    return { found: this.#distance(value, this.#last), limit: this.#delta };
  }

  published(value: number): void {
    this.#last = value;
  }

  /** Call when the last report was dropped; makes the next sample due. */
  dropped(): void {
    this.#last = undefined;
  }

  snapshot(): number | null {
    return this.#last ?? null;
  }
}

/** The keys of texts with their times of publication, oldest first. */
export type RecentTexts = readonly (readonly [key: number, atUs: number])[];

/** Every text, unless it repeats one published within a time. Its answers hold only for the present instant. */
export class RecentTextRule extends ReportRule {
  readonly #keyOf: (text: number) => number;
  readonly #withinUs: number;
  readonly #clock: Pick<Host, "clockUs">;
  readonly #publishedUs: Map<number, number>;

  /** @param saved a {@link snapshot} and the {@link recent} texts to restore */
  constructor(
    keyOf: (text: number) => number,
    withinUs: number,
    clock: Pick<Host, "clockUs">,
    saved?: { readonly last: number | null; readonly recent?: RecentTexts },
  ) {
    super(0, saved?.last);
    this.#keyOf = keyOf;
    this.#withinUs = withinUs;
    this.#clock = clock;
    this.#publishedUs = new Map(saved?.recent);
  }

  get recent(): RecentTexts {
    return [...this.#publishedUs];
  }

  override isDue(text: number): boolean {
    const atUs = this.#publishedUs.get(this.#keyOf(text));
    if (atUs === undefined) return Number.isFinite(text);
    const ageUs = this.#clock.clockUs() - atUs;
    // After the clock has gone back, the age is not known.
    return ageUs < 0 || ageUs > this.#withinUs;
  }

  override compare(text: number): Comparison | undefined {
    return this.last === undefined ? undefined : { found: Number(this.isDue(text)), limit: 0 };
  }

  override published(text: number): void {
    super.published(text);
    const times = this.#publishedUs;
    const key = this.#keyOf(text);
    times.delete(key);
    if (times.size === RECENT_TEXTS_MAX) times.delete(times.keys().next().value!);
    times.set(key, this.#clock.clockUs());
  }

  override dropped(): void {
    super.dropped();
    this.#publishedUs.clear();
  }
}

// Report rules of scalar nodes.

export type ScalarReport = {
  readonly value: number;
  /** Estimated slope per sample; 0 if constant. */
  readonly perSample: number;
};

export interface ScalarRule {
  /** See {@link ProtocolNode.scanSamples}. */
  scan(block: SampleBlock, from: number, to: number): number;
  /** See {@link Comparing.compare}; absent if the rule depends on several samples. */
  compare?(value: number): Comparison | undefined;
  /** Processes a sample, and returns whether a report is due. */
  take(value: number): boolean;
  /** The report of the last sample that was due, which now counts as sent. */
  report(value: number): ScalarReport;
  /** The receivers' current estimate, for heartbeats. */
  current(): ScalarReport | undefined;
  snapshot(): PlainData;
}

/** Every value, or those that differ enough from the last one sent. */
export class ValueRule extends ReportRule implements ScalarRule {
  scan(block: SampleBlock, from: number, to: number): number {
    for (let i = from; i < to; i++) if (this.isDue(block.values[i])) return i;
    return to;
  }
  take(value: number): boolean {
    return this.isDue(value);
  }
  report(value: number): ScalarReport {
    this.published(value);
    return { value, perSample: 0 };
  }
  current(): ScalarReport | undefined {
    return this.last === undefined ? undefined : { value: this.last, perSample: 0 };
  }
}
