/**
 * Sending end of a latent-stream session: a handshake with the next hop, then several concurrent streams of states. One frame is handed to
 * the link at a time, so that no queue overflows. A stream ends when acknowledged or, without retransmission, when fully sent.
 */
import type { Host, PlainData, SendOutcome } from "../../../host.ts";
import type { Agreement } from "../handshake/agreement.ts";
import type { HandshakeDocument } from "../handshake/documents.ts";
import { HandshakeInitiator, type InitiatorState } from "../handshake/initiator.ts";
import { reportSpaceMismatch } from "../handshake/port.ts";
import type { JsonObject } from "../vframe/json-slice.ts";
import type { Sealer, SealerState } from "../vframe/seal.ts";
import type { StreamControl } from "../vstream/control.ts";
import type { LatentState } from "./latent-state.ts";
import { OutgoingStreams, type OutgoingStreamsState } from "./outgoing.ts";
import { recordTransfer, INITIAL_ADAPTIVE_PRECISION, recordOffer, type AdaptivePrecisionState, currentPrecision } from "./pace.ts";
import type { Precision } from "./precision.ts";
import { handshakeFrame, type LatentNetwork, SESSION_STREAMS_MAX, createSealer } from "./session.ts";

/** Send token of stream frames; its outcome triggers the next frame. */
export const STREAM_TOKEN = 1;
const HANDSHAKE_TIMER = 1;
const RETRY_TIMER = 2;
const PAUSE_TIMER = 4;

/** Our choice: queue capacity in states; more are dropped. */
const WAITING_MAX = 16;
/** Our choice: pause after a failed handshake, about its duration. */
const HANDSHAKE_RETRY_US = 60_000_000;
/** Pause after a queue drop. Our choice: about the time to drain eight frames. */
const PAUSE_US = 50_000;

export type SessionSenderState = {
  readonly initiator: InitiatorState;
  /** The streams' session; null before the first. */
  readonly agreement: Agreement | null;
  readonly waiting: readonly LatentState[];
  readonly outgoing: OutgoingStreamsState;
  /** Not reset between sessions, so that late frames match no new stream. */
  readonly nextStream: number;
  /** Streams of this session so far. */
  readonly opened: number;
  readonly documents: number;
  readonly sealer: SealerState;
  readonly pace: AdaptivePrecisionState;
};

export class SessionSender {
  readonly #host: Host;
  readonly #send: Host["send"];
  readonly #network: LatentNetwork;
  readonly #initiator: HandshakeInitiator;
  /** The session that {@link #outgoing} belongs to. */
  #agreement: Agreement | undefined;
  #sealer: Sealer | undefined;
  #outgoing: OutgoingStreams;
  #waiting: LatentState[];
  #nextStream: number;
  #opened: number;
  #documents: number;
  #pace: AdaptivePrecisionState;
  /** Whether the link has a frame that is not yet sent. */
  #isBusy = false;

  /**
   * @param send transport for stream frames
   * @param state a {@link snapshot} to restore
   */
  constructor(host: Host, network: LatentNetwork, send: Host["send"], state?: SessionSenderState) {
    this.#host = host;
    this.#send = send;
    this.#network = network;
    this.#initiator = new HandshakeInitiator(this.#port(), network.capabilities, state?.initiator);
    this.#agreement = state?.agreement ?? undefined;
    this.#sealer = this.#agreement && createSealer(this.#agreement, "initiator", network.key, state?.sealer);
    this.#pace = state?.pace ?? INITIAL_ADAPTIVE_PRECISION;
    this.#outgoing = new OutgoingStreams(host, network, this.#sealer, this.#onStreamEnded, state?.outgoing);
    this.#waiting = [...(state?.waiting ?? [])];
    this.#nextStream = state?.nextStream ?? 1;
    this.#opened = state?.opened ?? 0;
    this.#documents = state?.documents ?? 0;
  }

  /** Resumes after a restart. */
  start(): void {
    this.#initiator.resume();
    this.#scheduleHandshakeRetry();
    this.#pump();
  }

  /** The agreement with the next hop, if any. */
  get agreement(): Agreement | undefined {
    return this.#initiator.agreement;
  }

  /** Queues a state, or drops it if the queue is full. */
  offer(latent: LatentState): void {
    this.#pace = recordOffer(this.#pace, this.#host.clockUs());
    if (this.#waiting.length >= WAITING_MAX) this.#host.note("crowded-out");
    else this.#waiting.push(latent);
    this.#pump();
  }

  onHandshake(document: HandshakeDocument): void {
    const before = this.agreement?.session;
    this.#initiator.receive(document);
    this.#scheduleHandshakeRetry();
    if (this.agreement !== undefined && this.agreement.session !== before) this.#host.note("agreed");
    this.#pump();
  }

  /** Handles an ACK or NACK. */
  onFeedback(streamId: number, control: StreamControl): void {
    this.#outgoing.onFeedback(streamId, control);
    this.#pump();
  }

  /** Sends the next frame; after a drop, which counts as a loss, pauses first. */
  onFrameSent(outcome: SendOutcome): void {
    if (outcome === "dropped") this.#host.setTimer(PAUSE_TIMER, PAUSE_US);
    else {
      this.#isBusy = false;
      this.#pump();
    }
  }

  onTimer(timer: number): void {
    const isFailed = this.#initiator.state.phase === "failed";
    if (timer === PAUSE_TIMER) this.#isBusy = false;
    else if (timer === RETRY_TIMER) this.#outgoing.retry();
    else if (isFailed && this.#hasWork) this.#initiator.begin();
    else {
      this.#initiator.onTimer();
      this.#scheduleHandshakeRetry();
    }
    this.#pump();
  }

  snapshot(): SessionSenderState & PlainData {
    return {
      initiator: this.#initiator.state,
      agreement: this.#agreement ?? null,
      waiting: [...this.#waiting],
      outgoing: this.#outgoing.snapshot(),
      nextStream: this.#nextStream,
      opened: this.#opened,
      documents: this.#documents,
      sealer: this.#sealer?.state ?? [],
      pace: this.#pace,
    } satisfies SessionSenderState as SessionSenderState & PlainData;
  }

  get #precision(): Precision {
    const { precision } = this.#network;
    return precision === "adaptive" ? currentPrecision(this.#pace) : precision;
  }

  readonly #onStreamEnded = (tookUs: number): void => {
    const { level } = this.#pace;
    if (this.#network.precision !== "adaptive") return;
    this.#pace = recordTransfer(this.#pace, tookUs);
    if (this.#pace.level !== level) this.#host.note(this.#pace.level > level ? "coarser" : "finer");
  };

  get #hasWork(): boolean {
    return this.#waiting.length + this.#outgoing.latents.length > 0;
  }

  /** Sends the next frame if the link is idle. */
  #pump(): void {
    const { agreement } = this;
    if (agreement === undefined) this.#startHandshakeIfNeeded();
    else {
      if (agreement.session !== this.#agreement?.session) this.#switchSession(agreement);
      if (!this.#isBusy) this.#sendNext();
    }
    const { dueUs } = this.#outgoing;
    if (dueUs === undefined) this.#host.cancelTimer(RETRY_TIMER);
    else this.#host.setTimer(RETRY_TIMER, Math.max(0, dueUs - this.#host.clockUs()));
  }

  #startHandshakeIfNeeded(): void {
    const { state } = this.#initiator;
    const isLost = state.phase === "failed" && state.why === "session-lost";
    if (this.#hasWork && (state.phase === "idle" || isLost)) this.#initiator.begin();
  }

  #scheduleHandshakeRetry(): void {
    if (this.#initiator.state.phase === "failed") this.#host.setTimer(HANDSHAKE_TIMER, HANDSHAKE_RETRY_US);
  }

  /** Restarts the active streams, whose frames are bound to the old session. */
  #switchSession(agreement: Agreement): void {
    this.#waiting = [...this.#outgoing.latents, ...this.#waiting];
    this.#agreement = agreement;
    this.#sealer = createSealer(agreement, "initiator", this.#network.key);
    this.#outgoing = new OutgoingStreams(this.#host, this.#network, this.#sealer, this.#onStreamEnded);
    this.#opened = 0;
  }

  #sendNext(): void {
    while (this.#outgoing.latents.length < this.#network.streams && this.#waiting.length > 0) {
      if (this.#sealer !== undefined && this.#opened === SESSION_STREAMS_MAX) {
        // The sealer's stream limit is reached: start a session with a new salt.
        if (this.#outgoing.latents.length === 0) this.#initiator.begin();
        break;
      }
      this.#outgoing.open(this.#nextStream++, this.#waiting.shift()!, this.#precision);
      this.#opened++;
    }
    const to = this.#host.nextHopToGateway();
    const wire = to === undefined || this.agreement === undefined ? undefined : this.#outgoing.next();
    if (to === undefined || wire === undefined) return;
    this.#isBusy = true;
    this.#send(to, wire, STREAM_TOKEN);
  }

  #port() {
    return {
      clockUs: () => this.#host.clockUs(),
      random: () => this.#host.random(),
      send: (document: JsonObject) => {
        const to = this.#host.nextHopToGateway();
        const frame = handshakeFrame(document, this.#documents++, this.#network);
        if (to !== undefined) this.#host.send(to, frame, 0);
      },
      spacesDiffer: (theirs: string, own: string) =>
        reportSpaceMismatch(this.#host, this.#host.nextHopToGateway(), theirs, own),
      setTimer: (delayUs: number) => this.#host.setTimer(HANDSHAKE_TIMER, delayUs),
      cancelTimer: () => this.#host.cancelTimer(HANDSHAKE_TIMER),
    };
  }
}
