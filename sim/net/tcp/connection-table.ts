/** The connections of one stack, by number and by who is at their other end. Most nodes have one or none. */
import type { TcpConnection } from "./connection.ts";
import type { TcpPeer } from "./connection-port.ts";

/** An entry of a stack's connection table. Most nodes have at most one. */
export interface ConnectionEntry {
  readonly peer: TcpPeer;
  readonly connection: TcpConnection;
}

/** Larger tables get an index. Our choice. */
const MAX_LINEAR_SCAN = 4;
const TWO_POW_16 = 65_536;

export class ConnectionTable {
  /** Sorted by ID. */
  readonly #entries: ConnectionEntry[] = [];
  #index: { readonly byId: Map<number, ConnectionEntry>; readonly byEnds: Map<number, ConnectionEntry> } | undefined;

  get size(): number {
    return this.#entries.length;
  }

  /** Sorted by ID. */
  get entries(): readonly ConnectionEntry[] {
    return this.#entries;
  }

  byId(id: number): ConnectionEntry | undefined {
    if (this.#index !== undefined) return this.#index.byId.get(id);
    for (const entry of this.#entries) if (entry.peer.id === id) return entry;
    return undefined;
  }

  byEndpoints(address: number, port: number, localPort: number): ConnectionEntry | undefined {
    if (this.#index !== undefined) return this.#index.byEnds.get(endpointsKey(address, port, localPort));
    for (const entry of this.#entries) {
      const { peer } = entry;
      if (peer.address === address && peer.port === port && peer.localPort === localPort) return entry;
    }
    return undefined;
  }

  /** Adds a connection, whose ID must be the highest. */
  add(entry: ConnectionEntry): void {
    this.#entries.push(entry);
    if (this.#entries.length > MAX_LINEAR_SCAN) this.#index ??= { byId: new Map(), byEnds: new Map() };
    if (this.#index === undefined) return;
    const unlisted = this.#index.byId.size === 0 ? this.#entries : [entry];
    for (const one of unlisted) {
      this.#index.byId.set(one.peer.id, one);
      this.#index.byEnds.set(endpointsKey(one.peer.address, one.peer.port, one.peer.localPort), one);
    }
  }

  remove(entry: ConnectionEntry): void {
    this.#entries.splice(this.#entries.indexOf(entry), 1);
    const { id, address, port, localPort } = entry.peer;
    this.#index?.byId.delete(id);
    this.#index?.byEnds.delete(endpointsKey(address, port, localPort));
  }
}

function endpointsKey(address: number, port: number, localPort: number): number {
  return (address * TWO_POW_16 + port) * TWO_POW_16 + localPort;
}
