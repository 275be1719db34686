/** Keeps what links tell of, and lets a test wait for it. */

import { trit5 } from "../../../../sim/protocol/resonance/vector/packings.ts";
import type { Endpoint } from "../../../../src/addons/sockets/transport/endpoint.ts";
import type { LinkListener, Peer, RejectReason } from "../../../../src/addons/sockets/transport/links.ts";
import type { EventAdapter, InteropMessage } from "../../../../src/addons/sockets/transport/published/interop.ts";
import { REFERENCE_CAPABILITIES } from "../../../../src/addons/sockets/transport/published/udp-interop.ts";

export class Listening implements LinkListener {
  readonly frames: (readonly [from: number, frame: Uint8Array])[] = [];
  readonly faults: RejectReason[] = [];
  readonly said: InteropMessage[] = [];
  changes = 0;

  frame(frame: Uint8Array, from: number): void {
    this.frames.push([from, frame]);
  }
  rejected(fault: RejectReason): void {
    this.faults.push(fault);
  }
  heard(what: InteropMessage): void {
    this.said.push(what);
  }
  changed(): void {
    this.changes++;
  }
}

/** What a node of this many dimensions tells published programs, and neighbours of another space. */
export function outletOf(dimensions: number): EventAdapter {
  return {
    kind: "events",
    space: { ...REFERENCE_CAPABILITIES, spaceId: "levels", dModel: dimensions, spaceHash32: 7 },
    vectorOf: ({ vector }) => trit5.decode(vector, dimensions),
  };
}

/** Where tests listen: any port that is free. */
export function anyPort(transport: Endpoint["transport"]): Endpoint {
  return { transport, ip: "127.0.0.1", port: 0 };
}

export function peer(address: number, endpoint: Endpoint): Peer {
  return { address, name: `node-${address}`, endpoint };
}

/** Waits until something holds. @throws Error where it does not within 10 s */
export async function until(what: string, holds: () => boolean): Promise<void> {
  const giveUpMs = performance.now() + 10_000;
  while (!holds()) {
    if (performance.now() > giveUpMs) throw new Error(`Waited in vain until ${what}.`);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
}
