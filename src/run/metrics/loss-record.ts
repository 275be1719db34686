/** Records when nodes were down or unaligned, and where frames and messages were lost for good. */
import type { Fact } from "../../../sim/host.ts";
import type { FrameQueries } from "../../../sim/net/frame-details.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { Observer } from "../../../sim/observer.ts";
import { bisectFirst } from "../statistics/bisect.ts";

/** The losses that are kept, at 16 bytes each. Our choice. */
const LOSSES_MAX = 1_000_000;

/** Each kind of loss is a frame outcome or a counter, and includes those that are listed with it. */
const SYNONYMS = {
  "link-loss": ["below-sensitivity"],
  collision: ["half-duplex", "receiver-busy", "channel-access-failure"],
  "receiver-down": ["sender-died"],
  "not-listening": [],
  "queue-full": [],
  "cell-full": [],
  "switch-full": [],
  "crowded-out": [],
  "duty-cycle": [],
  "not-routed": ["no-parent", "not-joined"],
  "not-synchronised": [],
  "no-subscriber": [],
  "too-long": [],
  "not-aligned": [],
  "unknown-space": [],
  suppressed: [],
  "not-accepted": [],
  withheld: [],
} as const;

export type LossKind = keyof typeof SYNONYMS;

const KINDS = Object.keys(SYNONYMS) as LossKind[];
const KIND_INDEX = new Map<string, number>(
  KINDS.flatMap((kind, index) => [kind, ...SYNONYMS[kind]].map((name) => [name, index] as const)),
);
const NONE = -1;

/** A condition of each node over time, which is false at first. */
class NodeCondition {
  private readonly changesUs: (number[] | undefined)[] = [];

  set(node: number, holds: boolean, atUs: number): void {
    this.changesUs[node] ??= [];
    if (this.changesUs[node].length % 2 !== Number(holds)) this.changesUs[node].push(atUs);
  }

  /** The times of a node's changes, ascending. */
  timesUs(node: number): readonly number[] {
    return this.changesUs[node] ?? [];
  }

  holds(node: number, atUs: number): boolean {
    const timesUs = this.timesUs(node);
    if (timesUs.length === 1) return timesUs[0] <= atUs;
    return bisectFirst(-1, timesUs.length, (at) => timesUs[at] > atUs) % 2 === 1;
  }
}

export class LossRecord implements Observer {
  readonly up = new NodeCondition();
  readonly aligning = new NodeCondition();
  /** Must be set before the first frame. */
  linkLayer!: Pick<FrameQueries, "describeFrame">;
  /** The time from which there was no room for losses. */
  fullUs = Number.POSITIVE_INFINITY;
  /** By receiver, pairs of a time and a code for sender and kind. A node's own drops have itself as the sender. */
  private readonly entries: (number[] | undefined)[];
  /** By sender: the addressee of its latest frame, and the place of the code if the frame was lost there. */
  private readonly addressee: Int32Array;
  private readonly latestLoss: Int32Array;
  /** By sender: the addressee of its ACK on air. A lost ACK loses no message. */
  private readonly acknowledged: Int32Array;
  private readonly warmupUs: number;
  private room: number;

  constructor(nodes: number, warmupUs = 0, capacity = LOSSES_MAX) {
    this.entries = new Array(nodes).fill(undefined);
    this.addressee = new Int32Array(nodes).fill(NONE);
    this.latestLoss = new Int32Array(nodes).fill(NONE);
    this.acknowledged = new Int32Array(nodes).fill(NONE);
    this.warmupUs = warmupUs;
    this.room = capacity;
  }

  booted(node: number, atUs: number): void {
    this.up.set(node, true, atUs);
  }

  died(node: number, atUs: number): void {
    this.up.set(node, false, atUs);
  }

  /** A retry strikes out the loss before it, so only a frame's last attempt counts. */
  frameOnAir(node: number, _startUs: number, _airtimeUs: number, _bytes: number, to: number, frame: Uint8Array): void {
    this.acknowledged[node] = frame.length === 0 ? to : NONE;
    if (frame.length === 0) return;
    const loss = this.latestLoss[node];
    if (
      loss !== NONE &&
      to === this.addressee[node] &&
      (this.linkLayer.describeFrame(node, to, frame).attempt ?? 1) > 1
    )
      this.entries[to]![loss] = NONE;
    this.latestLoss[node] = NONE;
    this.addressee[node] = to;
  }

  frameOutcome(receiver: number, transmitter: number, atUs: number, outcome: FrameOutcome): void {
    if (this.acknowledged[transmitter] === receiver) this.acknowledged[transmitter] = NONE;
    else if (outcome !== "received") this.add(transmitter, receiver, atUs, outcome);
  }

  noted(node: number, fact: Fact, atUs: number): void {
    // A flood counts one of these for nearly every frame.
    if (fact === "duplicate" || fact === "forwarded") return;
    if (fact === "aligning" || fact === "aligned") this.aligning.set(node, fact === "aligning", atUs);
    else this.add(node, node, atUs, fact);
  }

  private add(from: number, to: number, atUs: number, name: string): void {
    if (this.room === 0 || atUs < this.warmupUs) return;
    const kind = KIND_INDEX.get(name);
    if (kind === undefined) return;
    this.entries[to] ??= [];
    const length = this.entries[to].push(atUs, from * KINDS.length + kind);
    if (to === this.addressee[from]) this.latestLoss[from] = length - 1;
    if (--this.room === 0) this.fullUs = atUs;
  }

  /** The losses on a link in a closed interval; with `from` equal to `to`, that node's own drops. */
  between(from: number, to: number, fromUs: number, untilUs: number): { kind: LossKind; atUs: number }[] {
    const entries = this.entries[to] ?? [];
    const found = [];
    const first = bisectFirst(-1, entries.length / 2, (pair) => entries[2 * pair] >= fromUs);
    for (let at = 2 * first; at < entries.length && entries[at] <= untilUs; at += 2) {
      const kind = entries[at + 1] - from * KINDS.length;
      if (kind >= 0 && kind < KINDS.length) found.push({ kind: KINDS[kind], atUs: entries[at] });
    }
    return found;
  }
}
