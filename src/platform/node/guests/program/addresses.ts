/** IPv4 addresses and host names of simulated nodes. */
import { isIPv4 } from "node:net";
import type { Address } from "../../../../../sim/host.ts";
import { host } from "./process.ts";

/** The ephemeral ports (RFC 6335 §6). */
const FIRST_EPHEMERAL_PORT = 49_152;
const PORT_COUNT = 65_536;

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

/** Whether a socket that is bound to `local` has every address of its node. */
export function isWildcard(local: string | undefined): boolean {
  return !local || local === "0.0.0.0" || local === "::";
}

/** Whether a socket can be bound to `local`, which it cannot if that names another node. */
export function canBind(local: string | undefined): boolean {
  const isNode = local !== undefined && (local.startsWith("10.") || host().addressOf(local) !== undefined);
  return !isNode || resolveHost(local) === host().address;
}

/** Whether unicast from a node reaches a socket that is bound to `local`. `localhost` means the gateway, so it links a node only to that. */
export function reaches(from: Address, local: string | undefined): boolean {
  const { address, gateway } = host();
  return isWildcard(local) || resolveHost(local) === address || from === gateway || from === address;
}

/**
 * Checks a port. If `taken` is given, none or 0 picks a free one.
 * @throws RangeError if it is invalid, as the path of a Unix socket is
 */
export function portOf(given: unknown, taken?: ReadonlyMap<number, unknown>): number {
  let port = Number(given ?? 0);
  if (port === 0 && taken !== undefined) for (port = FIRST_EPHEMERAL_PORT; taken.has(port);) port++;
  if (Number.isInteger(port) && port > 0 && port < PORT_COUNT) return port;
  const hint = typeof given === "string" && Number.isNaN(port) ? "; a Unix socket is not simulated" : "";
  const message = `A port is from 1 to 65535, not ${given}${hint}`;
  throw Object.assign(new RangeError(message), { code: "ERR_SOCKET_BAD_PORT" });
}

/** The forms `(port, host, callback)` and `({ port, host }, callback)`, in which each part is optional. */
export function parseEndpoint(args: unknown[]): { port?: unknown; host?: string; done?: () => void } {
  const done = typeof args.at(-1) === "function" ? (args.pop() as () => void) : undefined;
  const given = Object(args[0]) === args[0] ? (args[0] as { path?: string }) : { port: args[0], host: args[1] };
  const { port, path, host } = given as { port?: unknown; path?: string; host?: unknown };
  return { port: port ?? path, ...(typeof host === "string" && { host }), ...(done && { done }) };
}
