/** How a protocol is offered: a model whose settings are data and which makes a {@link Protocol}. */

import type { Key } from "../../base/chance.ts";
import type { Encoder } from "../../base/encoder.ts";
import type { Model, Parameters, Values } from "../../base/parameters.ts";
import { ModelError } from "../../base/setting-error.ts";
import type { Symbols } from "../../base/symbols.ts";
import type { Protocol } from "../../host.ts";
import { type Facts, NETWORK_FACTS } from "./facts.ts";
import type { Machine } from "./machine.ts";
import type { AlarmLimits, ReportTimes } from "./report-pace.ts";

/** What a protocol may know of the scenario while it is built: the same for every protocol in it. */
export interface ProtocolContext extends Symbols {
  /** The network's encoder of samples, or `undefined` where the scenario has none. */
  readonly encoder: Encoder | undefined;
  /** What all nodes of a network derive alike; left out: a fixed key. */
  readonly networkKey?: Key;
  /** ms since the Unix epoch at the start of the run. */
  readonly epochMs: number;
  /** Who listens: the gateway, every node, or this many nodes. */
  readonly audience: "sink" | "all" | number;
  /** Which nodes listen, where the audience is a number of them. */
  readonly isAudienceMember?: (name: string) => boolean;
  /** How often nodes speak, whatever their protocol. Left out: as its own settings say, and maybe never. */
  readonly reportTimes?: ReportTimes;
  /** The names of those that may pass on what others send, gateways included; left out: every node may. */
  readonly relays?: ReadonlySet<string>;
  /** How many of those who listen sleep through what is sent to all neighbours; left out: none. */
  readonly sleepingMembers?: number;
  /** The limits of a node, which its audience has told it. Left out: nothing is alarming. */
  readonly alarmOf?: (node: string) => AlarmLimits | undefined;
  /** Whether one transmission reaches every neighbour; `undefined` where that is not known. */
  readonly sharedMedium?: boolean;
  /** How long a symbol of the radio lasts, µs, where that is LoRa. */
  readonly symbolUs?: number;
  /** The longest frame that every device of LoRaWAN may send at its data rate, bytes, where the radio is LoRa. */
  readonly lorawanFrameBytes?: () => number;
  /** Whether nodes sleep, and hear a gateway only after each transmission of their own (LoRaWAN, class A). */
  readonly hearsAfterSending?: boolean;
  /** Whether nodes lose their connections as they sleep. */
  readonly forgetsConnections?: boolean;
  /** Whether nodes sleep through datagrams that they do not expect, and nobody holds these for them. */
  readonly missesDatagrams?: boolean;
  /** Whether some radios check the channel at times that a protocol cannot steer. */
  readonly hasUnsteeredChecks?: boolean;
  /** What computes in the nodes, in their order. Left out where that is not known. */
  readonly machines?: () => readonly Machine[];
  /** How many nodes there are, gateways included, for sentences only. Left out where that is not known. */
  readonly nodes?: number;
  /** How many gateways there are; `undefined` where that is not known. */
  readonly gateways?: number;
  /**
   * How bytes written to a stream at once travel, for sentences only: in segments, each acknowledged before the next, and in
   * frames on each hop. Left out where that is not known.
   */
  readonly streamCarriage?: (bytes: number) => { readonly segments: number; readonly frames: number };
  /** How many frames a datagram of so many bytes takes on each hop, for sentences only. Left out where that is not known. */
  readonly datagramFrames?: (bytes: number) => number;
  /** A reading like most, for sentences only. Left out where no readings are known. */
  readonly usualValue?: () => number | undefined;
  /** The time from one reading of a node to the next, µs, for sentences only. Left out where that is not known. */
  readonly samplePeriodUs?: number;
  /** The unit of the sensor's values, for sentences only. */
  readonly sensorUnit?: string;
}

/** A silence that a living node of a protocol does not exceed: what tells it from a dead one. */
export interface SignOfLife {
  /** The longest silence, µs; `sample`: the node speaks with every sample. */
  readonly everyUs: number | "sample";
  /** Messages, which every member of the audience awaits; or packets of a connection, which its other end alone awaits. */
  readonly carriedBy: "messages" | "connection";
}

/** What a language model is asked for: so many users at a time, each for answers of so many tokens. */
export interface AskedAnswers {
  readonly users: number;
  readonly tokens: number;
}

/** A protocol kind: settings as data, a factory, and what the settings mean in this scenario. */
export interface ProtocolModel<G extends Parameters> extends Model<G, ProtocolContext, Protocol> {
  /** Sentences for the reader of a result ("θ = 0.35 is 21 Hz here"). */
  notes(values: Values<G>, context: ProtocolContext): string[];
  /** Sentences on what readers would not expect of these settings, said before the run and beside the answer. */
  warnings?(values: Values<G>, context: ProtocolContext): string[];
  /** What a living node promises; nothing where silence may last for ever. */
  signsOfLife(values: Values<G>, context: ProtocolContext): readonly SignOfLife[];
  /** Of a language model. */
  answers?(values: Values<G>): AskedAnswers;
  /** Whether its messages can carry texts, and several quantities at once, as well as single readings. */
  readonly carriesTexts?: true;
  /** Whether its nodes work without a sensor, and report to nobody. */
  readonly needsNoSensor?: true;
  /** What its nodes note for the record. */
  readonly facts: Facts;
}

/** Fixes a protocol model's exact type, and adds the facts that the network notes of any protocol. */
export function defineProtocol<const G extends Parameters>(model: ProtocolModel<G>): ProtocolModel<G> {
  return { ...model, facts: { ...model.facts, ...NETWORK_FACTS } };
}

/** Settings that cannot be satisfied together. `path` is relative to the protocol's settings. */
export class ProtocolSettingError extends ModelError {
  override readonly name = "ProtocolSettingError";
}
