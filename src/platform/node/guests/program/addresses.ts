/** IPv4 addresses and host names of simulated nodes. */
import { isIPv4 } from "node:net";
import type { Address } from "../../../../../sim/host.ts";
import { current, host } from "./process.ts";

/** The ephemeral ports (RFC 6335 §6). */
const [FIRST_EPHEMERAL_PORT, PORT_COUNT] = [49_152, 65_536];

/** Nodes are numbered from 10.0.0.1. */
export function ipOf(address: Address): string {
  return `10.${[16, 8, 0].map((shift) => ((address + 1) >> shift) & 255).join(".")}`;
}

/** A node's name or address means that node. Anything else, such as `localhost` or a broker's name, means the gateway. */
export function resolveHost(name = "localhost"): Address {
  if (!isIPv4(name) || !name.startsWith("10.")) return host().addressOf(name) ?? host().gateway;
  return (
    name
      .split(".")
      .slice(1)
      .reduce((high, low) => high * 256 + Number(low), 0) - 1
  );
}

/** An error like those of Node's system calls. */
export function systemError(syscall: string, code: string, subject: unknown): Error {
  return Object.assign(new current.realm.global.Error(`${syscall} ${code} ${subject}`), { code, syscall });
}

/**
 * Checks a port. If `taken` is given, none or 0 picks a free one.
 * @throws RangeError if it is invalid, as the path of a Unix socket is
 */
export function portOf(given: unknown, taken?: ReadonlyMap<number, unknown>): number {
  let port = Number(given ?? 0);
  if (port === 0 && taken !== undefined) for (port = FIRST_EPHEMERAL_PORT; taken.has(port); ) port++;
  if (Number.isInteger(port) && port > 0 && port < PORT_COUNT) return port;
  throw Object.assign(new RangeError(`A port is from 1 to 65535, not ${given}`), { code: "ERR_SOCKET_BAD_PORT" });
}

/** The forms `(port, host, callback)` and `({ port, host }, callback)`, in which each part is optional. */
export function parseEndpoint(args: unknown[]): { port?: unknown; host?: string; done?: () => void } {
  const done = typeof args.at(-1) === "function" ? (args.pop() as () => void) : undefined;
  const given = Object(args[0]) === args[0] ? (args[0] as { path?: string }) : { port: args[0], host: args[1] };
  const { port, path, host } = given as { port?: unknown; path?: string; host?: unknown };
  return { port: port ?? path, ...(typeof host === "string" && { host }), ...(done && { done }) };
}
