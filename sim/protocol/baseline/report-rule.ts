/** Which samples a node publishes, and what deciding that costs. */

import type { Symbols } from "../../base/symbols.ts";
import type { PlainData, Work } from "../../host.ts";
import type { Comparison } from "../mesh/comparing.ts";
import type { ProtocolContext } from "../mesh/protocol-model.ts";
import type { Batch } from "./batch.ts";

/** Publishing every sample asks nothing of the processor before the message is made. */
const NO_WORK: Work = { operations: 0, bytes: 0 };
/** A deadband subtracts, takes the magnitude and compares; it reads two doubles. */
const DEADBAND_WORK: Work = { operations: 3, bytes: 16 };

/** A reading is compared with a low and a high limit, two doubles. */
const LIMITS_WORK: Work = { operations: 2, bytes: 16 };

/** FNV-1a: an exclusive or and a multiplication a byte. */
const HASH_OPERATIONS = 2;

/**
 * What a sample asks of the processor before it is a message. Texts are compared by their hashes, whose work is booked as that of a
 * text of mean length.
 * @param delta of a deadband, where there is one
 */
export function deadbandWork(delta: number | undefined, { texts, quantities }: Symbols = {}): Work {
  if (delta === undefined) return NO_WORK;
  if (texts === undefined) {
    const count = quantities?.all.length ?? 1;
    return { operations: count * DEADBAND_WORK.operations, bytes: count * DEADBAND_WORK.bytes };
  }
  const bytes = Math.round(texts.meanBytes);
  return { operations: HASH_OPERATIONS * bytes + 1, bytes: bytes + 8 };
}

/** The same of nodes that may keep a reading back: they compare each with the limits of their audience, where it has any. */
export function watchfulWork(work: Work, keepsBack: boolean, { alarmOf }: Pick<ProtocolContext, "alarmOf">): Work {
  if (!keepsBack || alarmOf === undefined) return work;
  const { operations, bytes } = LIMITS_WORK;
  return { ...work, operations: work.operations + operations, bytes: work.bytes + bytes };
}

/** Of nodes that publish samples, one by one or in batches. */
export function reportingWork(
  { delta, batch }: { readonly delta: number | undefined; readonly batch: Batch },
  context: ProtocolContext,
): Work {
  const isHeldApart = delta !== undefined && (context.reportTimes?.apartUs ?? 0) > 0;
  return watchfulWork(deadbandWork(delta, context), batch !== "off" || isHeldApart, context);
}

/** A sentence on what is published, where that is not everything. @param delta of a deadband */
export function deadbandNotes(
  delta: number | undefined,
  { sensorUnit, texts, quantities }: Symbols & Pick<ProtocolContext, "sensorUnit">,
): readonly string[] {
  if (delta === undefined) return [];
  if (texts !== undefined) return ["A text is published when its hash differs from that of the last one published."];
  if (quantities !== undefined) {
    const bands = quantities.all.map(({ name, unit, range: [low, high] }) => {
      return `${name} ${Number((delta * (high - low)).toPrecision(3))}${unit === "" ? "" : ` ${unit}`}`;
    });
    return [
      `A sample is published when a quantity differs from the last one published by more than its own deadband: ${bands.join(", ")}.`,
    ];
  }
  return [
    `A sample is published when it differs from the last one published by more than ${delta}${unitOf({ sensorUnit })}.`,
  ];
}

/** The unit of the sensor as it follows a number. */
export function unitOf({ sensorUnit }: { readonly sensorUnit?: string | undefined }): string {
  return sensorUnit === undefined ? "" : ` ${sensorUnit}`;
}

/** Every sample, or (report by exception) those that differ from the last one published by more than `delta`. */
export class ReportRule {
  readonly #delta: number | undefined;
  readonly #change: (a: number, b: number) => number;
  #last: number | undefined;

  /**
   * @param delta in sensor units, or `undefined` for every sample
   * @param state what {@link snapshot} gave before
   * @param change how much two samples differ
   */
  constructor(delta: number | undefined, state?: PlainData, change = (a: number, b: number) => Math.abs(a - b)) {
    this.#delta = delta;
    this.#last = (state as number | null | undefined) ?? undefined;
    this.#change = change;
  }

  /** The value last published: the whole state. */
  get last(): number | undefined {
    return this.#last;
  }

  /** Whether a sample is to be published: the first always, what is no number never. Pure. */
  isDue(value: number): boolean {
    if (!Number.isFinite(value)) return false;
    return this.#delta === undefined || this.#last === undefined || this.#change(value, this.#last) > this.#delta;
  }

  /** See {@link Comparing.compare}. */
  compare(value: number): Comparison | undefined {
    if (this.#delta === undefined || this.#last === undefined) return undefined;
    return { found: this.#change(value, this.#last), limit: this.#delta };
  }

  published(value: number): void {
    this.#last = value;
  }

  /** What was to be published last was dropped: the next sample is due, whatever its value. */
  dropped(): void {
    this.#last = undefined;
  }

  snapshot(): number | null {
    return this.#last ?? null;
  }
}
