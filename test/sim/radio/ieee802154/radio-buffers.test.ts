/** Radio frame buffers are reused, so reading a frame after its release must not affect a run. */
import fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { Protocol } from "../../../../sim/host.ts";
import { FrameBufferPool } from "../../../../sim/net/frame-buffer-pool.ts";
import { cachePacket } from "../../../../sim/net/packet-cache.ts";
import { FrameQueue, NO_FRAME } from "../../../../sim/radio/ieee802154/frame-queue.ts";
import { World } from "../../../../sim/world.ts";
import type { WorldSpec } from "../../../../sim/world-spec.ts";
import { radioRecipe, radioWorldOf } from "../../../support/radio-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";
import { protocol as mqtt } from "../../protocol/baseline/mqtt/support.ts";

const POISON = 0xee;
const { takeBack } = FrameBufferPool.prototype;

afterEach(() => {
  vi.restoreAllMocks();
});

/** Overwrites each released buffer and its cached packet. */
function poison(): void {
  vi.spyOn(FrameBufferPool.prototype, "takeBack").mockImplementation(function (this: FrameBufferPool, frame) {
    frame.fill(POISON);
    const nothing = { source: 1, destination: 2, hopLimit: 1, sourcePort: 61616, destinationPort: 61616 };
    cachePacket(frame, { kind: "udp", ...nothing, payload: Uint8Array.of(POISON) }, -1);
    takeBack.call(this, frame);
  });
}

interface RunSummary {
  readonly digest: string;
  readonly given: number;
}

/** A run's digest, and the number of pooled buffers that were released. */
function summarise(spec: WorldSpec, protocol: Protocol): RunSummary {
  const isGiven = vi.spyOn(FrameBufferPool.prototype, "isGiven");
  const world = new World(spec, protocol);
  world.run();
  const given = isGiven.mock.results.filter(({ value }) => value === true).length;
  isGiven.mockRestore();
  return { digest: world.digest.total(), given };
}

/** Broadcasts its name periodically; each name is forwarded for three hops. */
const flooding = toyProtocol((host) => ({
  start: () => host.setTimer(0, 100_000),
  onTimer: () => {
    host.broadcast(new TextEncoder().encode(host.name), 0);
    host.setTimer(0, 300_000);
  },
  onFrame: (frame) => {
    if (frame.filter((byte) => byte === 0).length < 3) host.broadcast(Uint8Array.of(...frame, 0), 0);
  },
}));
const PROTOCOLS: { readonly [name: string]: Protocol } = { "mqtt, QoS 1": mqtt({ qos: 1 }, "all"), flooding };

describe.each(Object.entries(PROTOCOLS))("%s over radio", (_name, protocol) => {
  it("gives the same run if released buffers are poisoned", () => {
    fc.assert(
      fc.property(radioRecipe, (recipe) => {
        const spec = radioWorldOf(recipe);
        const first = summarise(spec, protocol);
        poison();
        expect(summarise(spec, protocol)).toEqual(first);
        vi.restoreAllMocks();
      }),
      { numRuns: 25 },
    );
  });
});

describe("the comparison", () => {
  const spec = radioWorldOf({
    ...fc.sample(radioRecipe, { seed: 1, numRuns: 1 })[0],
    positions: [
      { x: 30, y: 0 },
      { x: 0, y: 30 },
    ],
    samples: 12,
    capacityC: 7200,
    shadowingDb: 0,
  });

  it("is exercised: the runs release pooled buffers", () => {
    for (const protocol of Object.values(PROTOCOLS)) expect(summarise(spec, protocol).given).toBeGreaterThan(5);
  });

  it("detects a queue that releases a buffer on enqueuing instead of after sending", () => {
    const first = summarise(spec, flooding);
    poison();
    const { push } = FrameQueue.prototype;
    vi.spyOn(FrameQueue.prototype, "push").mockImplementation(function (this: FrameQueue, node, to, frame, token) {
      new FrameBufferPool().takeBack(frame);
      return push.call(this, node, to, frame, token);
    });
    expect(summarise(spec, flooding).digest).not.toBe(first.digest);
  });
});

/** Random queue operations, on pooled buffers and on buffers of the caller. */
const anySteps = fc.array(
  fc.record({ node: fc.nat(2), bytes: fc.integer({ min: 1, max: 2 }), isOurs: fc.boolean(), what: fc.nat(9) }),
  { maxLength: 60 },
);

describe("FrameQueue", () => {
  it("never hands out a buffer that is queued or that it does not own", () => {
    fc.assert(
      fc.property(anySteps, (steps) => {
        const queue = new FrameQueue(Uint16Array.of(4, 4, 4));
        const queued: Uint8Array[][] = [[], [], []];
        const theirs = new Set<Uint8Array>();
        for (const { node, bytes, isOurs, what } of steps) {
          // `what` below 3 removes a frame, 9 clears the queue, and the rest enqueue one.
          if (what < 3 && queue.size(node) > 0) {
            queue.remove(node, queue.firstHead(node));
            queued[node].shift();
          } else if (what === 9) {
            queue.clear(node);
            queued[node] = [];
          } else {
            const frame = isOurs ? queue.buffer(bytes) : new Uint8Array(bytes);
            expect(queued.flat()).not.toContain(frame);
            expect(theirs.has(frame)).toBe(false);
            if (!isOurs) theirs.add(frame);
            if (queue.push(node, 0, frame, 0)) queued[node].push(frame);
          }
          queued.forEach((frames, one) => {
            expect(queue.bytesOf(queue.firstHead(one))).toBe(frames[0] ?? queue.bytesOf(NO_FRAME));
            expect(queue.size(one)).toBe(frames.length);
          });
        }
      }),
    );
  });

  it("reuses the buffer of a sent frame, but not that of an aborted one", () => {
    const queue = new FrameQueue(Uint16Array.of(2));
    const frame = queue.buffer(5);
    queue.push(0, 0, frame, 0);
    queue.remove(0, queue.firstHead(0));
    expect(queue.buffer(5)).toBe(frame);
    queue.push(0, 0, frame, 0);
    queue.clear(0);
    expect(queue.buffer(5)).not.toBe(frame);
  });
});
