/** Whether a copy of a message is passed on, and to whom: strategies that decide for each copy by itself. */
import type { Address, Host } from "../../host.ts";

/** A stateless forwarding strategy, shared by all nodes. */
export interface ForwardingStrategy {
  /** May consume random numbers. */
  shouldForward(host: Host): boolean;
  /**
   * Sends a copy.
   * @param from the previous hop, which is skipped; `undefined` at the origin
   */
  send(host: Host, frame: Uint8Array, from: Address | undefined): void;
}

/** Forwards every message to all neighbours. */
export const flooding: ForwardingStrategy = {
  shouldForward: () => true,
  send: (host, frame, from) => host.broadcast(frame, 0, from),
};

/** Forwards to all neighbours with a probability in [0, 1]. */
export function probabilisticForwarding(probability: number): ForwardingStrategy {
  return { shouldForward: (host) => host.random() < probability, send: flooding.send };
}

/** Forwards each message to `peers` (at least 1) random neighbours. */
export function fanoutForwarding(peers: number): ForwardingStrategy {
  return {
    shouldForward: () => true,
    send(host, frame, from) {
      for (const peer of drawPeers(host, peers, from)) host.send(peer, frame, 0);
    },
  };
}

/** Samples up to `count` distinct neighbours other than `from` (R. W. Floyd's algorithm, CACM 30(9), 1987). */
function drawPeers(host: Host, count: number, from: Address | undefined): Address[] {
  const neighbours = host.neighbours();
  const excluded = from === undefined ? -1 : neighbours.indexOf(from);
  const candidates = neighbours.length - (excluded < 0 ? 0 : 1);
  const drawn: number[] = [];
  for (let last = Math.max(0, candidates - count); last < candidates; last++) {
    const index = Math.floor(host.random() * (last + 1));
    drawn.push(drawn.includes(index) ? last : index);
  }
  // Skip over the excluded neighbour's index.
  return drawn.map((place) => neighbours[excluded >= 0 && place >= excluded ? place + 1 : place]);
}
