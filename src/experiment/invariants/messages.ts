/**
 * Message invariants: only sent messages are delivered, none twice, and nodes that are down neither send nor receive. Deliveries are no
 * longer matched once a corruption fault starts.
 */
import { faultsOfKind } from "../../../sim/faults/fault.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Violations } from "./violation.ts";

export class MessageChecker implements Observer {
  readonly #spec: WorldSpec;
  readonly #violations: Violations;
  readonly #isUp: boolean[];
  /** Message ids by origin and timestamp (ms). */
  readonly #sent = new Map<string, Map<number, number>>();
  #count = 0;
  /** Start of the first corruption fault, µs. */
  readonly #corruptUs: number;
  /** Message ids delivered to each node since it last lost its memory. */
  readonly #received: Set<number>[];

  constructor(spec: WorldSpec, violations: Violations) {
    this.#spec = spec;
    this.#violations = violations;
    this.#isUp = spec.nodes.map(() => false);
    this.#corruptUs = faultsOfKind(spec.faults, "corrupt")[0]?.atUs ?? Number.POSITIVE_INFINITY;
    this.#received = spec.nodes.map(() => new Set());
  }

  booted(node: number, atUs: number): void {
    this.#isUp[node] = true;
    const keepsMemory = this.#spec.faults?.some(
      (one) => one.kind === "up" && one.node === node && one.atUs === atUs && one.keepsMemory,
    );
    if (keepsMemory !== true) this.#received[node].clear();
  }

  died(node: number): void {
    this.#isUp[node] = false;
  }

  frameOnAir(node: number, startUs: number): void {
    if (!this.#isUp[node]) this.#violations.add("down", node, startUs, () => "sent a frame while it was down");
  }

  published(node: number, _ordinal: number, timestampMs: number, _takenAtUs: number, atUs: number): void {
    const { name } = this.#spec.nodes[node];
    const own = this.#sent.get(name) ?? new Map<number, number>();
    this.#sent.set(name, own);
    if (own.has(timestampMs))
      this.#violations.add("twice", node, atUs, () => `sent its message of ${formatTimestamp(timestampMs)} twice`);
    else own.set(timestampMs, this.#count++);
    if (!this.#isUp[node]) this.#violations.add("down", node, atUs, () => "published a message while it was down");
  }

  delivered(node: number, origin: string, timestampMs: number, _value: number, _hops: number, atUs: number): void {
    const message = () => `${origin}'s message of ${formatTimestamp(timestampMs)}`;
    if (!this.#isUp[node]) this.#violations.add("down", node, atUs, () => `was handed ${message()} while it was down`);
    if (atUs >= this.#corruptUs) return;
    const number = this.#sent.get(origin)?.get(timestampMs);
    if (number === undefined) {
      this.#violations.add(
        "unsent",
        node,
        atUs,
        () => `was handed ${message()}, which was never sent, according to host.published`,
      );
      return;
    }
    const got = this.#received[node];
    if (got.has(number)) this.#violations.add("twice", node, atUs, () => `was handed ${message()} twice`);
    got.add(number);
  }
}

function formatTimestamp(timestampMs: number): string {
  const date = new Date(timestampMs);
  return Number.isNaN(date.getTime()) ? `${timestampMs} ms` : date.toISOString();
}
