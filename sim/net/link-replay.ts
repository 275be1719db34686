/**
 * Replay fault: a node resends old frames, like a stuck queue or a faulty relay. A frame goes to its original destination, or is broadcast
 * if it was overheard. It carries the replaying node's address and a new link-layer sequence number.
 */

import type { EnergyLedger } from "../energy/ledger.ts";
import type { Copies } from "../faults/copies.ts";
import { faultsOf, type Replays, type WorldFault } from "../faults/fault.ts";
import type { Address } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import { type Carrier, carrierOver, type FrameReceiver } from "./carrier.ts";
import { keptCopy } from "./packet-memo.ts";
import { UNTOLD } from "./untold.ts";

/** The fault behind each replayed frame, keyed by the frame's private copy. */
const REPEATED_BY = new WeakMap<Uint8Array, WorldFault>();

interface Parts {
  readonly kernel: Kernel;
  readonly ledger: Pick<EnergyLedger, "isUp">;
  /** Collects the faults that had an effect. */
  readonly felt: Set<WorldFault>;
  readonly copies: Copies | undefined;
}

/** A frame that the node sent or received. */
interface Old {
  readonly frame: Uint8Array;
  /** `undefined`: broadcast to all but `except`. */
  readonly to: Address | undefined;
  readonly except: Address | undefined;
  /** The first repetition for which the frame is old enough. */
  readonly from: number;
}

/** Wrappers that record and replay frames around a link layer. */
export interface Replaying {
  readonly carrier: Carrier;
  /** Wraps the receiver, to record and track arriving frames. */
  below(above: FrameReceiver): FrameReceiver;
}

/** Schedules the replays; returns `undefined` without replay faults. */
export function replayingOver(
  carrier: Carrier,
  faults: readonly WorldFault[] | undefined,
  parts: Parts,
): Replaying | undefined {
  const replays = faultsOf(faults, "replay");
  if (replays.length === 0) return undefined;
  const memories = replays.flatMap((fault) => fault.nodes.map((node) => new OldFrames(fault, node, carrier, parts)));
  const ofNode = new Map<number, readonly OldFrames[]>();
  for (const memory of memories) ofNode.set(memory.node, [...(ofNode.get(memory.node) ?? []), memory]);
  const kind = parts.kernel.register("replay", (_, which, repetition) =>
    memories[which].repeat(repetition, kind, which),
  );
  memories.forEach(({ fault, node }, which) => {
    parts.kernel.schedule(fault.atUs, node, kind, which, 0);
  });
  /** Marks broadcast frames, so that receivers can recognise them. */
  const broadcasts = new WeakSet<Uint8Array>();
  return {
    carrier: recordingCarrier(carrier, ofNode, broadcasts),
    below: (above) => recordingReceiver(above, ofNode, broadcasts, parts.copies!),
  };
}

/** The frames that one node replays for one fault, at most one per repetition. */
class OldFrames {
  readonly fault: Replays;
  readonly node: number;
  private readonly carrier: Carrier;
  private readonly parts: Parts;
  private frames: Old[] = [];

  constructor(fault: Replays, node: number, carrier: Carrier, parts: Parts) {
    this.fault = fault;
    this.node = node;
    this.carrier = carrier;
    this.parts = parts;
  }

  keep(frame: Uint8Array, to: Address | undefined, except: Address | undefined): void {
    const { atUs, untilUs, ageUs, everyUs } = this.fault;
    const oldUs = this.parts.kernel.nowUs + ageUs;
    if (oldUs >= untilUs) return;
    const from = Math.max(0, Math.ceil((oldUs - atUs) / everyUs));
    if (this.frames.at(-1)?.from === from) this.frames.pop();
    this.frames.push({ frame: keptCopy(frame), to, except, from });
  }

  forget(): void {
    this.frames = [];
  }

  repeat(repetition: number, kind: number, which: number): void {
    const { kernel, ledger, felt } = this.parts;
    const { node, fault, frames } = this;
    if (kernel.nowUs >= fault.untilUs) return;
    kernel.after(fault.everyUs, node, kind, which, repetition + 1);
    const next = frames.findIndex(({ from }) => from > repetition);
    frames.splice(0, (next < 0 ? frames.length : next) - 1);
    const old = frames[0];
    if (old === undefined || old.from > repetition || !ledger.isUp(node)) return;
    felt.add(fault);
    REPEATED_BY.set(old.frame, fault);
    if (old.to === undefined) this.carrier.broadcast(node, old.frame, UNTOLD, old.except);
    else this.carrier.send(node, old.to, old.frame, UNTOLD);
  }
}

type OfNode = ReadonlyMap<number, readonly OldFrames[]>;

/** Records the frames that nodes send. */
function recordingCarrier(inner: Carrier, ofNode: OfNode, broadcasts: WeakSet<Uint8Array>): Carrier {
  return carrierOver(inner, {
    send(node, to, frame, token) {
      broadcasts.delete(frame);
      for (const memory of ofNode.get(node) ?? []) memory.keep(frame, to, undefined);
      inner.send(node, to, frame, token);
    },
    broadcast(node, frame, token, except) {
      broadcasts.add(frame);
      for (const memory of ofNode.get(node) ?? []) memory.keep(frame, undefined, except);
      inner.broadcast(node, frame, token, except);
    },
    nodeDown(node) {
      for (const memory of ofNode.get(node) ?? []) memory.forget();
      inner.nodeDown(node);
    },
  });
}

/** Records the broadcasts that nodes receive. */
function recordingReceiver(
  above: FrameReceiver,
  ofNode: OfNode,
  broadcasts: WeakSet<Uint8Array>,
  copies: Copies,
): FrameReceiver {
  return {
    frameArrived(node, frame, from) {
      const memories = ofNode.get(node);
      if (memories !== undefined && broadcasts.has(frame))
        for (const memory of memories) memory.keep(frame, undefined, undefined);
      const repeatedBy = REPEATED_BY.get(frame);
      if (repeatedBy === undefined) above.frameArrived(node, frame, from);
      else copies.handOver(repeatedBy, () => above.frameArrived(node, frame, from));
    },
    sendEnded(node, token, outcome) {
      if (token !== UNTOLD) above.sendEnded(node, token, outcome);
    },
  };
}
