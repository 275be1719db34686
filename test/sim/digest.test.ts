// The digest is a hash of a run's events, kept in total, per node and per time window (WINDOW_US).
// It must cover every observable event, in each node's order, and nothing else. Events reach it through the `ObserverHub`.
import * as fc from "fast-check";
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
  readonly peer: number;
  readonly bytes: readonly number[];
  /** Stands for the integer fields of each kind: a size, count, timestamp or outcome. */
  readonly number: number;
  readonly value: number;
}

const anyEvent: fc.Arbitrary<ObservedEvent> = fc.record({
  atUs: fc.nat(END_US - 1),
  node: fc.nat(2),
  kind: fc.constantFrom("frame", "copies", "outcome", "delivery", "death"),
  peer: fc.nat(2),
  bytes: fc.array(fc.nat(255), { minLength: 1, maxLength: 9 }),
  number: fc.integer({ min: 1, max: 1e6 }),
  value: fc.double({ noNaN: true }),
});
const anyHistory = fc.array(anyEvent, { minLength: 1, maxLength: 12 });

function digestOf(events: readonly ObservedEvent[]): Digest {
  const clock = { nowUs: 0 };
  const digest = new Digest(KEYS, WINDOW_US, END_US);
  const hub = new ObserverHub(clock, digest, KEYS, INDEX, []);
  for (const event of events) {
    clock.nowUs = event.atUs;
    emitEvent(hub, event);
  }
  return digest;
}

function emitEvent(hub: ObserverHub, { node, kind, peer, bytes, number, value }: ObservedEvent): void {
  const airtimeUs = 1;
  const hops = 1 + (number % 3);
  if (kind === "frame") hub.frameOnAir(node, airtimeUs, number, peer, Uint8Array.from(bytes));
  else if (kind === "copies") hub.copiesOnAir(node, number, number, number);
  else if (kind === "outcome") hub.frameOutcome(node, peer, number % 2 === 0 ? "received" : "link-loss");
  else if (kind === "delivery") hub.delivered(node, NAMES[peer], number, value, hops);
  else hub.died(node);
}

const sortedByTime = (events: readonly ObservedEvent[]) => events.toSorted((x, y) => x.atUs - y.atUs);
const windowsOf = (digest: Digest) =>
  Array.from({ length: digest.windows }, (_, window) => digest.windowDigest(window));

/** Mutations of one field of an event. */
const CHANGES: { readonly [way: string]: (event: ObservedEvent) => ObservedEvent } = {
  "its time": (event) => ({ ...event, atUs: event.atUs + 1 }),
  "its node": (event) => ({ ...event, node: (event.node + 1) % 3 }),
  "its peer": (event) =>
    event.kind === "copies" || event.kind === "death" ? event : { ...event, peer: (event.peer + 1) % 3 },
  "a bit of its bytes": (event) =>
    event.kind === "frame" ? { ...event, bytes: [event.bytes[0] ^ 1, ...event.bytes.slice(1)] } : event,
  "its number": (event) => (event.kind === "death" ? event : { ...event, number: event.number + 1 }),
  "its value": (event) => (event.kind === "delivery" ? { ...event, value: event.value === 1.5 ? 2.5 : 1.5 } : event),
};

describe("the digest", () => {
  it.each(Object.entries(CHANGES))("changes when one event differs in %s", async (_, change) => {
    await fc.assert(
      fc.property(anyHistory, fc.nat(), (events, pick) => {
        const at = pick % events.length;
        const changed = change(events[at]);
        fc.pre(JSON.stringify(changed) !== JSON.stringify(events[at]));
        const other = events.map((event, i) => (i === at ? changed : event));
        expect(digestOf(sortedByTime(other)).total()).not.toBe(digestOf(sortedByTime(events)).total());
      }),
    );
  });

  it("covers hop counts, header bytes, boots and deaths, but not counters", () => {
    const digestAfter = (emit: (hub: ObserverHub) => void) => {
      const digest = new Digest(KEYS, WINDOW_US, END_US);
      emit(new ObserverHub({ nowUs: 5 }, digest, KEYS, INDEX, []));
      return digest.total();
    };
    const [node, peer, timestampMs, value, airtimeUs] = [0, 1, 7, 1, 9];
    const withHops = (hops: number) => digestAfter((hub) => hub.delivered(node, "a", timestampMs, value, hops));
    const withBytesOnAir = (bytes: number) =>
      digestAfter((hub) => hub.frameOnAir(node, airtimeUs, bytes, peer, Uint8Array.of(1, 2, 3)));
    const empty = digestAfter(() => undefined);
    const withBoot = digestAfter((hub) => hub.booted(node));
    const withDeath = digestAfter((hub) => hub.died(node));
    const withCounter = digestAfter((hub) => hub.noted(node, "duplicate"));
    expect(withHops(2)).not.toBe(withHops(3));
    expect(withBytesOnAir(20)).not.toBe(withBytesOnAir(21));
    expect(withBoot).not.toBe(empty);
    expect(withBoot).not.toBe(withDeath);
    expect(withCounter).toBe(empty);
  });

  it("hashes the current contents of a reused frame buffer", () => {
    const observe = (first: Uint8Array, second: (before: Uint8Array) => Uint8Array) => {
      const clock = { nowUs: 5 };
      const digest = new Digest(KEYS, WINDOW_US, END_US);
      const hub = new ObserverHub(clock, digest, KEYS, INDEX, []);
      const [node, airtimeUs, bytesOnAir, peer] = [0, 0, 3, 1];
      hub.frameOnAir(node, airtimeUs, bytesOnAir, peer, first);
      clock.nowUs = 6;
      hub.frameOnAir(node, airtimeUs, bytesOnAir, peer, second(first));
      return digest.total();
    };
    const overwriteInPlace = (before: Uint8Array) => before.fill(9);
    expect(observe(Uint8Array.of(1, 2, 3), overwriteInPlace)).toBe(
      observe(Uint8Array.of(1, 2, 3), () => Uint8Array.of(9, 9, 9)),
    );
  });

  it("depends on the order of events at one node, but not of simultaneous events at different nodes", async () => {
    await fc.assert(
      fc.property(anyEvent, anyEvent, (x, y) => {
        const first = { ...x, atUs: 5, node: 0 };
        const atOtherNode = { ...y, atUs: 5, node: 1 };
        expect(digestOf([first, atOtherNode]).total()).toBe(digestOf([atOtherNode, first]).total());
        const second = { ...y, atUs: 5, node: 0 };
        fc.pre(digestOf([first]).nodeDigest(0) !== digestOf([second]).nodeDigest(0));
        expect(digestOf([first, second]).total()).not.toBe(digestOf([second, first]).total());
      }),
    );
  });

  it("is the same for batched and single frame outcomes, as are the observer calls", async () => {
    // The later outcomes occur only at senders, and so never in bulk.
    const outcome = fc.record({ node: fc.nat(2), number: fc.nat(FRAME_OUTCOMES.indexOf("switch-full")) });
    await fc.assert(
      fc.property(fc.array(outcome), fc.nat(2), fc.nat(END_US - 1), (outcomes, from, nowUs) => {
        const observe = (emitAll: (hub: ObserverHub) => void) => {
          const digest = new Digest(KEYS, WINDOW_US, END_US);
          const calls: unknown[] = [];
          const observer: Observer = { frameOutcome: (...args) => calls.push(args) };
          emitAll(new ObserverHub({ nowUs }, digest, KEYS, INDEX, [observer]));
          return { total: digest.total(), windows: windowsOf(digest), calls };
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

  it("assigns each event to the window that contains its time, start inclusive", async () => {
    await fc.assert(
      fc.property(anyHistory, anyEvent, fc.boolean(), (events, event, isAtEdge) => {
        const atUs = isAtEdge ? event.atUs - (event.atUs % WINDOW_US) : event.atUs;
        const before = events.filter((other) => other.atUs <= atUs);
        const without = windowsOf(digestOf(sortedByTime(before)));
        const withIt = windowsOf(digestOf([...sortedByTime(before), { ...event, atUs }]));
        const differing = withIt.flatMap((sum, window) => (sum === without[window] ? [] : [window]));
        expect(differing).toEqual([Math.floor(atUs / WINDOW_US)]);
      }),
    );
  });
});
