// CoAP in full simulations; node 0 is the gateway. `tallied` runs one and lists the messages published (`sent`) and delivered to each
// node (`got`). In the metrics, `transmissions` counts published readings, not frames. S is one second in µs.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createBernoulli } from "../../../../../models/link/loss-catalogue.ts";
import { World } from "../../../../../sim/world.ts";
import { runText } from "../../../../support/scenarios.ts";
import { tallied } from "../../../../support/tally.ts";
import { PLAIN, worldOf } from "../../../../support/worlds.ts";
import { protocol, S } from "./support.ts";

/** A line topology with lossy links, and idle time at the end for retransmissions. */
function lossyLine({ nodes, samples, loss, quietS = 3600 }) {
  const spec = worldOf({ ...PLAIN, nodes, samples, periodUs: 10 * S });
  const durationUs = spec.durationUs + quietS * S;
  return { ...spec, durationUs, medium: { ...spec.medium, loss: createBernoulli(loss) } };
}
/** Max-Age exceeds the run, so no value is refreshed and the set of publications is predictable. */
const noRefresh = { maxAge: 86_400 * S };
const anyLine = fc.record({
  nodes: fc.integer({ min: 2, max: 5 }),
  samples: fc.integer({ min: 1, max: 10 }),
  loss: fc.constantFrom(0, 0.05, 0.2),
});

describe("CoAP between nodes and their gateway", () => {
  it("delivers every confirmable reading exactly once, despite frame loss", async () => {
    await fc.assert(
      fc.property(anyLine, (line) => {
        const spec = lossyLine(line);
        const { tally } = tallied(spec, protocol({ ...noRefresh, confirmable: true }));
        const { expected, got } = tally.compare(spec, 0);
        expect(expected.length).toBe((line.nodes - 1) * line.samples);
        expect(got).toEqual(expected);
      }),
      { numRuns: 30 },
    );
  });

  it("loses non-confirmable readings on lossy links, and delivers no duplicates", async () => {
    let lost = 0;
    await fc.assert(
      fc.property(anyLine, (line) => {
        const { tally } = tallied(lossyLine({ ...line, quietS: 900 }), protocol(noRefresh));
        expect(tally.sent).toEqual(expect.arrayContaining(tally.got[0]));
        expect(new Set(tally.got[0]).size).toBe(tally.got[0].length);
        lost += tally.sent.length - tally.got[0].length;
        if (line.loss === 0) expect(tally.got[0]).toHaveLength(tally.sent.length);
      }),
      { numRuns: 30 },
    );
    // This shows that the confirmable test above had losses to recover from.
    expect(lost).toBeGreaterThan(0);
  });

  it.each([true, false])("resumes from a snapshot with the same digest (confirmable: %s)", (confirmable) => {
    const spec = lossyLine({ nodes: 4, samples: 8, loss: 0.2, quietS: 900 });
    // A change restores all nodes from their snapshots at `atUs`, under the given protocol. The digest is a hash of the run.
    const digestOf = (...changes) => {
      const world = new World(spec, protocol({ confirmable }), [], changes);
      world.run();
      return world.digest.total();
    };
    const undisturbed = digestOf();
    for (const atS of [1, 12, 31, 400])
      expect(digestOf({ atUs: atS * S, protocol: protocol({ confirmable }) })).toBe(undisturbed);
    expect(digestOf({ atUs: 31 * S, protocol: protocol({ confirmable: !confirmable }) })).not.toBe(undisturbed);
  });

  it("counts a reading dropped by a full queue once", () => {
    const { protocols } = runText(`
title: late gateway
duration: 1 h
nodes: { count: 6, bootSpread: 50 min }
topology: { kind: line }
sensor: { kind: vibration, every: 60 s }
audience: sink
protocols: { coap: { queueMessages: 2, maxAge: 1 d } }
`);
    const { metrics } = protocols.coap;
    // "crowded-out" counts the readings that a full queue dropped.
    expect(metrics.facts["crowded-out"]).toBeGreaterThan(0);
    expect(metrics.droppedAtSource).toBe(metrics.facts["crowded-out"]);
    expect(metrics.expectedDeliveries).toBe(metrics.transmissions);
  });

  const EVERY_SECOND = `
title: A reading every second
duration: 3 min
nodes: { count: 1, bootSpread: 0 s, placement: { kind: line, spacing: 10 m } }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: vibration, every: 1 s }
audience: sink
protocols: { coap: }
`;

  // In both tests, a stale RTT estimate would hold notifications back, which would show as drops and latency.
  it("measures the RTT again if the registration was retransmitted", () => {
    const { metrics } = runText(EVERY_SECOND, ["faults=[{ who: gateways, at: 0 s, for: 5 s }]"]).protocols.coap;
    expect(metrics).toMatchObject({ deliveryRatio: 1, droppedAtSource: 0 });
    expect(metrics.latencyS.p50).toBeLessThan(0.02);
  });

  it("measures the RTT again if the first one exceeded the sampling period", () => {
    const slowStart = "faults=[{ kind: delayed, who: gateways, by: 1800 ms, at: 0 s, for: 3 s }]";
    const { metrics } = runText(EVERY_SECOND, [slowStart, "protocols.coap.payload=json"]).protocols.coap;
    // The fault reorders one notification.
    expect(metrics.deliveries + metrics.facts.outdated).toBe(metrics.transmissions);
    expect(metrics.droppedAtSource).toBe(0);
    expect(metrics.latencyS.p50).toBeLessThan(0.02);
  });

  it("counts each reading of a dropped batch", () => {
    const set = ["faults=[{ who: gateways, at: 0 s }]", "protocols.coap={ batch: 2500 ms, queueMessages: 1 }"];
    const { metrics } = runText(EVERY_SECOND, set).protocols.coap;
    // The gateway never answers, so all is dropped but the one batch of three readings that the queue still holds.
    expect(metrics.droppedAtSource).toBe(metrics.transmissions - 3);
  });

  it("takes fewer bytes than MQTT for the same readings", () => {
    const { protocols } = runText(`
title: short
duration: 1 h
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: vibration, every: 60 s }
audience: sink
protocols: { mqtt: , coap: }
`);
    const [mqtt, coap] = ["mqtt", "coap"].map((name) => protocols[name].metrics);
    expect(coap.deliveries).toBe(mqtt.deliveries);
    expect(coap.bytesOnAir).toBeLessThan(mqtt.bytesOnAir);
  });
});
