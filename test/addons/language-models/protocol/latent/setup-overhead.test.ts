/** The metric of set-up traffic counts the latent-stream protocol's handshakes, which are Sync frames of stream 0. */
import { describe, expect, it } from "vitest";
import { fragment } from "../../../../../sim/net/sixlowpan/fragmentation.ts";
import { compress } from "../../../../../sim/net/sixlowpan/iphc.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { looksLikeHandshake } from "../../../../../src/addons/language-models/protocol/latent/session.ts";
import { computeMetricGroup } from "../../../../../src/run/base/metric-types.ts";
import { SET_UP_METRICS } from "../../../../../src/run/metrics/declared/startup-metrics.ts";
import { SetUpRecord } from "../../../../../src/run/recorders/setup-overhead.ts";

function packetOf(payload: Uint8Array): Uint8Array {
  return compress({
    kind: "udp",
    source: 1,
    destination: 0,
    hopLimit: 64,
    sourcePort: 0xf0b0,
    destinationPort: 0xf0b0,
    payload,
  });
}

const [THINK, SYNC] = [0, 3] as const;

/** A 6LoWPAN packet with a frame of 200 payload bytes. */
function packetWith({ streamId, type }) {
  const slices = [{ dtype: 2 as const, shape: [200], payload: new Uint8Array(200) }];
  return packetOf(encodeFrame({ type, streamId, frameSeq: 0n, spaceHash32: 1, modality: 4, slices }));
}

/** How many of these transmissions from node 0 to node 1 count as set-up traffic. */
function countSetUpFrames(frames: readonly Uint8Array[]): number {
  const [nodes, from, to, startUs, airtimeUs] = [2, 0, 1, 0, 100];
  const record = new SetUpRecord(nodes, { isSetUp: looksLikeHandshake });
  for (const frame of frames) record.frameOnAir(from, startUs, airtimeUs, frame.length, to, frame);
  return computeMetricGroup(SET_UP_METRICS, record).setUp.frames;
}

describe("set-up traffic", () => {
  const handshake = packetWith({ streamId: 0, type: SYNC });
  const [fragmentBytes, datagramTag] = [90, 7];
  const handshakes = [handshake, ...fragment(handshake, fragmentBytes, datagramTag)];

  it("includes handshakes, whole or fragmented", () => {
    expect(countSetUpFrames(handshakes)).toBe(handshakes.length);
  });

  it("excludes beacons and the control frames of other streams", () => {
    const beacon = packetWith({ streamId: 0, type: THINK });
    const streamControl = [1, 256].map((streamId) => packetWith({ streamId, type: SYNC }));
    expect(countSetUpFrames([...handshakes, beacon, ...streamControl])).toBe(handshakes.length);
  });
});
