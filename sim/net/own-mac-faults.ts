/**
 * Frame faults and traces for protocols with their own MAC, on any radio. They go between the MAC and its transceiver, since no network
 * layer lies above.
 */

import { copyBytes } from "../../models/base/byte-tags.ts";
import { faultsOfKind, type WorldFault } from "../faults/fault.ts";
import { AT_ONCE, type Phy, type PhyEvents, type PhyFrame } from "../phy.ts";
import type { FrameTrace } from "../trace/frame-trace.ts";
import { withArrivalFaults } from "./arrival-faults.ts";
import { startBabbling } from "./babble-faults.ts";
import { type CorruptionParts, createCorrupter } from "./corruption-faults.ts";
import type { LinkKeys } from "./link-keys.ts";
import { decorateLinkLayer, type FrameReceiver, type StochasticLinkLayer, UNTRACKED_TOKEN } from "./link-layer.ts";
import { createReplayLayer } from "./replay-faults.ts";

const FRAME_FAULTS = ["arrivals", "corrupt", "babble", "replay"];

/** A transceiver that a fault can use without the MAC's knowledge: the MAC's calls then wait for the end of the fault's frame. */
class SharedPhy implements Phy {
  readonly radio: Phy["radio"];
  readonly turnaroundUs: number;
  private readonly inner: Phy;
  private readonly onTransmit: (frame: Uint8Array) => void;
  /** `undefined` unless a fault's frame is being sent. */
  private waiting: (() => void)[] | undefined;
  private hasWaitingFrame = false;

  constructor(inner: Phy, onTransmit: (frame: Uint8Array) => void) {
    this.radio = inner.radio;
    this.turnaroundUs = inner.turnaroundUs;
    this.inner = inner;
    this.onTransmit = onTransmit;
  }

  get maxFrameBytes(): number {
    return this.inner.maxFrameBytes;
  }
  micros: Phy["micros"] = () => this.inner.micros();
  airtimeUs: Phy["airtimeUs"] = (frameBytes) => this.inner.airtimeUs(frameBytes);
  configure: Phy["configure"] = (config) => this.call(() => this.inner.configure(config));
  listen: Phy["listen"] = (fromUs, untilUs) => this.call(() => this.inner.listen(fromUs, untilUs));
  sense: Phy["sense"] = (forUs) => this.call(() => this.inner.sense(forUs));
  filter: Phy["filter"] = (filter) => this.call(() => this.inner.filter(filter));
  status: Phy["status"] = () => ({ ...this.inner.status(), ...(this.waiting && { isSending: this.hasWaitingFrame }) });

  transmit(frame: Uint8Array, atUs: number): boolean {
    const { inner, waiting } = this;
    const bytes = copyBytes(frame);
    const isAccepted = this.call(() => {
      const isSent = inner.transmit(bytes, waiting && atUs < inner.micros() + inner.turnaroundUs ? AT_ONCE : atUs);
      if (isSent) this.onTransmit(bytes);
      return isSent;
    });
    this.hasWaitingFrame = waiting !== undefined;
    return isAccepted;
  }

  /** Sends a fault's frame, unless the radio is sending or receiving. */
  inject(frame: Uint8Array): void {
    if (!this.inner.status().isReceiving && this.inner.transmit(frame, AT_ONCE)) this.waiting = [];
  }

  /** Handles the end of a transmission; returns whether it was the MAC's. */
  endTransmission(): boolean {
    const { waiting } = this;
    this.reset();
    for (const action of waiting ?? []) action();
    return waiting === undefined;
  }

  reset(): void {
    this.waiting = undefined;
    this.hasWaitingFrame = false;
  }

  private call(action: () => boolean): boolean {
    if (this.waiting === undefined) return action();
    if (!this.hasWaitingFrame) this.waiting.push(action);
    return !this.hasWaitingFrame;
  }
}

/** Replaces `phy`, `attach` and `nodeDown` of a link layer without a MAC, if the run has frame faults or a trace. */
export function interceptOwnMacs(
  linkLayer: StochasticLinkLayer,
  faults: readonly WorldFault[] | undefined,
  links: LinkKeys | undefined,
  parts: CorruptionParts & { readonly frameTrace: FrameTrace | undefined },
): void {
  const { frameTrace } = parts;
  if (frameTrace === undefined && !faults?.some(({ kind }) => FRAME_FAULTS.includes(kind))) return;
  const attach = linkLayer.attach!.bind(linkLayer);
  const nodeDown = linkLayer.nodeDown.bind(linkLayer);
  const macs: PhyEvents[] = [];
  const radios = Array.from({ length: parts.nodeKeys.length }, (_, node) => {
    return new SharedPhy(linkLayer.phy!(node), (frame) => {
      frameTrace?.nameOwnMacFrame(node, frame);
      replay?.linkLayer.broadcast(node, frame, 0, undefined);
    });
  });
  // The MAC's frames pass through here only to be recorded for replay.
  const inject = (node: number, frame: Uint8Array, token: number) => {
    if (token === UNTRACKED_TOKEN) radios[node].inject(frame);
  };
  const injector = decorateLinkLayer(linkLayer, {
    send: (node, _to, frame, token) => inject(node, frame, token),
    broadcast: inject,
    nodeDown(node) {
      radios[node].reset();
      frameTrace?.nameOwnMacFrame(node, undefined);
      nodeDown(node);
    },
  });
  const replay = createReplayLayer(injector, faults, parts);
  // A replayed frame cannot be followed through a transceiver, so it is never reported as unnoticed.
  for (const fault of faultsOfKind(faults, "replay")) parts.copies!.effectiveFaults.add(fault);
  const corrupt = links && createCorrupter(faultsOfKind(faults, "corrupt"), links, parts);
  let deliveries = 0;
  const toMac: FrameReceiver = {
    sendEnded: () => {},
    frameArrived(node, frame, from, received) {
      const bytes = corrupt?.(node, frame, from) ?? frame;
      deliveries++;
      macs[node].onRxEnd?.(bytes !== frame && parts.detectsCorruption() ? undefined : { ...received!, bytes });
    },
  };
  startBabbling(toMac, faults, injector, parts);
  const arrivals = withArrivalFaults(toMac, faults, links, parts);
  const endReception = (node: number, frame: PhyFrame | undefined) => {
    const before = deliveries;
    // The sender is not known here, so draws use the key of the node's link to itself.
    if (frame !== undefined) arrivals.frameArrived(node, frame.bytes, node, frame);
    if (deliveries === before) macs[node].onRxEnd?.(undefined);
  };
  linkLayer.phy = (node) => radios[node];
  linkLayer.nodeDown = (replay?.linkLayer ?? injector).nodeDown;
  linkLayer.attach = (node, mac) => {
    macs[node] = mac;
    attach(node, {
      ...(mac.onRxStart && { onRxStart: () => mac.onRxStart!() }),
      onSensed: (peakDbm, sawPreamble) => mac.onSensed?.(peakDbm, sawPreamble),
      onTxEnd: () => radios[node].endTransmission() && mac.onTxEnd?.(),
      onRxEnd(frame) {
        if (frameTrace === undefined) endReception(node, frame);
        else frameTrace.afterReception(node, () => endReception(node, frame));
      },
    });
  };
}
