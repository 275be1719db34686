/** The wired or cellular backhaul between gateways: lossless, with no energy cost to nodes. */
import type { PlainData, ProtocolNode } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { Medium } from "../net/medium.ts";
import type { WorldSpec } from "../world-spec.ts";

/** Our choice: a domestic Internet round trip to a server. */
const DELAY_US = 50_000;

/** Messages that were sent at one instant about one node, and the number of gateways yet to receive them. */
interface Batch {
  readonly sentUs: number;
  readonly about: number | undefined;
  readonly messages: { readonly from: number; readonly message: PlainData }[];
  awaited: number;
}

export class Backhaul {
  private readonly kernel: Pick<Kernel, "after" | "nowUs" | "takesShortcuts">;
  private readonly gateways: readonly number[];
  private readonly gatewaysNear: (node: number) => readonly number[];
  private readonly kind: number;
  /** The batches in transit, by ID. */
  private readonly batches = new Map<number, Batch>();
  private lastId = 0;

  /**
   * @param nodeOf a gateway's protocol instance, or `undefined` while it is down
   * @param gatewaysNear the gateways that can ever receive a node's frames, ascending
   */
  constructor(
    kernel: Pick<Kernel, "after" | "register" | "nowUs" | "takesShortcuts">,
    gateways: readonly number[],
    nodeOf: (gateway: number) => ProtocolNode | undefined,
    gatewaysNear: (node: number) => readonly number[],
  ) {
    this.gatewaysNear = gatewaysNear;
    this.kernel = kernel;
    this.gateways = gateways;
    this.kind = kernel.register("backhaul", (gateway, id) => {
      const batch = this.batches.get(id)!;
      if (--batch.awaited === 0) this.batches.delete(id);
      for (const { from, message } of batch.messages) if (from !== gateway) nodeOf(gateway)?.onBackhaul?.(message);
    });
  }

  /**
   * Sends a message to the other gateways.
   * @param about limits them to those that can receive this node
   */
  send(from: number, message: PlainData, about?: number): void {
    const gateways = about === undefined ? this.gateways : this.gatewaysNear(about);
    if (gateways.length < 2 || !gateways.includes(from)) return;
    const { kernel } = this;
    const open = this.batches.get(this.lastId);
    // All gateways report an uplink at once. An event for each pair of them would grow with the square of the receptions.
    if (kernel.takesShortcuts && about !== undefined && open?.about === about && open.sentUs === kernel.nowUs) {
      open.messages.push({ from, message });
      // Only the first sender has no event yet.
      if (open.awaited === gateways.length) return;
      open.awaited++;
      kernel.after(DELAY_US, open.messages[0].from, this.kind, this.lastId);
      return;
    }
    const messages = [{ from, message }];
    this.batches.set(++this.lastId, { sentUs: kernel.nowUs, about, messages, awaited: gateways.length - 1 });
    for (const gateway of gateways) if (gateway !== from) kernel.after(DELAY_US, gateway, this.kind, this.lastId);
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
