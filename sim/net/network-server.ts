/**
 * The network server behind LoRaWAN's gateways. Devices address it, and not a gateway, and its application outlives any gateway's failure.
 * That application runs as the protocol node of one living gateway, and moves to another if that one halts.
 */
import type { PlainData } from "../host.ts";

/** The server of one network of gateways. */
interface Server {
  readonly gateways: readonly number[];
  /** The gateway that runs the application; `undefined` while all are down. */
  host: number | undefined;
  /** The application's state, while it has no host. */
  state: PlainData | undefined;
}

export class NetworkServers {
  readonly #servers = new Map<number, Server>();
  readonly #isUp: (node: number) => boolean;

  /** @param networkOf by node, the network that it belongs to */
  constructor(gateways: readonly number[], networkOf: ArrayLike<number>, isUp: (node: number) => boolean) {
    this.#isUp = isUp;
    for (const group of Map.groupBy(gateways, (gateway) => networkOf[gateway]).values()) {
      const server: Server = { gateways: group, host: undefined, state: undefined };
      for (const gateway of group) this.#servers.set(gateway, server);
    }
  }

  /** The address under which devices know a node: for any gateway, that of its server. */
  addressOf(node: number): number {
    return this.#servers.get(node)?.gateways[0] ?? node;
  }

  /** The gateway whose protocol node gets what this one receives. */
  hostOf(gateway: number): number {
    return this.#servers.get(gateway)?.host ?? gateway;
  }

  /** Returns the state with which a booting gateway starts, if it takes over an application that had no host. */
  gatewayUp(gateway: number): PlainData | undefined {
    const server = this.#servers.get(gateway)!;
    if (server.host !== undefined) return undefined;
    server.host = gateway;
    return server.state;
  }

  /** Returns the gateway that takes over the application of one that has halted, if there is such an application and such a gateway. */
  gatewayDown(gateway: number, state: PlainData): number | undefined {
    const server = this.#servers.get(gateway)!;
    if (server.host !== gateway) return undefined;
    server.host = server.gateways.find((other) => other !== gateway && this.#isUp(other));
    server.state = state;
    return server.host;
  }
}
