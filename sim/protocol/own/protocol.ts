/** `defineProtocol` for user-defined protocols: validates them and fills in defaults. */
import type { Parameters, Values } from "../../base/parameters.ts";
import type { Host, PlainData, Protocol, ProtocolNode } from "../../host.ts";
import type { ProtocolContext, ProtocolModel } from "../mesh/protocol-model.ts";
import * as model from "../mesh/protocol-model.ts";
import { type HostBounds, createCheckedHost, isWork } from "./checked-host.ts";
import type { CustomKind } from "./kind.ts";

/** A node's event handlers. Omitted ones do nothing; without `scanSamples`, every sample is passed to `onSample`. */
export interface NodeReactions extends Partial<ProtocolNode> {
  /** Restores a `snapshot`, after a mid-run change of settings or a fault that preserves memory. */
  restore?(state: PlainData): void;
  /** For `explain`: this reading's change, and the threshold for sending it. Must have no side effects. */
  compare?(value: number): { readonly found: number; readonly limit: number } | undefined;
}

/** A user-defined protocol: its settings and node behaviour. */
export interface ProtocolDefinition<G extends Parameters>
  extends Partial<Pick<ProtocolModel<G>, "source" | "notes" | "warnings" | "signsOfLife" | "facts">>,
    Pick<ProtocolModel<G>, "summary" | "carriesTexts" | "needsNoSensor"> {
  /** Its settings, with units, bounds and defaults; none by default. */
  readonly parameters?: G;
  /** Creates a node. Keep all state in here, since one process runs many nodes and runs. */
  node(host: Host, settings: Values<G>, context: ProtocolContext): NodeReactions;
  /** Properties of all nodes: work per sample (none by default) and use of datagrams or streams. */
  traits?(settings: Values<G>, context: ProtocolContext): Partial<Omit<Protocol, "create" | "restore">>;
}

/** A protocol that scenarios can name by file path, and programs can pass to `run` and `sweep`. */
export interface OwnProtocol<G extends Parameters = Parameters> extends ProtocolModel<G>, CustomKind<"protocol"> {
  /** Stack trace of the definition, from which worker threads locate its file. */
  readonly definedAt: string;
}

const MEMBERS =
  "summary source parameters node traits notes warnings signsOfLife facts carriesTexts needsNoSensor".split(" ");

/**
 * Defines a custom protocol, to be its file's default export.
 * @throws Error if `node` is missing or a member is unknown
 */
export function defineProtocol<const G extends Parameters = Record<never, never>>(
  protocol: ProtocolDefinition<G>,
): OwnProtocol<G> {
  if (typeof protocol?.node !== "function") throw new Error("defineProtocol() takes { summary, node(host) { … } }");
  const unknown = Object.keys(protocol).find((name) => !MEMBERS.includes(name));
  if (unknown !== undefined) throw new Error(`defineProtocol() knows no ${unknown}, only ${MEMBERS.join(", ")}`);
  const { source = "own definition", notes = () => [], signsOfLife = () => [], facts = {} } = protocol;
  const definedAt = new Error().stack ?? "";
  const build = (settings: Values<G>, context: ProtocolContext): Protocol => {
    const make = (host: Host, state?: PlainData) => {
      const bounds = { nodes: context.nodes ?? Infinity, lastOrdinal: state === undefined ? -1 : Infinity };
      const node = protocol.node(createCheckedHost(host, bounds), settings, context);
      const wrong = validateHandlers(node, state !== undefined);
      if (wrong !== undefined) throw definitionError(wrong, definedAt);
      if (state !== undefined) node.restore!(state);
      return withDefaultHandlers(node, bounds, definedAt);
    };
    const traits = { sampleWork: { operations: 0, bytes: 0 }, ...protocol.traits?.(settings, context) };
    if (!isWork(traits.sampleWork)) throw definitionError("sampleWork is { operations, bytes }, each 0 or more", definedAt);
    return { ...traits, create: (host) => make(host), restore: make };
  };
  const parameters = protocol.parameters ?? ({} as G);
  return {
    ...model.defineProtocol({ ...protocol, source, parameters, notes, signsOfLife, facts, build }),
    ownKind: "protocol",
    definedAt,
  };
}

const noop = () => {};

const DEFAULT_HANDLERS: Required<ProtocolNode> = {
  start: noop,
  scanSamples: (_, from) => from,
  onSample: noop,
  onFrame: noop,
  onDatagram: noop,
  onBackhaul: noop,
  onSendOutcome: noop,
  onTimer: noop,
  onWorkDone: noop,
  onStreamOpen: noop,
  onStreamData: noop,
  onStreamWritable: noop,
  onStreamClosed: noop,
  snapshot: () => null,
};

const HANDLER_NAMES = Object.keys(DEFAULT_HANDLERS) as (keyof ProtocolNode)[];

/** Run-time type check of a node's handlers; returns the problem, if any. */
function validateHandlers(node: NodeReactions, isRestored: boolean): string | undefined {
  if (typeof node !== "object" || node === null || "then" in node)
    return "node() has to return the node's reactions at once: { onSample, onFrame, … }";
  const unknown = Object.keys(node).find((name) => /^on[A-Z]/.test(name) && !(name in DEFAULT_HANDLERS));
  if (unknown !== undefined) return `${unknown} is never called; the reactions are ${HANDLER_NAMES.join(", ")}`;
  const late = HANDLER_NAMES.find((name) => node[name]?.constructor.name === "AsyncFunction");
  if (late !== undefined) return `${late} is async, but a node waits by host.setTimer() only`;
  if (isRestored && (node.snapshot === undefined || node.restore === undefined))
    return "a node needs snapshot() and restore(state) to keep its memory through a fault or a change of settings";
  return undefined;
}

/** No user code is on the stack, so the error points at the definition. */
function definitionError(message: string, definedAt: string): Error {
  return Object.assign(new Error(message), { stack: definedAt });
}

/** Fills in missing handlers. Frames are copied, since the engine reuses its buffers. */
function withDefaultHandlers(node: NodeReactions, bounds: HostBounds, definedAt: string): ProtocolNode {
  const all = Object.fromEntries(HANDLER_NAMES.map((name) => [name, node[name]?.bind(node) ?? DEFAULT_HANDLERS[name]])) as typeof DEFAULT_HANDLERS;
  return {
    ...all,
    ...(node.compare && { compare: node.compare.bind(node) }),
    onStreamData: (stream, bytes) => all.onStreamData(stream, new Uint8Array(bytes)),
    onFrame: (frame, from, ageUs) => all.onFrame(new Uint8Array(frame), from, ageUs),
    onDatagram: (datagram, from) => all.onDatagram(new Uint8Array(datagram), from),
    onSample(block, index, takenAtUs) {
      bounds.lastOrdinal = block.firstOrdinal + index;
      all.onSample(block, index, takenAtUs);
    },
    scanSamples(block, from, to) {
      const found = all.scanSamples(block, from, to);
      if (Number.isInteger(found) && found >= from && found <= to) return found;
      throw definitionError(`scanSamples() has to return an index from ${from} to ${to}, not ${found}`, definedAt);
    },
  };
}
