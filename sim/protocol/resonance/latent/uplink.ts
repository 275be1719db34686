/**
 * Sending end of a latent-stream session: a handshake with the next hop, then several concurrent streams of states. One frame is handed to
 * the link at a time, so that no queue overflows. A stream ends when acknowledged or, without retransmission, when fully sent.
 */
import type { Host, PlainData, SendOutcome } from "../../../host.ts";
import type { Agreement } from "../handshake/agreement.ts";
import type { HandshakeDocument } from "../handshake/documents.ts";
import { Initiator, type InitiatorState } from "../handshake/initiator.ts";
import { noteOtherSpace } from "../handshake/port.ts";
import type { JsonObject } from "../vframe/json-slice.ts";
import type { Sealer, SealerState } from "../vframe/seal.ts";
import type { Control } from "../vstream/control.ts";
import type { LatentState } from "./latent-state.ts";
import { Outgoing, type OutgoingState } from "./outgoing.ts";
import { ended, FIRST_PACE, offered, type PaceState, precisionAt } from "./pace.ts";
import type { Precision } from "./precision.ts";
import { handshakeFrame, type LatentNetwork, SESSION_STREAMS_MAX, sealerOf } from "./session.ts";

/** Send token of stream frames; its outcome triggers the next frame. */
export const STREAM_TOKEN = 1;
const HANDSHAKE_TIMER = 1;
const RETRY_TIMER = 2;
const PAUSE_TIMER = 4;

/** Our choice: queue capacity in states; more are dropped. */
const WAITING_MAX = 16;
/** Our choice: pause after a failed handshake, about its duration. */
const BEGIN_AGAIN_US = 60_000_000;
/** Pause after a queue drop. Our choice: about the time to drain eight frames. */
const PAUSE_US = 50_000;

export type UplinkState = {
  readonly initiator: InitiatorState;
  /** The streams' session; null before the first. */
  readonly agreement: Agreement | null;
  readonly waiting: readonly LatentState[];
  readonly outgoing: OutgoingState;
  /** Not reset between sessions, so that late frames match no new stream. */
  readonly nextStream: number;
  /** Streams of this session so far. */
  readonly opened: number;
  readonly documents: number;
  readonly sealer: SealerState;
  readonly pace: PaceState;
};

export class Uplink {
  readonly #host: Host;
  readonly #send: Host["send"];
  readonly #network: LatentNetwork;
  readonly #initiator: Initiator;
  /** The session that {@link #outgoing} belongs to. */
  #agreement: Agreement | undefined;
  #sealer: Sealer | undefined;
  #outgoing: Outgoing;
  #waiting: LatentState[];
  #nextStream: number;
  #opened: number;
  #documents: number;
  #pace: PaceState;
  /** Whether the link has a frame that is not yet sent. */
  #isBusy = false;

  /**
   * @param send transport for stream frames
   * @param state a {@link snapshot} to restore
   */
  constructor(host: Host, network: LatentNetwork, send: Host["send"], state?: UplinkState) {
    this.#host = host;
    this.#send = send;
    this.#network = network;
    this.#initiator = new Initiator(this.#port(), network.capabilities, state?.initiator);
    this.#agreement = state?.agreement ?? undefined;
    this.#sealer = this.#agreement && sealerOf(this.#agreement, "initiator", network.key, state?.sealer);
    this.#pace = state?.pace ?? FIRST_PACE;
    this.#outgoing = new Outgoing(host, network, this.#sealer, this.#ended, state?.outgoing);
    this.#waiting = [...(state?.waiting ?? [])];
    this.#nextStream = state?.nextStream ?? 1;
    this.#opened = state?.opened ?? 0;
    this.#documents = state?.documents ?? 0;
  }

  /** Resumes after a restart. */
  start(): void {
    this.#initiator.resume();
    this.#pause();
    this.#pump();
  }

  /** The agreement with the next hop, if any. */
  get agreement(): Agreement | undefined {
    return this.#initiator.agreement;
  }

  /** Queues a state, or drops it if the queue is full. */
  offer(latent: LatentState): void {
    this.#pace = offered(this.#pace, this.#host.clockUs());
    if (this.#waiting.length >= WAITING_MAX) this.#host.note("crowded-out");
    else this.#waiting.push(latent);
    this.#pump();
  }

  hearDocument(document: HandshakeDocument): void {
    const before = this.agreement?.session;
    this.#initiator.receive(document);
    this.#pause();
    if (this.agreement !== undefined && this.agreement.session !== before) this.#host.note("agreed");
    this.#pump();
  }

  /** Handles an ACK or NACK. */
  hearAnswer(streamId: number, control: Control): void {
    this.#outgoing.answer(streamId, control);
    this.#pump();
  }

  /** Sends the next frame; after a drop, which counts as a loss, pauses first. */
  frameEnded(outcome: SendOutcome): void {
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
      this.#pause();
    }
    this.#pump();
  }

  snapshot(): UplinkState & PlainData {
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
    } satisfies UplinkState as UplinkState & PlainData;
  }

  get #precision(): Precision {
    const { precision } = this.#network;
    return precision === "adaptive" ? precisionAt(this.#pace) : precision;
  }

  readonly #ended = (tookUs: number): void => {
    const { level } = this.#pace;
    if (this.#network.precision !== "adaptive") return;
    this.#pace = ended(this.#pace, tookUs);
    if (this.#pace.level !== level) this.#host.note(this.#pace.level > level ? "coarser" : "finer");
  };

  get #hasWork(): boolean {
    return this.#waiting.length + this.#outgoing.latents.length > 0;
  }

  /** Sends the next frame if the link is idle. */
  #pump(): void {
    const { agreement } = this;
    if (agreement === undefined) this.#agree();
    else {
      if (agreement.session !== this.#agreement?.session) this.#renew(agreement);
      if (!this.#isBusy) this.#sendNext();
    }
    const { dueUs } = this.#outgoing;
    if (dueUs === undefined) this.#host.cancelTimer(RETRY_TIMER);
    else this.#host.setTimer(RETRY_TIMER, Math.max(0, dueUs - this.#host.clockUs()));
  }

  #agree(): void {
    const { state } = this.#initiator;
    const isLost = state.phase === "failed" && state.why === "session-lost";
    if (this.#hasWork && (state.phase === "idle" || isLost)) this.#initiator.begin();
  }

  #pause(): void {
    if (this.#initiator.state.phase === "failed") this.#host.setTimer(HANDSHAKE_TIMER, BEGIN_AGAIN_US);
  }

  /** Restarts the active streams, whose frames are bound to the old session. */
  #renew(agreement: Agreement): void {
    this.#waiting = [...this.#outgoing.latents, ...this.#waiting];
    this.#agreement = agreement;
    this.#sealer = sealerOf(agreement, "initiator", this.#network.key);
    this.#outgoing = new Outgoing(this.#host, this.#network, this.#sealer, this.#ended);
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
        noteOtherSpace(this.#host, this.#host.nextHopToGateway(), theirs, own),
      setTimer: (delayUs: number) => this.#host.setTimer(HANDSHAKE_TIMER, delayUs),
      cancelTimer: () => this.#host.cancelTimer(HANDSHAKE_TIMER),
    };
  }
}
