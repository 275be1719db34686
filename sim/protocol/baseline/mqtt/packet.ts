/** MQTT 3.1.1 control packets (OASIS Standard "MQTT Version 3.1.1", 2014-10-29, clause 3). */
import { CodedError } from "../../../../models/base/codec-errors.ts";

/** Quality of service: 0 at most once, 1 at least once, 2 exactly once. */
export type Qos = 0 | 1 | 2;

/** An application message. */
export interface Message {
  readonly topic: string;
  readonly payload: Uint8Array;
  readonly qos: Qos;
  /** The RETAIN flag (clause 3.3.1.3). */
  readonly retain?: true;
}

/** User name and password (clauses 3.1.3.4 and 3.1.3.5). */
export interface Login {
  readonly username: string;
  readonly password?: string;
}

export interface ConnectPacket {
  readonly cmd: "connect";
  readonly clientId: string;
  /** Seconds, 0…65535; 0 switches the keep-alive off. */
  readonly keepAliveS: number;
  readonly cleanSession: boolean;
  /** 4 for MQTT 3.1.1. */
  readonly protocolLevel: number;
  /** What the broker publishes when the client is lost (clause 3.1.2.5). */
  readonly will?: Message;
  /** Encoded only: the broker authenticates nobody. */
  readonly login?: Login;
}

export interface ConnackPacket {
  readonly cmd: "connack";
  readonly sessionPresent: boolean;
  /** 0 accepted, 1…5 refused (clause 3.2.2.3). */
  readonly returnCode: number;
}

export interface PublishPacket extends Message {
  readonly cmd: "publish";
  readonly dup: boolean;
  /** 1…65535 with QoS 1 and 2, and 0 (not on the wire) with QoS 0. */
  readonly messageId: number;
}

/** PUBACK (QoS 1); PUBREC, PUBREL, PUBCOMP (QoS 2); UNSUBACK. */
export interface AckPacket {
  readonly cmd: "puback" | "pubrec" | "pubrel" | "pubcomp" | "unsuback";
  readonly messageId: number;
}

/** A topic filter and the maximum QoS requested. */
export interface Subscription {
  readonly filter: string;
  readonly qos: number;
}

export interface SubscribePacket {
  readonly cmd: "subscribe";
  readonly messageId: number;
  readonly subscriptions: readonly Subscription[];
}

export type MqttPacket =
  | ConnectPacket
  | ConnackPacket
  | PublishPacket
  | AckPacket
  | SubscribePacket
  /** Per filter the granted quality of service, or 128 for failure. */
  | { readonly cmd: "suback"; readonly messageId: number; readonly granted: readonly number[] }
  | { readonly cmd: "unsubscribe"; readonly messageId: number; readonly filters: readonly string[] }
  /** These are a fixed header only. */
  | { readonly cmd: "pingreq" | "pingresp" | "disconnect" };

/** The protocol level of MQTT 3.1.1 (clause 3.1.2.2). */
export const PROTOCOL_LEVEL = 4;

/** Maximum packet size including the fixed header, bytes; bounds the memory that a peer can use. */
export const PACKET_LIMIT = 65_536;

export type MqttErrorKind = "malformed" | "too-long" | "unsupported";

/** A decoding error, after which the connection must be closed (clause 4.8). */
export class MqttError extends CodedError<MqttErrorKind> {
  override readonly name = "MqttError";
}
