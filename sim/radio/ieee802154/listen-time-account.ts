/** Charges listening time to sleeping radios retroactively, without counting any instant twice. */
import type { RadioListener } from "../../net/air/radio-listener.ts";

export class ListenTimeAccount {
  private readonly clock: { readonly nowUs: number };
  private readonly listener: Pick<RadioListener, "book">;
  /** Per node: time up to which energy is already accounted for. */
  private readonly chargedUntilUs: Float64Array;

  constructor(nodes: number, clock: { readonly nowUs: number }, listener: Pick<RadioListener, "book">) {
    this.clock = clock;
    this.listener = listener;
    this.chargedUntilUs = new Float64Array(nodes);
  }

  /** Records that the radio goes to sleep now. */
  recordSleep(node: number): void {
    this.chargedUntilUs[node] = this.clock.nowUs;
  }

  /**
   * Charges up to `atMostUs` of listening to a sleeping node.
   * @param lastedUs length of the period, which ended `agoUs` ago
   */
  book(node: number, lastedUs: number, agoUs = 0, atMostUs = lastedUs): void {
    const untilUs = this.clock.nowUs - agoUs;
    const unchargedUs = untilUs - Math.max(untilUs - lastedUs, this.chargedUntilUs[node]);
    if (unchargedUs <= 0) return;
    this.chargedUntilUs[node] = untilUs;
    this.listener.book(node, "listen", Math.min(unchargedUs, atMostUs));
  }
}
