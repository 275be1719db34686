/** Announced messages that have not arrived, with their GRAFT schedule. */
import type { Address } from "../../host.ts";
import type { MessageId } from "./gossip-control.ts";

/** Our choice: far above the messages in flight. On overflow, the oldest is requested at once. */
const MISSING_MAX = 64;

export type MissingMessage = {
  readonly message: { readonly nodeId: string; readonly timestampMs: number };
  /** Local time of the next GRAFT, µs. */
  readonly dueUs: number;
  /** Announcers not yet asked, in order. */
  readonly announcers: readonly Address[];
};

export interface GraftRequest {
  readonly message: MessageId;
  readonly announcer: Address;
}

export class MissingMessages {
  /** In the order of their first announcements. */
  #missing: MissingMessage[];

  /** @param missing a saved {@link all} to restore */
  constructor(missing: readonly MissingMessage[] = []) {
    this.#missing = [...missing];
  }

  get all(): readonly MissingMessage[] {
    return this.#missing;
  }

  /** Local time of the next GRAFT, µs, if any. */
  get dueUs(): number | undefined {
    return this.#missing.reduce<number | undefined>(
      (first, { dueUs }) => (first === undefined || dueUs < first ? dueUs : first),
      undefined,
    );
  }

  /**
   * Records an IHAVE for an unseen message.
   * @param dueUs when to request it, unless already scheduled
   * @returns a request to send at once if the list overflowed
   */
  onAnnounced(message: MessageId, announcer: Address, dueUs: number): GraftRequest | undefined {
    const at = this.#indexOf(message);
    if (at >= 0) {
      const { announcers } = this.#missing[at];
      if (!announcers.includes(announcer))
        this.#missing[at] = { ...this.#missing[at], announcers: [...announcers, announcer] };
      return undefined;
    }
    const { nodeId, timestampMs } = message;
    this.#missing.push({ message: { nodeId, timestampMs }, dueUs, announcers: [announcer] });
    if (this.#missing.length <= MISSING_MAX) return undefined;
    const first = this.#missing.shift() as MissingMessage;
    return { message: first.message, announcer: first.announcers[0] };
  }

  onReceived(message: MessageId): void {
    const at = this.#indexOf(message);
    if (at >= 0) this.#missing.splice(at, 1);
  }

  /**
   * Returns the due requests. A message is forgotten once its last announcer is asked.
   * @param retryUs delay before asking the next announcer
   */
  takeDue(nowUs: number, retryUs: number): readonly GraftRequest[] {
    const requests: GraftRequest[] = [];
    const left: MissingMessage[] = [];
    for (const one of this.#missing) {
      if (one.dueUs > nowUs) {
        left.push(one);
        continue;
      }
      const [announcer, ...announcers] = one.announcers;
      requests.push({ message: one.message, announcer });
      if (announcers.length > 0) left.push({ message: one.message, dueUs: nowUs + retryUs, announcers });
    }
    this.#missing = left;
    return requests;
  }

  #indexOf({ nodeId, timestampMs }: MessageId): number {
    return this.#missing.findIndex(({ message }) => message.nodeId === nodeId && message.timestampMs === timestampMs);
  }
}
