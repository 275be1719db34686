/**
 * Sending end of a latent-stream session: a handshake with the next hop, then several concurrent streams of states. One frame is handed to
 * the link at a time, so that no queue overflows. A stream ends when acknowledged or, without retransmission, when fully sent.
 */

import type { Address, Host, PlainData, SendOutcome } from "../../../../../sim/host.ts";
import type { Agreement } from "../../../../../sim/protocol/resonance/handshake/agreement.ts";
import { reportSpaceMismatch } from "../../../../../sim/protocol/resonance/handshake/handshake-port.ts";
import { HandshakeInitiator, type InitiatorState } from "../../../../../sim/protocol/resonance/handshake/initiator.ts";
import type { HandshakeDocument } from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import type { Sealer, SealerState } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import type { StreamControl } from "../vstream/control-frames.ts";
import type { LatentState } from "./latent-state.ts";
import { OutgoingStreams, type OutgoingStreamsState } from "./outgoing-streams.ts";
import { GROUP_BYTES, PRECISIONS, type Precision } from "./quantisation.ts";
import { createSealer, handshakeFrame, type LatentNetwork, SESSION_STREAMS_MAX } from "./session.ts";

// Adaptive precision: coarser when a state takes longer to transfer than the interval between states, finer when there is headroom.
// Transfer time reflects loss, interference and link speed.

/** Our choice: the fraction of the interval that a finer state may take, for hysteresis. */
const UPGRADE_HEADROOM = 0.7;
/** TCP's RTT smoothing weight (RFC 6298, clause 2). */
const EWMA_WEIGHT = 1 / 8;

export type AdaptivePrecisionState = {
  /** Index into {@link PRECISIONS}. */
  readonly level: number;
  /** Smoothed transfer time of a state; 0 until measured. */
  readonly transferUs: number;
  /** Smoothed interval between states; 0 until measured. */
  readonly intervalUs: number;
  readonly lastUs: number;
};

export const INITIAL_ADAPTIVE_PRECISION: AdaptivePrecisionState = { level: 0, transferUs: 0, intervalUs: 0, lastUs: 0 };

/** Updates the mean interval when a state is queued. */
export function recordOffer(state: AdaptivePrecisionState, nowUs: number): AdaptivePrecisionState {
  const intervalUs = state.lastUs === 0 ? 0 : ewma(state.intervalUs, nowUs - state.lastUs);
  return { ...state, intervalUs, lastUs: nowUs };
}

/** Updates the mean transfer time when a state arrives or is abandoned, and adapts the level. */
export function recordTransfer(state: AdaptivePrecisionState, durationUs: number): AdaptivePrecisionState {
  const updated = { ...state, transferUs: ewma(state.transferUs, durationUs) };
  const { level, transferUs, intervalUs } = updated;
  if (intervalUs === 0) return updated;
  if (transferUs > intervalUs && level < PRECISIONS.length - 1) return switchLevel(updated, level + 1);
  const canUpgrade = level > 0 && switchLevel(updated, level - 1).transferUs < UPGRADE_HEADROOM * intervalUs;
  return canUpgrade ? switchLevel(updated, level - 1) : updated;
}

/** Rescales the expected transfer time by the new size. */
function switchLevel(state: AdaptivePrecisionState, level: number): AdaptivePrecisionState {
  const [from, to] = [state.level, level].map((precisionLevel) => GROUP_BYTES[PRECISIONS[precisionLevel]]);
  return { ...state, level, transferUs: (state.transferUs * to) / from };
}

function ewma(mean: number, newest: number): number {
  return mean === 0 ? newest : mean + EWMA_WEIGHT * (newest - mean);
}

/** Send token of stream frames; its outcome triggers the next frame. */
export const STREAM_TOKEN = 1;
const HANDSHAKE_TIMER = 1;
const RETRY_TIMER = 2;
const PAUSE_TIMER = 4;

/** Our choice: queue capacity in states; more are dropped. */
const QUEUE_MAX = 16;
/** Our choice: pause after a failed handshake, about its duration. */
const HANDSHAKE_RETRY_US = 60_000_000;
/** Pause after a queue drop. Our choice: about the time to drain eight frames. */
const PAUSE_US = 50_000;

export type SessionSenderState = {
  readonly initiator: InitiatorState;
  /** The streams' session; null before the first. */
  readonly agreement: Agreement | null;
  /** The latest next hop. */
  readonly nextHop: Address | null;
  readonly queue: readonly LatentState[];
  readonly outgoing: OutgoingStreamsState;
  /** Not reset between sessions, so that late frames match no new stream. */
  readonly nextStream: number;
  /** Streams of this session so far. */
  readonly streamCount: number;
  readonly handshakeSeq: number;
  readonly sealer: SealerState;
  readonly adaptive: AdaptivePrecisionState;
};

export class SessionSender {
  readonly #host: Host;
  readonly #send: Host["send"];
  readonly #network: LatentNetwork;
  readonly #initiator: HandshakeInitiator;
  /** The session that {@link #outgoing} belongs to. */
  #agreement: Agreement | undefined;
  #nextHop: Address | null;
  #sealer: Sealer | undefined;
  #outgoing: OutgoingStreams;
  #queue: LatentState[];
  #nextStream: number;
  #streamCount: number;
  #handshakeSeq: number;
  #adaptive: AdaptivePrecisionState;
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
    this.#nextHop = state?.nextHop ?? null;
    this.#sealer = this.#agreement && createSealer(this.#agreement, "initiator", network.key, state?.sealer);
    this.#adaptive = state?.adaptive ?? INITIAL_ADAPTIVE_PRECISION;
    this.#outgoing = new OutgoingStreams(host, network, this.#sealer, this.#onStreamEnded, state?.outgoing);
    this.#queue = [...(state?.queue ?? [])];
    this.#nextStream = state?.nextStream ?? 1;
    this.#streamCount = state?.streamCount ?? 0;
    this.#handshakeSeq = state?.handshakeSeq ?? 0;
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
    this.#adaptive = recordOffer(this.#adaptive, this.#host.clockUs());
    if (this.#queue.length >= QUEUE_MAX) this.#host.note("crowded-out", latent.origin === this.#host.name ? 1 : 0);
    else this.#queue.push(latent);
    this.#pump();
  }

  onHandshake(document: HandshakeDocument): void {
    const oldSession = this.agreement?.session;
    this.#initiator.receive(document);
    this.#scheduleHandshakeRetry();
    if (this.agreement !== undefined && this.agreement.session !== oldSession) this.#host.note("agreed");
    this.#pump();
  }

  /** Handles an ACK or NACK. */
  onFeedback(streamId: number, control: StreamControl): void {
    this.#outgoing.onFeedback(streamId, control);
    this.#pump();
  }

  /** Sends the next frame; after a drop, which counts as a loss, pauses first. */
  onFrameSent(outcome: SendOutcome): void {
    if (outcome === "dropped") this.#host.setTimer(PAUSE_TIMER, PAUSE_US, "full-queue pause");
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
      nextHop: this.#nextHop,
      queue: [...this.#queue],
      outgoing: this.#outgoing.snapshot(),
      nextStream: this.#nextStream,
      streamCount: this.#streamCount,
      handshakeSeq: this.#handshakeSeq,
      sealer: this.#sealer?.state ?? [],
      adaptive: this.#adaptive,
    } satisfies SessionSenderState as SessionSenderState & PlainData;
  }

  get #precision(): Precision {
    const { precision } = this.#network;
    return precision === "adaptive" ? PRECISIONS[this.#adaptive.level] : precision;
  }

  readonly #onStreamEnded = (durationUs: number): void => {
    const { level } = this.#adaptive;
    if (this.#network.precision !== "adaptive") return;
    this.#adaptive = recordTransfer(this.#adaptive, durationUs);
    if (this.#adaptive.level !== level) this.#host.note(this.#adaptive.level > level ? "coarser" : "finer");
  };

  get #hasWork(): boolean {
    return this.#queue.length + this.#outgoing.latents.length > 0;
  }

  /** Sends the next frame if the link is idle. */
  #pump(): void {
    this.#followNextHop();
    const { agreement } = this;
    if (agreement === undefined) this.#startHandshakeIfNeeded();
    else {
      if (agreement.session !== this.#agreement?.session) this.#switchSession(agreement);
      if (!this.#isBusy) this.#sendNext();
    }
    const { dueUs } = this.#outgoing;
    if (dueUs === undefined) this.#host.cancelTimer(RETRY_TIMER);
    else this.#host.setTimer(RETRY_TIMER, Math.max(0, dueUs - this.#host.clockUs()), "stream retry");
  }

  /** A former next hop may still hold an older session, and would drop sealed frames without an answer. */
  #followNextHop(): void {
    const before = this.#nextHop;
    this.#nextHop = this.#host.nextHopToGateway() ?? before;
    if (before === null || before === this.#nextHop) return;
    this.#isBusy = false; // its frame may wait for ever in the window to the former hop
    if (this.agreement !== undefined) this.#initiator.begin();
  }

  #startHandshakeIfNeeded(): void {
    const { state } = this.#initiator;
    const isLost = state.phase === "failed" && state.why === "session-lost";
    if (this.#hasWork && (state.phase === "idle" || isLost)) this.#initiator.begin();
  }

  #scheduleHandshakeRetry(): void {
    const { state } = this.#initiator;
    // After a lost session, the next state to send begins a handshake at once.
    if (state.phase === "failed" && (state.why !== "session-lost" || this.#hasWork))
      this.#host.setTimer(HANDSHAKE_TIMER, HANDSHAKE_RETRY_US, "handshake retry");
  }

  /** Restarts the active streams, whose frames are bound to the old session. */
  #switchSession(agreement: Agreement): void {
    this.#queue = [...this.#outgoing.latents, ...this.#queue];
    this.#agreement = agreement;
    this.#sealer = createSealer(agreement, "initiator", this.#network.key);
    this.#outgoing = new OutgoingStreams(this.#host, this.#network, this.#sealer, this.#onStreamEnded);
    this.#streamCount = 0;
  }

  #sendNext(): void {
    while (this.#outgoing.latents.length < this.#network.streams && this.#queue.length > 0) {
      if (this.#sealer !== undefined && this.#streamCount === SESSION_STREAMS_MAX) {
        // The sealer's stream limit is reached: start a session with a new salt.
        if (this.#outgoing.latents.length === 0) this.#initiator.begin();
        break;
      }
      this.#outgoing.open(this.#nextStream++, this.#queue.shift()!, this.#precision);
      this.#streamCount++;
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
        const frame = handshakeFrame(document, this.#handshakeSeq++, this.#network);
        if (to !== undefined) this.#host.send(to, frame, 0);
      },
      spacesDiffer: (peerSpace: string, localSpace: string) =>
        reportSpaceMismatch(this.#host, this.#host.nextHopToGateway(), peerSpace, localSpace),
      setTimer: (delayUs: number) => this.#host.setTimer(HANDSHAKE_TIMER, delayUs, "handshake timeout"),
      cancelTimer: () => this.#host.cancelTimer(HANDSHAKE_TIMER),
    };
  }
}
