/**
 * A node's CPU time and charge at an instant. It is a reused out-parameter, because it is read at every load change and doubles passed
 * between functions would be boxed.
 */
export class ChargeReading {
  // Initial values are fractional, so that V8 stores the fields as doubles.
  /** Set by the caller. */
  atUs = 0.5;
  /** CPU time not booked in the ledger. */
  busyUs = 0.5;
  /** Total charge drawn. */
  chargeC = 0.5;
}
