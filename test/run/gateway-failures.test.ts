// A client knows of its gateway's failure only what it has heard, or has failed to hear.
import { describe, expect, it } from "vitest";
import { runDerived } from "../support/scenarios.ts";

const SITE = `duration: 4 h
warmup: 10 min
nodes: { count: 4, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: sleepy-leaf }
sensor: { kind: vibration, every: 1 min }`;

function outcomeOf(protocol, ...set) {
  const { protocols, diagnostics } = runDerived(SITE, [`protocols={ p: { ${protocol} } }`, ...set]);
  return { ...protocols.p.metrics, causes: diagnostics.flatMap(({ values }) => values.cause ?? []) };
}

describe("after a gateway's restart", () => {
  const restart = (memory) => ["routing=known", `faults=[{ who: gateways, at: 1 h, for: 2 min, memory: ${memory} }]`];

  it("encrypted QoS −1 never recovers, and the cause is named", () => {
    const outcome = outcomeOf("kind: mqtt-sn, qos: -1", "security=tls", ...restart("lost"));
    expect(outcome.settledDeliveryRatio).toBeCloseTo(50 / 230, 1);
    expect(outcome).toMatchObject({ recoveryS: null, causes: ["no-keys"] });
  });

  it("it recovers at once if the gateway has kept its memory", () => {
    const { facts, recoveryS } = outcomeOf("kind: mqtt-sn, qos: -1", "security=tls", ...restart("kept"));
    expect(facts["no-keys"]).toBeUndefined();
    expect(recoveryS).toBeLessThan(70);
  });

  it.each(["mqtt-sn", "coap"])("the defaults of encrypted %s notice the lost keys within the hour", (kind) => {
    const { facts, recoveryS } = outcomeOf(`kind: ${kind}`, "security=tls", ...restart("lost"));
    expect(facts["no-keys"]).toBeGreaterThan(0);
    expect(recoveryS).toBeLessThan(3700);
  });

  it("QoS 0 learns of its lost session from its pings, and from nothing else", () => {
    const [pinging, silent] = ["10 min", "10 h"].map((keepAlive) =>
      outcomeOf(`kind: mqtt-sn, qos: 0, keepAlive: ${keepAlive}`, ...restart("lost")),
    );
    expect(pinging.recoveryS).toBeGreaterThan(40);
    expect(pinging.recoveryS).toBeLessThan(720);
    expect(silent).toMatchObject({ recoveryS: null, causes: ["unknown-client"] });
  });
});

describe("after the loss of one of two gateways", () => {
  const LOSS = ["nodes.gateways=2", "routing=rpl", "faults=[{ who: gateway-1, at: 1 h }]"];

  it.each(["kind: mqtt-sn, qos: -1", "kind: send-all"])("a sender without a session follows its route: %s", (row) => {
    const { facts, settledDeliveryRatio } = outcomeOf(row, ...LOSS);
    expect(facts["gateway-down"]).toBeUndefined();
    expect(settledDeliveryRatio).toBeGreaterThan(0.98);
  });

  it("QoS 1 changes its gateway only after its three retries, and loses nothing", () => {
    const { latencyS, settledDeliveryRatio } = outcomeOf("kind: mqtt-sn, qos: 1", ...LOSS);
    expect(latencyS.max).toBeGreaterThan(40);
    expect(settledDeliveryRatio).toBe(1);
  });

  it("CoAP keeps notifying its observer until it asks for a confirmation", () => {
    const { facts, recoveryS } = outcomeOf("kind: coap", ...LOSS);
    expect(facts["gateway-down"]).toBeGreaterThan(0);
    expect(recoveryS).toBeLessThan(2100);
    expect(outcomeOf("kind: coap, confirmable: true", ...LOSS).settledDeliveryRatio).toBe(1);
  });
});

it("a CoAP node answers the gateway that asks", () => {
  const outage = "faults=[{ who: gateway-1, at: 30 min, for: 20 min, memory: kept }]";
  const set = ["nodes.gateways=2", "radio.listening=lpl", "routing=rpl", outage];
  const { facts, settledDeliveryRatio } = outcomeOf("kind: coap, confirmable: true", ...set);
  // Each node of the failed gateway gives up once, and no gateway does.
  expect(facts["given-up"]).toBeLessThanOrEqual(2);
  expect(settledDeliveryRatio).toBe(1);
});

describe.each(["none", "tls"])(
  "on LoRaWAN with the security %s, sessions lie behind the network server",
  (security) => {
    const FIELD = [
      "nodes={ count: 4, gateways: 2, placement: { kind: grid, spacing: 200 m } }",
      "radio=lora",
      // This row makes the radio LoRaWAN's.
      "protocols.lorawan={}",
      "sensor.every=10 min",
      "duration=8 h",
      "warmup=2 h",
      `security=${security}`,
    ];

    it.each(["kind: mqtt-sn, qos: -1", "kind: mqtt-sn, qos: 0", "kind: coap"])(
      "%s loses nothing with a gateway",
      (row) => {
        const faults = "faults=[{ who: gateway-1, at: 3 h, for: 1 h }, { who: gateway-2, at: 5 h }]";
        expect(outcomeOf(row, ...FIELD, faults)).toMatchObject({ settledDeliveryRatio: 1, recoveryS: 0 });
      },
    );
  },
);

describe("messages that wait for a gateway", () => {
  const outage = "{ who: gateways, at: 1 h, for: 15 min, memory: kept }";

  it.each(["kind: mqtt, qos: 1", "kind: mqtt-sn, qos: 1", "kind: coap, confirmable: true"])(
    "are lost only to their own node's reboot, which is named: %s",
    (protocol) => {
      const outcomeWith = (...faults) =>
        outcomeOf(protocol, "routing=known", "nodes.count=1", "duration=2 h", `faults=[${faults}]`);
      expect(outcomeWith(outage).settledDeliveryRatio).toBe(1);
      const { facts, causes, settledDeliveries, settledDeliveryRatio } = outcomeWith(
        outage,
        "{ who: node-1, at: 74 min, for: 5 s }",
      );
      expect(causes).toEqual(["erased"]);
      expect(facts["queue-erased"]).toBe(Math.round(settledDeliveries * (1 - settledDeliveryRatio)));
    },
  );
});

it("encrypted CoAP recovers about as fast whenever its gateway restarts", () => {
  const pdrs = ["60 min", "66 min"].map(
    (at) =>
      outcomeOf("kind: coap", "security=tls", "nodes.count=16", `faults=[{ who: gateways, at: ${at}, for: 10 s }]`)
        .settledDeliveryRatio,
  );
  // With confirmations in step, the first restart would cost 1 % and the second 12 %.
  expect(Math.abs(pdrs[0] - pdrs[1])).toBeLessThan(0.04);
});
