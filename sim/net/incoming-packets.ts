/** Dependencies of the reassembly and decompression of received frames. */
import type { Address } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { NetworkListener } from "./network.ts";
import { cachedPacket, cachePacket } from "./packet-memo.ts";
import type { Routes } from "./routes.ts";
import { SixlowpanError } from "./sixlowpan/error.ts";
import { decompress, type Packet } from "./sixlowpan/iphc.ts";
import { Reassembler } from "./sixlowpan/reassembly.ts";

export interface IncomingPacketsParts {
  readonly kernel: Kernel;
  readonly routes: Routes;
  readonly listener: Pick<NetworkListener, "malformed">;
}

export class IncomingPackets {
  private readonly parts: IncomingPacketsParts;
  private readonly reassemblers: (Reassembler | undefined)[] = [];

  constructor(parts: IncomingPacketsParts) {
    this.parts = parts;
  }

  /** Discards the node's incomplete packets. */
  nodeDown(node: number): void {
    this.reassemblers[node] = undefined;
  }

  /** Returns the packet that a frame contains or completes; `undefined` while fragments are missing. */
  accept(node: number, frame: Uint8Array, from: Address): Packet | undefined {
    const { kernel, routes } = this.parts;
    try {
      const bytes = this.reassemblerOf(node).accept(from, frame, kernel.nowUs);
      if (bytes === undefined) return undefined;
      const packet = cachedPacket(bytes) ?? decompress(bytes, routes.addressOf(from), routes.addressOf(node));
      if (bytes === frame) cachePacket(frame, packet);
      return packet;
    } catch (error) {
      if (!(error instanceof SixlowpanError)) throw error;
      this.parts.listener.malformed(node);
      return undefined;
    }
  }

  private reassemblerOf(node: number): Reassembler {
    this.reassemblers[node] ??= new Reassembler();
    return this.reassemblers[node];
  }
}
