/**
 * Birth and last-will messages, which signal whether a client is connected. The payloads are the defaults of Home Assistant's MQTT
 * integration.
 */
import type { Host } from "../../../host.ts";
import type { Message } from "./packet.ts";
import type { TopicTemplate } from "./topic.ts";

const ONLINE = "online";
const OFFLINE = "offline";
const toUtf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

export class StatusMessages {
  readonly topic: TopicTemplate;
  readonly #common: Pick<Message, "qos" | "retain">;

  constructor(topic: TopicTemplate, common: Pick<Message, "qos" | "retain">) {
    this.topic = topic;
    this.#common = common;
  }

  /** Published by a client on connecting. */
  birthMessage(node: string): Message {
    return this.#statusMessage(node, ONLINE);
  }

  /** Published by the broker when the client is lost. */
  willMessage(node: string): Message {
    return this.#statusMessage(node, OFFLINE);
  }

  /** Passes another node's status to the host. Returns false if the message is not a status. */
  handleStatus(host: Host, topic: string, payload: Uint8Array): boolean {
    const node = this.topic.parseLevel(topic);
    if (node === undefined) return false;
    if (node !== host.name) host.connection?.(node, fromUtf8.decode(payload) !== OFFLINE);
    return true;
  }

  #statusMessage(node: string, status: string): Message {
    return { topic: this.topic.topicFor(node), payload: toUtf8.encode(status), ...this.#common };
  }
}
