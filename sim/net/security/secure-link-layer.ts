/** Link-layer wrapper that adds the overhead of per-hop encryption and authentication to each frame. */

import { arenaBytes } from "../../../models/base/arena.ts";
import { writeBytes } from "../../../models/base/byte-tags.ts";
import { LINK_SECURITY_BYTES } from "../../../models/security/security-overhead.ts";
import type { Address, SendOutcome } from "../../host.ts";
import type { FrameReceiver, LinkLayer } from "../link-layer.ts";
import { copyCachedPacket } from "../packet-cache.ts";

export class SecureLinkLayer implements LinkLayer {
  private readonly inner: LinkLayer;

  constructor(inner: LinkLayer) {
    this.inner = inner;
  }

  get sharedMedium(): boolean {
    return this.inner.sharedMedium;
  }
  get mtuBytes(): number {
    return this.inner.mtuBytes - LINK_SECURITY_BYTES;
  }
  get downlinkMtuBytes(): number | undefined {
    const { downlinkMtuBytes } = this.inner;
    return downlinkMtuBytes && downlinkMtuBytes - LINK_SECURITY_BYTES;
  }
  get isInstant(): boolean {
    return this.inner.isInstant;
  }
  neighbours(node: number): readonly Address[] {
    return this.inner.neighbours(node);
  }
  /** Not pooled: the frame is copied into a longer buffer when sent. */
  buffer(bytes: number): Uint8Array {
    return arenaBytes(bytes);
  }
  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    this.inner.send(node, to, this.addSecurityOverhead(frame), token);
  }
  broadcast(node: number, frame: Uint8Array, token: number, except: Address | undefined): void {
    this.inner.broadcast(node, this.addSecurityOverhead(frame), token, except);
  }
  nodeUp(node: number): void {
    this.inner.nodeUp(node);
  }
  nodeDown(node: number): void {
    this.inner.nodeDown(node);
  }

  private addSecurityOverhead(frame: Uint8Array): Uint8Array {
    const secured = this.inner.buffer(frame.length + LINK_SECURITY_BYTES);
    writeBytes(secured, frame);
    secured.fill(0, frame.length);
    copyCachedPacket(frame, secured);
    return secured;
  }
}

/** Strips the security overhead from received frames. */
export class SecureReceiver implements FrameReceiver {
  private readonly upper: FrameReceiver;

  constructor(upper: FrameReceiver) {
    this.upper = upper;
  }

  frameArrived(node: number, frame: Uint8Array, from: Address): void {
    const plain = frame.subarray(0, frame.length - LINK_SECURITY_BYTES);
    copyCachedPacket(frame, plain);
    this.upper.frameArrived(node, plain, from);
  }
  sendEnded(node: number, token: number, outcome: SendOutcome, transmissions?: number): void {
    this.upper.sendEnded(node, token, outcome, transmissions);
  }
}
