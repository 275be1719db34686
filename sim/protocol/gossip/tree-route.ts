/** Hop-by-hop forwarding to the gateway along the network layer's routing tree. */
import type { Host } from "../../host.ts";
import type { Message, MessageCodec, Relay } from "./relay.ts";

/** Hop limit on the tree: IP's default (RFC 1700, "IP time to live"). It only guards against transient loops while routes change. */
export const TREE_HOPS_MAX = 64;

/** Forwards at once, and delivers only at the gateway. */
export class TreeRoute<M extends Message> implements Relay<M> {
  private readonly host: Host;
  private readonly codec: MessageCodec<M>;

  constructor(host: Host, codec: MessageCodec<M>) {
    this.host = host;
    this.codec = codec;
  }

  get initialTtl(): number {
    return TREE_HOPS_MAX - 1;
  }

  get deliversLocally(): boolean {
    return this.host.isGateway;
  }

  start(): void {}

  originate(frame: Uint8Array): void {
    this.sendToParent(frame);
  }

  onAccepted(message: M): void {
    if (this.host.isGateway) return;
    if (message.ttl === 0) this.host.note("ttl-expired");
    else if (this.sendToParent(this.codec.forwardedCopy(message))) this.host.note("forwarded");
  }

  onTimer(): void {}

  snapshot(): null {
    return null;
  }

  private sendToParent(frame: Uint8Array): boolean {
    if (this.host.isGateway) return false;
    const next = this.host.nextHopToGateway();
    if (next === undefined) this.host.note("not-routed");
    else this.host.send(next, frame, 0);
    return next !== undefined;
  }
}
