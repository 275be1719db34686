/**
 * Messages with destinations over MQTT and MQTT-SN. Each destination has a topic, to which it subscribes; the gateways share one. A topic
 * then no longer names the sender, so the sender's address precedes the payload, in two bytes, big-endian.
 */
import type { Address, Host } from "../../../host.ts";
import { type AddressedTraffic, type ProtocolContext, ProtocolSettingError } from "../../framework/protocol-model.ts";
import { decodeReadings, encodeReadings, type Reading, TRAFFIC_FORMAT } from "../payload.ts";
import { TopicTemplate } from "./topic.ts";

const TEMPLATE = TopicTemplate.parse("to/{node}") as TopicTemplate;
const ADDRESS_BYTES = 2;

export const DESTINATION_COUNTERS = {
  "no-subscriber": "the only broker dropped a message, since its destination had no subscription or connection",
} as const;

export class DestinationTopics {
  readonly #traffic: AddressedTraffic;

  private constructor(traffic: AddressedTraffic) {
    this.#traffic = traffic;
  }

  /**
   * `undefined` if no message has destinations.
   * @param others the protocol's other topics, by setting
   * @throws ProtocolSettingError if one of them is that of the destinations
   */
  static of(
    { addressed }: ProtocolContext,
    others: { readonly [setting: string]: TopicTemplate | undefined },
  ): DestinationTopics | undefined {
    if (addressed === undefined) return undefined;
    const clash = Object.keys(others).find((setting) => others[setting]?.filter === TEMPLATE.filter);
    if (clash === undefined) return new DestinationTopics(addressed);
    throw new ProtocolSettingError(
      "the topics to/{node} carry the messages with destinations",
      [clash],
      "write another topic",
    );
  }

  /** Of a payload. */
  get longestBytes(): number {
    return this.encode(0, { origin: "", timestampMs: 0, value: this.#traffic.sizeBytes }).length;
  }

  topicOf(destination: Address): string {
    return TEMPLATE.topicFor(this.#traffic.names[destination]);
  }

  /** The topic that a client subscribes to, if it is a destination. */
  filtersOf(node: string): string[] {
    return this.#traffic.receivers.has(node) ? [TEMPLATE.topicFor(node)] : [];
  }

  /** The destination that a topic is for; `undefined` for any other topic. */
  destinationIn(topic: string): string | undefined {
    return TEMPLATE.parseLevel(topic);
  }

  /** Whether a destination's name is that of this node, or of the sink at a gateway. */
  isOwn(destination: string, { name, isGateway }: { readonly name: string; readonly isGateway: boolean }): boolean {
    return destination === (isGateway ? this.#traffic.names[this.#traffic.sink] : name);
  }

  /** Counts a message that a broker passed to no client, if it was for one. */
  noteUnsubscribed(host: Host, topic: string): void {
    const destination = this.destinationIn(topic);
    if (destination !== undefined && !this.isOwn(destination, host)) host.note("no-subscriber");
  }

  encode(sender: Address, message: Reading): Uint8Array {
    const body = encodeReadings([message], TRAFFIC_FORMAT);
    const payload = new Uint8Array(ADDRESS_BYTES + body.length);
    payload.set([sender >>> 8, sender & 0xff]);
    payload.set(body, ADDRESS_BYTES);
    return payload;
  }

  /** `undefined` if the payload is malformed. */
  decode(payload: Uint8Array): readonly Reading[] | undefined {
    const sender = this.#traffic.names[(payload[0] << 8) | payload[1]];
    return decodeReadings(payload.subarray(ADDRESS_BYTES), TRAFFIC_FORMAT, sender, () => 0);
  }
}

/** Describes the topics for the user. */
export function destinationNotes({ addressed }: ProtocolContext): string[] {
  if (addressed === undefined) return [];
  return [
    `A message is published once for each of its destinations, on to/{node}, with ${ADDRESS_BYTES} more bytes that name its sender. Each destination keeps a session and subscribes to its topic.`,
  ];
}
