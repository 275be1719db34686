/**
 * A token bucket that limits a node's radio time for anchors on a marginal link. A low-power listener spends it on staying awake for a source
 * that is too weak to wake it, and a sleepy leaf on the polls for bursts that break off.
 */

/** One wait, in check intervals. Our choice: a sender's first retry follows within three, and then waits for the receiver's check. */
const WAIT_STROBES = 4;
/** A sleepy leaf's price of one burst. Our estimate: on a marginal link, it polls about 80 times for 25 ms before its parent gives up. */
const LEAF_WAIT_US = 2_000_000;
/** The waits that a full budget pays for. Our choice: on sparse corridors, 8 left more nodes unaligned, and 24 hardly fewer. */
const WAITS_MAX = 16;
/** The time that a new chunk earns. Our choice: about ten times its airtime, so a transfer over a usable link pays for itself. */
const CHUNK_CREDIT_US = 50_000;
/** The share of the elapsed time that refills the budget. Our choice: about 3 µA for a receiver of 6 mA. */
const REFILL_SHARE = 0.0005;

/** Times are on the node's clock. */
export type ListeningBudgetState = {
  /** The time used up as of `sinceUs`, without the wait that began then. */
  readonly spentUs: number;
  readonly sinceUs: number;
  readonly untilUs: number;
};

export class ListeningBudget {
  readonly #waitUs: number;
  #state: ListeningBudgetState;

  /**
   * @param strobeUs a low-power listener's check interval; `undefined` for a sleepy leaf
   * @param state a saved {@link state} to restore
   */
  constructor(strobeUs: number | undefined, state: ListeningBudgetState = { spentUs: 0, sinceUs: 0, untilUs: 0 }) {
    this.#waitUs = strobeUs === undefined ? LEAF_WAIT_US : WAIT_STROBES * strobeUs;
    this.#state = state;
  }

  get state(): ListeningBudgetState {
    return this.#state;
  }

  /** The time until the budget covers a whole wait; 0 if it does. */
  pauseUs(nowUs: number): number {
    return Math.max(0, Math.ceil((this.#spentUs(nowUs) - (WAITS_MAX - 1) * this.#waitUs) / REFILL_SHARE));
  }

  /**
   * Starts a wait in place of the current one, whose remainder costs nothing.
   * @returns its length, which is shorter if the budget runs out
   */
  startWait(nowUs: number): number {
    const spentUs = this.#spentUs(nowUs);
    const waitUs = Math.max(0, Math.min(this.#waitUs, WAITS_MAX * this.#waitUs - spentUs));
    this.#state = { spentUs, sinceUs: nowUs, untilUs: nowUs + waitUs };
    return waitUs;
  }

  /** Credits a new chunk, and starts no wait. */
  earn(nowUs: number): void {
    const { untilUs } = this.#state;
    const spentUs = Math.max(0, this.#spentUs(nowUs) - CHUNK_CREDIT_US);
    this.#state = { spentUs, sinceUs: nowUs, untilUs: Math.max(nowUs, untilUs) };
  }

  #spentUs(nowUs: number): number {
    const { spentUs, sinceUs, untilUs } = this.#state;
    return Math.max(0, spentUs + (Math.min(nowUs, untilUs) - sinceUs) - REFILL_SHARE * (nowUs - sinceUs));
  }
}
