/** Retained messages: the last one of each topic (clause 3.3.1.3). */
import type { PlainData } from "../../../host.ts";
import type { Message } from "./packet.ts";
import { topicMatches } from "./topic.ts";

/** Our choice: about 100 bytes for each of half a million topics. */
const RETAINED_BYTES_MAX = 64 * 1024 * 1024;

export class RetainedMessages {
  readonly #byTopic = new Map<string, Message>();
  #bytes = 0;

  constructor(state?: PlainData) {
    for (const message of (state as unknown as readonly Message[] | undefined) ?? []) this.store(message);
  }

  /** Replaces the topic's message; an empty payload deletes it. Returns false if there is no room. */
  store(message: Message): boolean {
    const before = this.#byTopic.get(message.topic);
    if (before !== undefined) this.#bytes -= retainedSize(before);
    this.#byTopic.delete(message.topic);
    if (message.payload.length === 0) return true;
    if (this.#bytes + retainedSize(message) > RETAINED_BYTES_MAX) return false;
    this.#bytes += retainedSize(message);
    // Copy, since the payload may be a view that keeps a large buffer alive.
    this.#byTopic.set(message.topic, { ...message, payload: message.payload.slice() });
    return true;
  }

  /** Messages matching a well-formed filter, least recently updated first. */
  matching(filter: string): readonly Message[] {
    return [...this.#byTopic.values()].filter(({ topic }) => topicMatches(filter, topic));
  }

  snapshot(): PlainData {
    return [...this.#byTopic.values()] as unknown as PlainData;
  }
}

function retainedSize({ topic, payload }: Message): number {
  return topic.length + payload.length;
}
