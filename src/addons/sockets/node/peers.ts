/** Parses the peer addresses of `resonance node`. */
import { readFileSync } from "node:fs";
import { problemLines } from "../../../platform/node/scenario-file.ts";
import { systemReason } from "../../../platform/node/system-reason.ts";
import { InputError } from "../../../run/input-error.ts";
import { parseYaml } from "../../../scenario/parse-yaml.ts";
import { type Endpoint, formatEndpoint, parseEndpoint, type SocketTransport } from "../transport/endpoint.ts";
import type { Peer } from "../transport/links.ts";
import type { PlannedNode } from "./plan.ts";

/** Endpoints by node name. */
export type PeerMap = ReadonlyMap<string, Endpoint>;

/**
 * Parses an endpoint.
 * @param transport the required transport, if any
 * @throws InputError
 */
export function requireEndpoint(text: string, transport?: SocketTransport): Endpoint {
  const endpoint = parseEndpoint(text);
  const isSuitable = endpoint !== undefined && (transport === undefined || transport === endpoint.transport);
  if (isSuitable) return endpoint;
  const examples =
    transport === undefined ? "udp://127.0.0.1:4711 or tcp://[::1]:4711" : `${transport}://127.0.0.1:4711`;
  throw new InputError(`${JSON.stringify(text)} is not an address such as ${examples}.`);
}

/**
 * Reads peers from a YAML or JSON file.
 * @throws InputError
 */
export function readPeersFile(file: string, names: readonly string[]): PeerMap {
  const parsed = parseYaml(readBytes(file), file);
  if (!parsed.ok) throw new InputError(...problemLines(parsed.problems));
  return parsePeers(parsed.value, file, names);
}

/**
 * Validates a parsed map of peers.
 * @param where names the source in errors
 * @throws InputError
 */
export function parsePeers(document: unknown, where: string, names: readonly string[]): PeerMap {
  if (typeof document !== "object" || document === null || Array.isArray(document))
    throw new InputError(`${where} is not a map of names and addresses, such as node-1: udp://127.0.0.1:4711.`);
  const peers = new Map<string, Endpoint>();
  for (const [name, text] of Object.entries(document)) {
    if (!names.includes(name)) throw new InputError(`${where} names ${name}, which is not a node of the scenario.`);
    peers.set(name, requireEndpoint(String(text)));
  }
  return peers;
}

/**
 * The node's neighbours with their endpoints.
 * @throws InputError if one is missing or unreachable from `local`
 */
export function resolveNeighbours(
  peers: PeerMap,
  { plan, neededForPublished }: PlannedNode,
  local: Endpoint,
): readonly Peer[] {
  if (local.isPublished === true)
    throw new InputError(
      `${plan.name} is at ${formatEndpoint(local)}: start that program itself, or remove published+.`,
    );
  const missing = plan.neighbours.filter(({ name }) => !peers.has(name)).map(({ name }) => name);
  if (missing.length > 0)
    throw new InputError(`${plan.name} needs the addresses of its neighbours: ${missing.join(", ")}.`);
  return plan.neighbours.map((neighbour) => {
    const endpoint = peers.get(neighbour.name)!;
    if (endpoint.transport !== local.transport)
      throw new InputError(
        `${neighbour.name} is at ${formatEndpoint(endpoint)}, and this node at ${formatEndpoint(local)}: both must use the same transport.`,
      );
    const isReceiver = endpoint.isPublished === true && endpoint.port !== 0;
    const supportedKinds = local.transport === "tcp" ? ["events"] : ["events", "frames"];
    if (isReceiver && !supportedKinds.includes(plan.outlet?.kind ?? "")) {
      const remedy =
        neededForPublished.length > 0
          ? `write ${neededForPublished.join(", ")} in the protocol's settings`
          : "name a protocol of kind resonance, or with udp:// addresses latent-stream, with --protocol";
      throw new InputError(`${neighbour.name} is a published program, which reads plain vectors: ${remedy}.`);
    }
    if (endpoint.port === 0 && endpoint.isPublished !== true)
      throw new InputError(`${neighbour.name} is at ${formatEndpoint(endpoint)}, but port 0 cannot be reached.`);
    return { ...neighbour, endpoint };
  });
}

function readBytes(file: string): Uint8Array {
  try {
    return readFileSync(file);
  } catch (error) {
    throw new InputError(`${file} cannot be read: ${systemReason(error)}.`);
  }
}
