/** `InstantLinks` is the fast path for abstract links with an infinite bit rate and no retries; `QueuedLinks` is the general model. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { selectProcessor } from "../../../models/accelerator/processor.ts";
import { deriveKey, RngKeyArray, streamKey } from "../../../models/base/random.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { createGilbertElliott } from "../../../models/link/gilbert-elliott.ts";
import { createBernoulli } from "../../../models/link/loss-catalogue.ts";
import { EnergyLedger } from "../../../sim/energy/ledger.ts";
import { Kernel } from "../../../sim/kernel/kernel.ts";
import { DuplicateFilter } from "../../../sim/net/duplicate-filter.ts";
import { InstantLinks } from "../../../sim/net/instant-links.ts";
import type { LinkLayer } from "../../../sim/net/link-layer.ts";
import { linkMedium } from "../../../sim/net/link-medium.ts";
import type { LinkMediumSpec } from "../../../sim/net/link-spec.ts";
import type { LinkLayerParts } from "../../../sim/net/medium.ts";
import { QueuedLinks } from "../../../sim/net/queued-links.ts";

const NODES = 4;
/** The neighbours of each node in a ring of four. */
const SQUARE = [
  [1, 3],
  [0, 2],
  [1, 3],
  [0, 2],
];

type Action = { readonly atUs: number; readonly node: number; readonly what: "send" | "broadcast" | "down" };

const action: fc.Arbitrary<Action> = fc.record({
  atUs: fc.nat(5000),
  node: fc.nat(NODES - 1),
  what: fc.constantFrom("send", "broadcast", "broadcast", "down"),
});

const medium: fc.Arbitrary<LinkMediumSpec> = fc.record({
  kind: fc.constant("links"),
  graph: fc.constant({ order: NODES, neighbours: SQUARE }),
  shared: fc.boolean(),
  latencyUs: fc.constantFrom([0, 0] as const, [700, 700] as const, [1, 3000] as const),
  bitRate: fc.constant(Number.POSITIVE_INFINITY),
  headerBytes: fc.nat(9),
  loss: fc.constantFrom(createBernoulli(0), createBernoulli(0.4), createGilbertElliott(0.4, 500)),
  retries: fc.constant(0),
  queueFrames: fc.constant(2),
  transmitPowerDbm: fc.constant(0),
});

/** All listener calls of a link layer for these actions, except `sendEnded`. */
function listenerCalls(
  Kind: new (spec: LinkMediumSpec, parts: LinkLayerParts) => LinkLayer,
  spec: LinkMediumSpec,
  actions: Action[],
) {
  const calls: unknown[] = [];
  const kernel = new Kernel();
  const boards = Array.from({ length: NODES }, () => boardCatalogue.nrf52840);
  const processors = boards.map((board) => selectProcessor({ operations: 0, bytes: 0 }, { board }));
  const currents = boards.map(({ sleepA, radios }) => ({ ...radios.ieee802154, sleepA }));
  const ledger = new EnergyLedger(
    currents,
    processors,
    () => 0,
    () => 0,
  );
  const nodeKeys = new RngKeyArray(NODES, (node) => deriveKey(streamKey("links", "node"), `node-${node}`));
  const linkLayer = new Kind(spec, {
    kernel,
    ledger,
    seed: "links",
    nodeKeys,
    echoes: new DuplicateFilter(NODES, () => undefined),
    listener: {
      echoArrived: () => calls.push("echo"),
      frameArrived: (node, frame, from) => calls.push(["arrived", kernel.nowUs, node, [...frame], from]),
      frameOutcome: (node, from, outcome) => calls.push(["outcome", kernel.nowUs, node, from, outcome]),
      frameOutcomes: () => calls.push("outcomes"),
      frameOnAir: (node, airtimeUs, bytes, to, frame) =>
        calls.push(["on air", kernel.nowUs, node, airtimeUs, bytes, to, frame[0]]),
      copiesOnAir: () => calls.push("copies"),
      sendEnded: () => {},
      beforeLoadChange: () => calls.push("load"),
      afterLoadChange: () => calls.push("load"),
    },
  });
  const actionKind = kernel.register("act", (node, index) => {
    const { what } = actions[index];
    if (!ledger.isUp(node)) return;
    const frame = linkLayer.buffer(1 + (index % 2)).fill(index);
    const [neighbour, exceptNeighbour] = SQUARE[node];
    const token = 0;
    if (what === "send") linkLayer.send(node, neighbour, frame, token);
    else if (what === "broadcast") linkLayer.broadcast(node, frame, token, exceptNeighbour);
    else {
      linkLayer.nodeDown(node);
      ledger.powerDown(node, kernel.nowUs);
    }
  });
  for (let node = 0; node < NODES; node++) {
    ledger.powerUp(node, 0);
    linkLayer.nodeUp(node);
  }
  actions.forEach(({ atUs, node }, index) => {
    kernel.schedule(atUs, node, actionKind, index);
  });
  kernel.runUntil(20_000);
  return calls;
}

describe("InstantLinks", () => {
  it("makes the same listener calls as QueuedLinks", async () => {
    await fc.assert(
      fc.property(medium, fc.array(action, { maxLength: 20 }), (spec, actions) => {
        expect(linkMedium(spec).isInstant).toBe(true);
        expect(listenerCalls(InstantLinks, spec, actions)).toEqual(listenerCalls(QueuedLinks, spec, actions));
      }),
    );
  });

  it("the comparison detects a different loss rate", async () => {
    const spec = {
      ...(await fc.sample(medium, { numRuns: 1, seed: 1 }))[0],
      shared: false,
      latencyUs: [1, 3000] as const,
    };
    const actions = Array.from(
      { length: 20 },
      (_, i): Action => ({ atUs: i * 100, node: i % NODES, what: "broadcast" }),
    );
    const some = listenerCalls(InstantLinks, { ...spec, loss: createBernoulli(0.4) }, actions);
    expect(some).not.toEqual(listenerCalls(QueuedLinks, { ...spec, loss: createBernoulli(0.5) }, actions));
  });

  it("the comparison detects reuse of a buffer that is still in flight", async () => {
    class SharesBuffers extends InstantLinks {
      readonly #buffers = [new Uint8Array(1), new Uint8Array(2)];
      override buffer(bytes: number): Uint8Array {
        return this.#buffers[bytes - 1];
      }
    }
    const [spec] = await fc.sample(medium, { numRuns: 1, seed: 1 });
    const actions = Array.from(
      { length: 20 },
      (_, i): Action => ({ atUs: i * 100, node: i % NODES, what: "broadcast" }),
    );
    const slow = { ...spec, latencyUs: [700, 700] as const, loss: createBernoulli(0) };
    expect(listenerCalls(SharesBuffers, slow, actions)).not.toEqual(listenerCalls(QueuedLinks, slow, actions));
  });

  it("is not used for links with a finite bit rate or retries", async () => {
    const [spec] = await fc.sample(medium, { numRuns: 1, seed: 1 });
    expect(linkMedium({ ...spec, bitRate: 250_000 }).isInstant).toBe(false);
    expect(linkMedium({ ...spec, retries: 1 }).isInstant).toBe(false);
  });

  it.each([InstantLinks, QueuedLinks])("rejects a frame to a node that is not a neighbour (%#)", async (Kind) => {
    const [spec] = await fc.sample(medium, { numRuns: 1, seed: 1 });
    const { order } = spec.graph;
    const apart = { ...spec, graph: { order, neighbours: [[3], [2], [1], [0]] } };
    expect(() => listenerCalls(Kind, apart, [{ atUs: 0, node: 0, what: "send" }])).toThrow(RangeError);
  });
});
