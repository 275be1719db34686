// Control traffic of routing protocols is counted in its own layer, not as application data. `routing: known` gives nodes their
// routes without any traffic; send-all sends every reading.
import { describe, expect, it } from "vitest";
import { RPL_PORT } from "../../../sim/net/rpl/messages.ts";
import { fragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { compress, UDP_PORT_BASE } from "../../../sim/net/sixlowpan/iphc.ts";
import { LayerTally } from "../../../src/run/recorders/layer-breakdown.ts";
import { runText } from "../../support/scenarios.ts";

/** Runs a scenario with one protocol, and checks that its layers sum to the totals. */
function metricsOf(settings: string) {
  const text = `title: routing\nduration: 20 min\nsensor: { kind: vibration, every: 60 s }\n${settings}`;
  const [{ metrics }] = Object.values(runText(text).protocols);
  expect(Object.values(metrics.bytesByLayer).reduce((a, b) => a + b)).toBe(metrics.bytesOnAir);
  expect(Object.values(metrics.airtimeByLayerS).reduce((a, b) => a + b)).toBeCloseTo(metrics.airtimeS, 9);
  return metrics;
}

describe("the routing layer", () => {
  it("includes RPL messages, so that application bytes depend only on the readings and their forwarding", () => {
    const [rpl, known] = ["rpl", "known"].map((routing) =>
      metricsOf(`nodes: { count: 25, placement: { kind: grid, spacing: 40 m } }
faults: [{ kind: added, who: gateways, at: 5 s }]
radio: { kind: ieee802154, listening: always-on }
routing: ${routing}
protocols: { send-all: }`),
    );
    expect(known.bytesByLayer.routing).toBe(0);
    expect(rpl.bytesByLayer.routing).toBeGreaterThan(40_000);
    expect(rpl.bytesByLayer.application / known.bytesByLayer.application).toBeCloseTo(1, 1);
  });

  it("includes Plumtree's control frames, and is empty for plain flooding", () => {
    const [plumtree, flood] = [", forward: plumtree", ""].map((forward) =>
      metricsOf(`nodes: { count: 9 }\ntopology: grid\naudience: all\nprotocols: { send-all: { ttl: 8${forward} } }`),
    );
    expect(flood.bytesByLayer.routing).toBe(0);
    expect(plumtree.bytesByLayer.routing).toBeGreaterThan(0);
    // A tree of ten nodes has nine links.
    const messageBytes = flood.bytesByLayer.application / flood.framesOnAir;
    expect(plumtree.bytesByLayer.application / plumtree.transmissions / messageBytes).toBeLessThanOrEqual(9);
  });

  it("includes all fragments of a routing packet, but none of a later packet with the same size and tag", () => {
    const tally = new LayerTally();
    for (const port of [RPL_PORT, UDP_PORT_BASE]) {
      const header = {
        kind: "udp",
        source: 2,
        destination: 1,
        hopLimit: 64,
        sourcePort: port,
        destinationPort: port,
      } as const;
      const [maxFrameBytes, datagramTag, airtimeUs] = [40, 7, 100];
      for (const frame of fragment(compress({ ...header, payload: new Uint8Array(73) }), maxFrameBytes, datagramTag))
        tally.add(frame, 0, frame.length, airtimeUs);
    }
    expect(tally.bytesByLayer()).toMatchObject({ routing: 73, application: 73 });
  });
});
