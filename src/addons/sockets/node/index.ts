/** Runs one node of a scenario's network on real sockets. */
import { resultStream } from "../../../platform/node/stdout.ts";
import { PASSWORD_VARIABLE, resolveLogin } from "./login.ts";
import { createNodeOutput } from "./output.ts";
import { readPeersFile, requireEndpoint } from "./peers.ts";
import { planNode } from "./plan.ts";
import { NodeSession } from "./session.ts";

/** The flags of `resonance node`. */
interface NodeOptions {
  readonly file: string;
  readonly set: readonly string[];
  readonly name: string;
  readonly protocol: string | undefined;
  readonly peers: string;
  readonly listen: string | undefined;
  readonly streams: string | undefined;
  readonly username: string | undefined;
  readonly stepped: boolean;
  readonly json: boolean;
}

/** Plans a node; its session opens no socket yet. */
export function createNodeSession(options: NodeOptions): NodeSession {
  const { file, set, name, protocol, listen, username, stepped, json } = options;
  const planned = planNode({ file, set, seed: undefined }, name, protocol, stepped ? "simulated" : "fresh");
  const peers = options.peers === "-" ? undefined : readPeersFile(options.peers, planned.names);
  const endpoint = listen === undefined ? peers?.get(name) : requireEndpoint(listen);
  const streams = options.streams === undefined ? undefined : requireEndpoint(options.streams, "tcp");
  const login = resolveLogin(planned, { username, password: process.env[PASSWORD_VARIABLE] || undefined }, streams);
  const stdout = resultStream;
  const stderr = process.stderr;
  return new NodeSession({
    planned,
    endpoint: endpoint ?? requireEndpoint("udp://127.0.0.1:0"),
    peers,
    streams,
    login,
    isStepped: stepped,
    output: createNodeOutput({ isJson: json, stdout, stderr, name, unit: planned.unit, symbols: planned.symbols }),
  });
}
