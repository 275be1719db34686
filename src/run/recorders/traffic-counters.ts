/** Counts transmissions, losses and frames dropped before transmission. */

import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { Observer } from "../../../sim/observer.ts";
import { COPY_GAP_US } from "../../../sim/radio/ieee802154/lpl-timing.ts";
import { LayerTally } from "./layer-breakdown.ts";

/** Outcomes of frames that were never transmitted; reported at the sender. */
const DROPPED: ReadonlySet<FrameOutcome> = new Set([
  "queue-full",
  "channel-access-failure",
  "cell-full",
  "not-synchronised",
]);

/**
 * Totals include data frames, acknowledgements, polls, retries and every strobe copy. A frame cut short by node death or the end of the run
 * counts in full.
 */
export class TrafficCounters implements Observer {
  frames = 0;
  bytes = 0;
  airtimeUs = 0;
  /** Strobe copies after the first; included in `frames`. */
  copies = 0;
  readonly layers = new LayerTally();
  readonly losses = new Map<FrameOutcome, number>();
  /** Channel time per node, µs: airtime plus the gaps between strobe copies. */
  readonly occupiedUs: Float64Array;
  /** The acknowledgements' part of it. */
  readonly ackUs: Float64Array;
  /** Frames started per node, excluding acknowledgements and copies. */
  readonly framesStarted: Float64Array;
  /** Frames per node dropped for a full queue or channel access failure. */
  readonly dropped: Float64Array;
  /** Size of each node's latest frame. */
  private readonly lastBytes: Float64Array;

  constructor(nodes: number) {
    this.occupiedUs = new Float64Array(nodes);
    this.ackUs = new Float64Array(nodes);
    this.framesStarted = new Float64Array(nodes);
    this.dropped = new Float64Array(nodes);
    this.lastBytes = new Float64Array(nodes);
  }

  frameOnAir(
    node: number,
    startUs: number,
    airtimeUs: number,
    onAirBytes: number,
    _to: number,
    frame: Uint8Array,
  ): void {
    this.frames++;
    this.bytes += onAirBytes;
    this.airtimeUs += airtimeUs;
    this.layers.add(frame, startUs, onAirBytes, airtimeUs);
    this.occupiedUs[node] += airtimeUs;
    if (frame.length === 0) this.ackUs[node] += airtimeUs;
    else this.framesStarted[node]++;
    this.lastBytes[node] = onAirBytes;
  }

  /** Called at the end of a strobe, before its sender starts another frame. */
  copiesOnAir(node: number, _startUs: number, copies: number, airtimeUs: number): void {
    const bytes = copies * this.lastBytes[node];
    this.frames += copies;
    this.copies += copies;
    this.bytes += bytes;
    this.airtimeUs += airtimeUs;
    this.layers.addRepetitions(bytes, airtimeUs);
    this.occupiedUs[node] += airtimeUs + copies * COPY_GAP_US;
  }

  frameOutcome(receiver: number, _transmitter: number, _atUs: number, outcome: FrameOutcome): void {
    if (outcome === "received") return;
    this.losses.set(outcome, (this.losses.get(outcome) ?? 0) + 1);
    if (DROPPED.has(outcome)) this.dropped[receiver]++;
  }
}
