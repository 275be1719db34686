/** Throughput invariant: no node is credited with more bytes than it sent. */

import type { Observer } from "../../../sim/observer.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { poolGateways } from "../recorders/payload-record.ts";
import type { Violations } from "./violation.ts";

export class ThroughputChecker implements Observer {
  readonly #spec: WorldSpec;
  readonly #onAirBytes: Float64Array;

  constructor(spec: WorldSpec) {
    this.#spec = spec;
    this.#onAirBytes = new Float64Array(spec.nodes.length);
  }

  frameOnAir(node: number, startUs: number, _airtimeUs: number, onAirBytes: number): void {
    if (startUs >= (this.#spec.warmupUs ?? 0)) this.#onAirBytes[node] += onAirBytes;
  }

  /** @param credited per node, the messages that its throughput counts */
  end(credited: ArrayLike<number>, violations: Violations): void {
    const sentBytes = poolGateways(this.#spec.nodes, this.#onAirBytes);
    for (const [node, { sensor }] of this.#spec.nodes.entries()) {
      const bytes = Math.round(credited[node] * (sensor?.traffic?.sizeBytes ?? 0));
      if (bytes <= sentBytes[node]) continue;
      const describe = () => `was credited with ${bytes} B, but sent only ${sentBytes[node]} B`;
      violations.add("throughput", node, this.#spec.durationUs, describe);
    }
  }
}
