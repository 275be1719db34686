/** Records the events of links, and lets a test wait for them. */

import { createSocket } from "node:dgram";
import { trit5 } from "../../../../sim/protocol/resonance/vector/packings.ts";
import type { Endpoint } from "../../../../src/addons/sockets/transport/endpoint.ts";
import type { LinkListener, Peer, RejectReason } from "../../../../src/addons/sockets/transport/links.ts";
import type { EventAdapter, InteropMessage } from "../../../../src/addons/sockets/transport/published/interop.ts";
import { REFERENCE_CAPABILITIES } from "../../../../src/addons/sockets/transport/published/udp-interop.ts";

export class EventRecorder implements LinkListener {
  readonly frames: (readonly [from: number, frame: Uint8Array])[] = [];
  readonly faults: RejectReason[] = [];
  readonly messages: InteropMessage[] = [];
  readonly notices: object[] = [];
  changes = 0;

  frame(frame: Uint8Array, from: number): void {
    this.frames.push([from, frame]);
  }
  rejected(fault: RejectReason, notice?: object): void {
    if (notice !== undefined) this.notices.push(notice);
    this.faults.push(fault);
  }
  heard(message: InteropMessage): void {
    this.messages.push(message);
  }
  changed(): void {
    this.changes++;
  }
}

/** The embedding space that a node of this many dimensions announces to reference programs and mismatched neighbours. */
export function outletOf(dimensions: number): EventAdapter {
  return {
    kind: "events",
    space: { ...REFERENCE_CAPABILITIES, spaceId: "levels", dModel: dimensions, spaceHash32: 7 },
    vectorOf: ({ vector }) => trit5.decode(vector, dimensions),
  };
}

/** A loopback endpoint with an ephemeral port. */
export function anyPort(transport: Endpoint["transport"]): Endpoint {
  return { transport, ip: "127.0.0.1", port: 0 };
}

export function peer(address: number, endpoint: Endpoint): Peer {
  return { address, name: `node-${address}`, endpoint };
}

/** A loopback UDP socket that discards what it receives, for peers that a test does not start. */
export async function openDiscardSocket(): Promise<{ address: string; close(): void }> {
  const socket = createSocket("udp4");
  await new Promise<void>((resolve) => socket.bind(0, "127.0.0.1", resolve));
  return { address: `udp://127.0.0.1:${socket.address().port}`, close: () => socket.close() };
}

/** Waits for a condition. @throws Error after 10 s */
export async function until(what: string, holds: () => boolean): Promise<void> {
  const giveUpMs = performance.now() + 10_000;
  while (!holds()) {
    if (performance.now() > giveUpMs) throw new Error(`Timed out waiting until ${what}.`);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
}
