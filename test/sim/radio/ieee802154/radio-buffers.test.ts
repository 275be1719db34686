/**
 * Radio frame buffers are pooled and reused, so nothing may read a frame after its release. The tests overwrite ("poison") released
 * buffers and compare digests, the hashes of a run's events. `radioRecipe` generates random IEEE 802.15.4 networks of 2 to 6 nodes.
 */
import * as fc from "fast-check";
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
  readonly releasedBuffers: number;
}

/** A run's digest, and the number of pooled buffers that were released. */
function summarise(spec: WorldSpec, protocol: Protocol): RunSummary {
  const isGiven = vi.spyOn(FrameBufferPool.prototype, "isGiven");
  const world = new World(spec, protocol);
  world.run();
  const releasedBuffers = isGiven.mock.results.filter(({ value }) => value === true).length;
  isGiven.mockRestore();
  return { digest: world.digest.total(), releasedBuffers };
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
  it("gives the same run if released buffers are poisoned", async () => {
    await fc.assert(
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

describe("the comparison", async () => {
  const spec = radioWorldOf({
    ...(await fc.sample(radioRecipe, { seed: 1, numRuns: 1 }))[0],
    positions: [
      { x: 30, y: 0 },
      { x: 0, y: 30 },
    ],
    samples: 12,
    capacityC: 7200,
    shadowingDb: 0,
  });

  it("is exercised: the runs release pooled buffers", () => {
    for (const protocol of Object.values(PROTOCOLS))
      expect(summarise(spec, protocol).releasedBuffers).toBeGreaterThan(5);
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

/** For pushes whose destination and token do not matter. */
const [ANY_DESTINATION, ANY_TOKEN] = [0, 0];

/** Random queue operations, on pooled buffers and on buffers of the caller. */
const anySteps = fc.array(
  fc.record({
    node: fc.nat(2),
    bytes: fc.integer({ min: 1, max: 2 }),
    isPooled: fc.boolean(),
    action: fc.oneof(
      { arbitrary: fc.constant("push"), weight: 6 },
      { arbitrary: fc.constant("remove"), weight: 3 },
      { arbitrary: fc.constant("clear"), weight: 1 },
    ),
  }),
  { maxLength: 60 },
);

describe("FrameQueue", () => {
  it("never hands out a buffer that is queued or that it does not own", async () => {
    await fc.assert(
      fc.property(anySteps, (steps) => {
        const queue = new FrameQueue(Uint16Array.of(4, 4, 4));
        const queued: Uint8Array[][] = [[], [], []];
        const callersBuffers = new Set<Uint8Array>();
        for (const { node, bytes, isPooled, action } of steps) {
          if (action === "remove" && queue.size(node) > 0) {
            queue.remove(node, queue.firstHead(node));
            queued[node].shift();
          } else if (action === "clear") {
            queue.clear(node);
            queued[node] = [];
          } else {
            const frame = isPooled ? queue.buffer(bytes) : new Uint8Array(bytes);
            expect(queued.flat()).not.toContain(frame);
            expect(callersBuffers.has(frame)).toBe(false);
            if (!isPooled) callersBuffers.add(frame);
            if (queue.push(node, ANY_DESTINATION, frame, ANY_TOKEN)) queued[node].push(frame);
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
    const node = 0;
    const queue = new FrameQueue(Uint16Array.of(2));
    const frame = queue.buffer(5);
    queue.push(node, ANY_DESTINATION, frame, ANY_TOKEN);
    queue.remove(node, queue.firstHead(node));
    expect(queue.buffer(5)).toBe(frame);
    queue.push(node, ANY_DESTINATION, frame, ANY_TOKEN);
    queue.clear(node);
    expect(queue.buffer(5)).not.toBe(frame);
  });
});
