/**
 * History of values published without a timestamp, for payloads that arrive without a byte tag.
 * A received value is matched to the first equal one after the receiver's previous
 * reading; if there is none, it is late or a copy. After losses that the receiver cannot count, a constant value matches an earlier
 * reading until it changes.
 */

/** More than clients and broker buffer for one receiver. */
const HISTORY_LENGTH = 2048;

interface PublishedValue {
  readonly timestampMs: number;
  readonly value: number;
}

export class PublishedValues {
  /** By origin, in time order. */
  private readonly history = new Map<string, PublishedValue[]>();

  /** By origin and receiver, the timestamp of the latest match. */
  private readonly matchedMs = new Map<string, Map<number, number>>();

  /** Whether a received value has fitted several messages, so that its latency is not known. */
  isAmbiguous = false;

  add(origin: string, timestampMs: number, value: number): void {
    const entries = this.history.get(origin) ?? this.history.getOrInsert(origin, []);
    entries.push({ timestampMs, value });
    if (entries.length === 2 * HISTORY_LENGTH) entries.splice(0, HISTORY_LENGTH);
  }

  /** Like {@link findTimestamp}. A receiver that has forgotten `afterMs` in a reboot continues from its latest match, not from the start. */
  identify(receiver: number, origin: string, value: number, afterMs: number, lost?: number): number | undefined {
    const previousMs = afterMs || (this.matchedMs.get(origin)?.get(receiver) ?? 0);
    const timestampMs = this.findTimestamp(origin, value, previousMs, lost);
    this.isAmbiguous ||= lost === undefined && timestampMs !== this.findTimestamp(origin, value, Infinity);
    if (timestampMs !== undefined)
      (this.matchedMs.get(origin) ?? this.matchedMs.getOrInsert(origin, new Map())).set(receiver, timestampMs);
    return timestampMs;
  }

  /** Timestamp of the origin's first message with this value after `afterMs` and the `lost` next ones, or else of its latest with it. */
  findTimestamp(origin: string, value: number, afterMs: number, lost = 0): number | undefined {
    const entries = this.history.get(origin) ?? [];
    let from = entries.length;
    while (from > 0 && entries[from - 1].timestampMs > afterMs) from--;
    for (let i = from + lost; i < entries.length; i++) if (entries[i].value === value) return entries[i].timestampMs;
    return entries.findLast((entry) => entry.value === value)?.timestampMs;
  }
}
