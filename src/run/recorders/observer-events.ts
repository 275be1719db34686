/** The library's observers and their events. Nodes are named; times are simulation time in µs. */
import type { DeliveredTensor } from "../../../sim/host.ts";
import type { Encapsulation, FrameDetails, Signal } from "../../../sim/net/frame-details.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { EnergyByState } from "../base/metric-types.ts";

export type { Encapsulation, FrameOutcome };

/** Creates the observer of one protocol's run, or returns `undefined` to leave it unobserved. */
export type ObserverFactory = (context: ObserverContext) => RunObserver | undefined;

export interface ObserverContext {
  /** The protocol's name in the scenario, and its kind. */
  readonly protocol: string;
  readonly kind: string;
  /** The names of all nodes, gateways included. */
  readonly nodes: readonly string[];
  /** Events include the warm-up; metrics do not. */
  readonly warmupUs: number;
}

/** Receives events in the order of `atUs`, and may keep them. It cannot affect the run, except to end it by throwing. */
export interface RunObserver {
  frame?(event: FrameEvent): void;
  reception?(event: ReceptionEvent): void;
  drop?(event: DropEvent): void;
  delivery?(event: DeliveryEvent): void;
  energy?(event: EnergyEvent): void;
  /** The protocol's run is complete. */
  end?(): void;
}

/** A transmission begins: one of `framesOnAir`. */
export interface FrameEvent extends FrameDetails {
  readonly type: "data" | "ack" | "poll";
  readonly attempt: number;
  /** Unique in the protocol's run. */
  readonly id: number;
  readonly atUs: number;
  readonly airtimeUs: number;
  readonly sender: string;
  /** `undefined` for a broadcast. */
  readonly destination: string | undefined;
  /** The number of the sender's address space, and short addresses, which are unique in it; 0xffff for a broadcast. */
  readonly network: number;
  readonly senderAddress: number;
  readonly destinationAddress: number;
  /** 0, or the number of the repetition in a strobe or in a message's advertisements. */
  readonly copy: number;
  /** The length charged, with all headers and padding. */
  readonly onAirBytes: number;
  /** The link layer's payload; empty for an ACK. */
  readonly payload: Uint8Array;
  /** `protocol`: the protocol's own bytes, without IP headers. */
  readonly payloadFormat: "6lowpan" | "lorawan" | "protocol";
  /** The number of zeros at the payload's end that stand for link security. */
  readonly securityBytes: number;
}

/** A frame's outcome at an intended receiver. Only radios have a signal. */
export interface ReceptionEvent extends Partial<Signal> {
  readonly atUs: number;
  /** Of a strobe, the first copy. */
  readonly frame: FrameEvent;
  readonly receiver: string;
  readonly outcome: FrameOutcome;
}

/** A sender gives up a frame, for example because its queue is full or no ACK came. */
export interface DropEvent {
  readonly atUs: number;
  readonly node: string;
  readonly outcome: FrameOutcome;
}

/** A message reaches a subscriber for the first time: one of `deliveries`. Its origin and timestamp identify it. */
export interface DeliveryEvent {
  readonly atUs: number;
  readonly receiver: string;
  readonly origin: string;
  readonly timestampMs: number;
  readonly value: number;
  /** 0 if the protocol does not count them. */
  readonly hops: number;
  readonly publishedUs: number;
  readonly latencyUs: number;
  /** The state that `latent-stream` delivered. */
  readonly tensor?: DeliveredTensor;
}

/** The energy that a node drew from `fromUs` to `atUs`. That of battery-powered nodes adds up to the metric `energyJ`. */
export interface EnergyEvent {
  readonly fromUs: number;
  readonly atUs: number;
  readonly node: string;
  readonly isBatteryPowered: boolean;
  readonly energyJ: number;
  /** Radios book some time retroactively, so a state's share can be negative. */
  readonly byStateJ: EnergyByState;
}
