/**
 * Initiator side of the handshake. It retransmits its ping with exponential back-off, and sends `ready` on an acceptable offer. The
 * responder is established when that arrives. If `ready` is lost, the responder rejects the first data and repeats its offer, so data is
 * never accepted under mismatched terms.
 */

import { US_PER_S } from "../../../../models/base/units.ts";
import { type Agreement, drawSalt } from "./agreement.ts";
import {
  type Capabilities,
  formatSpace,
  negotiate,
  spaceMismatch,
  type Terms,
  UNSPECIFIED_SPACE,
} from "./capabilities.ts";
import type { HandshakePort } from "./handshake-port.ts";
import { errorDocument, type HandshakeDocument, pingDocument, readyDocument, UNKNOWN_SESSION } from "./messages.ts";

/** Initial timeout, µs; doubles with each ping, as in RFC 6298 §2. */
export const INITIAL_TIMEOUT_US = 1_000_000;
/** Our choice: pings per handshake, 63 s in all. */
export const PINGS_MAX = 6;

export type HandshakeFailure =
  | "timed-out" // no answer to any ping
  | "refused" // the peer sent an error; see its code
  | "space-mismatch" // the spaces differ and one side cannot align
  | "bad-offer" // terms that this side never offered
  | "session-lost"; // the peer has lost the session

export type InitiatorState =
  | { readonly phase: "idle" }
  | { readonly phase: "asking"; readonly salt: string; readonly pings: number }
  | { readonly phase: "agreed"; readonly salt: string; readonly agreement: Agreement }
  | { readonly phase: "failed"; readonly why: HandshakeFailure; readonly code: string | null };

export class HandshakeInitiator {
  readonly #port: HandshakePort;
  readonly #capabilities: Capabilities;
  #state: InitiatorState;

  /** @param state a saved {@link state}; call {@link resume} after restoring */
  constructor(port: HandshakePort, local: Capabilities, state: InitiatorState = { phase: "idle" }) {
    this.#port = port;
    this.#capabilities = local;
    this.#state = state;
  }

  get state(): InitiatorState {
    return this.#state;
  }

  get agreement(): Agreement | undefined {
    return this.#state.phase === "agreed" ? this.#state.agreement : undefined;
  }

  /** Starts a new handshake with a fresh salt. */
  begin(): void {
    this.#state = { phase: "asking", salt: drawSalt(() => this.#port.random()), pings: 0 };
    this.#ping();
  }

  /** Re-arms the timeout after a restart. */
  resume(): void {
    if (this.#state.phase === "asking") this.#port.setTimer(INITIAL_TIMEOUT_US);
  }

  onTimer(): void {
    if (this.#state.phase !== "asking") return;
    if (this.#state.pings < PINGS_MAX) this.#ping();
    else this.#state = { phase: "failed", why: "timed-out", code: null };
  }

  receive(document: HandshakeDocument): void {
    if (document.kind === "capability") this.#onOffer(document);
    else if (document.kind === "error") this.#onError(document);
  }

  /** Reports that data arrived without a session. */
  onDataWithoutSession(): void {
    this.#port.send(errorDocument(UNKNOWN_SESSION));
  }

  #ping(): void {
    if (this.#state.phase !== "asking") return;
    const { salt, pings } = this.#state;
    this.#state = { phase: "asking", salt, pings: pings + 1 };
    this.#port.setTimer(INITIAL_TIMEOUT_US * (1 << pings));
    this.#port.send(pingDocument(this.#capabilities, salt, Math.floor(this.#port.clockUs() / US_PER_S)));
  }

  #onOffer(answer: HandshakeDocument & { readonly kind: "capability" }): void {
    const { echo, salt } = answer;
    const { phase } = this.#state;
    // Already established: confirm the current session, whatever the offer.
    if (phase === "agreed") this.#sendReady(this.agreement!.session === `${echo}${salt}` ? undefined : salt);
    // Ignore answers to an earlier handshake.
    if (phase !== "asking" || (echo !== undefined && echo !== this.#state.salt)) return;
    const session = echo === undefined || salt === undefined ? null : `${echo}${salt}`;
    this.#port.cancelTimer();
    const offer = withSpace(answer.offer, this.#capabilities);
    const terms = session === null ? this.#termsWith(offer) : answer.terms;
    const problem = validateOffer(this.#capabilities, offer, terms, session);
    if (terms === undefined || problem !== undefined) this.#decline(problem ?? "bad-offer", offer);
    else {
      this.#state = { phase: "agreed", salt: this.#state.salt, agreement: { terms, peer: offer, session } };
      this.#sendReady();
    }
  }

  /** The published programs reply with all their capabilities, so intersect them here. */
  #termsWith(offer: Capabilities): Terms | undefined {
    const terms = negotiate(this.#capabilities, offer, false);
    return "code" in terms ? undefined : terms;
  }

  #sendReady(declined?: string): void {
    const session = this.agreement?.session;
    if (typeof session === "string") this.#port.send(readyDocument(session, declined));
  }

  #onError({ refusal, echo }: HandshakeDocument & { readonly kind: "error" }): void {
    const { phase } = this.#state;
    if (phase === "idle" || phase === "failed") return;
    if (echo !== undefined && echo !== this.#state.salt) return;
    if (phase === "asking") {
      if (refusal.code === UNKNOWN_SESSION.code) return;
      this.#port.cancelTimer();
      const why = refusal.code === "SPACE_MISMATCH" ? "space-mismatch" : "refused";
      if (why === "space-mismatch") this.#port.spacesDiffer?.(`${refusal.expected}`, formatSpace(this.#capabilities));
      this.#state = { phase: "failed", why, code: refusal.code };
    } else if (refusal.code === UNKNOWN_SESSION.code) {
      // An error without echo may be stale: resend `ready` to get one for this session.
      if (echo === undefined && this.agreement!.session !== null) this.#sendReady();
      else this.#state = { phase: "failed", why: "session-lost", code: UNKNOWN_SESSION.code };
    }
  }

  #decline(why: "space-mismatch" | "bad-offer", offer: Capabilities): void {
    this.#state = { phase: "failed", why, code: null };
    if (why === "bad-offer") return;
    this.#port.spacesDiffer?.(formatSpace(offer), formatSpace(this.#capabilities));
    this.#port.send(errorDocument(spaceMismatch(this.#capabilities, offer)));
  }
}

function withSpace(offer: Capabilities, { spaceHash32, spaceId }: Capabilities): Capabilities {
  return offer.spaceHash32 === UNSPECIFIED_SPACE ? { ...offer, spaceHash32, spaceId } : offer;
}

/** Why an offer is unacceptable, if it is. */
function validateOffer(
  local: Capabilities,
  offer: Capabilities,
  terms: Terms | undefined,
  session: string | null,
): "space-mismatch" | "bad-offer" | undefined {
  const isSameSpace = offer.spaceHash32 === local.spaceHash32 && offer.dModel === local.dModel;
  if (!isSameSpace && !(local.align && offer.align && offer.dModel === local.dModel)) return "space-mismatch";
  if (terms === undefined) return "bad-offer";
  const { protocol, compress, crypto, critique, dtypes } = terms;
  const isSupported =
    local.protocols.includes(protocol) &&
    (compress === "none" || local.compress.includes(compress)) &&
    (crypto === "none" ? local.sealedOnly !== true : local.crypto.includes(crypto) && session !== null) &&
    (!critique || local.critique) &&
    dtypes.every((dtype) => local.dtypes.includes(dtype)) &&
    terms.align === !isSameSpace;
  return isSupported ? undefined : "bad-offer";
}
