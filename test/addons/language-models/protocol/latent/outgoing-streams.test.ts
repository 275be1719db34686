/** The sender's open streams. Each stream carries one hidden state of a model, in a HEAD frame, data frames and a TAIL frame. */
import { expect, it } from "vitest";
import type { Host } from "../../../../../sim/host.ts";
import { readHeader } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { OutgoingStreams } from "../../../../../src/addons/language-models/protocol/latent/outgoing-streams.ts";
import {
  type LatentNetwork,
  latentCapabilities,
} from "../../../../../src/addons/language-models/protocol/latent/session.ts";

it("interleaves streams round-robin, also across a snapshot", () => {
  const host = { clockUs: () => 0 } as Host;
  const [dimensions, compresses, encrypts] = [2, false, false];
  const capabilities = latentCapabilities(dimensions, compresses, encrypts);
  // Leaves 100 bytes of payload per frame.
  const network = {
    kind: "think",
    frameBytes: 143,
    retransmits: true,
    probeTimeoutUs: 1,
    capabilities,
  } as LatentNetwork;
  const createStreams = (snapshot?) => new OutgoingStreams(host, network, undefined, () => {}, snapshot);
  let streams = createStreams();
  for (const [index, bytes] of [300, 0, 1000].entries())
    streams.open(index + 1, { origin: "a", timestampMs: index, hops: 0, f16Bytes: new Uint8Array(bytes) }, "f16");
  const order: number[] = [];
  for (let wire = streams.next(); wire !== undefined; wire = streams.next()) {
    order.push(readHeader(wire).streamId);
    if (order.length === 7) streams = createStreams(structuredClone(streams.snapshot()));
  }
  // With HEAD and TAIL, the streams of 300, 0 and 1000 bytes have 5, 2 and 12 frames.
  expect(order).toEqual([1, 2, 3, 1, 2, 3, 1, 3, 1, 3, 1, ...Array(8).fill(3)]);
});
