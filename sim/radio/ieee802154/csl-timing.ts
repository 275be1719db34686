/**
 * Timing of coordinated sampled listening (CSL, IEEE Std 802.15.4-2015, 6.12.2) in Thread's synchronised sleepy end devices.
 * Sources: OpenThread, src/core/mac/sub_mac_csl_receiver.cpp (`DetermineWindow`) and data_poll_sender.cpp (`GetDefaultPollPeriod`), with
 * the values of Nordic's nRF Connect SDK, subsys/net/openthread/Kconfig.defconfig.
 */

/** Fixed scheduling uncertainty: 120 µs each for leaf and parent (OPENTHREAD_PLATFORM_CSL_UNCERT). */
export const UNCERTAINTY_US = 2 * 120;
/** Receiver on-time before the earliest possible frame header (OPENTHREAD_MIN_RECEIVE_ON_AHEAD). */
const AHEAD_US = 104;
/** Window length right after a contact, with no clock drift. */
export const SHORTEST_WINDOW_US: number = 2 * UNCERTAINTY_US + AHEAD_US;
/** A leaf polls this long before its timeout, and this long after a failed poll (MAC_RETX_POLL_PERIOD). */
export const POLL_RETRY_US = 1_000_000;
/** Consecutive failed polls that are retried this fast (FAILED_CHILD_TRANSMISSIONS). */
export const FAILED_POLLS = 4;
/** Windows that a parent tries after the first (kMaxCslTriggeredTxAttempts, 4 in total). */
export const WINDOW_RETRIES = 3;
/** The period is a 16-bit count of 10-symbol units (sub_mac_csl_receiver.cpp, `SetParams`). */
export const LONGEST_PERIOD_US: number = 0xffff * 160;

const PER_MILLION = 1e6;

/** Worst-case drift between two clocks since they were synchronised. Windows widen by this on each side. */
export function driftUs(clockTolerancePpm: number, sinceUs: number): number {
  return (2 * clockTolerancePpm * sinceUs) / PER_MILLION;
}
