/**
 * Every reading is accounted for. At its source, one that passes the filter is published, dropped with a counter, or still pending. On its
 * way, one that a subscriber misses between two others has met a recorded loss. Users' code need not report its buffers and drops, so what
 * it leaves unaccounted is no violation, but leaves the invariant unchecked.
 */

import { US_PER_MIN } from "../../../models/base/units.ts";
import { type Fact, NO_SAMPLE, type Protocol, type SessionEvent } from "../../../sim/host.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { formatClock } from "../text/time-format.ts";
import type { Violations } from "./violation.ts";

/** The counters of readings that are dropped before they are published. */
const SOURCE_DROPS: ReadonlySet<Fact> = new Set(["overflow", "replaced", "erased"]);
/** Any other counter may stand for a lost message. */
const NO_LOSSES: ReadonlySet<Fact> = new Set(["duplicate", "forwarded"]);
/** Our choice: longer than any delay by which a datagram is overtaken, and than a subscription takes. */
const OVERTAKEN_US = 5 * US_PER_MIN;
/** Stands for all gateways, which are one subscriber. */
const SINK = -1;

/** The readings of one node. */
interface Source {
  /** Those that have passed its filter. */
  passed: number;
  /** Those of them that it has published or dropped. */
  left: number;
  newestOrdinal: number;
  /** Whether it has published nothing since it was last handed a sample. */
  mayHoldSample: boolean;
  /** When each of its messages was published, and their places in that list by timestamp. */
  readonly publishedUs: number[];
  readonly places: Map<number, number>;
  /** By subscriber: the place of the newest message that it has got, and of those before it that it lacks. */
  readonly receipts: Map<number, { newest: number; readonly gaps: Set<number> }>;
}

export class ReadingChecker implements Observer {
  readonly #spec: WorldSpec;
  readonly #violations: Violations;
  readonly #isUserCode: boolean;
  readonly #sources: readonly Source[];
  readonly #byName: ReadonlyMap<string, Source>;
  #world!: World;
  /** Whether each lost copy of a message leaves a record, and deliveries can be matched with messages. */
  #followsMessages: boolean;
  #lastLossUs = -1;
  #isAccounted = true;

  constructor(spec: WorldSpec, { needs }: Protocol, isUserCode: boolean, violations: Violations) {
    this.#spec = spec;
    this.#violations = violations;
    this.#isUserCode = isUserCode;
    this.#sources = spec.nodes.map(() => ({
      ...{ passed: 0, left: 0, newestOrdinal: NO_SAMPLE, mayHoldSample: false },
      ...{ publishedUs: [], places: new Map(), receipts: new Map() },
    }));
    this.#byName = new Map(spec.nodes.map(({ name }, node) => [name, this.#sources[node]]));
    // A broadcast that nobody hears has no outcome, a corrupt message may bear another timestamp, and a delayed one may still arrive.
    const isRouted = needs?.routes === true && needs.broadcast !== true;
    this.#followsMessages = isRouted && !spec.faults?.some(({ kind }) => kind === "corrupt" || kind === "arrivals");
  }

  begin(world: World): void {
    this.#world = world;
  }

  sampleHandled(node: number, isOver: boolean, atUs: number): void {
    if (isOver) this.#sources[node].passed = Math.max(this.#sources[node].passed, this.#countKnown(node));
    else this.#sources[node].mayHoldSample = true;
    this.#checkSource(node, atUs);
  }

  sessionEvent(_node: number, event: SessionEvent, atUs: number): void {
    // Until now the node had no session, and so no subscriptions.
    if (event === "connected") this.#lostUntil(atUs + OVERTAKEN_US);
  }

  published(
    node: number,
    ordinal: number,
    timestampMs: number,
    _takenAtUs: number,
    atUs: number,
    to?: readonly number[],
    isUntimed?: boolean,
    isHeartbeat?: boolean,
  ): void {
    const source = this.#sources[node];
    if (ordinal > source.newestOrdinal && !isHeartbeat) source.left++;
    source.newestOrdinal = Math.max(source.newestOrdinal, ordinal);
    source.mayHoldSample = false;
    if (isUntimed || source.places.has(timestampMs)) this.#followsMessages = false;
    if (to === undefined && this.#followsMessages) source.places.set(timestampMs, source.publishedUs.push(atUs) - 1);
  }

  superseded(node: number): void {
    this.#sources[node].left++;
  }

  noted(node: number, counter: Fact, atUs: number): void {
    if (SOURCE_DROPS.has(counter)) this.#sources[node].left++;
    if (!NO_LOSSES.has(counter)) this.#lostUntil(atUs);
  }

  frameOutcome(_receiver: number, _transmitter: number, atUs: number, outcome: FrameOutcome): void {
    if (outcome !== "received") this.#lostUntil(atUs);
  }

  died(node: number, atUs: number): void {
    // Unless a node reports its buffer, a sample that it has erased looks like one that its filter has withheld.
    const isSilent = this.#world.protocolNode(node)?.pendingReadings === undefined;
    if (this.#isUserCode && isSilent && this.#sources[node].mayHoldSample) this.#isAccounted = false;
    this.#lostUntil(atUs);
  }

  delivered(node: number, origin: string, timestampMs: number): void {
    const source = this.#byName.get(origin);
    const place = source?.places.get(timestampMs);
    if (place === undefined) return;
    const subscriber = this.#spec.nodes[node].isGateway ? SINK : node;
    const receipts = source!.receipts.getOrInsertComputed(subscriber, () => ({ newest: place, gaps: new Set() }));
    receipts.gaps.delete(place);
    for (let gap = receipts.newest + 1; gap < place; gap++) receipts.gaps.add(gap);
    receipts.newest = Math.max(receipts.newest, place);
  }

  /** Runs the final checks, and returns whether the invariant could be judged. */
  end(): boolean {
    const { nowUs } = this.#world.kernel;
    for (const [node, { publishedUs, receipts }] of this.#sources.entries()) {
      this.#checkSource(node, nowUs);
      const missedUs = [...receipts.values()].flatMap(({ gaps }) => Array.from(gaps, (place) => publishedUs[place]));
      // An overtaken message may still be under way, unless its successors have long arrived.
      const vanishedUs = missedUs.find((atUs) => atUs > this.#lastLossUs && atUs < nowUs - OVERTAKEN_US);
      if (this.#followsMessages && vanishedUs !== undefined)
        this.#report(node, nowUs, `sent a message at ${formatClock(vanishedUs)} that vanished without a recorded loss`);
    }
    return this.#isAccounted;
  }

  #lostUntil(us: number): void {
    this.#lastLossUs = Math.max(this.#lastLossUs, us);
  }

  /** The readings whose fate is known. A dead node has none pending. */
  #countKnown(node: number): number {
    const isDead = this.#world.power.diedUs[node] < Number.POSITIVE_INFINITY;
    return this.#sources[node].left + ((!isDead && this.#world.protocolNode(node)?.pendingReadings?.()) || 0);
  }

  #checkSource(node: number, atUs: number): void {
    // A gateway's counters also concern its clients' messages.
    if (this.#spec.nodes[node].isGateway) return;
    const source = this.#sources[node];
    const missing = source.passed - this.#countKnown(node);
    if (missing > 0) this.#report(node, atUs, `neither sent nor counted as dropped ${missing} of its readings`);
    // Readings have come out of a buffer that the node does not report.
    if (missing < 0) this.#isAccounted = false;
    source.passed -= missing;
  }

  #report(node: number, atUs: number, what: string): void {
    if (this.#isUserCode) this.#isAccounted = false;
    else this.#violations.add("readings", node, atUs, () => what);
  }
}
