/** The interface of protocol definitions: a settings schema and a factory for a {@link Protocol}. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../../models/base/encoder.ts";
import type { InactiveRules } from "../../../models/base/inactive-rule.ts";
import type { AlarmLimits } from "../../../models/base/limit-alarm.ts";
import type { Model, Parameters, Values } from "../../../models/base/parameters.ts";
import type { RadioRemedies } from "../../../models/base/radio-remedies.ts";
import type { RngKey } from "../../../models/base/random.ts";
import { ModelError } from "../../../models/base/setting-error.ts";
import type { SampleSymbols } from "../../../models/base/symbolic-samples.ts";
import type { Address, Protocol } from "../../host.ts";
import { type Facts, NETWORK_COUNTERS, WINDOW_COUNTERS } from "./counters.ts";
import type { Machine } from "./machine.ts";
import type { MessageRoute, ProtocolProfile, ProtocolSite, ProtocolUsage, RouteSite } from "./protocol-profile.ts";
import type { ProtocolTraits } from "./protocol-traits.ts";

/** What all nodes know of the traffic that has destinations (`traffic.to`). */
export interface AddressedTraffic {
  /** By address. */
  readonly names: readonly string[];
  /** The destination that stands for any gateway; −1 without one. */
  readonly sink: Address;
  /** The nodes that send such messages. */
  readonly senders: ReadonlySet<string>;
  /** Whether they are all gateways. */
  readonly isFromGateways: boolean;
  /** The nodes other than gateways that a message can be for. */
  readonly receivers: ReadonlySet<string>;
  /** The largest payload, bytes. */
  readonly sizeBytes: number;
  /** Whether there is nothing else to send, so that the subscribers play no part. */
  readonly isOnlyTraffic: boolean;
  /** Whether a destination is among those that an origin's messages can be for. */
  isCandidate(origin: string, destination: Address): boolean;
  /** All of those, ascending. */
  candidatesOf(origin: string): readonly Address[];
}

/** Whom a flood must reach. Default: the subscribers, unless all messages have destinations. */
export type FloodTarget = "subscribers" | "destinations";

/** Bounds on report intervals, applied equally to all protocols. */
export interface ReportTimes {
  /** Minimum interval between change reports, µs. */
  readonly apartUs: number;
  /** Maximum interval between a live node's messages, µs; `undefined` for no limit. */
  readonly silenceUs: number | undefined;
  /** Whether a reading that starts or ends an alarm passes the filter. Default: no. */
  readonly sendsCrossings?: boolean;
}

/** Scenario information available while building a protocol. */
export interface ProtocolContext extends SampleSymbols {
  /** The network's sample encoder, if any. */
  readonly encoder: Encoder | undefined;
  /** Set if all samples are generated traffic; a sample's value is then its payload size. This is the largest, bytes. */
  readonly trafficBytes?: number;
  /** Set if some nodes' samples are generated traffic with destinations; the others may have sensors. */
  readonly addressed?: AddressedTraffic;
  /** Set if no node has a sensor or a traffic generator. */
  readonly hasNoSamples?: true;
  /** Returns the text of a file that a setting names; omitted outside a simulation. */
  readonly text?: (file: string) => string;
  /** Key shared by all nodes; defaults to a fixed one. */
  readonly networkKey?: RngKey;
  /** ms since the Unix epoch at the start of the run. */
  readonly epochMs: number;
  /** The subscribers: the gateway, every node, or this many nodes. */
  readonly audience: "sink" | "all" | number;
  /** Identifies the subscribers when `audience` is a number. */
  readonly isAudienceMember?: (name: string) => boolean;
  /** Subscribers want only the origins within this many hops; omitted if they want all. */
  readonly audienceHops?: number;
  /** With `audienceHops`: the other sensing nodes that a node subscribes to, in node order. */
  readonly subscribedOrigins?: (subscriber: string) => readonly string[];
  /** Scenario-wide bounds on report intervals; if omitted, only the protocol's own settings apply. */
  readonly reportTimes?: ReportTimes;
  /** Nodes that may relay, including gateways; defaults to all. */
  readonly relays?: ReadonlySet<string>;
  /**
   * The most hops that a flood needs to reach its subscribers, as an installer would survey them; omitted outside a simulation.
   * @param failsOver whether to count the way to each node's second-nearest gateway
   */
  readonly floodHops?: (failsOver: boolean, to?: FloodTarget) => number;
  /** Subscribers that sleep through broadcasts; defaults to 0. */
  readonly sleepingMembers?: number;
  /** A node's alarm limits; omitted if there are no alarms. */
  readonly alarmOf?: (node: string) => AlarmLimits | undefined;
  /** Whether one transmission reaches every neighbour, if known. */
  readonly sharedMedium?: boolean;
  /** LoRa symbol time, µs. */
  readonly symbolUs?: number;
  /** On LoRa, the longest frame that every LoRaWAN device may send at its data rate, bytes. */
  readonly lorawanFrameBytes?: () => number;
  /** On LoRa, what a network server can send to each device: the longest frame, and the number that may wait. */
  readonly lorawanDownlinks?: () => { readonly frameBytes: number; readonly queued: number };
  /** Set if datagrams are encrypted end to end. */
  readonly hasDtls?: true;
  /** Whether nodes receive only after their own transmissions (LoRaWAN class A). */
  readonly hearsAfterSending?: boolean;
  /** Whether the gateways share one server, which holds the sessions (LoRaWAN). */
  readonly hasNetworkServer?: boolean;
  /** Whether nodes lose their connections as they sleep. */
  readonly forgetsConnections?: boolean;
  /** Whether sleeping nodes miss unexpected datagrams, which are not buffered. */
  readonly missesDatagrams?: boolean;
  /** False if the MAC's channel checks follow a protocol's phase; omitted if the radio has no MAC that could. */
  readonly hasUnsteeredChecks?: boolean;
  /** The longest check interval of low-power listening; for warnings only. */
  readonly strobeUs?: number;
  /** Whether Bluetooth Low Power nodes must find their Friends, because nodes move. */
  readonly seeksFriends?: boolean;
  /** The tolerance of the nodes' crystals; for warnings only. */
  readonly clockDriftPpm?: number;
  /** Changes to the radio that hints may offer, if known. */
  readonly remedies?: RadioRemedies;
  /** Compute capabilities in node order, if known. */
  readonly machines?: () => readonly Machine[];
  /** Node count including gateways, if known; for notes and refusals only. */
  readonly nodes?: number;
  /** Gateway count, if known. */
  readonly gateways?: number;
  /** Stop-and-wait segments, and frames per hop, for one stream write; for notes only. */
  readonly streamTransport?: (bytes: number) => { readonly segments: number; readonly frames: number };
  /** Frames per hop for a datagram of this size; for notes only. */
  readonly datagramFrames?: (bytes: number) => number;
  /** A typical reading, if any is known; for notes only. */
  readonly usualValue?: () => number | undefined;
  /** Sampling period, µs; for notes only. */
  readonly samplePeriodUs?: number;
  /** The sensor's unit; for notes only. */
  readonly sensorUnit?: string;
}

/** A heartbeat guarantee: the longest gap between a live node's transmissions, used to detect failures. */
export interface Heartbeat {
  /** The longest gap, µs; `sample` if every sample is sent. */
  readonly everyUs: number | "sample";
  /** `messages` reach every subscriber; `connection` packets reach only the peer. */
  readonly carriedBy: "messages" | "connection";
  /** Set if every sample is sent, but in batches. */
  readonly isBatched?: true;
}

/** Workload of a language model: concurrent users and tokens per answer. */
export interface InferenceWorkload {
  readonly users: number;
  readonly tokens: number;
}

/** A protocol definition: settings schema, factory and descriptions. */
export interface ProtocolModel<G extends Parameters> extends Model<G, ProtocolContext, Protocol> {
  readonly profile: ProtocolProfile;
  /**
   * How its messages travel; `undefined` if they use neither the network's routes nor a flood.
   * @param values those that are valid, since the loader asks before it has checked them all
   */
  route(values: NoInfer<Partial<Values<G>>>, site: RouteSite): MessageRoute | undefined;
  /** Which of the scenario's shared settings it uses. */
  usage?(values: NoInfer<Values<G>>): ProtocolUsage;
  /** Which of its own settings have no effect, so that the user is warned and a search skips them. */
  inactiveSettings?(values: NoInfer<Values<G>>, site: ProtocolSite): NoInfer<InactiveRules<G>>;
  /** By key, hints for settings that are natural to write here, but belong elsewhere. */
  readonly misplacedKeys?: { readonly [key: string]: string };
  /** Explanatory notes for the results ("θ = 0.35 is 21 Hz here"). */
  notes(values: Values<G>, context: ProtocolContext): string[];
  /** Warnings about surprising effects of the settings, shown before the run and with the results. */
  diagnostics?(values: Values<G>, context: ProtocolContext): Diagnostic[];
  /** Its needs and limits, which explain silent nodes. */
  diagnosticTraits?(values: Values<G>, context: ProtocolContext): ProtocolTraits;
  /** Heartbeat guarantees; empty if there are none. */
  heartbeats(values: Values<G>, context: ProtocolContext): readonly Heartbeat[];
  /** The workload, for language-model protocols. */
  answers?(values: Values<G>): InferenceWorkload;
  /** Whether messages can also carry texts and multi-quantity samples. */
  readonly carriesTexts?: true;
  /** Whether messages can describe windows of a signal. */
  readonly carriesWindows?: true;
  /** Whether it can send every message of a traffic generator, given that it has no `delta`. */
  readonly carriesTraffic?: true;
  /** Whether it sends messages to their {@link Host.destinationsOf}. */
  readonly carriesDestinations?: true;
  /** If it does not: why, as a clause. */
  readonly lacksDestinations?: string;
  /** Whether its nodes run without a sensor or subscribers. */
  readonly needsNoSensor?: true;
  /** The counters that its nodes increment. */
  readonly facts: Facts;
}

/** Defines a protocol, preserving its exact type and adding the engine's counters. */
export function defineProtocol<const G extends Parameters>(model: ProtocolModel<G>): ProtocolModel<G> {
  return { ...model, facts: { ...model.facts, ...NETWORK_COUNTERS, ...(model.carriesWindows && WINDOW_COUNTERS) } };
}

/** Settings that cannot be satisfied together. `path` is relative to the protocol's settings. */
export class ProtocolSettingError extends ModelError {
  override readonly name = "ProtocolSettingError";
}

/**
 * @param alternative a protocol that reaches other nodes
 * @throws ProtocolSettingError unless a gateway exists and is the only subscriber
 */
export function requireGatewaySink({ audience, gateways }: ProtocolContext, name: string, alternative: string): void {
  if (audience !== "sink")
    throw new ProtocolSettingError(
      `${name} nodes communicate only with gateways, so readings reach no other node`,
      [],
      `write audience: sink, or use ${alternative}`,
    );
  if (gateways === 0)
    throw new ProtocolSettingError(`${name} needs a gateway, but there is none`, [], "write nodes: { gateways: 1 }");
}
