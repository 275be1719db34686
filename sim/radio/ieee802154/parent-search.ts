/**
 * Re-attachment of a sleeping leaf whose parent stops answering, as in OpenThread. After four consecutive unacknowledged frames the leaf
 * detaches (mesh_forwarder.cpp, `UpdateNeighborLinkFailures`), stops polling and tries to attach, backing off to every 20 minutes (mle.cpp,
 * `GetAttachStartDelay`).
 * Meanwhile it drops its frames for the old parent, which `Mle::BecomeDetached` invalidates.
 * In each attempt, the network layer solicits parents (`net/rpl/sleepy-leaves.ts`). It may choose a new one, and a frame from the old one also ends
 * the search. With static routes only the old parent can answer: a poll stands in for the parent request, and like that broadcast has no
 * retries. The leaf then listens for the usual time.
 */
import type { SendOutcome } from "../../host.ts";

/** Consecutive lost frames before detaching (kFailedRouterTransmissions). */
const FAILED_FRAMES = 4;
/** Pause after the first attempt; doubles up to the maximum (OPENTHREAD_CONFIG_MLE_ATTACH_BACKOFF_*_INTERVAL). */
const SHORTEST_PAUSE_US = 251_000;
const LONGEST_PAUSE_US = 1_200_000_000;
/** How long one attempt listens for parents: kParentRequestRouterTimeout and kParentRequestReedTimeout. */
export const ATTACH_ATTEMPT_US: number = 750_000 + 1_250_000;

export class ParentSearch {
  /** Per leaf: consecutive lost frames, and attach attempts (0 while attached). */
  private readonly lostFrames: Uint8Array;
  private readonly attempts: Uint8Array;

  constructor(nodes: number) {
    this.lostFrames = new Uint8Array(nodes);
    this.attempts = new Uint8Array(nodes);
  }

  isSearching(leaf: number): boolean {
    return this.attempts[leaf] > 0;
  }

  /** Records the outcome of a frame to the parent. Returns whether a search starts or ends. */
  recordOutcome(leaf: number, outcome: SendOutcome): boolean {
    if (outcome === "acknowledged") return this.end(leaf);
    // Channel access failures do not count.
    if (outcome !== "lost" || this.isSearching(leaf) || ++this.lostFrames[leaf] < FAILED_FRAMES) return false;
    this.attempts[leaf] = 1;
    return true;
  }

  recordFailedAttempt(leaf: number): void {
    if (this.pauseUs(leaf) < LONGEST_PAUSE_US) this.attempts[leaf]++;
  }

  /** Resets the leaf after an answer or a power-down. Returns whether it was searching. */
  end(leaf: number): boolean {
    const wasSearching = this.isSearching(leaf);
    this.lostFrames[leaf] = 0;
    this.attempts[leaf] = 0;
    return wasSearching;
  }

  /** Pause before the next attempt. */
  pauseUs(leaf: number): number {
    return Math.min(LONGEST_PAUSE_US, SHORTEST_PAUSE_US * (1 << (this.attempts[leaf] - 1)));
  }
}
