/** Streams one protocol's frames into a pcapng file, with one interface per node. */
import { closeSync, openSync, writeFileSync } from "node:fs";
import type {
  DropEvent,
  FrameEvent,
  ObserverContext,
  ReceptionEvent,
  RunObserver,
} from "../../run/phases/observers.ts";
import { VERSION } from "../../run/version.ts";
import { ENCODERS, emptyPacket } from "./encapsulations.ts";
import { type CapturedPacket, interfaceBlock, packetBlock, sectionBlock } from "./pcapng.ts";
import { type StandIn, StandInFinder } from "./stand-ins.ts";

/** The part of a run to capture. */
export interface CaptureSelection {
  /** Captures what these nodes send, receive, miss and drop. Default: every transmission, once. */
  readonly nodes?: readonly string[] | undefined;
  /** Inclusive. */
  readonly fromUs?: number | undefined;
  /** Exclusive. */
  readonly untilUs?: number | undefined;
}

/**
 * Packets are written in batches of this size, one batch late, so that a sent packet can still get the comment on its loss. Own choice:
 * some 10,000 frames, far more than start during one frame.
 */
const BATCH_BYTES = 1 << 20;
/** A packet block without data and comments. */
const BLOCK_BYTES = 44;

/** Packets with their node, by frame if they were sent. */
type Batch = Map<FrameEvent | symbol, readonly [node: string, packet: CapturedPacket]>;

/** An observer that writes a capture. Errors of the file system are thrown unchanged. */
export class CaptureWriter implements RunObserver {
  /** Packets captured so far. */
  packets = 0;
  private file: number | undefined;
  private readonly protocolKind: string;
  private readonly selection: CaptureSelection;
  private readonly nodes: ReadonlySet<string> | undefined;
  private readonly finder: StandInFinder;
  private readonly standIns = new WeakMap<FrameEvent, StandIn>();
  /** Interface numbers by link type and node. */
  private readonly interfaces = new Map<string, number>();
  private older: Batch = new Map();
  private newer: Batch = new Map();
  private newerBytes = 0;
  /** Blocks that the next write starts with. */
  private blocks: Buffer[];

  /**
   * Creates or replaces the file; its folder must exist.
   * @param usesTls whether the scenario has `security: tls`
   */
  constructor(path: string, { protocol, kind }: ObserverContext, selection: CaptureSelection, usesTls: boolean) {
    this.protocolKind = kind;
    this.selection = selection;
    this.nodes = selection.nodes && new Set(selection.nodes);
    this.finder = new StandInFinder(usesTls);
    this.blocks = [
      sectionBlock(`resonance-sim ${VERSION}`, `Simulated traffic of ${protocol}; time 0 is the start of the run`),
    ];
    this.file = openSync(path, "w");
  }

  frame(frame: FrameEvent): void {
    const standIn = this.finder.find(frame);
    if (standIn !== undefined) this.standIns.set(frame, standIn);
    const { sender, atUs, attempt, copy } = frame;
    if (!this.isInWindow(atUs) || this.nodes?.has(sender) === false) return;
    const bytes = ENCODERS[frame.encapsulation](frame, standIn, {}, this.protocolKind);
    if (attempt > 1) bytes.comments.push(`Attempt ${attempt}`);
    if (copy > 0) bytes.comments.push(`Copy ${copy + 1}`);
    this.add(sender, { ...bytes, atUs, direction: "outbound" }, frame);
  }

  reception(event: ReceptionEvent): void {
    const { frame, receiver, outcome, atUs, rssiDbm, snrDb } = event;
    const isLost = outcome !== "received";
    if (isLost && receiver === frame.destination)
      (this.newer.get(frame) ?? this.older.get(frame))?.[1].comments.push(`Lost at ${receiver}: ${outcome}`);
    if (!this.isInWindow(atUs) || this.nodes?.has(receiver) !== true) return;
    const bytes = ENCODERS[frame.encapsulation](frame, this.standIns.get(frame), event, this.protocolKind);
    const details = [
      isLost ? `Lost: ${outcome}, from ${frame.sender}` : `Received from ${frame.sender}`,
      ...(rssiDbm === undefined ? [] : [`RSSI ${rssiDbm.toFixed(1)} dBm`]),
      ...(snrDb === undefined ? [] : [`SNR ${snrDb.toFixed(1)} dB`]),
    ];
    bytes.comments.unshift(details.join(", "));
    this.add(receiver, { ...bytes, atUs, direction: "inbound" });
  }

  /** A frame that its sender gave up is an empty packet in that node's view. */
  drop({ node, atUs, outcome }: DropEvent): void {
    if (!this.isInWindow(atUs) || this.nodes?.has(node) !== true) return;
    this.add(node, { ...emptyPacket(0), comments: [`Dropped: ${outcome}`], atUs, direction: "none" });
  }

  /** Writes the remaining packets and closes the file. */
  end(): void {
    this.write([...this.older.values(), ...this.newer.values()]);
    this.close();
  }

  /** Closes the file without completing it, as after an error. May be called repeatedly. */
  close(): void {
    const { file } = this;
    this.file = undefined;
    if (file !== undefined) closeSync(file);
  }

  private isInWindow(atUs: number): boolean {
    const { fromUs = 0, untilUs = Number.POSITIVE_INFINITY } = this.selection;
    return atUs >= fromUs && atUs < untilUs;
  }

  private add(node: string, packet: CapturedPacket, key: FrameEvent | symbol = Symbol()): void {
    this.packets++;
    this.newer.set(key, [node, packet]);
    this.newerBytes += BLOCK_BYTES + packet.data.length;
    if (this.newerBytes < BATCH_BYTES) return;
    this.write(this.older.values());
    [this.older, this.newer, this.newerBytes] = [this.newer, new Map(), 0];
  }

  private write(packets: Iterable<readonly [string, CapturedPacket]>): void {
    const { blocks, interfaces } = this;
    for (const [node, packet] of packets) {
      const key = `${packet.linkType} ${node}`;
      if (!interfaces.has(key)) {
        interfaces.set(key, interfaces.size);
        blocks.push(interfaceBlock(packet.linkType, node));
      }
      blocks.push(packetBlock(interfaces.get(key)!, packet));
    }
    writeFileSync(this.file!, Buffer.concat(blocks));
    this.blocks = [];
  }
}
