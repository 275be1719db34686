/**
 * The digest covers every observable event, in each node's order, and nothing else.
 * The digest is a hash of a run's events, kept in total, per node and per time window (WINDOW_US).
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { NameIndex } from "../../models/base/name-index.ts";
import { deriveKey, RngKeyArray } from "../../models/base/random.ts";
import { Digest } from "../../sim/digest.ts";
import { FRAME_OUTCOMES } from "../../sim/net/frame-outcome.ts";
import type { Observer } from "../../sim/observer.ts";
import { ObserverHub } from "../../sim/observer-hub.ts";

const NAMES = ["a", "b", "c"];
const KEYS = new RngKeyArray(NAMES.length, (node) => deriveKey({ k0: 1, k1: 2 }, NAMES[node]));
const INDEX = NameIndex.of(NAMES.length, (node) => NAMES[node]);
const WINDOW_US = 1000;
const END_US = 10_000;

/** An observable event and its time. */
interface ObservedEvent {
  readonly atUs: number;
  readonly node: number;
  readonly kind: "frame" | "copies" | "outcome" | "delivery" | "death";
  readonly other: number;
  readonly bytes: readonly number[];
  readonly number: number;
  readonly value: number;
}

const anyEvent: fc.Arbitrary<ObservedEvent> = fc.record({
  atUs: fc.nat(END_US - 1),
  node: fc.nat(2),
  kind: fc.constantFrom("frame", "copies", "outcome", "delivery", "death"),
  other: fc.nat(2),
  bytes: fc.array(fc.nat(255), { minLength: 1, maxLength: 9 }),
  number: fc.integer({ min: 1, max: 1e6 }),
  value: fc.double({ noNaN: true }),
});
const history = fc.array(anyEvent, { minLength: 1, maxLength: 12 });

function digestOf(all: readonly ObservedEvent[]): Digest {
  const clock = { nowUs: 0 };
  const digest = new Digest(KEYS, WINDOW_US, END_US);
  const hub = new ObserverHub(clock, digest, KEYS, INDEX, []);
  for (const one of all) {
    clock.nowUs = one.atUs;
    emitEvent(hub, one);
  }
  return digest;
}

function emitEvent(hub: ObserverHub, { node, kind, other, bytes, number, value }: ObservedEvent): void {
  if (kind === "frame") hub.frameOnAir(node, 1, number, other, Uint8Array.from(bytes));
  else if (kind === "copies") hub.copiesOnAir(node, number, number, number);
  else if (kind === "outcome") hub.frameOutcome(node, other, number % 2 === 0 ? "received" : "link-loss");
  else if (kind === "delivery") hub.delivered(node, NAMES[other], number, value, 1 + (number % 3));
  else hub.died(node);
}

const inOrder = (all: readonly ObservedEvent[]) => all.toSorted((x, y) => x.atUs - y.atUs);
const windowsOf = (digest: Digest) =>
  Array.from({ length: digest.windows }, (_, window) => digest.windowDigest(window));

/** Mutations of one field of an event. */
const CHANGES: { readonly [way: string]: (one: ObservedEvent) => ObservedEvent } = {
  "its time": (one) => ({ ...one, atUs: one.atUs + 1 }),
  "its node": (one) => ({ ...one, node: (one.node + 1) % 3 }),
  "its peer": (one) => (one.kind === "copies" || one.kind === "death" ? one : { ...one, other: (one.other + 1) % 3 }),
  "a bit of its bytes": (one) =>
    one.kind === "frame" ? { ...one, bytes: [one.bytes[0] ^ 1, ...one.bytes.slice(1)] } : one,
  "its number": (one) => (one.kind === "death" ? one : { ...one, number: one.number + 1 }),
  "its value": (one) => (one.kind === "delivery" ? { ...one, value: one.value === 1.5 ? 2.5 : 1.5 } : one),
};

describe("the digest", () => {
  it.each(Object.entries(CHANGES))("changes when one event differs in %s", (_, change) => {
    fc.assert(
      fc.property(history, fc.nat(), (all, pick) => {
        const at = pick % all.length;
        const changed = change(all[at]);
        fc.pre(JSON.stringify(changed) !== JSON.stringify(all[at]));
        const other = all.map((one, i) => (i === at ? changed : one));
        expect(digestOf(inOrder(other)).total()).not.toBe(digestOf(inOrder(all)).total());
      }),
    );
  });

  it("covers hop counts, header bytes, boots and deaths, but not counters", () => {
    const one = (emit: (hub: ObserverHub) => void) => {
      const digest = new Digest(KEYS, WINDOW_US, END_US);
      emit(new ObserverHub({ nowUs: 5 }, digest, KEYS, INDEX, []));
      return digest.total();
    };
    // The pairs below differ in the hop count (2, 3) and in the bytes on air (20, 21).
    const frame = Uint8Array.of(1, 2, 3);
    expect(one((hub) => hub.delivered(0, "a", 7, 1, 2))).not.toBe(one((hub) => hub.delivered(0, "a", 7, 1, 3)));
    expect(one((hub) => hub.frameOnAir(0, 9, 20, 1, frame))).not.toBe(one((hub) => hub.frameOnAir(0, 9, 21, 1, frame)));
    expect(one((hub) => hub.booted(0))).not.toBe(one(() => undefined));
    expect(one((hub) => hub.booted(0))).not.toBe(one((hub) => hub.died(0)));
    // Counters are not part of the digest.
    expect(one((hub) => hub.noted(0, "duplicate"))).toBe(one(() => undefined));
  });

  it("hashes the current contents of a reused frame buffer", () => {
    const observe = (first: Uint8Array, second: (before: Uint8Array) => Uint8Array) => {
      const clock = { nowUs: 5 };
      const digest = new Digest(KEYS, WINDOW_US, END_US);
      const hub = new ObserverHub(clock, digest, KEYS, INDEX, []);
      hub.frameOnAir(0, 0, 3, 1, first);
      clock.nowUs = 6;
      hub.frameOnAir(0, 0, 3, 1, second(first));
      return digest.total();
    };
    const overwriteInPlace = (before: Uint8Array) => before.fill(9);
    expect(observe(Uint8Array.of(1, 2, 3), overwriteInPlace)).toBe(
      observe(Uint8Array.of(1, 2, 3), () => Uint8Array.of(9, 9, 9)),
    );
  });

  it("depends on the order of events at one node, but not of simultaneous events at different nodes", () => {
    fc.assert(
      fc.property(anyEvent, anyEvent, (x, y) => {
        const first = { ...x, atUs: 5, node: 0 };
        const apart = { ...y, atUs: 5, node: 1 };
        expect(digestOf([first, apart]).total()).toBe(digestOf([apart, first]).total());
        const second = { ...y, atUs: 5, node: 0 };
        fc.pre(digestOf([first]).nodeDigest(0) !== digestOf([second]).nodeDigest(0));
        expect(digestOf([first, second]).total()).not.toBe(digestOf([second, first]).total());
      }),
    );
  });

  it("is the same for batched and single frame outcomes, as are the observer calls", () => {
    const outcome = fc.record({ node: fc.nat(2), number: fc.nat(FRAME_OUTCOMES.length - 1) });
    fc.assert(
      fc.property(fc.array(outcome), fc.nat(2), fc.nat(END_US - 1), (outcomes, from, nowUs) => {
        const observe = (emitAll: (hub: ObserverHub) => void) => {
          const digest = new Digest(KEYS, WINDOW_US, END_US);
          const calls: unknown[] = [];
          const observer: Observer = { frameOutcome: (...args) => calls.push(args) };
          emitAll(new ObserverHub({ nowUs }, digest, KEYS, INDEX, [observer]));
          return [digest.total(), windowsOf(digest), calls];
        };
        const receivers = Int32Array.from(outcomes, ({ node }) => node);
        const numbers = Int32Array.from(outcomes, ({ number }) => number);
        expect(observe((hub) => hub.frameOutcomes(receivers, from, numbers, outcomes.length))).toEqual(
          observe((hub) => {
            for (const { node, number } of outcomes) hub.frameOutcome(node, from, FRAME_OUTCOMES[number]);
          }),
        );
      }),
    );
  });

  it("assigns each event to the window that contains its time, start inclusive", () => {
    fc.assert(
      fc.property(history, anyEvent, fc.boolean(), (all, one, isAtEdge) => {
        const atUs = isAtEdge ? one.atUs - (one.atUs % WINDOW_US) : one.atUs;
        const before = all.filter((other) => other.atUs <= atUs);
        const without = windowsOf(digestOf(inOrder(before)));
        const withIt = windowsOf(digestOf([...inOrder(before), { ...one, atUs }]));
        const differing = withIt.flatMap((sum, window) => (sum === without[window] ? [] : [window]));
        expect(differing).toEqual([Math.floor(atUs / WINDOW_US)]);
      }),
    );
  });
});
