/** The wired or cellular backhaul between gateways: lossless, with no energy cost to nodes. */
import type { PlainData, ProtocolNode } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { Medium } from "../net/medium.ts";
import type { WorldSpec } from "../world-spec.ts";

/** Our choice: a domestic Internet round trip to a server. */
const DELAY_US = 50_000;

export class Backhaul {
  private readonly kernel: Pick<Kernel, "after">;
  private readonly gateways: readonly number[];
  private readonly gatewaysNear: (node: number) => readonly number[];
  private readonly kind: number;
  /** Messages in transit by ID, with the number of gateways yet to receive each. */
  private readonly messages = new Map<number, { readonly message: PlainData; awaited: number }>();
  private lastId = 0;

  /**
   * @param nodeOf a gateway's protocol instance, or `undefined` while it is down
   * @param gatewaysNear the gateways that can ever receive a node's frames, ascending
   */
  constructor(
    kernel: Pick<Kernel, "after" | "register">,
    gateways: readonly number[],
    nodeOf: (gateway: number) => ProtocolNode | undefined,
    gatewaysNear: (node: number) => readonly number[],
  ) {
    this.gatewaysNear = gatewaysNear;
    this.kernel = kernel;
    this.gateways = gateways;
    this.kind = kernel.register("backhaul", (gateway, id) => {
      const entry = this.messages.get(id)!;
      if (--entry.awaited === 0) this.messages.delete(id);
      nodeOf(gateway)?.onBackhaul?.(entry.message);
    });
  }

  /**
   * Sends a message to the other gateways.
   * @param about limits them to those that can receive this node
   */
  send(from: number, message: PlainData, about?: number): void {
    const gateways = about === undefined ? this.gateways : this.gatewaysNear(about);
    if (gateways.length < 2 || !gateways.includes(from)) return;
    this.messages.set(++this.lastId, { message, awaited: gateways.length - 1 });
    for (const gateway of gateways) if (gateway !== from) this.kernel.after(DELAY_US, gateway, this.kind, this.lastId);
  }
}

/**
 * Returns a cached lookup of the gateways in range of a node. Where faults replay or corrupt frames, any gateway may receive a frame that
 * names any node, so all count.
 */
export function gatewaysInRange(
  { nodes, movement, faults = [] }: WorldSpec,
  medium: Medium,
): (node: number) => readonly number[] {
  // Forged frames and moving nodes can reach any gateway.
  const reachesAny = movement !== undefined || faults.some(({ kind }) => kind === "replay" || kind === "corrupt");
  const known = new Map<number, readonly number[]>();
  const find = (node: number) => {
    const receivers: number[] = reachesAny ? [...nodes.keys()] : [];
    if (!reachesAny) medium.eachReceiver(node, (receiver) => receivers.push(receiver), true);
    return receivers.filter((receiver) => nodes[receiver].isGateway).sort((a, b) => a - b);
  };
  return (node) => known.get(node) ?? known.getOrInsert(node, find(node));
}
