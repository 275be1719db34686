/**
 * Responder side of the handshake. An offer becomes an agreement on `ready` or, for peers without salt (the published programs), on their
 * first data. A new ping suspends the current agreement, since the peer may have lost it; if the ping was merely late, the peer
 * declines the new offer with a `ready` that restores the agreement.
 */
import { type Agreement, drawSalt } from "./agreement.ts";
import { type Capabilities, formatSpace, negotiate } from "./capabilities.ts";
import type { HandshakePort } from "./handshake-port.ts";
import { capabilityDocument, errorDocument, type HandshakeDocument, SALT_DIGITS, UNKNOWN_SESSION } from "./messages.ts";

/** Our choice: longer than all of the initiator's timeouts together. */
export const OFFER_LIFETIME_US = 120_000_000;

export type ResponderState = {
  readonly offered: { readonly agreement: Agreement; readonly untilUs: number } | null;
  readonly agreed: Agreement | null;
  /** The agreement in force before the latest ping. */
  readonly suspended: Agreement | null;
};

const INITIAL_STATE: ResponderState = { offered: null, agreed: null, suspended: null };

type DocumentOfKind<K extends HandshakeDocument["kind"]> = HandshakeDocument & { readonly kind: K };

export class HandshakeResponder {
  readonly #port: Omit<HandshakePort, "setTimer" | "cancelTimer">;
  readonly #capabilities: Capabilities;
  #state: ResponderState;

  /** @param state a saved {@link state} to restore */
  constructor(port: Omit<HandshakePort, "setTimer" | "cancelTimer">, local: Capabilities, state = INITIAL_STATE) {
    this.#port = port;
    this.#capabilities = local;
    this.#state = state;
  }

  get state(): ResponderState {
    return this.#state;
  }

  get agreement(): Agreement | undefined {
    return this.#state.agreed ?? undefined;
  }

  receive(document: HandshakeDocument): void {
    if (document.kind === "ping") this.#onPing(document);
    else if (document.kind === "ready") this.#onReady(document);
    else if (document.kind === "error") this.#onError(document);
  }

  /**
   * Handles data without an agreement: sends an error or repeats the offer.
   * @returns whether the data itself established the agreement
   */
  onDataWithoutSession(): boolean {
    const offered = this.#validOffer();
    if (offered === undefined) this.#port.send(errorDocument(UNKNOWN_SESSION));
    else if (offered.session !== null) this.#offer(offered);
    else this.#state = { ...INITIAL_STATE, agreed: offered };
    return offered?.session === null;
  }

  #onPing({ offer, salt: peerSalt }: DocumentOfKind<"ping">): void {
    const { offered, agreed, suspended } = this.#state;
    const matchesSalt = (existing: Agreement | undefined) =>
      peerSalt !== undefined && existing?.session?.startsWith(peerSalt);
    // A retransmitted ping gets the same answer.
    if (agreed !== null && matchesSalt(agreed)) this.#offer(agreed);
    else if (offered !== null && matchesSalt(offered.agreement)) this.#renew(offered.agreement);
    else {
      this.#state = { offered: null, agreed: null, suspended: agreed ?? suspended };
      // The published ping has no capabilities; its sender checks the space in the answer.
      const peer = offer ?? { ...this.#capabilities, crypto: [] };
      const terms = negotiate(this.#capabilities, peer, peerSalt !== undefined);
      if ("code" in terms) {
        if (terms.code === "SPACE_MISMATCH")
          this.#port.spacesDiffer?.(formatSpace(peer), formatSpace(this.#capabilities));
        this.#port.send(errorDocument(terms, peerSalt));
      } else {
        const session = peerSalt === undefined ? null : `${peerSalt}${drawSalt(() => this.#port.random())}`;
        this.#renew({ terms, peer, session });
      }
    }
  }

  #renew(agreement: Agreement): void {
    this.#state = { ...this.#state, offered: { agreement, untilUs: this.#port.clockUs() + OFFER_LIFETIME_US } };
    this.#offer(agreement);
  }

  #offer({ terms, session }: Agreement): void {
    const salts =
      session === null ? undefined : { echo: session.slice(0, SALT_DIGITS), salt: session.slice(SALT_DIGITS) };
    this.#port.send(capabilityDocument(this.#capabilities, terms, salts));
  }

  #validOffer(): Agreement | undefined {
    const { offered } = this.#state;
    return offered !== null && this.#port.clockUs() <= offered.untilUs ? offered.agreement : undefined;
  }

  #onReady({ session, declined }: DocumentOfKind<"ready">): void {
    const { offered, agreed, suspended } = this.#state;
    // A `ready` that does not decline the open offer may be older than it, and the peer may have accepted that offer since.
    const isCurrent = offered === null || offered.agreement.session?.slice(SALT_DIGITS) === declined;
    const candidates = [agreed, this.#validOffer(), isCurrent ? suspended : null];
    const existing = candidates.find((agreement) => agreement?.session === session);
    if (existing) this.#state = { ...INITIAL_STATE, agreed: existing };
    else this.#port.send(errorDocument(UNKNOWN_SESSION, session.slice(0, SALT_DIGITS)));
  }

  /** The peer has lost the session or rejects the offer. */
  #onError({ refusal }: DocumentOfKind<"error">): void {
    const { offered, agreed, suspended } = this.#state;
    if (refusal.code === UNKNOWN_SESSION.code) this.#state = { offered, agreed: null, suspended: agreed ?? suspended };
    else {
      if (refusal.code === "SPACE_MISMATCH")
        this.#port.spacesDiffer?.(`${refusal.expected}`, formatSpace(this.#capabilities));
      this.#state = { ...this.#state, offered: null };
    }
  }
}
