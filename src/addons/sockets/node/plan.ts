/** Configures one node of a scenario to run on real sockets. */

import { randomInt } from "node:crypto";
import { workCost } from "../../../../models/accelerator/processor.ts";
import { deriveKey, deriveKeyFrom, streamKey, uniform } from "../../../../models/base/random.ts";
import type { SampleSymbols } from "../../../../models/base/symbolic-samples.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import type { Work } from "../../../../sim/host.ts";
import type { LinkMediumSpec } from "../../../../sim/net/link-spec.ts";
import { buildRoutes } from "../../../../sim/net/routes.ts";
import { drawHeartbeatPhase, spreadDelayUs } from "../../../../sim/node/heartbeat-phases.ts";
import { deriveNodeKeys } from "../../../../sim/node/node-rng.ts";
import { MQTT_PROTOCOLS } from "../../../../sim/protocol/baseline/mqtt/catalogue.ts";
import { PLAIN_CAPABILITIES } from "../../../../sim/protocol/resonance/handshake/capabilities.ts";
import { spaceHash32 } from "../../../../sim/protocol/resonance/v-frames/space-hash.ts";
import { packings } from "../../../../sim/protocol/resonance/vector/packings.ts";
import { withAccelerator } from "../../../../sim/protocol-world-spec.ts";
import { createMedium } from "../../../../sim/radio/medium-factory.ts";
import type { NodeSpec } from "../../../../sim/world-spec.ts";
import type { Request } from "../../../platform/node/command.ts";
import { requireOpened, withSetupErrors } from "../../../platform/node/load-scenario.ts";
import { openScenario } from "../../../platform/node/scenario-file.ts";
import { InputError } from "../../../run/input-error.ts";
import type { BuiltProtocol } from "../../../run/plan/built-protocol.ts";
import { type BuiltScenario, build } from "../../../run/setup/build.ts";
import { isResonance, profileOf } from "../../../scenario/protocol-profile.ts";
import type { Scenario, Settings } from "../../../scenario/resolved.ts";
import { latentCapabilities, latentDimensions } from "../../language-models/index.ts";
import type { InteropAdapter } from "../transport/published/interop.ts";
import type { NodePlan } from "../transport/socket-node.ts";
import { ignoredSettings } from "./ignored-settings.ts";

/** Source of a node's random numbers. */
export type RandomSource = "simulated" | "fresh";
/** Resolution of the runtime's random integers. */
const FRESH_STEPS = 2 ** 47;

/** A node's plan with its context from the scenario. */
export interface PlannedNode {
  readonly plan: NodePlan;
  readonly durationUs: number;
  /** Parameters for a stepped clock. */
  readonly stepping: {
    readonly epochMs: number;
    readonly driftPpm: number;
    /** Shortest and longest delay of a link. */
    readonly latencyUs: readonly [number, number];
    /** Processing time on the scenario's board. */
    readonly workUs: (work: Work) => number;
  };
  /** The unit of the sensor's values. */
  readonly unit: string | undefined;
  /** Names of symbolic sample values. */
  readonly symbols: SampleSymbols;
  /** All node names. */
  readonly names: readonly string[];
  readonly isMqttClient: boolean;
  /** Paths of written settings that have no effect here. */
  readonly ignored: readonly string[];
  /** Settings, as `key: value`, that the protocol would need to send to a published program. */
  readonly neededForPublished: readonly string[];
}

/**
 * Builds the plan for a named node.
 * @param randomness `simulated` draws as in the simulation, for a stepped clock. Real nodes need `fresh`: repeating a session's salt after
 * a restart would reuse a nonce
 * @throws ScenarioError, or InputError for an unknown node or protocol
 */
export function planNode(
  request: Request,
  name: string,
  protocolName: string | undefined,
  randomness: RandomSource = "simulated",
): PlannedNode {
  const { scenario, text } = requireOpened(openScenario(request));
  const isStepped = randomness === "simulated";
  // The machine's clock has a drift of its own.
  const nodes = { ...scenario.settings.nodes, ...(!isStepped && { clockDrift: 0 }) };
  const settings = { ...scenario.settings, nodes };
  const built = withSetupErrors(request, scenario, () => build({ ...scenario, settings }, text));
  const { world } = built;
  const { medium } = world;
  if (medium.kind !== "links")
    throw new InputError("Sockets act as links: the scenario needs a topology without a radio.");
  const address = world.nodes.findIndex((node) => node.name === name);
  const names = world.nodes.map((node) => node.name);
  if (address < 0) throw new InputError(`The scenario has no node ${name}. Its nodes are ${shortList(names, 10)}.`);
  const selected = selectProtocol(built.protocols, protocolName);
  if (selected.protocol.usesDatagrams)
    throw new InputError(
      `${selected.name} sends datagrams over several hops, which nodes on real sockets cannot do yet. Simulate it, or name another protocol with --protocol.`,
    );
  if (built.context.addressed !== undefined)
    throw new InputError("Nodes on real sockets do not support traffic.to. Simulate the scenario, or leave out to.");
  if (world.joint !== undefined)
    throw new InputError(
      "A node on real sockets reads one quantity. Simulate the scenario, or leave out otherSensors.",
    );
  if (selected.protocol.usesLorawan)
    throw new InputError(
      `${selected.name} needs the network server behind its gateways, which real sockets do not have. Simulate it, or name another protocol with --protocol.`,
    );
  const spec = withAccelerator(world.nodes, selected.protocol.acceleratorOn)[address];
  const phase = drawHeartbeatPhase(streamKey(world.seed, "heartbeat-phase"), deriveNodeKeys(world).at(address));
  return {
    plan: {
      ...buildNodePlan(built, medium, address, selected, scenario),
      random: createRandom(randomness, world.seed, spec),
      heartbeatDelayUs: (intervalUs, sentUs) => spreadDelayUs(spec, phase, intervalUs, sentUs),
    },
    durationUs: world.durationUs,
    stepping: {
      epochMs: world.epochMs,
      driftPpm: spec.clockDriftPpm,
      latencyUs: medium.latencyUs,
      workUs: (work) => workCost(work, spec).durationUs,
    },
    unit: scenario.sensorUnit,
    symbols: built.context,
    names,
    isMqttClient: Object.hasOwn(MQTT_PROTOCOLS, selected.kind) && !spec.isGateway,
    ignored: ignoredSettings(request, scenario, isStepped),
    neededForPublished: settingsForPublished(settings.protocols[selected.name]),
  };
}

function buildNodePlan(
  { world, context }: BuiltScenario,
  medium: LinkMediumSpec,
  address: number,
  selected: BuiltProtocol,
  { settings }: Scenario,
): Omit<NodePlan, "random"> {
  const { name, isGateway, bootUs, sensor } = world.nodes[address];
  const reachability = createMedium(medium).reachability();
  const encoder = encoderSettings(selected, settings);
  return {
    name,
    address,
    isGateway,
    isLeaf: world.nodes[address].isLeaf === true,
    neighbours: reachability.graph.neighbours[address].map((neighbour) => ({
      address: neighbour,
      name: world.nodes[neighbour].name,
    })),
    nextHopToGateway: buildRoutes(world.nodes, reachability).nextHopToGateway(address),
    space: spaceHash32({ spaceId: world.seed, arch: selected.kind, dataSig: JSON.stringify(encoder ?? null) }),
    protocol: selected.protocol,
    outlet: createInteropAdapter(selected, settings, context),
    bootUs,
    samples: sensor,
  };
}

/** The settings that identify a protocol's embedding space. The form of a text encoder can follow from the protocol. */
function encoderSettings({ name, encoder }: BuiltProtocol, settings: Settings) {
  const written = settings.protocols[name].encoder ?? settings.encoder;
  if (written === undefined || encoder?.encoder.form === undefined) return written;
  // The hash depends on the order of the keys, so a written form moves to the end too.
  const { form: _written, ...others } = written as { readonly kind: string; readonly form?: string };
  return { ...others, form: encoder.encoder.form };
}

type Entry = Settings["protocols"][string];

/** The published programs read Resonance's events, or streams of V-Frames. */
const sendsEvents = (entry: Entry): entry is Extract<Entry, { readonly threshold: number }> => isResonance(entry.kind);
const sendsStreams = (entry: Entry): entry is Extract<Entry, { readonly precision: unknown }> =>
  profileOf(entry.kind).transport === "v-streams";

/** The settings that a protocol lacks for the published programs, which read only plain vectors of one embedding space. */
function settingsForPublished(config: Entry): string[] {
  const lacking = (needed: Record<string, unknown>, given: Record<string, unknown>) =>
    Object.entries(needed).flatMap(([key, value]) => ((given[key] ?? value) === value ? [] : [`${key}: ${value}`]));
  if (sendsStreams(config))
    return lacking({ transport: "udp", precision: "f16", seal: false, compress: false }, config);
  return sendsEvents(config) ? lacking({ framing: "protobuf", alignment: "off", payload: "vector" }, config) : [];
}

/** How to send the protocol's states to the published programs, which read plain vectors. */
function createInteropAdapter(
  selected: BuiltProtocol,
  settings: Settings,
  context: BuiltScenario["context"],
): InteropAdapter | undefined {
  const { name, encoder: built } = selected;
  const config = settings.protocols[name];
  const encoder = encoderSettings(selected, settings);
  if (settingsForPublished(config).length > 0) return undefined;
  if (sendsStreams(config))
    return { kind: "frames", space: latentCapabilities(latentDimensions(config, context), false, false) };
  if (!sendsEvents(config) || built === undefined || encoder === undefined) return undefined;
  const { dimensions } = built.encoder;
  const packing = packings[config.vector];
  const space = { spaceId: encoder.kind, arch: `${dimensions}`, dataSig: JSON.stringify(encoder) };
  return {
    kind: "events",
    space: { ...PLAIN_CAPABILITIES, dModel: dimensions, spaceId: space.spaceId, spaceHash32: spaceHash32(space) },
    vectorOf: (event) => packing.decode(event.vector, dimensions),
  };
}

function createRandom(randomness: RandomSource, seed: string, { name }: NodeSpec): () => number {
  if (randomness === "fresh") return () => randomInt(FRESH_STEPS) / FRESH_STEPS;
  const nodeKey = streamKey(seed, "node");
  const key = deriveKeyFrom(nodeKey, deriveKey(nodeKey, name));
  let drawCount = 0;
  return () => uniform(key, drawCount++);
}

/** Default: the scenario's first Resonance protocol, else its first protocol. */
function selectProtocol(protocols: readonly BuiltProtocol[], name: string | undefined): BuiltProtocol {
  const found =
    name === undefined
      ? (protocols.find(({ kind }) => isResonance(kind)) ?? protocols[0])
      : protocols.find((protocol) => protocol.name === name);
  if (found !== undefined) return found;
  const names = protocols.map((protocol) => protocol.name);
  throw new InputError(`The scenario has no protocol ${name}. Its protocols are ${names.join(", ")}.`);
}
