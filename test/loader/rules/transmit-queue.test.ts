// A left-out IEEE 802.15.4 queue holds each row's longest packets, whatever makes them long.

import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { scenarioOfProtocols } from "../../../src/scenario/network-overrides.ts";
import { unequalSettingsField } from "../../../src/scenario/unequal-settings.ts";
import { derivedScenarioOf, runDerived, runText, scenarioOf } from "../../support/scenarios.ts";

const SITE = `duration: 40 min
warmup: 10 min
nodes: { count: 3, bootSpread: 1 s }
topology: line
radio: { kind: ieee802154, listening: lpl }
`;
const sensorText = (every: string): string => `${SITE}
sensor: { kind: episodes, every: ${every}, baseline: 35 °C, noise: 0.5 °C, episode: { every: 10 min, lasts: 4 min, magnitude: [30 °C, 50 °C] } }
`;
const READINGS = sensorText("5 s");
const TRAFFIC = `${SITE}traffic: { kind: poisson, every: 2 min, size: 1000 B }\n`;
const FLOATS = "kind: resonance, threshold: 5 °C, vector: float32";
const BATCHED = "{ kind: mqtt-sn, batch: 5 min }";

function queueOf(text: string, entry: string, set: readonly string[] = [], load = derivedScenarioOf): number {
  const scenario = load(`${text}protocols: { row: ${entry} }`, set);
  return (scenarioOfProtocols(scenario, ["row"]).settings.radio as { queue: number }).queue;
}

describe.each(["lpl", "tsch"])("packets of more than eight fragments (%s)", (listening) => {
  it.each([
    ["send-all", TRAFFIC, []],
    ["mqtt-sn", TRAFFIC, []],
    ["coap", TRAFFIC, ["security=link"]],
    ["{ kind: latent-stream, dimensions: 128 }", sensorText("5 min"), []],
    [`{ ${FLOATS}, encoder: { dimensions: 256 } }`, sensorText("1 min"), []],
    [`{ ${FLOATS}, encoder: { dimensions: 384 } }`, sensorText("1 min"), ["radio.mtu=2047 B"]],
  ])("arrive by default, and not through a written queue of eight: %s", (entry, text, set) => {
    const deliveryRatio = (...more: string[]) =>
      runDerived(`${text}protocols: { row: ${entry} }`, [`radio.listening=${listening}`, ...set, ...more]).protocols.row
        .metrics.deliveryRatio ?? 0;
    expect(deliveryRatio()).toBeGreaterThan(0.8);
    expect(deliveryRatio("radio.queue=8")).toBe(0);
  });
});

it.each(["mqtt-sn", "coap"])("a relay has room for its children's batches: %s", (kind) => {
  const text = `${READINGS}protocols: { row: { kind: ${kind}, batch: 10 min } }`;
  const site = ["nodes.count=16", "sensor.every=2 s", "radio.listening=tsch"];
  const deliveryRatio = (...set: string[]) => runDerived(text, [...site, ...set]).protocols.row.metrics.deliveryRatio!;
  expect(deliveryRatio()).toBeGreaterThan(0.98);
  expect(deliveryRatio("radio.queue=8")).toBeLessThan(0.9);
});

describe("the derived queue", () => {
  it.each(["mqtt", "mqtt-sn", "coap", "send-all"])("is the same for %s as for its rivals", (kind) => {
    expect(queueOf(READINGS, `{ kind: ${kind}, batch: 10 min }`)).toBe(24);
    expect(queueOf(TRAFFIC, kind)).toBe(40);
  });

  it.each(["mqtt", "coap", "{ kind: send-all, batch: 20 s }", "{ kind: resonance, threshold: 5 °C }"])(
    "stays Contiki-NG's for short packets: %s",
    (entry) => expect(queueOf(READINGS, entry)).toBe(8),
  );

  it("holds a window's samples, but not where only its label is sent", () => {
    const text = `${SITE}sensor: bearing\nencoder: { kind: trained, model: model.json }\n`;
    expect(queueOf(text, "send-all")).toBe(24);
    expect(queueOf(text, "label-on-change")).toBe(8);
    expect(queueOf(text, "{ kind: deadband, of: label, delta: 0.5 }")).toBe(8);
  });

  it("yields to a written one, and to a stored scenario", () => {
    expect(queueOf(READINGS, BATCHED, ["radio.queue=4"])).toBe(4);
    expect(queueOf(READINGS, BATCHED, ["protocols.row.radio.queue=5"])).toBe(5);
    expect(queueOf(READINGS, BATCHED, [], scenarioOf)).toBe(8);
  });

  it("keeps a row's other settings of the radio", () => {
    const { settings } = derivedScenarioOf(`${READINGS}protocols: { row: ${BATCHED} }`, [
      "protocols.row.radio.retries=2",
    ]);
    expect(settings.protocols.row.radio).toEqual({ ...settings.radio, retries: 2, queue: 24 });
  });

  const text = `${READINGS}protocols: { single: mqtt-sn, batched: ${BATCHED} }`;

  it("belongs to its row alone, and is no further difference between the rows", () => {
    const { derived, settings } = derivedScenarioOf(text);
    expect(derived.filter(({ path }) => path.endsWith(".queue"))).toMatchObject([
      { path: "protocols.batched.radio.queue", value: 24 },
    ]);
    expect(Object.keys(unequalSettingsField(settings).unequalSettings!)).toEqual(["batch"]);
    const written = derivedScenarioOf(text, ["protocols.batched.radio.queue=64"]).settings;
    expect(Object.keys(unequalSettingsField(written).unequalSettings!)).toEqual(["batch", "radio"]);
  });

  it("is written out, so that the stored scenario gives the same run", () => {
    const slow = ["radio.listening.interval=1 s"];
    const stored = stringify(derivedScenarioOf(text, slow).readable);
    expect(runText(stored).protocols.batched.digest).toBe(runDerived(text, slow).protocols.batched.digest);
  });
});
