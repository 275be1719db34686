/** A {@link RadioListener} that forwards every call. Subclasses intercept their own frames. */
import type { SendOutcome } from "../../host.ts";
import type { RadioListener, RadioState } from "../../net/air/radio-listener.ts";
import type { FrameOutcome } from "../../net/outcome.ts";

export class ForwardingListener implements RadioListener {
  protected readonly listener: RadioListener;

  constructor(listener: RadioListener) {
    this.listener = listener;
  }

  deliver(receiver: number, frame: Uint8Array, from: number): void {
    this.listener.deliver(receiver, frame, from);
  }

  sendEnded(node: number, token: number, outcome: SendOutcome): void {
    this.listener.sendEnded(node, token, outcome);
  }

  radioState(node: number, state: RadioState, hasWoken?: boolean): void {
    this.listener.radioState(node, state, hasWoken);
  }

  book(node: number, state: Exclude<RadioState, "off">, durationUs: number): void {
    this.listener.book(node, state, durationUs);
  }

  frameOnAir(node: number, airtimeUs: number, onAirBytes: number, to: number, frame: Uint8Array): void {
    this.listener.frameOnAir(node, airtimeUs, onAirBytes, to, frame);
  }

  outcomeAt(receiver: number, transmitter: number, outcome: FrameOutcome): void {
    this.listener.outcomeAt(receiver, transmitter, outcome);
  }

  outcomesAt(receivers: Int32Array, transmitter: number, outcomes: Int32Array, count: number): void {
    this.listener.outcomesAt(receivers, transmitter, outcomes, count);
  }
}
