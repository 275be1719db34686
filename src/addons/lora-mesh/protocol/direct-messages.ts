/** Direct text messages from users to one node: settings, traffic source and counters. */

import { choice, describe, integer, quantity, setting, type Values } from "../../../../models/base/parameters.ts";
import type { RngKey } from "../../../../models/base/random.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import type { Host, PlainData } from "../../../../sim/host.ts";
import { createRoleAssigner, nodeSelectionSetting } from "../../../../sim/protocol/baseline/node-selection.ts";
import { exponentialGap, PeriodicTimer } from "../../../../sim/protocol/baseline/periodic-timer.ts";
import { ProtocolSettingError } from "../../../../sim/protocol/framework/protocol-model.ts";

const DEFAULT_SOURCE = "own choice: user messages are not part of a comparison unless requested";

/** Settings shared by all mesh protocols. */
export const MESSAGE_PARAMETERS = describe({
  to: { type: "text", names: "node", optional: true, doc: "Destination node." },
  from: nodeSelectionSetting("Source nodes.", "100 %", DEFAULT_SOURCE),
  every: setting({
    type: "one-of",
    doc: "Message interval per source node.",
    options: [
      choice(["off"], { doc: "Never." }),
      quantity("time", { doc: "Mean interval (Poisson arrivals).", exclusiveMinimum: 0 }),
    ],
    default: "off",
    source: DEFAULT_SOURCE,
  }),
  bytes: integer({
    doc: "Text length in bytes.",
    minimum: 12,
    maximum: 140,
    default: 30,
    source: "own choice: a short sentence",
  }),
});

export type MessageSettings = Values<typeof MESSAGE_PARAMETERS>;

export const DIRECT_MESSAGE_COUNTERS = {
  "message-sent": "a direct message was written",
  "message-arrived": "a direct message reached its destination",
  "message-repeated": "the sender of a direct message retransmitted it",
  "message-acknowledged": "the sender of a direct message received its acknowledgement",
} as const;

/** Our choice: beyond this many unacknowledged messages, the oldest is forgotten. */
const PENDING_ACKS_MAX = 8;

interface DirectMessageSourceState {
  readonly timer: PlainData;
  readonly pendingAcks: readonly (readonly [number, number])[];
}

export class DirectMessageSource {
  readonly #host: Host;
  readonly #timer: PeriodicTimer;
  readonly #bytes: number;
  /** Send time by ACK ID, µs; oldest first. */
  readonly #pendingAcks: Map<number, number>;

  /** @param timer ID of the node timer reserved for this source */
  constructor(host: Host, timer: number, intervalUs: number, bytes: number, state?: PlainData) {
    const saved = state as unknown as DirectMessageSourceState | undefined;
    this.#host = host;
    this.#timer = new PeriodicTimer(host, timer, "user message", () => intervalUs, saved?.timer);
    this.#bytes = bytes;
    this.#pendingAcks = new Map(saved?.pendingAcks);
  }

  start(): void {
    this.#timer.start(exponentialGap);
  }

  /** Returns the next text if one is due. It starts with the send time, for measuring latency. */
  onTimer(): Uint8Array | undefined {
    if (!this.#timer.isDue()) return undefined;
    this.#timer.restart(exponentialGap(this.#host.random()));
    this.#host.note("message-sent");
    const text = new Uint8Array(this.#bytes);
    new DataView(text.buffer).setFloat64(0, this.#host.clockUs());
    return text;
  }

  /** Records a sent message by the ID that its ACK will carry. */
  expectAck(ackId: number): void {
    this.#pendingAcks.set(ackId, this.#host.clockUs());
    if (this.#pendingAcks.size > PENDING_ACKS_MAX) this.#pendingAcks.delete(this.#pendingAcks.keys().next().value!);
  }

  /** Handles an ACK; ignores unknown IDs. */
  onAck(ackId: number): void {
    const sentUs = this.#pendingAcks.get(ackId);
    if (sentUs === undefined) return;
    this.#pendingAcks.delete(ackId);
    this.#host.note("message-acknowledged", (this.#host.clockUs() - sentUs) / US_PER_S);
  }

  snapshot(): PlainData {
    return { timer: this.#timer.snapshot(), pendingAcks: [...this.#pendingAcks] } as unknown as PlainData;
  }
}

/** Records the arrival and latency of a text at its destination. */
export function countDirectMessageArrival(host: Host, text: Uint8Array): void {
  const hasTime = text.length >= Float64Array.BYTES_PER_ELEMENT; // a corrupted packet may be shorter
  const sentUs = hasTime ? new DataView(text.buffer, text.byteOffset).getFloat64(0) : Number.NaN;
  if (!Number.isFinite(sentUs)) host.note("malformed");
  else host.note("message-arrived", Math.max(0, host.clockUs() - sentUs) / US_PER_S);
}

/** Direct-message traffic of a network. */
export interface DirectMessageTraffic {
  readonly to: string;
  readonly intervalUs: number;
  readonly bytes: number;
  readonly isSender: (node: string) => boolean;
}

/**
 * Resolves the settings; `undefined` if there is no such traffic.
 * @throws ProtocolSettingError if only one of `to` and `every` is set
 */
export function resolveDirectMessageTraffic(
  { to, from, every, bytes }: MessageSettings,
  networkKey: RngKey | undefined,
): DirectMessageTraffic | undefined {
  if (every === "off") {
    if (to === undefined) return undefined;
    throw new ProtocolSettingError(
      `messages to ${to} are never written`,
      ["messages"],
      `set an interval: { to: ${to}, every: 1 h }`,
    );
  }
  if (to === undefined)
    throw new ProtocolSettingError(
      "these messages have no destination",
      ["messages"],
      "name a node: { to: roof, every: 1 h }",
    );
  const choose = createRoleAssigner({ from }, networkKey);
  return { to, intervalUs: every, bytes, isSender: (node) => node !== to && choose(node) !== undefined };
}
