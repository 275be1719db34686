/** Records when nodes were down or unaligned, where frames and messages were lost for good, and the time that lossy links wasted. */
import type { Fact } from "../../../sim/host.ts";
import type { FrameQueries } from "../../../sim/net/frame-details.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { World } from "../../../sim/world.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import { NodeLog } from "./node-log.ts";
import type { Recorder } from "./recorder.ts";
import { WastedTime } from "./wasted-time.ts";

/** The losses and wasted spans that are kept, at 24 and 32 bytes each. Our choice. */
const LOSSES_MAX = 1_000_000;

/**
 * Each kind of loss is a frame outcome or a counter, and includes those that are listed with it. `gateway-busy` drops only
 * LoRaWAN's answers, which carry no delivery.
 */
const SYNONYMS = {
  "link-loss": ["below-sensitivity"],
  collision: ["half-duplex", "receiver-busy", "channel-access-failure"],
  "receiver-down": ["sender-died"],
  "not-listening": [],
  "queue-full": [],
  "cell-full": [],
  "switch-full": [],
  "crowded-out": [],
  "queue-erased": [],
  "duty-cycle": [],
  "not-routed": ["no-parent", "not-joined"],
  "not-synchronised": [],
  "no-subscriber": [],
  "too-long": ["downlink-too-long"],
  "not-reassembled": [],
  "gateway-down": [],
  "no-keys": [],
  "unknown-client": [],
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
const LINK_LOSS = KIND_INDEX.get("link-loss");
const NONE = -1;
/** The fields of a loss: its time, and a code for its sender and kind. */
const AT_US = 0;
const CODE = 1;
const FIELDS = 2;
/** Consecutive wasted attempts share one span. */
const ATTEMPT = { fresh: 0, wasted: 1, afterWaste: 2 } as const;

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

export class LossRecord implements Recorder {
  readonly up = new NodeCondition();
  readonly aligning = new NodeCondition();
  /** A span lasts from the start of a lost attempt to its retry, or else to its loss. */
  readonly wasted: WastedTime;
  /** Must be set before the first frame. */
  private linkLayer!: Pick<FrameQueries, "describeFrame">;
  /** The time from which there was no room for losses. */
  fullUs = Number.POSITIVE_INFINITY;
  /** By receiver. A node's own drops have itself as the sender. */
  private readonly entries: NodeLog;
  /** By sender: the addressee of its latest frame, and the place of the entry if the frame was lost there. */
  private readonly addressee: Int32Array;
  private readonly latestLoss: Int32Array;
  /** By sender: the addressee of its ACK on air. A lost ACK loses no message. */
  private readonly acknowledged: Int32Array;
  /** By sender: the start and the state of its latest frame. */
  private readonly startUs: Float64Array;
  private readonly attempt: Uint8Array;
  private readonly warmupUs: number;
  private room: number;

  constructor(nodes: number, warmupUs = 0, capacity = LOSSES_MAX) {
    this.entries = new NodeLog(nodes, FIELDS);
    this.addressee = new Int32Array(nodes).fill(NONE);
    this.latestLoss = new Int32Array(nodes).fill(NONE);
    this.acknowledged = new Int32Array(nodes).fill(NONE);
    this.wasted = new WastedTime(nodes);
    this.startUs = new Float64Array(nodes);
    this.attempt = new Uint8Array(nodes);
    this.warmupUs = warmupUs;
    this.room = capacity;
  }

  begin({ linkLayer }: World): void {
    this.linkLayer = linkLayer;
  }

  booted(node: number, atUs: number): void {
    this.up.set(node, true, atUs);
  }

  died(node: number, atUs: number): void {
    this.up.set(node, false, atUs);
  }

  /** A retry strikes out the loss before it, so only a frame's last attempt counts. */
  frameOnAir(node: number, startUs: number, _airtimeUs: number, _bytes: number, to: number, frame: Uint8Array): void {
    this.acknowledged[node] = frame.length === 0 ? to : NONE;
    if (frame.length === 0) return;
    const loss = this.latestLoss[node];
    const isWasted = this.attempt[node] === ATTEMPT.wasted;
    const isRetry =
      (loss !== NONE || isWasted) &&
      to === this.addressee[node] &&
      (this.linkLayer.describeFrame(node, to, frame).attempt ?? 1) > 1;
    if (isRetry && loss !== NONE) this.entries.values[loss + CODE] = NONE;
    if (isRetry && isWasted) this.wasted.extend(node, startUs);
    this.attempt[node] = isRetry && isWasted ? ATTEMPT.afterWaste : ATTEMPT.fresh;
    this.startUs[node] = startUs;
    this.latestLoss[node] = NONE;
    this.addressee[node] = to;
  }

  frameOutcome(receiver: number, transmitter: number, atUs: number, outcome: FrameOutcome): void {
    const isAck = this.acknowledged[transmitter] === receiver;
    if (isAck) this.acknowledged[transmitter] = NONE;
    if (outcome === "received") return;
    if (!isAck) this.add(transmitter, receiver, atUs, outcome);
    else if (KIND_INDEX.get(outcome) === LINK_LOSS) this.addWasted(receiver, transmitter, atUs);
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
    const at = this.entries.append(to);
    this.entries.values[at + AT_US] = atUs;
    this.entries.values[at + CODE] = from * KINDS.length + kind;
    if (--this.room === 0) this.fullUs = atUs;
    if (to !== this.addressee[from]) return;
    this.latestLoss[from] = at;
    if (kind === LINK_LOSS) this.addWasted(from, to, atUs);
  }

  private addWasted(from: number, to: number, atUs: number): void {
    if (to !== this.addressee[from] || this.room === 0 || atUs < this.warmupUs) return;
    const isNew = this.attempt[from] === ATTEMPT.fresh;
    if (isNew) this.wasted.add(from, to, this.startUs[from], atUs);
    else this.wasted.extend(from, atUs);
    this.attempt[from] = ATTEMPT.wasted;
    if (isNew && --this.room === 0) this.fullUs = atUs;
  }

  /** The losses on a link in a closed interval; with `from` equal to `to`, that node's own drops. */
  between(from: number, to: number, fromUs: number, untilUs: number): { kind: LossKind; atUs: number }[] {
    const { values } = this.entries;
    const [places, first] = this.entries.seek(to, AT_US, fromUs);
    const found = [];
    for (let i = first; i < places.length && values[places[i] + AT_US] <= untilUs; i++) {
      const kind = values[places[i] + CODE] - from * KINDS.length;
      if (kind >= 0 && kind < KINDS.length) found.push({ kind: KINDS[kind], atUs: values[places[i] + AT_US] });
    }
    return found;
  }
}
