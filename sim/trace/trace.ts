/**
 * Causal trace of a run: one row per occurrence, in time order, each pointing to the row that caused it.
 * Rows take 38 bytes in columns, allocated in chunks. At the limit recording stops rather than wrapping, so every recorded row keeps
 * its cause; counts by kind continue. If recording starts late, rows with earlier causes have none.
 */

/** No cause, or a row that was not recorded. */
export const NO_ROW = -1;
/** The `about` of a row that refers to nothing. */
export const NOBODY = -1;

/**
 * Category of a row, which determines its `about`. `event`, `node`: nothing. `frame`: the destination (−1 for broadcast) or, for an
 * outcome, the transmitter. `message`: an index into {@link Trace.messages}.
 */
export type TraceGroup = "event" | "frame" | "message" | "node";

export interface TraceKind {
  readonly name: string;
  readonly group: TraceGroup;
}

/** Identifies a message by origin and timestamp (ms since the Unix epoch). */
export interface TracedMessage {
  readonly origin: string;
  readonly timestampMs: number;
}

export interface TraceRow {
  readonly timeUs: number;
  readonly node: number;
  /** Index into {@link Trace.kinds}. */
  readonly kind: number;
  /** The row that caused it, always an earlier one, or {@link NO_ROW}. */
  readonly cause: number;
  /** See {@link TraceGroup}. */
  readonly about: number;
  /** Two kind-specific integers: event arguments, bytes, hops … */
  readonly a: number;
  readonly b: number;
}

/** The name of a row's frame or timer. Rows of the same frame share one. */
export interface RowLabel {
  /** "MQTT PUBLISH 17, TCP retransmission 2", "TCP RTO". */
  readonly text: string;
  /** A TCP retransmission or a link-layer retry. */
  readonly isRetry?: boolean | undefined;
  /** The MAC's own frame: an ACK or a poll. */
  readonly isLinkControl?: boolean;
  /** The IEEE 802.15.4 channel of a transmission, with which `text` then ends. */
  readonly channel?: number;
}

/** Our choice: with its time and node, a row still fits two lines of a terminal. */
const NAME_LENGTH_MAX = 80;

/** Makes one short line of a name, which may hold a user's text. */
export function labelText(name: string, lengthMax = NAME_LENGTH_MAX): string {
  const line = name.replace(/\p{Cc}/gu, " ");
  return line.length > lengthMax ? `${line.slice(0, lengthMax - 1).toWellFormed()}…` : line;
}

const CHUNK_BITS = 16;
const CHUNK_ROWS = 65536; // 2^CHUNK_BITS
const ROWS_MAX = 2147483647; // causes are 32-bit integers
const KINDS_MAX = 65535;

/** Columns of {@link CHUNK_ROWS} rows. */
class Chunk {
  readonly timesUs = new Float64Array(CHUNK_ROWS);
  /** Node, cause, about, a and b of each row, interleaved. */
  readonly words = new Int32Array(CHUNK_ROWS * 5);
  readonly kinds = new Uint16Array(CHUNK_ROWS);
  readonly labels = new Array<RowLabel | undefined>(CHUNK_ROWS);
}

export class Trace {
  readonly kinds: TraceKind[] = [];
  /** Occurrences per kind, including unrecorded rows. */
  readonly counts: number[] = [];
  readonly messages: TracedMessage[] = [];
  /** Rows recorded. */
  length = 0;
  /** Time at which the limit was exceeded, if it was. */
  stoppedUs: number | undefined;
  /** The cause of rows added now. */
  current = NO_ROW;
  /** Row of the kernel event being handled. */
  currentEvent = NO_ROW;
  private readonly limit: number;
  private readonly fromUs: number;
  private readonly chunks: Chunk[] = [];
  private readonly kindByName = new Map<string, number>();
  private readonly messageNumbers = new Map<string, Map<number, number>>();

  /**
   * @param fromUs simulation time at which recording starts
   * @throws RangeError unless the limit is an integer from 1 to 2^31 − 1
   */
  constructor(limit: number, fromUs = 0) {
    if (!(limit >= 1 && limit <= ROWS_MAX && Math.floor(limit) === limit)) {
      throw new RangeError(`a trace of ${limit} rows: expected a whole number from 1 to ${ROWS_MAX}`);
    }
    this.limit = limit;
    this.fromUs = fromUs;
  }

  /**
   * The index of a kind, registered if new.
   * @throws RangeError beyond 65,535 kinds
   */
  kind(name: string, group: TraceGroup): number {
    const key = `${group} ${name}`;
    const existing = this.kindByName.get(key);
    if (existing !== undefined) return existing;
    if (this.kinds.length === KINDS_MAX) throw new RangeError(`more than ${KINDS_MAX} kinds of row`);
    this.counts.push(0);
    return this.kindByName.getOrInsert(key, this.kinds.push({ name, group }) - 1);
  }

  /** The index of a message, registered if new. */
  message(origin: string, timestampMs: number): number {
    const known = this.messageNumbers.get(origin) ?? this.messageNumbers.getOrInsert(origin, new Map());
    return known.get(timestampMs) ?? known.getOrInsert(timestampMs, this.messages.push({ origin, timestampMs }) - 1);
  }

  /** Appends a row and returns its index, or {@link NO_ROW} if it is not recorded. Times must not decrease. */
  add(timeUs: number, node: number, kind: number, cause: number, about: number, a: number, b: number): number {
    this.counts[kind]++;
    if (timeUs < this.fromUs) return NO_ROW;
    const row = this.length;
    if (row === this.limit) {
      this.stoppedUs ??= timeUs;
      return NO_ROW;
    }
    const at = row & (CHUNK_ROWS - 1);
    if (at === 0) this.chunks.push(new Chunk());
    const { timesUs, words, kinds } = this.chunks[row >> CHUNK_BITS];
    timesUs[at] = timeUs;
    kinds[at] = kind;
    words[at * 5] = node;
    words[at * 5 + 1] = cause;
    words[at * 5 + 2] = about;
    words[at * 5 + 3] = a;
    words[at * 5 + 4] = b;
    this.length = row + 1;
    return row;
  }

  /** @throws RangeError if there is no such row */
  row(row: number): TraceRow {
    if (!(row >= 0 && row < this.length)) throw new RangeError(`row ${row} of a trace of ${this.length}`);
    const at = row & (CHUNK_ROWS - 1);
    const { timesUs, words, kinds } = this.chunks[row >> CHUNK_BITS];
    const word = at * 5;
    return {
      timeUs: timesUs[at],
      node: words[word],
      kind: kinds[at],
      cause: words[word + 1],
      about: words[word + 2],
      a: words[word + 3],
      b: words[word + 4],
    };
  }

  /** Cheaper than reading the whole row. */
  kindOf(row: number): number {
    return this.chunks[row >> CHUNK_BITS].kinds[row & (CHUNK_ROWS - 1)];
  }

  causeOf(row: number): number {
    return this.chunks[row >> CHUNK_BITS].words[(row & (CHUNK_ROWS - 1)) * 5 + 1];
  }

  /** The name of a row's frame or timer; `undefined` for other rows and for {@link NO_ROW}. */
  labelOf(row: number): RowLabel | undefined {
    return this.chunks[row >> CHUNK_BITS]?.labels[row & (CHUNK_ROWS - 1)];
  }

  /** Names a row, unless it is {@link NO_ROW}. */
  setLabel(row: number, label: RowLabel | undefined): void {
    if (row !== NO_ROW) this.chunks[row >> CHUNK_BITS].labels[row & (CHUNK_ROWS - 1)] = label;
  }

  /** The first row at or after a time; {@link length} if there is none. */
  firstFrom(timeUs: number): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.row(middle).timeUs < timeUs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
