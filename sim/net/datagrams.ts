/** Tracks datagrams in flight, and derives each one's outcome from those of its frames. */
import type { SendOutcome } from "../host.ts";

interface Datagram {
  node: number;
  /** The application's token; `undefined` if the outcome is not needed. */
  token: number | undefined;
  framesLeft: number;
  outcome: SendOutcome;
  /** The sender's death count when the datagram was sent. */
  incarnation: number;
}

/** A datagram gets the worst outcome of its frames. */
const RANK: { readonly [outcome in SendOutcome]: number } = { acknowledged: 0, sent: 1, lost: 2, dropped: 3 };

export class DatagramTracker {
  private readonly all: Datagram[] = [];
  private readonly free: number[] = [];
  /** Death count of the nodes that have died. */
  private readonly deaths = new Map<number, number>();
  private readonly ended: (node: number, token: number, outcome: SendOutcome) => void;

  constructor(ended: (node: number, token: number, outcome: SendOutcome) => void) {
    this.ended = ended;
  }

  /** Registers a datagram and returns the handle that its frames carry as their token. */
  begin(node: number, token: number | undefined, frames: number): number {
    let handle = this.free.pop();
    if (handle === undefined) {
      handle = this.all.length;
      this.all.push({ node, token, framesLeft: frames, outcome: "acknowledged", incarnation: this.incarnationOf(node) });
      return handle;
    }
    const datagram = this.all[handle];
    datagram.node = node;
    datagram.token = token;
    datagram.framesLeft = frames;
    datagram.outcome = "acknowledged";
    datagram.incarnation = this.incarnationOf(node);
    return handle;
  }

  /** The handle of a node's in-flight datagram with this token, or −1. */
  handleOf(node: number, token: number): number {
    return this.all.findIndex(
      (one) => one.node === node && one.token === token && one.framesLeft > 0 && one.incarnation === this.incarnationOf(node),
    );
  }

  frameEnded(handle: number, outcome: SendOutcome): void {
    const datagram = this.all[handle];
    if (datagram.incarnation !== this.incarnationOf(datagram.node)) return;
    if (RANK[outcome] > RANK[datagram.outcome]) datagram.outcome = outcome;
    if (--datagram.framesLeft > 0) return;
    const { node, token } = datagram;
    const whole = datagram.outcome;
    this.free.push(handle);
    if (token !== undefined) this.ended(node, token, whole);
  }

  /** Drops a dead node's datagrams without reporting them. Their handles are not reused. */
  forget(node: number): void {
    this.deaths.set(node, this.incarnationOf(node) + 1);
  }

  private incarnationOf(node: number): number {
    return this.deaths.size === 0 ? 0 : (this.deaths.get(node) ?? 0);
  }
}
