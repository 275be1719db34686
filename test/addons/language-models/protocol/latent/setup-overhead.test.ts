import { describe, expect, it } from "vitest";
import { fragment } from "../../../../../sim/net/sixlowpan/fragmentation.ts";
import { compress } from "../../../../../sim/net/sixlowpan/iphc.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/vframe/encode.ts";
import { looksLikeHandshake } from "../../../../../src/addons/language-models/protocol/latent/session.ts";
import { SET_UP_METRICS } from "../../../../../src/run/metrics/declared/startup-metrics.ts";
import { computeMetricGroup } from "../../../../../src/run/metrics/metric-types.ts";
import { SetUpRecord } from "../../../../../src/run/metrics/setup-overhead.ts";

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

describe("set-up traffic", () => {
  it("of V-Frame streams is recognised by their handshakes, whole or fragmented", () => {
    const frame = (streamId: number, type: 0 | 3) => {
      const slices = [{ dtype: 2 as const, shape: [200], payload: new Uint8Array(200) }];
      return packetOf(encodeFrame({ type, streamId, frameSeq: 0n, spaceHash32: 1, modality: 4, slices }));
    };
    const record = new SetUpRecord(2, { isSetUp: looksLikeHandshake });
    record.frameOnAir(0, 0, 100, 50, 1, frame(0, 3));
    const parts = fragment(frame(0, 3), 90, 7);
    for (const part of parts) record.frameOnAir(0, 0, 1, 1, 1, part);
    expect(computeMetricGroup(SET_UP_METRICS, record).setUp.frames).toBe(1 + parts.length);
    // Not counted: frames of a stream, and beacons (Think frames of stream 0).
    for (const other of [frame(1, 3), frame(0, 0), frame(256, 3)]) record.frameOnAir(0, 0, 1, 1, 1, other);
    expect(computeMetricGroup(SET_UP_METRICS, record).setUp.frames).toBe(1 + parts.length);
  });
});
