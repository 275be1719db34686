/** The wired or cellular backhaul between gateways: lossless, with no energy cost to nodes. */
import type { PlainData, ProtocolNode } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";

/** Our choice: a domestic Internet round trip to a server. */
const DELAY_US = 50_000;

export class Backhaul {
  private readonly kernel: Pick<Kernel, "after">;
  private readonly gateways: readonly number[];
  private readonly kind: number;
  /** Messages in transit by ID, with the number of gateways yet to receive each. */
  private readonly messages = new Map<number, { readonly message: PlainData; awaited: number }>();
  private lastId = 0;

  /** @param nodeOf a gateway's protocol instance, or `undefined` while it is down */
  constructor(
    kernel: Pick<Kernel, "after" | "register">,
    gateways: readonly number[],
    nodeOf: (gateway: number) => ProtocolNode | undefined,
  ) {
    this.kernel = kernel;
    this.gateways = gateways;
    this.kind = kernel.register("backhaul", (gateway, id) => {
      const entry = this.messages.get(id)!;
      if (--entry.awaited === 0) this.messages.delete(id);
      nodeOf(gateway)?.onBackhaul?.(entry.message);
    });
  }

  /** Sends a message to all other gateways. */
  send(from: number, message: PlainData): void {
    const { gateways, messages, kernel } = this;
    if (gateways.length < 2 || !gateways.includes(from)) return;
    messages.set(++this.lastId, { message, awaited: gateways.length - 1 });
    for (const gateway of gateways) if (gateway !== from) kernel.after(DELAY_US, gateway, this.kind, this.lastId);
  }
}
