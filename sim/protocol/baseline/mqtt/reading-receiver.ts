/** Decodes received MQTT messages, drops duplicates and delivers the readings. */

import type { Host, PlainData } from "../../../host.ts";
import { decodeReadings, hasTimestamp, type PayloadFormat, type Reading } from "../payload.ts";
import { isNewerReading, recoverTimestamp } from "../reading-timestamps.ts";
import type { DestinationTopics } from "./destination-topics.ts";
import { type TopicTemplate, topicMatches } from "./topic.ts";

/** Updated in place: a number stored directly in the map would allocate on each update. */
interface LatestReading {
  timestampMs: number;
  /** The value that arrived last, if payloads have no timestamp. */
  bareValue: number | undefined;
}

export class ReadingReceiver {
  readonly #host: Host;
  readonly #topic: TopicTemplate;
  readonly #format: PayloadFormat;
  readonly #destinations: DestinationTopics | undefined;
  /** By origin. Its timestamps only increase, and TCP preserves their order. */
  readonly #newest: Map<string, LatestReading>;

  constructor(
    host: Host,
    topic: TopicTemplate,
    format: PayloadFormat,
    state?: PlainData,
    destinations?: DestinationTopics,
  ) {
    this.#destinations = destinations;
    this.#host = host;
    this.#topic = topic;
    this.#format = format;
    const saved = (state as unknown as readonly (readonly [string, number, number?])[] | undefined) ?? [];
    this.#newest = new Map(saved.map(([origin, timestampMs, bareValue]) => [origin, { timestampMs, bareValue }]));
  }

  /** Counts QoS 1 redeliveries as duplicates, and ignores the node's own readings. */
  receive(topic: string, payload: Uint8Array): void {
    const destination = this.#destinations?.destinationIn(topic);
    if (destination !== undefined) {
      // A broker sees the messages of all destinations.
      if (this.#destinations!.isOwn(destination, this.#host)) this.#receiveAddressed(payload);
      return;
    }
    const readings = decodeReadings(payload, this.#format, this.#topic.parseSender(topic), (origin, value) =>
      recoverTimestamp(this.#host, origin, value, this.#newest.get(origin)?.timestampMs ?? 0),
    );
    if (readings !== undefined)
      for (const reading of readings)
        this.#deliverIfNew(reading, hasTimestamp(this.#format.form) ? undefined : reading.value);
    // A broker also carries other applications' topics, with any payload.
    else if (topicMatches(this.#topic.filter, topic)) this.#host.note("malformed");
  }

  snapshot(): PlainData {
    return Array.from(this.#newest, ([origin, { timestampMs, bareValue }]) =>
      bareValue === undefined ? [origin, timestampMs] : [origin, timestampMs, bareValue],
    );
  }

  #receiveAddressed(payload: Uint8Array): void {
    const messages = this.#destinations!.decode(payload);
    if (messages === undefined) this.#host.note("malformed");
    else for (const message of messages) this.#deliverIfNew(message);
  }

  /** Nothing shows that a bare value is old, so it is a duplicate only as a copy of the newest that changes nothing. */
  #deliverIfNew({ origin, timestampMs, value }: Reading, bareValue?: number): void {
    if (origin === this.#host.name) return;
    const newest = this.#newest.get(origin);
    if (newest === undefined) this.#newest.set(origin, { timestampMs, bareValue });
    else if (isNewerReading(timestampMs, newest.timestampMs, this.#host.clockUs())) newest.timestampMs = timestampMs;
    else if (bareValue === undefined || (bareValue === newest.bareValue && timestampMs === newest.timestampMs)) {
      this.#host.note("duplicate");
      return;
    }
    if (newest !== undefined) newest.bareValue = bareValue;
    this.#host.deliver(origin, timestampMs, value, 0);
  }
}
