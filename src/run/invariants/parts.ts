/**
 * Finds a part of Resonance that works with the stock rules, and never, or only at first, with a module's. Other control runs share the module's bugs.
 * Only outcomes count, since correct rules may send less, or later, or in other frames.
 */
import type { Fact, Protocol } from "../../../sim/host.ts";
import type { Verdict } from "../../../sim/node/assertions.ts";
import type { Observer, Publication } from "../../../sim/observer.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { NOT_A_SUBSCRIBER } from "../site/subscribers.ts";
import { isUpdate, probeFaults, repeatSamples } from "./probe.ts";
import { areDecisive } from "./properties.ts";
import { CONFIRMATIONS, MIN_MESSAGES, type WorldFactory } from "./recovery.ts";
import type { Violations } from "./violation.ts";

/** Stock Resonance runs for half of them, and so meets {@link MIN_MESSAGES} changes. */
const PROBE_STEPS = 2 * (MIN_MESSAGES + 1);
/** A rule that thins out the relays may strand a single node. Own choice. */
const MIN_RELAYED_ORIGINS = 2;
/** A part has stopped for good if it does not resume in a run this many times as long. Own choice. */
const ROUNDS = 5;

/** What has worked in a run. Messages count from `fromUs` on. */
class Outcomes implements Observer {
  readonly locked = new Set<number>();
  readonly aligned = new Set<number>();
  /** Per node, the new samples that it published, except the first after a boot, which no filter decides. */
  readonly changes: Uint32Array;
  /** Deliveries by subscriber index × nodes + origin, and those of these pairs that had one without a relay. */
  readonly arrivals = new Map<number, number>();
  readonly direct = new Set<number>();
  /** Per origin, the delivered values by their sample's ordinal. */
  readonly values: readonly Map<number, number>[];
  hasValueChanged = false;
  /** Whether a node has died or has read its charge, either of which is a reason to stop. */
  dependsOnCharge = false;
  hasRelayed = false;
  hasOscillators = false;
  hasAlignment = false;
  readonly #members: ArrayLike<number>;
  readonly #indexByName: ReadonlyMap<string, number>;
  readonly #lastOrdinals = new Map<number, number>();
  /** Per origin, the ordinals by timestamp. */
  readonly #ordinals: readonly Map<number, number>[];
  /** By receiver × nodes + origin, since receivers may decode one vector differently. */
  readonly #lastValues = new Map<number, number>();
  readonly #fromUs: number;

  constructor({ nodes }: WorldSpec, members: ArrayLike<number>, fromUs = 0) {
    this.values = nodes.map(() => new Map());
    this.#ordinals = nodes.map(() => new Map());
    this.#fromUs = fromUs;
    this.changes = new Uint32Array(nodes.length);
    this.#members = members;
    this.#indexByName = new Map(nodes.map(({ name }, node) => [name, node]));
  }

  booted(node: number): void {
    this.#lastOrdinals.delete(node);
  }

  died(): void {
    this.dependsOnCharge = true;
  }

  noted(node: number, fact: Fact, _atUs: number, error?: number, limit?: number): void {
    if (fact === "beacon") this.hasOscillators = true;
    else if (fact === "in-step") this.locked.add(node);
    else if (fact === "out-of-step") this.locked.delete(node);
    else if (fact === "aligning") this.hasAlignment = true;
    else if (fact === "alignment-error" && error! < limit!) this.aligned.add(node);
  }

  published(...[node, ordinal, timestampMs, , atUs, , , isHeartbeat]: Publication): void {
    const previous = this.#lastOrdinals.get(node);
    if (atUs >= this.#fromUs && previous !== undefined && isUpdate(ordinal, previous, isHeartbeat))
      this.changes[node]++;
    this.#lastOrdinals.set(node, ordinal);
    this.#ordinals[node].set(timestampMs, ordinal);
  }

  delivered(node: number, origin: string, timestampMs: number, value: number, hops: number, atUs: number): void {
    const from = this.#indexByName.get(origin);
    if (from === undefined || from === node || atUs < this.#fromUs) return;
    this.hasRelayed ||= hops > 1;
    if (this.#members[node] === NOT_A_SUBSCRIBER) return;
    const pair = this.#members[node] * this.changes.length + from;
    this.arrivals.set(pair, (this.arrivals.get(pair) ?? 0) + 1);
    if (hops <= 1) this.direct.add(pair);

    const ordinal = this.#ordinals[from].get(timestampMs);
    if (ordinal !== undefined) this.values[from].set(ordinal, value);
    const stream = node * this.changes.length + from;
    this.hasValueChanged ||= !Object.is(value, this.#lastValues.get(stream) ?? value);
    this.#lastValues.set(stream, value);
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
    what: "reported no change, nor did any other node, even with amplified readings",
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
  {
    property: "delivered values change",
    what: "had all its samples delivered with one value, as did every other node",
    isMissing: (run) => !run.hasValueChanged && run.values.some(({ size }) => size > 1),
    // Only the same samples compare, since a filter may rightly select equal ones.
    witnesses: (stock, run) =>
      run.values.flatMap((samples, node) => {
        const expected = [...samples.keys()].flatMap((ordinal) => stock.values[node].get(ordinal) ?? []);
        return stock.hasValueChanged && new Set(expected).size > 1 ? node : [];
      }),
  },
];

export class PartsChecker {
  /** To be registered with the checked world. */
  readonly observers: readonly [whole: Outcomes, secondHalf: Outcomes];
  readonly #halfUs: number;
  readonly #spec: WorldSpec;
  readonly #members: ArrayLike<number>;
  readonly #buildStock: () => Protocol;
  readonly #createWorld: WorldFactory;

  /** @param members each node's subscriber index, or −1 */
  constructor(spec: WorldSpec, members: ArrayLike<number>, buildStock: () => Protocol, createWorld: WorldFactory) {
    this.#halfUs = Math.ceil(spec.durationUs / 2);
    this.observers = [new Outcomes(spec, members), new Outcomes(spec, members, this.#halfUs)];
    this.#spec = spec;
    this.#members = members;
    this.#buildStock = buildStock;
    this.#createWorld = createWorld;
  }

  /**
   * Judges the finished run. A part that it lacks gets further chances: without faults, with changing readings and with other seeds.
   * @returns false if a part is undecided, since the stock rules show too little of it, or the charge may have stopped it
   */
  end(violations: Violations): boolean {
    const [whole, secondHalf] = this.observers;
    const absent = PARTS.filter((part) => part.isMissing(whole));
    const stopped = PARTS.filter((part) => part.isMissing(secondHalf) && !absent.includes(part));
    const verdicts = [...this.#judge(absent, false, violations), ...this.#judge(stopped, true, violations)];
    return verdicts.length === 0 || areDecisive(verdicts);
  }

  /** @param isLate whether the parts worked at first, so that only the time from the middle of the run counts */
  #judge(parts: readonly Part[], isLate: boolean, violations: Violations): Verdict[] {
    const stockRuns: Outcomes[] = [];
    const ownRuns: Outcomes[] = [];
    return parts.map((part) => {
      let node: number | undefined;
      for (let i = 0; i < CONFIRMATIONS; i++) {
        const stock = () => (stockRuns[i] ??= this.#observe(i, isLate, [], this.#buildStock()));
        if (part.isNeedless?.(stock())) return "met";
        ownRuns[i] ??= this.#observe(i, isLate, parts);
        if (!part.isMissing(ownRuns[i])) return "met";
        if (isLate && ownRuns[i].dependsOnCharge) return "undecided";
        [node] = part.witnesses(stock(), ownRuns[i]);
        if (node === undefined) return "undecided";
      }
      const when = isLate ? `, from the middle of the run until ${ROUNDS} times its duration` : "";
      const what = `${part.what}${when}; without faults, that works with the stock rules, but not with the module`;
      violations.add("parts", node!, this.#spec.durationUs, () => what, part.property);
      return "violated";
    });
  }

  /** Runs the module, or else `stock`, and goes on while an awaited part is missing. */
  #observe(attempt: number, isLate: boolean, awaited: readonly Part[], stock?: Protocol): Outcomes {
    const spec = isLate ? this.#lateSpec() : { ...this.#spec, faults: probeFaults(this.#spec, 0, PROBE_STEPS) };
    let untilUs = isLate ? this.#halfUs : 0;
    const outcomes = new Outcomes(spec, this.#members, untilUs);
    const world = this.#createWorld(spec, outcomes, { atUs: 0, seed: `${spec.seed}/${attempt}` }, stock);
    // Half the time, so that a module may be slower.
    const stepUs = stock === undefined ? this.#spec.durationUs : this.#halfUs;
    do {
      untilUs = Math.min(untilUs + stepUs, spec.durationUs);
      world.runUntil(untilUs);
    } while (untilUs < spec.durationUs && awaited.some((part) => part.isMissing(outcomes)));
    outcomes.dependsOnCharge ||= world.depletion.isChargeRead;
    return outcomes;
  }

  /** The probe begins late, since a filter may adapt to it, and spares the last round, since one may reject it as implausible. */
  #lateSpec(): WorldSpec {
    const faults = probeFaults(repeatSamples(this.#spec, ROUNDS - 1), this.#halfUs, (ROUNDS - 1) * PROBE_STEPS);
    return { ...repeatSamples(this.#spec, ROUNDS), faults };
  }
}
