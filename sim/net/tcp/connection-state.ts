/** The state of one end of a TCP connection, as plain data. */
import { INITIAL_RTO, type RtoState } from "./retransmission-timeout.ts";
import type { SendBuffer } from "./unsent.ts";

/**
 * The states of RFC 9293 §3.3.2 in five phases. `open` covers ESTABLISHED to LAST-ACK, distinguished by the flags of
 * {@link ConnectionState} (FIN-WAIT-1: finSent; FIN-WAIT-2: finAcknowledged; CLOSE-WAIT, CLOSING, LAST-ACK: finReceived).
 */
export type TcpPhase = "syn-sent" | "syn-received" | "open" | "time-wait" | "closed";

/** The single unacknowledged segment. */
export interface InFlight {
  readonly flags: number;
  readonly payload: Uint8Array;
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
  /** The application closed its side. */
  isClosing: boolean;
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

export function initialConnectionState(phase: TcpPhase, initialSequence: number, mss: number): ConnectionState {
  return {
    phase,
    sendUnacknowledged: initialSequence,
    receiveNext: 0,
    peerWindow: mss,
    peerMss: mss,
    unsent: [],
    inFlight: undefined,
    rto: INITIAL_RTO,
    isClosing: false,
    hadShortWrite: false,
    finSent: false,
    finAcknowledged: false,
    finReceived: false,
    closedFirst: false,
    isWaiting: false,
  };
}
