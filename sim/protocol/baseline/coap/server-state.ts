/** What a CoAP server remembers of its registration, its observer and what it sent: plain data. */
import type { PlainData } from "../../../host.ts";

/** Spacing of non-confirmable notifications until an RTT is measured (RFC 7641 §4.5.1). */
const FIRST_PAUSE_US = 3_000_000;

export interface ServerState {
  nextId: number;
  /** The observer's token, or `null`. */
  observer: Uint8Array | null;
  /** Observe value of the last notification. */
  sequence: number;
  /** The reading in the outstanding message; `null` for a registration or when idle. */
  sending: Uint8Array | null;
  /** First transmission time of the outstanding message. */
  sentUs: number;
  /** ID of the last non-confirmable notification, for matching an RST; −1 if none. */
  lastNonId: number;
  /** ID of the last Observe request; −1 if none. */
  lastRequestId: number;
  /** Whether to notify even without a new reading. */
  isNotificationDue: boolean;
  /** When the value was last repeated or reported. */
  lastReportUs: number;
  registeredUs: number;
  /** No registration before this instant. */
  quietUntilUs: number;
  /** When the observation began or a notification was last acknowledged. */
  confirmedUs: number;
  roundTripUs: number;
  /** No further non-confirmable notification before this instant. */
  pausedUntilUs: number;
}

export const INITIAL_SERVER_STATE: ServerState = {
  nextId: 0,
  observer: null,
  sequence: 0,
  sending: null,
  sentUs: 0,
  lastNonId: -1,
  lastRequestId: -1,
  isNotificationDue: false,
  lastReportUs: Number.MIN_SAFE_INTEGER,
  registeredUs: 0,
  quietUntilUs: 0,
  confirmedUs: 0,
  roundTripUs: FIRST_PAUSE_US,
  pausedUntilUs: 0,
};

export type ServerSnapshot = {
  readonly server: ServerState;
  readonly reporter: PlainData;
  readonly readings: PlainData;
  readonly exchange: PlainData;
};
