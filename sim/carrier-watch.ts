/** Forwards link-layer events to the network layer, the observers and the batteries. */
import type { Address, SendOutcome } from "./host.ts";
import type { LinkLayerListener, FrameReceiver } from "./net/carrier.ts";
import type { FrameOutcome } from "./net/outcome.ts";
import type { ObserverHub } from "./watch.ts";

/** Subscriber to load changes. The dispatcher is a class because V8 cannot cache calls into a per-world object of closures. */
type LoadListener = Pick<LinkLayerListener, "beforeLoadChange" | "afterLoadChange">;

export class LinkEventDispatcher implements LinkLayerListener {
  /** Constructed after its link layer, so it is assigned later, before the first frame. */
  network: FrameReceiver | undefined = undefined;
  private readonly watch: ObserverHub;
  private readonly load: LoadListener;
  readonly isNearEnd: (node: number) => boolean;

  constructor(watch: ObserverHub, load: LoadListener, isNearEnd: (node: number) => boolean) {
    this.watch = watch;
    this.load = load;
    this.isNearEnd = isNearEnd;
  }

  frameArrived(node: number, frame: Uint8Array, from: Address): void {
    this.network!.frameArrived(node, frame, from);
  }

  echoArrived(node: number): void {
    this.watch.noted(node, "duplicate");
  }

  sendEnded(node: number, token: number, outcome: SendOutcome): void {
    this.network!.sendEnded(node, token, outcome);
  }

  frameOnAir(node: number, airtimeUs: number, onAirBytes: number, to: number, frame: Uint8Array): void {
    this.watch.frameOnAir(node, airtimeUs, onAirBytes, to, frame);
  }

  copiesOnAir(node: number, lastedUs: number, copies: number, airtimeUs: number): void {
    this.watch.copiesOnAir(node, lastedUs, copies, airtimeUs);
  }

  frameOutcome(receiver: number, transmitter: number, outcome: FrameOutcome): void {
    this.watch.frameOutcome(receiver, transmitter, outcome);
  }

  frameOutcomes(receivers: Int32Array, transmitter: number, outcomes: Int32Array, count: number): void {
    this.watch.frameOutcomes(receivers, transmitter, outcomes, count);
  }

  beforeLoadChange(node: number): void {
    this.load.beforeLoadChange(node);
  }

  afterLoadChange(node: number): void {
    this.load.afterLoadChange(node);
  }
}
