/**
 * Replay fault: a node resends old frames, like a stuck queue or a faulty relay. A frame goes to its original destination, or is broadcast
 * if it was overheard. It carries the replaying node's address and a new link-layer sequence number.
 */

import { faultsOfKind, type ReplayFault, type WorldFault } from "../faults/fault.ts";
import type { Address } from "../host.ts";
import { decorateLinkLayer, type FrameReceiver, type LinkLayer, UNTRACKED_TOKEN } from "./link-layer.ts";
import type { FaultParts } from "./loss-faults.ts";
import { copyFrame } from "./packet-cache.ts";

/** The fault behind each replayed frame, keyed by the frame's private copy. */
const REPEATED_BY = new WeakMap<Uint8Array, WorldFault>();

/** A frame that the node sent or received. */
interface RecordedFrame {
  readonly frame: Uint8Array;
  /** `undefined`: broadcast to all but `except`. */
  readonly to: Address | undefined;
  readonly except: Address | undefined;
  /** The first repetition for which the frame is old enough. */
  readonly from: number;
}

/** Wrappers that record and replay frames around a link layer. */
export interface ReplayLayer {
  readonly linkLayer: LinkLayer;
  /** Wraps the receiver, to record and track arriving frames. */
  wrapReceiver(upper: FrameReceiver): FrameReceiver;
}

/** Schedules the replays; returns `undefined` without replay faults. */
export function createReplayLayer(
  linkLayer: LinkLayer,
  faults: readonly WorldFault[] | undefined,
  parts: FaultParts,
): ReplayLayer | undefined {
  const replays = faultsOfKind(faults, "replay");
  if (replays.length === 0) return undefined;
  const buffers = replays.flatMap((fault) =>
    fault.nodes.map((node) => new ReplayBuffer(fault, node, linkLayer, parts)),
  );
  const buffersByNode = Map.groupBy(buffers, ({ node }) => node);
  const kind = parts.kernel.register("replay", (_, bufferIndex, repetition) =>
    buffers[bufferIndex].repeat(repetition, kind, bufferIndex),
  );
  buffers.forEach(({ fault, node }, bufferIndex) => {
    parts.kernel.schedule(fault.atUs, node, kind, bufferIndex, 0);
  });
  /** Marks broadcast frames, so that receivers can recognise them. */
  const broadcasts = new WeakSet<Uint8Array>();
  return {
    linkLayer: decorateLinkLayer(linkLayer, {
      send(node, to, frame, token) {
        broadcasts.delete(frame);
        for (const buffer of buffersByNode.get(node) ?? []) buffer.record(frame, to, undefined);
        linkLayer.send(node, to, frame, token);
      },
      broadcast(node, frame, token, except) {
        broadcasts.add(frame);
        for (const buffer of buffersByNode.get(node) ?? []) buffer.record(frame, undefined, except);
        linkLayer.broadcast(node, frame, token, except);
      },
      nodeDown(node) {
        for (const buffer of buffersByNode.get(node) ?? []) buffer.clear();
        linkLayer.nodeDown(node);
      },
    }),
    // Records the broadcasts that nodes receive.
    wrapReceiver: (upper) => ({
      frameArrived(node, frame, from) {
        if (broadcasts.has(frame))
          for (const buffer of buffersByNode.get(node) ?? []) buffer.record(frame, undefined, undefined);
        const repeatedBy = REPEATED_BY.get(frame);
        if (repeatedBy === undefined) upper.frameArrived(node, frame, from);
        else parts.copies!.deliverCopy(repeatedBy, () => upper.frameArrived(node, frame, from));
      },
      sendEnded(node, token, outcome, transmissions) {
        if (token !== UNTRACKED_TOKEN) upper.sendEnded(node, token, outcome, transmissions);
      },
    }),
  };
}

/** The frames that one node replays for one fault, at most one per repetition. */
class ReplayBuffer {
  readonly fault: ReplayFault;
  readonly node: number;
  private readonly linkLayer: LinkLayer;
  private readonly parts: FaultParts;
  private frames: RecordedFrame[] = [];

  constructor(fault: ReplayFault, node: number, linkLayer: LinkLayer, parts: FaultParts) {
    this.fault = fault;
    this.node = node;
    this.linkLayer = linkLayer;
    this.parts = parts;
  }

  record(frame: Uint8Array, to: Address | undefined, except: Address | undefined): void {
    const { atUs, untilUs, ageUs, intervalUs } = this.fault;
    const eligibleUs = this.parts.kernel.nowUs + ageUs;
    if (eligibleUs >= untilUs) return;
    const from = Math.max(0, Math.ceil((eligibleUs - atUs) / intervalUs));
    if (this.frames.at(-1)?.from === from) this.frames.pop();
    this.frames.push({ frame: copyFrame(frame), to, except, from });
  }

  clear(): void {
    this.frames = [];
  }

  repeat(repetition: number, kind: number, bufferIndex: number): void {
    const { kernel, ledger, effectiveFaults } = this.parts;
    const { node, fault, frames } = this;
    if (kernel.nowUs >= fault.untilUs) return;
    kernel.after(fault.intervalUs, node, kind, bufferIndex, repetition + 1);
    const next = frames.findIndex(({ from }) => from > repetition);
    frames.splice(0, (next < 0 ? frames.length : next) - 1);
    const recorded = frames[0];
    if (recorded === undefined || recorded.from > repetition || !ledger.isUp(node)) return;
    effectiveFaults.add(fault);
    REPEATED_BY.set(recorded.frame, fault);
    if (recorded.to === undefined) this.linkLayer.broadcast(node, recorded.frame, UNTRACKED_TOKEN, recorded.except);
    else this.linkLayer.send(node, recorded.to, recorded.frame, UNTRACKED_TOKEN);
  }
}
