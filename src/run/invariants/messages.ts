/**
 * Message invariants: only sent messages are delivered, none twice or at a wrong destination, and nodes that are down
 * neither send nor receive. Deliveries are no longer matched once a corruption fault starts. A clock that is set shows
 * a time again, so different messages may share a timestamp. A receiver cannot recognise the copy of a message without
 * one.
 */

import { formatNameList } from "../../../models/base/text-format.ts";
import { destinationAddresses } from "../../../sim/destinations.ts";
import { faultsOfKind } from "../../../sim/faults/fault.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Violations } from "./violation.ts";

/** The messages of one origin with one timestamp. */
interface SentMessages {
  /** How often each node may be handed one. */
  count: number;
  /** When the sample of the latest was taken. */
  takenAtUs: number;
  /** The destinations of any of them; `undefined` if one is for the subscribers. */
  to: readonly number[] | undefined;
}

export class MessageChecker implements Observer {
  readonly #spec: WorldSpec;
  readonly #violations: Violations;
  readonly #isUp: boolean[];
  /** By origin and timestamp (ms). */
  readonly #sent = new Map<string, Map<number, SentMessages>>();
  /** Start of the first corruption fault, µs. */
  readonly #corruptUs: number;
  /** Numbers of deliveries to each node since it last lost its memory. */
  readonly #received: Map<SentMessages, number>[];
  readonly #addressOf: (node: number) => number;

  constructor(spec: WorldSpec, violations: Violations) {
    this.#spec = spec;
    this.#violations = violations;
    this.#isUp = spec.nodes.map(() => false);
    this.#corruptUs = faultsOfKind(spec.faults, "corrupt")[0]?.atUs ?? Number.POSITIVE_INFINITY;
    this.#addressOf = destinationAddresses(spec.nodes);
    this.#received = spec.nodes.map(() => new Map());
  }

  booted(node: number, atUs: number): void {
    this.#isUp[node] = true;
    const keepsMemory = this.#spec.faults?.some(
      (fault) => fault.kind === "up" && fault.node === node && fault.atUs === atUs && fault.keepsMemory,
    );
    if (keepsMemory !== true) this.#received[node].clear();
  }

  died(node: number): void {
    this.#isUp[node] = false;
  }

  frameOnAir(node: number, startUs: number): void {
    if (!this.#isUp[node]) this.#violations.add("down", node, startUs, () => "sent a frame while it was down");
  }

  published(
    node: number,
    _ordinal: number,
    timestampMs: number,
    takenAtUs: number,
    atUs: number,
    to?: readonly number[],
    isUntimed = false,
  ): void {
    const { name } = this.#spec.nodes[node];
    const sent = this.#sent.get(name) ?? new Map<number, SentMessages>();
    this.#sent.set(name, sent);
    const earlier = sent.get(timestampMs);
    if (earlier === undefined) sent.set(timestampMs, { count: isUntimed ? Infinity : 1, takenAtUs, to });
    else if (earlier.takenAtUs !== takenAtUs && this.#wasClockSet(node, earlier.takenAtUs, atUs)) {
      earlier.count++;
      earlier.to = to && earlier.to?.concat(to);
      earlier.takenAtUs = takenAtUs;
    } else {
      const cause = earlier.takenAtUs === takenAtUs ? "" : ", for different samples; give each a later timestamp";
      this.#violations.add(
        "twice",
        node,
        atUs,
        () => `sent its message of ${formatTimestamp(timestampMs)} twice${cause}`,
      );
    }
    if (!this.#isUp[node]) this.#violations.add("down", node, atUs, () => "published a message while it was down");
  }

  delivered(node: number, origin: string, timestampMs: number, _value: number, _hops: number, atUs: number): void {
    const message = () => `${origin}'s message of ${formatTimestamp(timestampMs)}`;
    if (!this.#isUp[node]) this.#violations.add("down", node, atUs, () => `received ${message()} while it was down`);
    if (atUs >= this.#corruptUs) return;
    const sent = this.#sent.get(origin)?.get(timestampMs);
    if (sent === undefined) {
      this.#violations.add(
        "unsent",
        node,
        atUs,
        () => `received ${message()}, which was never sent according to host.published`,
      );
      return;
    }
    if (sent.to?.includes(this.#addressOf(node)) === false && this.#spec.nodes[node].name !== origin) {
      const describe = () =>
        `was handed ${message()}, which is for ${formatNameList(sent.to!.map((destination) => this.#spec.nodes[destination].name))}`;
      this.#violations.add("destination", node, atUs, describe);
    }
    const times = (this.#received[node].get(sent) ?? 0) + 1;
    if (times > sent.count) this.#violations.add("twice", node, atUs, () => `was handed ${message()} twice`);
    this.#received[node].set(sent, times);
  }

  /** Whether a clock fault of the node began or ended in an interval. */
  #wasClockSet(node: number, fromUs: number, toUs: number): boolean {
    return faultsOfKind(this.#spec.faults, "clock").some(
      ({ nodes, atUs, untilUs }) => nodes.includes(node) && [atUs, untilUs].some((us) => us >= fromUs && us <= toUs),
    );
  }
}

function formatTimestamp(timestampMs: number): string {
  const date = new Date(timestampMs);
  return Number.isNaN(date.getTime()) ? `${timestampMs} ms` : date.toISOString();
}
