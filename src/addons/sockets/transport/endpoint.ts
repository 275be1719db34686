/**
 * Socket endpoints: `udp://127.0.0.1:4711`, `tcp://[::1]:4711`, or `published+tcp://127.0.0.1:5000` for a published reference program.
 * Addresses are numeric, so there are no DNS lookups.
 */
import { BlockList, isIP, isIPv6, SocketAddress } from "node:net";

export type SocketTransport = "udp" | "tcp";

export interface Endpoint {
  readonly transport: SocketTransport;
  /** An IP address, without brackets. */
  readonly ip: string;
  /** When listening, 0 selects any free port. */
  readonly port: number;
  /** The peer is a reference program, which uses neither introductions nor envelopes. */
  readonly isPublished?: true;
}

const ENDPOINT_PATTERN = /^(published\+)?(udp|tcp):\/\/(?:\[([^\]]+)\]|([^:[\]]+)):(\d{1,5})$/;
const MAX_PORT = 65_535;

/** Parses an endpoint; `undefined` if invalid. */
export function parseEndpoint(text: string): Endpoint | undefined {
  const [, published, transport, ipv6, ipv4, digits] = ENDPOINT_PATTERN.exec(text) ?? [];
  const ip = ipv6 ?? ipv4;
  const port = Number(digits);
  if (ip === undefined || isIP(ip) !== (ipv6 === undefined ? 4 : 6) || !(port <= MAX_PORT)) return undefined;
  // Canonicalise, so that equal addresses compare equal.
  const { address } = new SocketAddress({ address: ip, family: ipv6 === undefined ? "ipv4" : "ipv6" });
  return {
    transport: transport as SocketTransport,
    ip: address,
    port,
    ...(published !== undefined && { isPublished: true }),
  };
}

/** Formats an endpoint. */
export function formatEndpoint({ transport, ip, port, isPublished }: Endpoint): string {
  return `${isPublished === true ? "published+" : ""}${transport}://${isIPv6(ip) ? `[${ip}]` : ip}:${port}`;
}

const loopback = new BlockList();
loopback.addSubnet("127.0.0.0", 8, "ipv4");
loopback.addAddress("::1", "ipv6");

/** Whether an address is a loopback address. */
export function isLoopback({ ip }: Pick<Endpoint, "ip">): boolean {
  return loopback.check(ip, isIPv6(ip) ? "ipv6" : "ipv4");
}
