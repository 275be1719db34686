/**
 * Finds a part of Resonance that works with the stock rules, and not at all with a module's. Other control runs share the module's bugs.
 * Only outcomes count, since correct rules may send less, or later, or in other frames.
 */
import type { Fact, Protocol } from "../../../sim/host.ts";
import type { Verdict } from "../../../sim/node/assertions.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { NOT_A_SUBSCRIBER } from "../setup/subscribers.ts";
import { isRepeat, probeFaults } from "./probe.ts";
import { areDecisive } from "./properties.ts";
import { CONFIRMATIONS, MIN_MESSAGES, type WorldFactory } from "./recovery.ts";
import type { Violations } from "./violation.ts";

/** Stock Resonance runs for half of them, and so meets {@link MIN_MESSAGES} changes. */
const PROBE_STEPS = 2 * (MIN_MESSAGES + 1);
/** A rule that thins out the relays may strand a single node. Own choice. */
const MIN_RELAYED_ORIGINS = 2;

/** What has worked in a run. */
class Outcomes implements Observer {
  readonly locked = new Set<number>();
  readonly aligned = new Set<number>();
  /** Per node, the new samples that it published, except the first after a boot, which no filter decides. */
  readonly changes: Uint32Array;
  /** Deliveries by subscriber index × nodes + origin, and those of these pairs that had one without a relay. */
  readonly arrivals = new Map<number, number>();
  readonly direct = new Set<number>();
  hasRelayed = false;
  hasOscillators = false;
  hasAlignment = false;
  readonly #members: ArrayLike<number>;
  readonly #indexByName: ReadonlyMap<string, number>;
  readonly #lastOrdinals = new Map<number, number>();

  constructor({ nodes }: WorldSpec, members: ArrayLike<number>) {
    this.changes = new Uint32Array(nodes.length);
    this.#members = members;
    this.#indexByName = new Map(nodes.map(({ name }, node) => [name, node]));
  }

  booted(node: number): void {
    this.#lastOrdinals.delete(node);
  }

  noted(node: number, fact: Fact, _atUs: number, error?: number, limit?: number): void {
    if (fact === "beacon") this.hasOscillators = true;
    else if (fact === "in-step") this.locked.add(node);
    else if (fact === "out-of-step") this.locked.delete(node);
    else if (fact === "aligning") this.hasAlignment = true;
    else if (fact === "alignment-error" && error! < limit!) this.aligned.add(node);
  }

  published(node: number, ordinal: number): void {
    const previous = this.#lastOrdinals.get(node);
    if (previous !== undefined && !isRepeat(ordinal, previous)) this.changes[node]++;
    this.#lastOrdinals.set(node, ordinal);
  }

  delivered(node: number, origin: string, _timestampMs: number, _value: number, hops: number): void {
    const from = this.#indexByName.get(origin);
    if (from === undefined || from === node) return;
    this.hasRelayed ||= hops > 1;
    if (this.#members[node] === NOT_A_SUBSCRIBER) return;
    const pair = this.#members[node] * this.changes.length + from;
    this.arrivals.set(pair, (this.arrivals.get(pair) ?? 0) + 1);
    if (hops <= 1) this.direct.add(pair);
  }

  /** The pairs with more deliveries than luck explains. */
  servedPairs(): number[] {
    return [...this.arrivals].flatMap(([pair, count]) => (count >= MIN_MESSAGES ? pair : []));
  }

  originsOf(pairs: readonly number[]): number[] {
    return [...new Set(pairs.map((pair) => pair % this.changes.length))];
  }
}

interface Part {
  readonly property: string;
  /** The failure, with a node as its subject. */
  readonly what: string;
  /** Whether the part is switched on, but works at no node. */
  isMissing(run: Outcomes): boolean;
  /** Whether the site has no use for it. */
  isNeedless?(stock: Outcomes): boolean;
  /** The nodes at which the stock rules show that it should. */
  witnesses(stock: Outcomes, run: Outcomes): readonly number[];
}

const PARTS: readonly Part[] = [
  {
    property: "nodes lock their phases",
    what: "is not phase-locked, nor is any other node",
    isMissing: (run) => run.hasOscillators && run.locked.size === 0,
    witnesses: (stock) => [...stock.locked],
  },
  {
    property: "nodes align their spaces",
    what: "never aligned its space, nor did any other node",
    isMissing: (run) => run.hasAlignment && run.aligned.size === 0,
    witnesses: (stock) => [...stock.aligned],
  },
  {
    property: "changes are reported",
    what: "reported no change after its first sample, nor did any other node, even with amplified readings",
    isMissing: (run) => run.changes.every((count) => count === 0),
    witnesses: ({ changes }) => [...changes.keys()].filter((node) => changes[node] >= MIN_MESSAGES),
  },
  {
    property: "events are delivered",
    what: "never reached a subscriber, nor did any other node",
    isMissing: (run) => run.arrivals.size === 0,
    witnesses: (stock) => stock.originsOf(stock.servedPairs()),
  },
  {
    property: "events are relayed",
    what: "never reached a subscriber through a relay, nor did any other node",
    isMissing: (run) => run.arrivals.size > 0 && !run.hasRelayed,
    isNeedless: (stock) => stock.direct.size === stock.arrivals.size,
    witnesses(stock, run) {
      const distant = stock.servedPairs().filter((pair) => !stock.direct.has(pair));
      const origins = stock.originsOf(distant);
      // A rule that recodes events may lose their hop count.
      return origins.length < MIN_RELAYED_ORIGINS || distant.some((pair) => run.arrivals.has(pair)) ? [] : origins;
    },
  },
];

export class PartsChecker {
  /** To be registered with the checked world. */
  readonly outcomes: Outcomes;
  readonly #spec: WorldSpec;
  readonly #members: ArrayLike<number>;
  readonly #buildStock: () => Protocol;
  readonly #createWorld: WorldFactory;

  /** @param members each node's subscriber index, or −1 */
  constructor(spec: WorldSpec, members: ArrayLike<number>, buildStock: () => Protocol, createWorld: WorldFactory) {
    this.outcomes = new Outcomes(spec, members);
    this.#spec = spec;
    this.#members = members;
    this.#buildStock = buildStock;
    this.#createWorld = createWorld;
  }

  /**
   * Judges the finished run. A part that it lacks gets further chances: without faults, with changing readings and with other seeds.
   * @returns false if a part is undecided, since the stock rules show too little of it
   */
  end(violations: Violations): boolean {
    const { durationUs } = this.#spec;
    const stockRuns: Outcomes[] = [];
    const ownRuns: Outcomes[] = [];
    const judge = (part: Part): Verdict => {
      let node: number | undefined;
      for (let i = 0; i < CONFIRMATIONS; i++) {
        // Half the time, so that a module may be slower.
        stockRuns[i] ??= this.#observe(i, Math.floor(durationUs / 2), this.#buildStock());
        if (part.isNeedless?.(stockRuns[i])) return "met";
        ownRuns[i] ??= this.#observe(i, durationUs);
        if (!part.isMissing(ownRuns[i])) return "met";
        [node] = part.witnesses(stockRuns[i], ownRuns[i]);
        if (node === undefined) return "undecided";
      }
      const what = `${part.what}; without faults, that works with the stock rules, but not with the module`;
      violations.add("parts", node!, durationUs, () => what, part.property);
      return "violated";
    };
    return areDecisive(PARTS.map((part) => (part.isMissing(this.outcomes) ? judge(part) : "met")));
  }

  #observe(attempt: number, untilUs: number, protocol?: Protocol): Outcomes {
    const spec = { ...this.#spec, faults: probeFaults(this.#spec, 0, PROBE_STEPS) };
    const outcomes = new Outcomes(spec, this.#members);
    this.#createWorld(spec, outcomes, { atUs: 0, seed: `${spec.seed}/${attempt}` }, protocol).runUntil(untilUs);
    return outcomes;
  }
}
