/**
 * Frame buffers are reused, so none may be read before it is filled or after it is released. The tests overwrite ("poison") such
 * buffers and compare the runs. `worldOf` builds a line of nodes with extra links (`chords`); `PLAIN` is its lossless default,
 * and `worldRecipe` a random one. A digest is a hash of a run's events.
 */
import * as fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { Protocol } from "../../../sim/host.ts";
import { FrameBufferPool } from "../../../sim/net/frame-buffer-pool.ts";
import { FlightPool } from "../../../sim/net/instant-links.ts";
import { cachePacket } from "../../../sim/net/packet-cache.ts";
import type { Observer } from "../../../sim/observer.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { flooder, toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf, worldRecipe } from "../../support/worlds.ts";

/** Floods every sample above 60; samples are uniform between 0 and 100. */
const flooding = flooder(60);
const TRACE_ROWS = 20_000;
const POISON = 0xee;
/** Buffers released since the counter was reset. */
let released = 0;

/** Overwrites a frame and its cached packet. */
function poisonFrame(frame: Uint8Array): void {
  frame.fill(POISON);
  const ports = { sourcePort: 0xf0b0, destinationPort: 0xf0b0 };
  cachePacket(frame, { kind: "udp", source: 0, destination: 0, hopLimit: 1, ...ports, payload: frame }, 0);
}

/** Poisons buffers on allocation and release; with `isTooEarly`, already after the first reception. */
function poison({ isTooEarly = false } = {}): void {
  const { give, takeBack } = FrameBufferPool.prototype;
  vi.spyOn(FrameBufferPool.prototype, "give").mockImplementation(function (this: FrameBufferPool, bytes) {
    const given = give.call(this, bytes);
    poisonFrame(given);
    return given;
  });
  vi.spyOn(FrameBufferPool.prototype, "takeBack").mockImplementation(function (this: FrameBufferPool, frame) {
    poisonFrame(frame);
    takeBack.call(this, frame);
    released++;
  });
  const { release } = FlightPool.prototype;
  vi.spyOn(FlightPool.prototype, "release").mockImplementation(function (this: FlightPool, flight) {
    const frame = this.frameOf(flight);
    release.call(this, flight);
    if (isTooEarly) poisonFrame(frame);
  });
}

/** A run's digest, observer calls (with frame bytes) and trace. */
function observe(spec: WorldSpec, protocol: Protocol): string {
  const trace = new Trace(TRACE_ROWS);
  const calls: unknown[] = [];
  const observer: Observer = {
    frameOnAir: (node, startUs, airtimeUs, bytes, to, frame) =>
      calls.push([node, startUs, airtimeUs, bytes, to, ...frame]),
    frameOutcome: (...args) => calls.push(args),
    delivered: (...args) => calls.push(args),
    noted: (...args) => calls.push(args),
  };
  const world = new World({ ...spec, trace }, protocol, [observer]);
  world.run();
  const rows = Array.from({ length: trace.length }, (_, row) => trace.row(row));
  return JSON.stringify([world.digest.total(), calls, rows]);
}

/** Every node sends its name to the gateway over a stream, and the gateway echoes it. */
const echoProtocol = toyProtocol((host) => {
  const isGateway = host.nextHopToGateway() === undefined;
  return {
    start() {
      if (!isGateway) host.openStream(7);
    },
    onStreamOpen(stream, incoming) {
      if (!incoming) host.writeStream(stream, new TextEncoder().encode(host.name.repeat(150)));
    },
    onStreamData(stream, bytes) {
      // Reports the length and a checksum to observers, so that corrupted bytes change the run.
      const checksum = bytes.reduce((sum, byte, at) => sum + byte * (at + 1), 0);
      host.deliver(host.name, bytes.length, checksum, 1);
      if (isGateway) host.writeStream(stream, bytes);
    },
  };
});

afterEach(() => {
  vi.restoreAllMocks();
});

const instant = worldRecipe.map((recipe) => ({ ...recipe, bitRate: Number.POSITIVE_INFINITY, retries: 0 }));
const timed = fc
  .tuple(worldRecipe, fc.constantFrom(20_000, 250_000))
  .map(([recipe, bitRate]) => ({ ...recipe, bitRate }));

describe("pooled frame buffers", () => {
  it.each([
    ["over instant links", instant],
    ["over links with a finite bit rate", timed],
  ])("are not read before they are filled or after the last reception, %s", async (_where, recipes) => {
    let totalReleased = 0;
    await fc.assert(
      fc.property(recipes, fc.boolean(), fc.constantFrom(flooding, echoProtocol), (recipe, unconnected, protocol) => {
        const spec = worldOf(recipe, unconnected);
        const clean = observe(spec, protocol);
        poison();
        released = 0;
        const poisoned = observe(spec, protocol);
        vi.restoreAllMocks();
        expect(poisoned).toBe(clean);
        totalReleased += released;
      }),
      { numRuns: 60 },
    );
    expect(totalReleased).toBeGreaterThan(1000);
  });

  it("are not used for stream data, which the receiver may keep", async () => {
    let kept: { readonly bytes: Uint8Array; readonly copy: Uint8Array }[] = [];
    const keeper = toyProtocol((host) => ({
      ...echoProtocol.create(host),
      onStreamData: (_stream, bytes) => kept.push({ bytes, copy: bytes.slice() }),
    }));
    let chunks = 0;
    await fc.assert(
      fc.property(instant, (recipe) => {
        kept = [];
        poison();
        new World(worldOf(recipe), keeper).run();
        vi.restoreAllMocks();
        for (const { bytes, copy } of kept) expect(bytes).toEqual(copy);
        chunks += kept.length;
      }),
      { numRuns: 20 },
    );
    expect(chunks).toBeGreaterThan(20);
  });

  it.each([Number.POSITIVE_INFINITY, 250_000])("are all released by the end of a run, at %f bit/s", (bitRate) => {
    const give = vi.spyOn(FrameBufferPool.prototype, "give");
    const takeBack = vi.spyOn(FrameBufferPool.prototype, "takeBack");
    // A ring, so that every forwarding node has a next neighbour.
    const recipe = { ...PLAIN, nodes: 5, chords: [[0, 4]] as const, samples: 20, bitRate, queueFrames: 99 };
    for (const shared of [true, false]) {
      new World(worldOf({ ...recipe, shared }), flooding).run();
      expect(give.mock.calls.length).toBeGreaterThan(20);
      expect(takeBack).toHaveBeenCalledTimes(give.mock.calls.length);
    }
  });

  it("the poisoning detects a buffer that is released before its last reception", () => {
    const spec = worldOf({
      ...PLAIN,
      nodes: 5,
      chords: [
        [0, 2],
        [1, 3],
        [2, 4],
      ],
      samples: 20,
      latencyUs: [1000, 9000],
    });
    poison({ isTooEarly: true });
    // The second receiver gets poisoned bytes, which the toy protocol cannot parse.
    expect(() => observe(spec, flooding)).toThrow(SyntaxError);
  });

  /** A frame without receivers is released at once, but the next frame at that time must still count as a new one. */
  it.each([0, 2])("give distinct digests for simultaneous frames without receivers, with %i retries", (retries) => {
    // The extra node has no links, and is named "a-stranger".
    const hasUnconnectedNode = true;
    const spec = worldOf({ ...PLAIN, shared: true, retries }, hasUnconnectedNode);
    const lonely = (secondByte: number) =>
      toyProtocol((host) => ({
        start() {
          if (host.name !== "a-stranger") return;
          host.broadcast(Uint8Array.of(1), 0);
          host.broadcast(Uint8Array.of(secondByte), 0);
        },
      }));
    const digestOf = (secondByte: number): string => {
      const world = new World(spec, lonely(secondByte), []);
      world.run();
      return world.digest.total();
    };
    expect(digestOf(2)).not.toBe(digestOf(1));
  });
});
