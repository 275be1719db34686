// Plumtree against a reference model of one node, and in small networks with failures. A node sends payloads to its eager peers and only
// announcements (IHAVE) to its lazy ones. A duplicate makes a link lazy (PRUNE); requesting a missed message makes it eager (GRAFT).
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { TIMER } from "../../../../sim/protocol/framework/timers.ts";
import { DuplicateFilter } from "../../../../sim/protocol/gossip/duplicate-filter.ts";
import {
  decodeControlOrError,
  encodeControl,
  type GossipControl,
  isControl,
  Plumtree,
  type PlumtreeSettings,
} from "../../../../sim/protocol/gossip/plumtree.ts";
import type { Message, MessageCodec } from "../../../../sim/protocol/gossip/relay.ts";
import { MessageIdTable } from "../../../../sim/protocol/gossip/seen-cache.ts";
import { FakeHost } from "../../../support/fake-host.ts";
import { FakeNetwork } from "../../../support/fake-network.ts";
import { assertProperty, reach } from "../../../support/properties.ts";
import { protocolOf } from "../resonance/support.ts";

const PAYLOAD_MARKER = 9;
/** A message has three bytes: marker, number and TTL. */
const codec: MessageCodec<Message> = {
  decode: ([mark, number, ttl]) =>
    mark === PAYLOAD_MARKER ? { nodeId: "other", timestampMs: number, identity: `${number}/other`, ttl } : undefined,
  forwardedCopy: (message) => Uint8Array.of(PAYLOAD_MARKER, message.timestampMs, message.ttl - 1),
};

const SETTINGS: PlumtreeSettings = { ttl: 9, jitter: 0, graftAfter: 100, graftRetry: 40, keep: 3 };
const NEIGHBOURS = [1, 2, 3, 4];

/** A frame as text: `2:message 7/3` is number 7 with TTL 3, to neighbour 2. */
function formatFrame(to: number, frame: Uint8Array): string {
  const message = codec.decode(frame);
  if (message !== undefined) return `${to}:message ${message.timestampMs}/${message.ttl}`;
  const control = decodeControlOrError(frame) as GossipControl;
  return `${to}:${control.kind}${control.kind === "prune" ? "" : ` ${control.message.timestampMs}`}`;
}

type Step =
  | { readonly do: "message"; readonly number: number; readonly ttl: number; readonly from: number }
  | { readonly do: "ihave" | "graft"; readonly number: number; readonly from: number }
  | { readonly do: "prune"; readonly from: number }
  | { readonly do: "wait"; readonly us: number };

const number = fc.nat(7);
/** 9 is not a neighbour. */
const from = fc.constantFrom(...NEIGHBOURS, 9);
const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 2, arbitrary: fc.record({ do: fc.constant("message" as const), number, ttl: fc.nat(3), from }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constantFrom("ihave" as const, "graft" as const), number, from }) },
  fc.record({ do: fc.constant("prune" as const), from }),
  fc.record({ do: fc.constant("wait" as const), us: fc.nat(120) }),
);

/** The paper's algorithm for one node, with plain lists, and timers checked every µs. */
class Model {
  readonly sent: string[] = [];
  readonly lazy = new Set<number>();
  readonly known = new Set<number>();
  readonly forwarded = new Set<number>();
  kept: { number: number; ttl: number }[] = [];
  missing: { number: number; dueUs: number; announcers: number[] }[] = [];
  nowUs = 0;

  take(step: Step): void {
    if (step.do === "wait") for (let us = 0; us < step.us; us++) this.tick();
    else if (step.do === "message") this.receive(step.number, step.ttl, step.from);
    else if (step.do === "prune") this.makeLazy(step.from);
    else if (step.do === "graft") {
      this.lazy.delete(step.from);
      const kept = this.kept.find((one) => one.number === step.number);
      if (kept) this.sent.push(`${step.from}:message ${kept.number}/${kept.ttl}`);
      reach("the node answers a GRAFT", kept !== undefined);
      reach("a GRAFT comes too late for its message", kept === undefined && this.forwarded.has(step.number));
    } else if (step.do === "ihave" && !this.known.has(step.number)) {
      const waiting = this.missing.find((one) => one.number === step.number);
      if (!waiting)
        this.missing.push({ number: step.number, dueUs: this.nowUs + SETTINGS.graftAfter, announcers: [step.from] });
      else if (!waiting.announcers.includes(step.from)) waiting.announcers.push(step.from);
    }
  }

  private receive(number: number, ttl: number, from: number): void {
    if (this.known.has(number)) {
      this.makeLazy(from);
      this.sent.push(`${from}:prune`);
      return;
    }
    this.known.add(number);
    this.missing = this.missing.filter((one) => one.number !== number);
    this.lazy.delete(from);
    if (ttl === 0) return;
    this.forwarded.add(number);
    this.kept = [...this.kept, { number, ttl: ttl - 1 }].slice(-SETTINGS.keep);
    const others = NEIGHBOURS.filter((one) => one !== from);
    for (const one of others) if (!this.lazy.has(one)) this.sent.push(`${one}:message ${number}/${ttl - 1}`);
    for (const one of others) if (this.lazy.has(one)) this.sent.push(`${one}:ihave ${number}`);
    reach(
      "a lazy peer gets an announcement",
      others.some((one) => this.lazy.has(one)),
    );
  }

  private tick(): void {
    this.nowUs++;
    for (const one of this.missing.filter(({ dueUs }) => dueUs === this.nowUs)) {
      const announcer = one.announcers.shift()!;
      this.lazy.delete(announcer);
      this.sent.push(`${announcer}:graft ${one.number}`);
      reach("the node requests a missed message");
      one.dueUs = this.nowUs + SETTINGS.graftRetry;
    }
    this.missing = this.missing.filter(({ announcers }) => announcers.length > 0);
  }

  private makeLazy(from: number): void {
    if (NEIGHBOURS.includes(from)) this.lazy.add(from);
  }
}

/** Runs the real node, and restores it from its snapshot after every fifth step. */
function runNode(
  steps: readonly Step[],
  make = (...parts: ConstructorParameters<typeof Plumtree<Message>>) => new Plumtree(...parts),
) {
  const host = new FakeHost({ neighbours: NEIGHBOURS, sharedMedium: false });
  const cacheSettings = { seenCache: 64, identities: new MessageIdTable() };
  let relay = make(host, codec, SETTINGS);
  let filter = new DuplicateFilter(host, codec, cacheSettings, relay.overhears);
  steps.forEach((one, i) => {
    if (one.do === "wait") host.advance(one.us, { onTimer: (timer: number) => relay.onTimer(timer) } as never);
    else {
      const message = filter.receive(frameOf(one), one.from);
      if (message !== undefined) {
        filter.markSeen(message);
        relay.onAccepted(message, one.from);
      }
    }
    if (i % 5 !== 4) return;
    const [tree, seen] = [structuredClone(relay.snapshot()), filter.identities];
    relay = make(host, codec, SETTINGS, tree);
    filter = new DuplicateFilter(host, codec, cacheSettings, relay.overhears, seen);
    host.timers.delete(TIMER.graft);
    relay.start();
  });
  return { frames: host.sent.map(({ to, frame }) => formatFrame(to!, frame)), lazy: relay.snapshot().lazy };
}

function frameOf(one: Exclude<Step, { readonly do: "wait" }>): Uint8Array {
  if (one.do === "message") return Uint8Array.of(PAYLOAD_MARKER, one.number, one.ttl);
  if (one.do === "prune") return encodeControl({ kind: "prune" });
  return encodeControl({ kind: one.do, message: { nodeId: "other", timestampMs: one.number } });
}

describe("a Plumtree node", () => {
  const steps = fc.array(step, { maxLength: 60 });
  const modelled = (all: readonly Step[]) => {
    const model = new Model();
    for (const one of all) model.take(one);
    return { frames: model.sent, lazy: [...model.lazy].sort((a, b) => a - b) };
  };

  it("sends the same frames as the model for any input, also across snapshots", async () => {
    await assertProperty(
      [
        "a lazy peer gets an announcement",
        "the node answers a GRAFT",
        "the node requests a missed message",
        "a GRAFT comes too late for its message",
      ],
      fc.property(steps, (all) => {
        expect(runNode(all)).toEqual(modelled(all));
      }),
      { numRuns: 600 },
    );
  });

  it("differs from the model if pruning or grafting is disabled", async () => {
    class NeverPrunes extends Plumtree<Message> {
      override onDuplicate(): void {}
    }
    class NeverGrafts extends Plumtree<Message> {
      override onTimer(): void {}
    }
    for (const Faulty of [NeverPrunes, NeverGrafts]) {
      const makeFaulty = (...parts: ConstructorParameters<typeof Plumtree<Message>>) => new Faulty(...parts);
      const differsFromModel = (all: readonly Step[]) =>
        runNode(all, makeFaulty).frames.join() !== modelled(all).frames.join();
      expect((await fc.sample(steps, 60)).some(differsFromModel)).toBe(true);
    }
  });

  it("keeps bounded state under any control traffic", () => {
    const host = new FakeHost({ neighbours: NEIGHBOURS, sharedMedium: false });
    const relay = new Plumtree(host, codec, SETTINGS);
    const emptyCache = { knows: () => false };
    for (let n = 0; n < 500; n++) {
      const message = { nodeId: `n${n}`, timestampMs: n };
      relay.handleControl(encodeControl({ kind: "ihave", message }), 1 + (n % 4), emptyCache);
      relay.originate(Uint8Array.of(PAYLOAD_MARKER, n % 256, 1), n);
    }
    for (let stranger = 0; stranger < 500; stranger++)
      relay.handleControl(encodeControl({ kind: "prune" }), stranger, emptyCache);
    const { lazy, kept, missing } = relay.snapshot();
    // Only neighbours become lazy peers; `keep` is 3; at most 64 announced messages are awaited.
    expect(lazy).toEqual(NEIGHBOURS);
    expect(kept).toHaveLength(3);
    expect(missing).toHaveLength(64);
  });
});

describe("a network", () => {
  /** A connected graph: a random tree and further edges. */
  const graph = fc
    .record({
      parents: fc.array(fc.nat(1000), { minLength: 3, maxLength: 14 }),
      chords: fc.array(fc.tuple(fc.nat(99), fc.nat(99)), { maxLength: 20 }),
    })
    .map(({ parents, chords }) => {
      const order = parents.length + 1;
      const sets = Array.from({ length: order }, () => new Set<number>());
      const edges = [
        ...parents.map((parent, i) => [i + 1, parent % (i + 1)]),
        ...chords.map(([a, b]) => [a % order, b % order]),
      ];
      for (const [a, b] of edges) {
        if (a === b) continue;
        sets[a].add(b);
        sets[b].add(a);
      }
      return sets.map((set) => [...set].sort((a, b) => a - b));
    });
  const plumtree = { kind: "plumtree", graftAfter: 50_000, graftRetry: 20_000, keep: 16 } as const;
  const networkOf = (neighbours: number[][]) =>
    new FakeNetwork(protocolOf({ forward: plumtree, ttl: 64, jitter: 0 }), neighbours, () => ({ sharedMedium: false }));
  /** Readings so far apart that a node's filter sends each after the other. */
  const [LOW, HIGH] = [25, 75];
  /** Publishes a message; returns the number of payloads sent and of nodes reached, including the origin. */
  const spread = (network: FakeNetwork, origin: number, value: number) => {
    const before = network.hosts.map(({ sent, deliveries }) => ({ sent: sent.length, deliveries: deliveries.length }));
    network.sample(origin, value);
    network.settle();
    const sent = network.hosts.flatMap(({ sent: all }, i) => all.slice(before[i].sent));
    const reached = network.hosts.filter(
      ({ deliveries }, i) => i === origin || deliveries.length > before[i].deliveries,
    ).length;
    // Control frames begin with 0.
    return { reached, payloads: sent.filter(({ frame }) => frame[0] !== 0).length };
  };

  it("converges to a spanning tree: all nodes receive every message, without duplicates from the second on", async () => {
    await assertProperty(
      ["the graph has a cycle"],
      fc.property(graph, fc.nat(99), (neighbours, at) => {
        const network = networkOf(neighbours);
        const order = neighbours.length;
        const edges = neighbours.reduce((sum, { length }) => sum + length, 0) / 2;
        reach("the graph has a cycle", edges >= order);
        const first = spread(network, at % order, LOW);
        expect(first.reached).toBe(order);
        // The first message is flooded: each node sends it on every link but the one it came from.
        expect(first.payloads).toBe(2 * edges - (order - 1));
        expect(spread(network, at % order, HIGH)).toEqual({ reached: order, payloads: order - 1 });
        expect(spread(network, (at * 7) % order, LOW).reached).toBe(order);
      }),
      { numRuns: 60 },
    );
  });

  it("repairs the tree after node failures, and reaches all nodes that are still connected", async () => {
    await assertProperty(
      ["a node grafts a link", "the failures cut off a live node"],
      fc.property(graph, fc.nat(99), (neighbours, at) => {
        const network = networkOf(neighbours);
        const order = neighbours.length;
        const origin = at % order;
        spread(network, origin, LOW);
        const dead = new Set(
          Array.from({ length: order }, (_, i) => i).filter((i) => i !== origin && (i * 7 + at) % 3 === 0),
        );
        network.carries = (from, to) => !dead.has(from) && !dead.has(to);
        const reachable = new Set([origin]);
        for (const one of reachable) for (const next of neighbours[one]) if (!dead.has(next)) reachable.add(next);
        expect(spread(network, origin, HIGH).reached).toBe(reachable.size);
        const frames = network.hosts.flatMap(({ sent }) => sent.map(({ frame }) => frame));
        reach(
          "a node grafts a link",
          frames.some((frame) => isControl(frame) && (decodeControlOrError(frame) as GossipControl).kind === "graft"),
        );
        reach("the failures cut off a live node", reachable.size + dead.size < order);
      }),
      { numRuns: 60 },
    );
  });

  it("recovers a lost payload through IHAVE, unless the announcements are lost too", () => {
    // A ring has two paths to every node; one of them loses a payload.
    const ring = Array.from({ length: 8 }, (_, i) => [(i + 7) % 8, (i + 1) % 8].sort((a, b) => a - b));
    for (const [losesAnnouncements, reached] of [
      [false, 8],
      // Without IHAVE, the four nodes of the branch behind the link 0 → 1 are not reached.
      [true, 4],
    ] as const) {
      const network = networkOf(ring);
      spread(network, 0, LOW);
      let dropsNextFrame = true;
      network.carries = (from, to, frame) => {
        if (losesAnnouncements && frame[0] === 0) return false;
        if (!(dropsNextFrame && from === 0 && to === 1)) return true;
        dropsNextFrame = false;
        return false;
      };
      expect(spread(network, 0, HIGH).reached).toBe(reached);
    }
  });
});
