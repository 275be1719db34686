/**
 * One endpoint of a TCP connection, modelled on uIP (A. Dunkels, "Full TCP/IP for 8-bit architectures", MobiSys 2003): one segment in
 * flight, immediate or piggybacked ACKs, out-of-order segments dropped, RTO per RFC 6298, reset after eight retransmissions. Performs no
 * I/O itself.
 */
import { FLAG, type Segment, seqAdd, seqDiff, sequenceLength } from "./segment.ts";
import { type SegmentSizes, type SendBuffer, takeSegmentPayload, unsentBytes } from "./send-buffer.ts";

/** Why the peer or the network ended a connection. */
export type TcpCloseReason = "closed" | "reset" | "timed-out" | "refused";

/** The kernel's `NO_EVENT`, which it is safe to cancel. */
export const NO_TIMER = -1;

/** A connection's identity in its stack. */
export interface TcpPeer {
  readonly id: number;
  /** Remote short address and port. */
  readonly address: number;
  readonly port: number;
  readonly localPort: number;
  /** Whether the peer opened it. */
  readonly isIncoming: boolean;
  /** Handle of its timer, or {@link NO_TIMER}. */
  timer: number;
}

/** A connection's interface to its stack, shared by all of the stack's connections. */
export interface ConnectionPort {
  /** Whether the application may still write after the peer's FIN. Otherwise that closes both directions, as in uIP. */
  readonly allowsHalfClose: boolean;
  clockUs(): number;
  emit(peer: TcpPeer, segment: Segment): void;
  /** (Re)starts the connection's only timer, with its name in traces. */
  setTimer(peer: TcpPeer, delayUs: number, name: string): void;
  cancelTimer(peer: TcpPeer): void;
  opened(peer: TcpPeer): void;
  data(peer: TcpPeer, bytes: Uint8Array): void;
  /** The buffer has space again after a short write. */
  writable(peer: TcpPeer): void;
  /** The peer or the network ended the connection. Never called after a local close; a half-closed one may still fail. */
  closed(peer: TcpPeer, reason: TcpCloseReason): void;
  /** The connection ended with this many writes that the peer had not acknowledged. */
  discarded(writes: number): void;
}

// TCP retransmission timeout (RTO), RFC 6298.

/** §2.4: the timeout is never below one second. */
export const RTO_MIN_US = 1_000_000;
/** §2.1: before the first RTT sample. */
export const RTO_INITIAL_US = 1_000_000;
/** §5.7: after a retransmitted SYN. */
export const RTO_AFTER_LOST_SYN_US = 3_000_000;
/** §2.5: an upper bound of at least 60 s may be set. */
export const RTO_MAX_US = 60_000_000;
const ALPHA = 1 / 8;
const BETA = 1 / 4;
const K = 4;
/** §2: the clock's granularity; simulated clocks count microseconds. */
const GRANULARITY_US = 1;

interface RtoState {
  /** SRTT; −1 before the first sample. */
  readonly smoothedUs: number;
  readonly variationUs: number;
  readonly timeoutUs: number;
}

export const INITIAL_RTO: RtoState = { smoothedUs: -1, variationUs: 0, timeoutUs: RTO_INITIAL_US };

/** Updates the RTO from the RTT of a segment that was not retransmitted (Karn's algorithm, §3). */
export function updateRto({ smoothedUs: srttUs, variationUs: rttvarUs }: RtoState, rttUs: number): RtoState {
  const isFirst = srttUs < 0;
  const variation = isFirst ? rttUs / 2 : (1 - BETA) * rttvarUs + BETA * Math.abs(srttUs - rttUs);
  const smoothed = isFirst ? rttUs : (1 - ALPHA) * srttUs + ALPHA * rttUs;
  const timeoutUs = Math.max(RTO_MIN_US, Math.ceil(smoothed + Math.max(GRANULARITY_US, K * variation)));
  return { smoothedUs: smoothed, variationUs: variation, timeoutUs: Math.min(RTO_MAX_US, timeoutUs) };
}

/**
 * §5.5: the timeout doubles with each retransmission of a segment. The RFC keeps it until the next RTT sample, but here the next segment
 * starts afresh, as in uIP (Contiki-NG 9f80681d3, os/net/ipv6/uip6.c:1948) and lwIP (3d896ba0, src/core/tcp_in.c:1251).
 */
export function backedOffTimeoutUs({ timeoutUs }: RtoState, retries: number): number {
  return Math.min(RTO_MAX_US, timeoutUs * (1 << retries));
}

/** §5.7: the RTO after a handshake with a retransmitted SYN. */
export function rtoAfterLostSyn(state: RtoState): RtoState {
  return { ...state, timeoutUs: Math.max(RTO_AFTER_LOST_SYN_US, state.timeoutUs) };
}

/**
 * The states of RFC 9293 §3.3.2 in five phases. `open` covers ESTABLISHED to LAST-ACK, distinguished by the flags of
 * {@link ConnectionState} (FIN-WAIT-1: finSent; FIN-WAIT-2: finAcknowledged; CLOSE-WAIT, CLOSING, LAST-ACK: finReceived).
 */
export type TcpPhase = "syn-sent" | "syn-received" | "open" | "time-wait" | "closed";

/** The single unacknowledged segment. */
interface InFlight {
  readonly flags: number;
  readonly payload: Uint8Array;
  /** The writes that end in it. */
  readonly writes: number;
  readonly sentAtUs: number;
  readonly retries: number;
}

export interface ConnectionState {
  phase: TcpPhase;
  /** SND.UNA. */
  sendUnacknowledged: number;
  /** RCV.NXT. */
  receiveNext: number;
  /** The peer's receive window and MSS, bytes. */
  peerWindow: number;
  peerMss: number;
  unsent: SendBuffer;
  inFlight: InFlight | undefined;
  rto: RtoState;
  /** The last timeout of the latest acknowledged segment, if that was retransmitted; otherwise 0. */
  backedOffUs: number;
  /** The application writes no more. */
  isClosing: boolean;
  /** The application gets no more callbacks. */
  isDetached: boolean;
  /** A write found the buffer full. */
  hadShortWrite: boolean;
  finSent: boolean;
  finAcknowledged: boolean;
  finReceived: boolean;
  /** Our FIN preceded the peer's, so this side enters TIME-WAIT. */
  closedFirst: boolean;
  /** The timer is running for the final wait, not for a retransmission. */
  isWaiting: boolean;
}

/** Retransmissions of one segment before the connection is reset: UIP_MAXRTX (Contiki-NG, uipopt.h). */
export const RETRIES_MAX = 8;
/** Retransmission limit for SYN and SYN-ACK: UIP_MAXSYNRTX. */
export const SYN_RETRIES_MAX = 5;
/** Send buffer size; also the advertised window. */
export const SOCKET_BUFFER_BYTES = 2048;
/** Duration of TIME-WAIT and limit of FIN-WAIT-2: UIP_TIME_WAIT_TIMEOUT, 120 half seconds. */
export const TIME_WAIT_US = 60_000_000;
/** Default MSS over IPv6: the MTU of 1280 minus headers of 40 and 20 bytes (RFC 9293 §3.7.1). */
export const DEFAULT_MSS = 1220;

const EMPTY_PAYLOAD = new Uint8Array(0);

export class TcpConnection {
  readonly #port: ConnectionPort;
  readonly #peer: TcpPeer;
  readonly #sizes: SegmentSizes;
  readonly #s: ConnectionState;
  /** True during an application callback; output is deferred until it returns. */
  #inCallback = false;

  private constructor(
    phase: TcpPhase,
    sizes: SegmentSizes,
    initialSequence: number,
    peer: TcpPeer,
    port: ConnectionPort,
  ) {
    this.#sizes = sizes;
    this.#peer = peer;
    this.#port = port;
    this.#s = {
      phase,
      sendUnacknowledged: initialSequence,
      receiveNext: 0,
      peerWindow: sizes.longest,
      peerMss: sizes.longest,
      unsent: [],
      inFlight: undefined,
      rto: INITIAL_RTO,
      backedOffUs: 0,
      isClosing: false,
      isDetached: false,
      hadShortWrite: false,
      finSent: false,
      finAcknowledged: false,
      finReceived: false,
      closedFirst: false,
      isWaiting: false,
    };
  }

  /** Active open: sends SYN. */
  static open(sizes: SegmentSizes, initialSequence: number, peer: TcpPeer, port: ConnectionPort): TcpConnection {
    const connection = new TcpConnection("syn-sent", sizes, initialSequence, peer, port);
    connection.#sendReliably(FLAG.syn, EMPTY_PAYLOAD);
    return connection;
  }

  /** Passive open: sends SYN-ACK. */
  static accept(
    sizes: SegmentSizes,
    initialSequence: number,
    syn: Segment,
    peer: TcpPeer,
    port: ConnectionPort,
  ): TcpConnection {
    const connection = new TcpConnection("syn-received", sizes, initialSequence, peer, port);
    connection.#processSyn(syn);
    connection.#sendReliably(FLAG.syn | FLAG.ack, EMPTY_PAYLOAD);
    return connection;
  }

  get state(): Readonly<ConnectionState> {
    return this.#s;
  }

  /** Queues bytes and returns how many were accepted. The caller must not modify them. */
  write(bytes: Uint8Array): number {
    const s = this.#s;
    if (s.phase === "closed" || s.isClosing) return 0;
    const bufferedBytes = unsentBytes(s.unsent) + (s.inFlight?.payload.length ?? 0);
    const accepted = Math.min(bytes.length, SOCKET_BUFFER_BYTES - bufferedBytes);
    if (accepted < bytes.length) s.hadShortWrite = true;
    if (accepted > 0) s.unsent = [...s.unsent, accepted < bytes.length ? bytes.subarray(0, accepted) : bytes];
    this.#output(false);
    return accepted;
  }

  /** Sends FIN once everything written is acknowledged, and goes on receiving. */
  end(): void {
    this.#s.isClosing = true;
    this.#output(false);
  }

  /** Like {@link end}, but no callback follows, and an unfinished handshake is dropped. */
  close(): void {
    this.#s.isDetached = true;
    if (this.#s.phase === "syn-sent") this.#end();
    else this.end();
  }

  /** Drops unsent data and sends RST. No callback follows. */
  reset(): void {
    if (this.#s.phase === "open") this.#emit(FLAG.rst | FLAG.ack, EMPTY_PAYLOAD);
    this.#end();
    this.close();
  }

  onTimer(): void {
    const s = this.#s;
    if (s.isWaiting) {
      this.#end();
      return;
    }
    const pending = s.inFlight;
    if (pending === undefined) return;
    if (pending.retries >= ((pending.flags & FLAG.syn) === 0 ? RETRIES_MAX : SYN_RETRIES_MAX)) {
      this.#emit(FLAG.rst | FLAG.ack, EMPTY_PAYLOAD);
      this.#fail("timed-out");
      return;
    }
    s.inFlight = { ...pending, retries: pending.retries + 1 };
    this.#emit(pending.flags, pending.payload);
    this.#port.setTimer(this.#peer, backedOffTimeoutUs(s.rto, pending.retries + 1), "TCP RTO");
  }

  onSegment(segment: Segment): void {
    if (this.#s.phase === "closed") return;
    if (this.#s.phase === "syn-sent") this.#handshake(segment);
    else this.#receive(segment);
  }

  #handshake(segment: Segment): void {
    const s = this.#s;
    const isAck = (segment.flags & FLAG.ack) !== 0;
    const acksOurSyn = isAck && segment.ack === seqAdd(s.sendUnacknowledged, 1);
    if ((segment.flags & FLAG.rst) !== 0) {
      if (acksOurSyn) this.#fail("refused");
      return;
    }
    if (isAck && !acksOurSyn) {
      // Half-open connection from before a restart: reset it (RFC 9293 §3.5.2).
      this.#emit(FLAG.rst, EMPTY_PAYLOAD, segment.ack);
      return;
    }
    if (!isAck || (segment.flags & FLAG.syn) === 0) return;
    this.#processSyn(segment);
    this.#acknowledge(segment.ack);
    s.phase = "open";
    this.#notifyOpened();
    this.#output(true);
  }

  #receive(segment: Segment): void {
    const s = this.#s;
    const distance = seqDiff(segment.seq, s.receiveNext);
    if ((segment.flags & FLAG.rst) !== 0) {
      if (distance >= 0 && distance < SOCKET_BUFFER_BYTES) this.#fail("reset");
      return;
    }
    if ((segment.flags & FLAG.syn) !== 0) {
      // Duplicate SYN or restarted peer: our ACK lets the peer distinguish the two.
      this.#emit(s.phase === "syn-received" ? FLAG.syn | FLAG.ack : FLAG.ack, EMPTY_PAYLOAD);
      return;
    }
    if ((segment.flags & FLAG.ack) === 0) return;
    const isNewAck = this.#acknowledge(segment.ack);
    s.peerWindow = segment.window;
    if (s.phase === "syn-received") {
      if (!isNewAck) return;
      s.phase = "open";
      this.#notifyOpened();
    }
    const hasSequence = sequenceLength(segment) > 0;
    if (hasSequence) this.#acceptData(segment, -distance);
    else if (!isNewAck) this.#restoreBackOff();
    if (s.hadShortWrite && isNewAck && !s.isClosing) {
      s.hadShortWrite = false;
      this.#inCallback = true;
      this.#port.writable(this.#peer);
      this.#inCallback = false;
    }
    this.#output(hasSequence);
  }

  /** Accepts in-order data, skipping bytes already received. Drops out-of-order segments. */
  #acceptData(segment: Segment, duplicateBytes: number): void {
    const s = this.#s;
    if (duplicateBytes < 0 || duplicateBytes >= sequenceLength(segment) || s.finReceived) return;
    const bytes = duplicateBytes === 0 ? segment.payload : segment.payload.subarray(duplicateBytes);
    const isLast = (segment.flags & FLAG.fin) !== 0;
    s.receiveNext = seqAdd(s.receiveNext, bytes.length + (isLast ? 1 : 0));
    // After a local close, incoming data is acknowledged and discarded.
    this.#inCallback = true;
    if (bytes.length > 0 && !s.isDetached) this.#port.data(this.#peer, bytes);
    this.#inCallback = false;
    if (!isLast) return;
    s.finReceived = true;
    this.#inCallback = true;
    const shouldNotify = !s.isDetached;
    if (!this.#port.allowsHalfClose) {
      s.unsent = [];
      this.close();
    }
    if (shouldNotify) this.#port.closed(this.#peer, "closed");
    this.#inCallback = false;
  }

  /** True where `ack` acknowledges the segment in flight. */
  #acknowledge(ack: number): boolean {
    const s = this.#s;
    const pending = s.inFlight;
    if (pending === undefined || ack !== seqAdd(s.sendUnacknowledged, inFlightLength(pending))) return false;
    s.sendUnacknowledged = ack;
    s.inFlight = undefined;
    this.#port.cancelTimer(this.#peer);
    s.backedOffUs = pending.retries === 0 ? 0 : backedOffTimeoutUs(s.rto, pending.retries);
    if (pending.retries === 0) s.rto = updateRto(s.rto, this.#port.clockUs() - pending.sentAtUs);
    else if ((pending.flags & FLAG.syn) !== 0) s.rto = rtoAfterLostSyn(s.rto);
    if ((pending.flags & FLAG.fin) !== 0) s.finAcknowledged = true;
    return true;
  }

  /**
   * A duplicate ACK shows that a retransmitted segment was late, not lost. The back-off then holds until the next RTT sample, as in
   * RFC 6298. Own choice: uIP takes no sample on a path that is slower than its RTO, and so repeats every segment.
   */
  #restoreBackOff(): void {
    const s = this.#s;
    if (s.backedOffUs > s.rto.timeoutUs) s.rto = { ...s.rto, timeoutUs: s.backedOffUs };
  }

  #processSyn(syn: Segment): void {
    this.#s.receiveNext = seqAdd(syn.seq, 1);
    this.#s.peerMss = syn.mss > 0 ? syn.mss : DEFAULT_MSS;
    this.#s.peerWindow = syn.window;
  }

  /** Sends data if possible, else FIN, else an ACK if one is due. */
  #output(ackDue: boolean): void {
    const s = this.#s;
    if (this.#inCallback || s.phase === "closed") return;
    let isAckDue = ackDue;
    if (s.phase === "open" && s.inFlight === undefined && !s.finSent) {
      // A window of zero is probed with single bytes.
      const { longest: mss, framed: unfragmented } = this.#sizes;
      const maxBytes = Math.max(1, Math.min(mss, s.peerMss, s.peerWindow));
      if (s.unsent.length > 0) {
        const [payload, remaining] = takeSegmentPayload(s.unsent, { longest: maxBytes, framed: unfragmented });
        const writes = s.unsent.length - remaining.length;
        s.unsent = remaining;
        this.#sendReliably(FLAG.psh | FLAG.ack, payload, writes);
        isAckDue = false;
      } else if (s.isClosing) {
        s.finSent = true;
        s.closedFirst = !s.finReceived;
        this.#sendReliably(FLAG.fin | FLAG.ack, EMPTY_PAYLOAD);
        isAckDue = false;
      }
    }
    if (isAckDue) this.#emit(FLAG.ack, EMPTY_PAYLOAD);
    this.#finishClose();
  }

  /** The side that closed first enters TIME-WAIT in case its last ACK is lost. FIN-WAIT-2 times out only if nobody reads. */
  #finishClose(): void {
    const s = this.#s;
    if (s.phase !== "open" || !s.finAcknowledged) return;
    if (s.finReceived && !s.closedFirst) this.#end();
    else if (s.finReceived || (s.isDetached && !s.isWaiting)) {
      if (s.finReceived) s.phase = "time-wait";
      s.isWaiting = true;
      this.#port.setTimer(this.#peer, TIME_WAIT_US, s.finReceived ? "TCP TIME-WAIT" : "TCP FIN-WAIT-2");
    }
  }

  #sendReliably(flags: number, payload: Uint8Array, writes = 0): void {
    const inFlight: InFlight = { flags, payload, writes, sentAtUs: this.#port.clockUs(), retries: 0 };
    this.#s.inFlight = inFlight;
    this.#emit(flags, payload);
    this.#port.setTimer(this.#peer, this.#s.rto.timeoutUs, "TCP RTO");
  }

  /** @param seq defaults to that of the segment in flight or, for a pure ACK or RST, the next one, which is in the peer's window */
  #emit(flags: number, payload: Uint8Array, seq?: number): void {
    const s = this.#s;
    const isEmpty = payload.length === 0 && (flags & (FLAG.syn | FLAG.fin)) === 0;
    const next = isEmpty && s.inFlight !== undefined ? inFlightLength(s.inFlight) : 0;
    this.#port.emit(this.#peer, {
      sourcePort: this.#peer.localPort,
      destinationPort: this.#peer.port,
      seq: seq ?? seqAdd(s.sendUnacknowledged, next),
      ack: (flags & FLAG.ack) === 0 ? 0 : s.receiveNext,
      flags,
      window: SOCKET_BUFFER_BYTES,
      mss: (flags & FLAG.syn) === 0 ? 0 : this.#sizes.longest,
      payload,
    });
  }

  #fail(reason: TcpCloseReason): void {
    const s = this.#s;
    const isKnown = s.phase === "open" || s.phase === "syn-sent";
    const shouldNotify = isKnown && !s.isDetached;
    this.#end();
    if (shouldNotify) this.#port.closed(this.#peer, reason);
  }

  /** Ends the connection without a segment or a callback, as when its node goes down. */
  abandon(): void {
    this.#end();
  }

  #end(): void {
    this.#port.discarded(this.#s.unsent.length + (this.#s.inFlight?.writes ?? 0));
    this.#port.cancelTimer(this.#peer);
    this.#s.phase = "closed";
    this.#s.inFlight = undefined;
    this.#s.unsent = [];
  }

  #notifyOpened(): void {
    this.#inCallback = true;
    this.#port.opened(this.#peer);
    this.#inCallback = false;
  }
}

function inFlightLength({ flags, payload }: InFlight): number {
  return payload.length + ((flags & (FLAG.syn | FLAG.fin)) === 0 ? 0 : 1);
}
