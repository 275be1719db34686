/** Bridged MQTT brokers and MQTT-SN gateways, in whole runs with the invariants checked. */
import { describe, expect, it } from "vitest";
import { runText } from "../../../../support/scenarios.ts";

// With these sampling times no acknowledgement is lost, so QoS 1 delivers nothing twice.
const FIELD = `title: three brokers
seed: 30
duration: 6 min
warmup: 3 min
nodes: { count: 6, gateways: 3, clockDrift: 0 ppm, placement: { kind: grid, spacing: 25 m } }
channel: { environment: office }
radio: { kind: ieee802154, listening: always-on }
traffic: { kind: periodic, every: 30 s, size: 12 B }
audience: all
`;

describe.each([
  "kind: mqtt, qos: 0",
  "kind: mqtt, qos: 2, cleanSession: false, will: 'status/{node}'",
  "kind: mqtt-sn, qos: 1",
])("with several gateways, { %s }", (settings) => {
  function metricsOf(...set: string[]) {
    const text = `${FIELD}protocols: { p: { ${settings}, keepAlive: 1 min } }`;
    const { metrics, violations } = runText(text, set, { isChecked: true }).protocols.p;
    expect(violations).toEqual([]);
    return metrics;
  }

  it.each(["all", "3", "{ who: all, hops: 1 }"])("delivers each message once to the audience %s", (audience) => {
    // On a radio, a lost acknowledgement would rightly cause a duplicate.
    const links = ["radio=null", "channel=null", "nodes.placement=null", "topology={ kind: grid, link: ideal }"];
    const { settledDeliveryRatio, facts } = metricsOf(`audience=${audience}`, ...links);
    expect(settledDeliveryRatio).toBe(1);
    expect(facts.duplicate ?? 0).toBe(0);
  });

  const LATE = ["routing=rpl", "warmup=25 min", "duration=30 min"];

  it("serves all subscribers but the gateway that has failed", () => {
    const { deliveryRatio } = metricsOf(...LATE, "faults=[{ who: [gateway-1], at: 2 min }]");
    expect(deliveryRatio).toBeCloseTo(7 / 8, 1.5);
  });

  it.each(["kept", "lost"])("serves all again once it returns with its memory %s", (memory) => {
    const fault = `faults=[{ who: [gateway-1], at: 2 min, for: 10 min, memory: ${memory} }]`;
    // At 30 min, a retransmission of MQTT-SN is still under way.
    expect(metricsOf(...LATE, "duration=31 min", fault).settledDeliveryRatio).toBe(1);
  });
});
