/** How a node's parts hand over what is to be sent. */
import type { MeshCorePacket } from "./packet.ts";

/** Lower is more urgent. A relayed flood's priority is its hop count (src/Mesh.cpp, `sendFlood` and `sendDirect`). */
export const PRIORITY = { direct: 0, flood: 1, path: 2, advert: 3 } as const;

export interface OutgoingPacket {
  readonly content: Pick<MeshCorePacket, "type" | "payload">;
  /** Repeaters to route through; empty for zero-hop; omitted to flood. */
  readonly path?: readonly number[] | undefined;
  readonly priority: number;
  readonly delayUs?: number;
}

/** Sends a locally originated packet; returns its identity and length. */
export type SendPacket = (outgoing: OutgoingPacket) => { readonly identity: string; readonly bytes: number };
