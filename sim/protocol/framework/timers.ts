/** The numbers of the timers that the five parts set, and a helper for one timer with several deadlines. */
import type { Host } from "../../host.ts";

/**
 * The layers of a node share its timers, so their numbers must differ. Digests and checkpoints contain the numbers: do not change them.
 * `beacon` and `hold` can join any protocol. They are negative because protocols number their own timers from 0, a CoAP gateway by address.
 */
export const TIMER = {
  /** Phase locking ends a round, or corrects the radio's schedule for drift. */
  beacon: -64,
  /** The minimum interval between reports ends, and the held change is sent. */
  hold: -2,
  /** A frame has waited out its forwarding jitter or back-off. */
  forward: 1,
  /** A node has been idle for the heartbeat interval, and repeats its last state. */
  heartbeat: 2,
  /** Plumtree requests a message that was announced but has not arrived. */
  graft: 3,
  /** A user's rules have asked for their `onTimer`. */
  rule: 4,

  // Alignment with neighbours. No node also aligns with the gateway, so both groups use 11 to 14.
  /** The node requests the anchor chunks that it lacks. */
  anchorRequest: 11,
  /** The node sends requested chunks after a jitter. */
  anchorSend: 12,
  /** The node encodes one anchor again, to detect drift. */
  driftProbe: 13,
  /** Without a gateway, the node repeats its last state for neighbours that have aligned since. */
  repeatState: 14,
  /** Without a gateway, the node advertises its space or candidate. */
  spaceAdvertisement: 16,
  /** Without a gateway, the wait for the anchors of a candidate space ends. */
  spaceCandidate: 17,

  // Alignment with the gateway.
  /** A sensor's handshake has had no reply. */
  handshake: 11,
  /** A sensor's back-off ends or, once it is aligned, its drift probe is due. */
  session: 12,
  /** The gateway has waited too long for a sensor's anchor chunks. */
  chunkTimeout: 13,
  /** A sensor resumes sending chunks after its queue was full. */
  queuePause: 14,

  /** With either alignment, the node's encoder is replaced, and its new true error is recorded. */
  encoderReplaced: 15,
} as const;

/** Arms a timer for the earliest of some local times; with none, leaves it as it is. */
export function armForEarliest(host: Host, timer: number, pending: readonly { dueUs: number }[], name: string): void {
  let firstUs = Number.POSITIVE_INFINITY;
  for (const { dueUs } of pending) firstUs = Math.min(firstUs, dueUs);
  if (pending.length > 0) host.setTimer(timer, Math.max(0, firstUs - host.clockUs()), name);
}
