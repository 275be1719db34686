/** A client's session, which can outlive its connection. */
import type { PlainData } from "../../../host.ts";
import { Outbox, type OutboxLimits } from "./outbox.ts";
import type { Qos, Subscription } from "./packet.ts";
import { topicMatches } from "./topic.ts";

interface SessionState {
  readonly clientId: string;
  readonly cleanSession: boolean;
  readonly stream: number;
  readonly subscriptions: readonly Subscription[];
  readonly outbox: PlainData;
  readonly received: readonly number[];
}

/** Our choice: bounds the memory that corrupt or forged client IDs can use. */
const SESSIONS_MAX = 65_536;
export const NO_STREAM = -1;

export class BrokerSession {
  readonly clientId: string;
  readonly outbox: Outbox;
  cleanSession: boolean;
  /** The current connection, or {@link NO_STREAM}. */
  stream: number;
  readonly #subscriptions = new Map<string, Qos>();
  /** IDs of QoS 2 messages awaiting PUBREL. */
  readonly #received = new Set<number>();

  constructor(clientId: string, cleanSession: boolean, stream: number, limits: OutboxLimits, outbox?: PlainData) {
    this.clientId = clientId;
    this.cleanSession = cleanSession;
    this.stream = stream;
    this.outbox = new Outbox(limits, outbox);
  }

  static restore(state: PlainData, limits: OutboxLimits): BrokerSession {
    const saved = state as unknown as SessionState;
    const session = new BrokerSession(saved.clientId, saved.cleanSession, saved.stream, limits, saved.outbox);
    for (const { filter, qos } of saved.subscriptions) session.#subscriptions.set(filter, qos as Qos);
    for (const messageId of saved.received) session.#received.add(messageId);
    return session;
  }

  /** Adds or replaces a well-formed filter. */
  subscribe(filter: string, qos: Qos): void {
    this.#subscriptions.set(filter, qos);
  }

  unsubscribe(filter: string): void {
    this.#subscriptions.delete(filter);
  }

  /** Records a QoS 2 message; false for a duplicate (clause 4.3.3). */
  receive(messageId: number): boolean {
    const isNew = !this.#received.has(messageId);
    this.#received.add(messageId);
    return isNew;
  }

  /** Frees a QoS 2 message ID on PUBREL. */
  release(messageId: number): void {
    this.#received.delete(messageId);
  }

  /** Highest QoS among the filters matching a topic, or `undefined`. */
  subscribedQos(topic: string): Qos | undefined {
    let best: Qos | undefined;
    for (const [filter, qos] of this.#subscriptions)
      if ((best === undefined || qos > best) && topicMatches(filter, topic)) best = qos;
    return best;
  }

  snapshot(): PlainData {
    const subscriptions = Array.from(this.#subscriptions, ([filter, qos]) => ({ filter, qos }));
    const { clientId, cleanSession, stream } = this;
    const received = [...this.#received];
    const outbox = this.outbox.snapshot();
    const state: SessionState = { clientId, cleanSession, stream, subscriptions, outbox, received };
    return state as unknown as PlainData;
  }
}

/** Above the session limit, evicts the oldest disconnected session. */
export function evictExcessSession(sessions: Map<string, BrokerSession>): void {
  if (sessions.size <= SESSIONS_MAX) return;
  for (const { clientId, stream } of sessions.values()) {
    if (stream !== NO_STREAM) continue;
    sessions.delete(clientId);
    return;
  }
}
