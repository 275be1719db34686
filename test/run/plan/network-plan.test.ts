import { describe, expect, it } from "vitest";
import { loadScenario, run } from "../../../src/index.ts";

const simulate = (scenario: object) =>
  run(
    loadScenario({
      title: "A network",
      warmup: "0 s",
      channel: { environment: "ideal" },
      traffic: { kind: "poisson", every: "30 s", size: "12 B" },
      ...scenario,
    }),
  ).result.protocols;
const grid = (count: number, spacing: string, gateways = 1) => ({
  count,
  gateways,
  placement: { kind: "grid", spacing },
});

describe("under routing: rpl, among standing nodes", () => {
  const site = { duration: "20 min", nodes: grid(9, "50 m"), radio: { listening: "lpl" } };
  const protocols = { flood: { kind: "send-all", route: "flood" }, tree: { kind: "send-all" } };

  it("a tree pays for RPL and a flood does not", () => {
    const [known, rpl] = ["known", "rpl"].map((routing) => simulate({ ...site, routing, protocols }));
    expect(rpl.flood.metrics.energyJ).toBe(known.flood.metrics.energyJ);
    expect(rpl.tree.metrics.bytesOnAir).toBeGreaterThan(known.tree.metrics.bytesOnAir);
  });

  it("a flood pays if its MAC needs a parent", () => {
    const radio = { kind: "ieee802154", listening: "tsch" };
    expect(simulate({ ...site, radio, routing: "rpl", protocols }).flood.metrics.dioMessages).toBeGreaterThan(0);
  });

  it("Wi-Fi stations do not pay", () => {
    const stations = { ...site, nodes: grid(4, "6 m"), radio: { kind: "wifi", sleep: "off" }, protocols: { mqtt: {} } };
    expect(simulate({ ...stations, routing: "rpl" }).mqtt.digest).toBe(simulate(stations).mqtt.digest);
  });

  // At QoS 0, nothing resends what a broken session loses.
  it("sessions survive a change of gateway", () => {
    const results = simulate({
      ...{ duration: "1 h", warmup: "10 min", nodes: grid(32, "45 m", 4), routing: "rpl" },
      ...{ radio: { kind: "ieee802154", listening: "lpl" }, channel: { environment: "office" } },
      traffic: { kind: "poisson", every: "5 min", size: "12 B" },
      protocols: { mqtt: { qos: 0 }, "mqtt-sn": { qos: 0 } },
    });
    for (const { metrics } of Object.values(results)) expect(metrics.settledDeliveryRatio).toBeGreaterThan(0.99);
  });

  it("QoS 1 loses nothing when a gateway is cut off", () => {
    const results = simulate({
      ...{ duration: "1 h", warmup: "5 min", nodes: grid(4, "10 m", 2), routing: "rpl" },
      radio: { kind: "ieee802154", listening: "always-on" },
      faults: [{ kind: "partition", who: "gateway-1", at: "10 min" }],
      protocols: { mqtt: { qos: 1 }, "mqtt-sn": { qos: 1 } },
    });
    for (const { metrics } of Object.values(results)) expect(metrics.settledDeliveryRatio).toBe(1);
  });
});

describe("with two gateways", () => {
  it("each node takes the stronger of two perfect links", () => {
    const point = (x: number, y: number) => [`${x} m`, `${y} m`];
    const placement = { kind: "points", gateways: [point(0, 0), point(40, 0)], nodes: [point(40, 2), point(40, 3)] };
    const { mqtt } = simulate({
      ...{ duration: "10 min", nodes: { count: 2, gateways: 2, placement }, radio: { listening: "lpl" } },
      routing: "known",
      ...{ faults: [{ who: "gateway-1", at: "1 s" }], protocols: { mqtt: {} } },
    });
    expect(mqtt.metrics.settledDeliveryRatio).toBe(1);
  });

  it("either receives a Bluetooth beacon, and the sink counts it once", () => {
    const { beacon } = simulate({
      ...{
        duration: "1 h",
        nodes: grid(4, "10 m", 2),
        radio: "ble",
        traffic: undefined,
        sensor: { kind: "vibration", every: "1 min" },
      },
      ...{ faults: [{ who: "gateway-1", at: "10 min" }], protocols: { beacon: { kind: "send-all" } } },
    });
    expect(beacon.metrics.settledDeliveryRatio).toBe(1);
  });

  it.each(["off", "light", "deep"])(
    "standing Wi-Fi devices with sleep: %s find the other when theirs fails",
    (sleep) => {
      const results = simulate({
        ...{ duration: "2 h", nodes: grid(6, "10 m", 2), radio: { kind: "wifi", sleep } },
        ...{ faults: [{ who: "gateway-1", at: "10 min" }], protocols: { mqtt: {}, "send-all": {} } },
      });
      for (const { metrics } of Object.values(results)) expect(metrics.deliveryRatio).toBeGreaterThan(0.95);
    },
  );
});

it("a protocol that needs ADR for its payload does not change another's data rate", () => {
  const site = {
    duration: "2 h",
    nodes: grid(3, "50 m"),
    radio: { kind: "lora", spreadingFactor: 12 },
    traffic: undefined,
    sensor: { kind: "vibration", every: "10 min" },
  };
  const [short, long] = [{ kind: "lorawan" }, { kind: "lorawan", payload: "json" }];
  const together = simulate({ ...site, protocols: { short, long } });
  expect(together.short.digest).toBe(simulate({ ...site, protocols: { short } }).short.digest);
  expect(together.long.metrics.airtimeS).toBeLessThan(together.short.metrics.airtimeS);
});
