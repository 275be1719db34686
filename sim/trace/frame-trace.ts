/**
 * Records frames in a causal trace as they enter and leave the medium.
 * A transmission ends in one event for all receivers, so each reception is attributed to the transmission rather than to that event, and a
 * receiver's actions to its own reception. A transmission is attributed to the queuing of its frame, however long it waited and whatever
 * woke the queue.
 */

import type { Kernel } from "../kernel/kernel.ts";
import { TO_ALL } from "../net/air/channel-types.ts";
import { FRAME_OUTCOMES, type FrameOutcome } from "../net/frame-outcome.ts";
import {
  decorateLinkLayer,
  type LinkLayer,
  type LinkLayerListener,
  type StochasticLinkLayer,
  UNTRACKED_TOKEN,
} from "../net/link-layer.ts";
import type { PacketLabels } from "./packet-labels.ts";
import { NO_ROW, type RowLabel, type Trace } from "./trace.ts";

/** Row kinds for frames; each outcome is a further kind. */
export const FRAME_KINDS = { queued: "frame queued", onAir: "frame on air", copies: "copies on air" } as const;

const ACK: RowLabel = { text: "link ACK", isLinkControl: true };
const POLL: RowLabel = { text: "link poll", isLinkControl: true };
const KEEP_ALIVE: RowLabel = { text: "link keep-alive", isLinkControl: true };
/** A frame that a MAC on a bare radio built. */
const MAC_FRAME: RowLabel = { text: "MAC frame" };
/** A frame's label and its packet's. Only faults send frames that belong to no packet. */
const INJECTED: { readonly packet?: RowLabel; readonly label: RowLabel } = { label: { text: "injected frame" } };

type QueuedFrame = typeof INJECTED & { readonly row: number; isHeld?: true };

export class FrameTrace {
  readonly packets: PacketLabels;
  private readonly trace: Trace;
  private readonly kernel: Kernel;
  private readonly queuedKind: number;
  private readonly onAirKind: number;
  private readonly copiesKind: number;
  private readonly outcomeKinds: ReadonlyMap<FrameOutcome, number>;
  /** Per frame object and node: its latest queuing. */
  private readonly queued = new WeakMap<Uint8Array, Map<number, QueuedFrame>>();
  private readonly packetByToken = new Map<number, RowLabel | undefined>();
  /** By node: the frame that its own MAC has handed to the transceiver. */
  private readonly ownMacFrames: ({ readonly row: number; readonly name: string | undefined } | undefined)[] = [];
  private next = INJECTED;
  private linkLayer: StochasticLinkLayer | undefined;
  /** The latest row of a frame that its sender dropped. */
  private dropRow = NO_ROW;
  /** The last transmission of each node, and its last reception. */
  private readonly onAirRows: Int32Array;
  private readonly receivedRows: Int32Array;

  constructor(trace: Trace, kernel: Kernel, nodes: number, packets: PacketLabels) {
    this.packets = packets;
    this.trace = trace;
    this.kernel = kernel;
    this.queuedKind = trace.kind(FRAME_KINDS.queued, "frame");
    this.onAirKind = trace.kind(FRAME_KINDS.onAir, "frame");
    this.copiesKind = trace.kind(FRAME_KINDS.copies, "frame");
    this.outcomeKinds = new Map(FRAME_OUTCOMES.map((outcome) => [outcome, trace.kind(outcome, "frame")]));
    this.onAirRows = new Int32Array(nodes).fill(NO_ROW);
    this.receivedRows = new Int32Array(nodes).fill(NO_ROW);
  }

  /** Names the frame that is queued next: fragment `index`, from 0, of a packet's `count`. */
  nameNextFrame(packet: RowLabel, index = 0, count = 1): void {
    const label = count === 1 ? packet : { ...packet, text: `${packet.text}, fragment ${index + 1}/${count}` };
    this.next = { packet, label };
  }

  /** Names the frame that a node's own MAC transmits next, and attributes it to the current row; `undefined` withdraws it. */
  nameOwnMacFrame(node: number, frame: Uint8Array | undefined): void {
    this.ownMacFrames[node] = frame && { row: this.trace.current, name: this.packets.messageName(frame) };
  }

  /** Runs a MAC's reaction to a frame. A frame that it only overheard has no row at that node. */
  afterReception(node: number, react: () => void): void {
    const row = this.receivedRows[node];
    const isNow = row !== NO_ROW && this.trace.row(row).timeUs === this.kernel.nowUs;
    this.withCause(isNow ? row : this.trace.currentEvent, react);
  }

  /** Wraps a link layer to record queued frames. */
  wrapLinkLayer(inner: StochasticLinkLayer): LinkLayer {
    this.linkLayer = inner;
    return decorateLinkLayer(inner, {
      buffer: (bytes) => {
        const buffer = inner.buffer(bytes);
        // The buffer's previous frame is finished.
        this.queued.delete(buffer);
        return buffer;
      },
      send: (node, to, frame, token) =>
        this.withCause(this.recordQueued(node, to, frame, token), () => inner.send(node, to, frame, token)),
      broadcast: (node, frame, token, except) =>
        this.withCause(this.recordQueued(node, TO_ALL, frame, token), () =>
          inner.broadcast(node, frame, token, except),
        ),
    });
  }

  /** Wraps a link-layer listener to record each callback first. */
  listener(inner: LinkLayerListener): LinkLayerListener {
    const { trace } = this;
    return {
      frameArrived: (node, frame, from) => {
        const queued = this.queued.get(frame)?.get(from);
        this.packets.arriving = queued?.packet;
        const cause = queued?.isHeld ? trace.currentEvent : this.receptionRow(node, from);
        this.withCause(cause, () => inner.frameArrived(node, frame, from));
        this.packets.arriving = undefined;
      },
      frameHeld: (node, frame, from, schedule) => {
        const queued = this.queued.get(frame)?.get(from);
        if (queued !== undefined) queued.isHeld = true;
        this.withCause(this.receptionRow(node, from), schedule);
      },
      echoArrived: (node) => this.withCause(this.receivedRows[node], () => inner.echoArrived(node)),
      sendEnded: (node, token, outcome, transmissions) => {
        // Only this call tells which packet has just been dropped.
        if (this.dropRow === trace.length - 1) trace.setLabel(this.dropRow, this.packetByToken.get(token));
        this.dropRow = NO_ROW;
        this.withCause(trace.currentEvent, () => inner.sendEnded(node, token, outcome, transmissions));
      },
      frameOnAir: (node, airtimeUs, bytes, to, frame) => {
        this.recordOnAir(node, airtimeUs, bytes, to, frame);
        inner.frameOnAir(node, airtimeUs, bytes, to, frame);
      },
      copiesOnAir: (node, durationUs, copies, airtimeUs) => {
        const cause = this.onAirRows[node];
        trace.setLabel(this.add(node, this.copiesKind, cause, TO_ALL, copies, airtimeUs), trace.labelOf(cause));
        inner.copiesOnAir(node, durationUs, copies, airtimeUs);
      },
      frameOutcome: (receiver, transmitter, outcome) => {
        this.recordOutcome(receiver, transmitter, outcome);
        inner.frameOutcome(receiver, transmitter, outcome);
      },
      frameOutcomes: (receivers, transmitter, outcomes, count) => {
        for (let i = 0; i < count; i++) this.recordOutcome(receivers[i], transmitter, FRAME_OUTCOMES[outcomes[i]]);
        inner.frameOutcomes(receivers, transmitter, outcomes, count);
      },
      beforeLoadChange: (node) => inner.beforeLoadChange(node),
      afterLoadChange: (node) => inner.afterLoadChange(node),
    };
  }

  /** A node's reception of the last frame from a sender, or that frame's transmission if no reception was recorded. */
  private receptionRow(node: number, from: number): number {
    const row = this.receivedRows[node];
    return row !== NO_ROW && (!this.linkLayer?.sharedMedium || row > this.onAirRows[from]) ? row : this.onAirRows[from];
  }

  private recordQueued(node: number, to: number, frame: Uint8Array, token: number): number {
    const row = this.add(node, this.queuedKind, this.trace.current, to, frame.length, 0);
    const byNode = this.queued.get(frame) ?? this.queued.getOrInsert(frame, new Map());
    byNode.set(node, { row, ...this.next });
    this.trace.setLabel(row, this.next.label);
    if (token !== UNTRACKED_TOKEN) this.packetByToken.set(token, this.next.packet);
    this.next = INJECTED;
    return row;
  }

  private recordOnAir(node: number, airtimeUs: number, bytes: number, to: number, frame: Uint8Array): void {
    const { trace } = this;
    // ACKs and polls share one empty frame, so they are attributed to the current row.
    const own = this.ownMacFrames[node];
    if (own !== undefined) this.ownMacFrames[node] = undefined;
    const ownFrame = own && { row: own.row, label: { text: own.name ?? "data" } };
    const byNode = frame.length === 0 ? undefined : this.queued.get(frame);
    // A LoRaWAN gateway may transmit what another has queued.
    const queued = ownFrame ?? byNode?.get(node) ?? byNode?.values().next().value;
    const row = this.add(node, this.onAirKind, queued?.row ?? trace.current, to, bytes, airtimeUs);
    trace.setLabel(row, this.onAirLabel(node, to, frame, queued?.label));
    this.onAirRows[node] = row;
    trace.current = row;
  }

  private onAirLabel(node: number, to: number, frame: Uint8Array, queued: RowLabel | undefined): RowLabel {
    const { type, attempt = 1, mpdu, channel } = this.linkLayer?.describeFrame(node, to, frame) ?? {};
    let label = type === "poll" ? POLL : (queued ?? (mpdu === undefined ? INJECTED.label : MAC_FRAME));
    if (frame.length === 0) label = mpdu !== undefined && type === "data" ? KEEP_ALIVE : ACK;
    else if (attempt > 1) label = { ...label, text: `${label.text}, link retry ${attempt - 1}`, isRetry: true };
    return channel === undefined ? label : { ...label, text: `${label.text}, channel ${channel}`, channel };
  }

  private recordOutcome(receiver: number, transmitter: number, outcome: FrameOutcome): void {
    const kind = this.outcomeKinds.get(outcome) as number;
    const cause = receiver === transmitter ? this.trace.current : this.transmissionRow(transmitter);
    const row = this.add(receiver, kind, cause, transmitter, 0, 0);
    if (receiver === transmitter) this.dropRow = row;
    else this.trace.setLabel(row, this.trace.labelOf(cause));
    if (outcome === "received") this.receivedRows[receiver] = row;
  }

  /**
   * The transmission now arriving. On abstract links a node may have several in flight, each causing its own arrival event; a radio has
   * only one.
   */
  private transmissionRow(transmitter: number): number {
    const { trace } = this;
    const cause = trace.currentEvent === NO_ROW ? NO_ROW : trace.row(trace.currentEvent).cause;
    if (cause !== NO_ROW) {
      const { kind, node } = trace.row(cause);
      if (kind === this.onAirKind && node === transmitter) return cause;
    }
    return this.onAirRows[transmitter];
  }

  private add(node: number, kind: number, cause: number, about: number, a: number, b: number): number {
    return this.trace.add(this.kernel.nowUs, node, kind, cause, about, a, b);
  }

  /** Runs an action with `row` as the current cause. */
  private withCause(row: number, action: () => void): void {
    const { trace } = this;
    const previous = trace.current;
    trace.current = row;
    action();
    trace.current = previous;
  }
}
