/** Upper bounds on the payload that each node sent and received after the warm-up. They cap the throughput. */

import { sumOf } from "../../../models/base/sums.ts";
import type { Protocol } from "../../../sim/host.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { applicationBytesIn } from "./layer-breakdown.ts";
import type { Recorder } from "./recorder.ts";

export class PayloadRecord implements Recorder {
  readonly sentBytes: Float64Array;
  readonly #receivedBytes: Float64Array;
  /** A reception counts as its transmitter's longest payload, since a link can have several frames under way. */
  readonly #longestBytes: Float64Array;
  readonly #spec: WorldSpec;
  /** Whether the protocol composes whole frames, so that any byte may be payload. */
  #hasOwnHeaders: boolean;

  constructor(spec: WorldSpec, { usesPhy }: Pick<Protocol, "usesPhy">) {
    this.sentBytes = new Float64Array(spec.nodes.length);
    this.#receivedBytes = new Float64Array(spec.nodes.length);
    this.#longestBytes = new Float64Array(spec.nodes.length);
    this.#spec = spec;
    this.#hasOwnHeaders = usesPhy === true;
  }

  begin({ linkLayer }: World): void {
    this.#hasOwnHeaders ||= linkLayer.isDriven === true;
  }

  frameOnAir(node: number, startUs: number, _airtimeUs: number, _bytes: number, _to: number, frame: Uint8Array): void {
    if (frame.length === 0 || startUs < (this.#spec.warmupUs ?? 0)) return;
    const bytes = this.#hasOwnHeaders ? frame.length : applicationBytesIn(frame);
    this.sentBytes[node] += bytes;
    this.#longestBytes[node] = Math.max(this.#longestBytes[node], bytes);
  }

  frameOutcome(receiver: number, transmitter: number, _atUs: number, outcome: FrameOutcome): void {
    if (outcome === "received") this.#receivedBytes[receiver] += this.#longestBytes[transmitter];
  }

  /** Per node. */
  receivedBytes(): Float64Array {
    return poolGateways(this.#spec.nodes, this.#receivedBytes);
  }
}

/** Gives each gateway the bytes of all, since it can send and receive through any of them, over the backhaul. */
export function poolGateways(nodes: WorldSpec["nodes"], bytesByNode: Float64Array): Float64Array {
  const pooledBytes = sumOf(nodes.map(({ isGateway }, node) => (isGateway ? bytesByNode[node] : 0)));
  return bytesByNode.map((bytes, node) => (nodes[node].isGateway ? pooledBytes : bytes));
}
