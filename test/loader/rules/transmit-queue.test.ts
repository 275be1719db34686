// A left-out IEEE 802.15.4 queue holds each row's longest packets, whatever makes them long.

import { describe, expect, it, onTestFinished } from "vitest";
import { stringify } from "yaml";
import { scenarioOfProtocols } from "../../../src/scenario/network-overrides.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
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

const LONG_DATAGRAMS = `import { decodeReading, defineProtocol, encodeReading } from "resonance-sim/protocol";
export default defineProtocol({
  summary: "Sends each sample in a datagram of 1,000 bytes.",
  node: (host) => ({
    onSample(block, index, takenAtUs) {
      const timestampMs = Math.floor(takenAtUs / 1000);
      const reading = encodeReading({ node: host.name, timestampMs, value: block.values[index], hopsLeft: 0 });
      const datagram = new Uint8Array(1000);
      datagram.set([reading.length, ...reading]);
      host.published(block.firstOrdinal + index, timestampMs);
      host.sendDatagram(datagram);
    },
    onDatagram(datagram) {
      const { node, timestampMs, value } = decodeReading(datagram.subarray(1, 1 + datagram[0]));
      host.deliver(node, timestampMs, value, 1);
    },
  }),
});`;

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

describe("the queue's growth", () => {
  const packetsOf = (set, load = derivedScenarioOf) =>
    scenarioOfProtocols(load(`${READINGS}protocols: { row: ${BATCHED} }`, set), ["row"]).settings.radio.queuePackets;

  it("is derived, also for a row with other settings of the radio", () =>
    expect([[], ["protocols.row.radio.retries=2"]].map((set) => packetsOf(set))).toEqual([4, 4]));

  it("yields to a written queue, and to a stored scenario", () => {
    expect(packetsOf(["radio.queue=4"])).toBe(0);
    expect(packetsOf(["protocols.row.radio.queue=5"])).toBe(0);
    expect(packetsOf([], scenarioOf)).toBe(0);
  });

  it("changes nothing for packets of one frame", () => {
    const text = `${READINGS}protocols: [mqtt-sn]`;
    const [left, written] = [[], ["radio.queue=8"]].map((set) => runDerived(text, set).protocols["mqtt-sn"].digest);
    expect(left).toBe(written);
  });

  it("serves a module's long datagrams too", () => {
    const temporary = temporaryFolder();
    onTestFinished(() => temporary.remove());
    const from = temporary.write("long.mjs", LONG_DATAGRAMS);
    const deliveryRatio = (...set) =>
      runDerived(`${sensorText("1 min")}protocols: { row: { from: ${JSON.stringify(from)} } }`, set).protocols.row
        .metrics.deliveryRatio;
    expect(deliveryRatio()).toBeGreaterThan(0.8);
    expect(deliveryRatio("radio.queue=8")).toBe(0);
  });

  const text = `${READINGS}protocols: { single: mqtt-sn, batched: { kind: mqtt-sn, batch: 5 min, radio: { retries: 2 } } }`;

  it("is written out, so that the stored scenario gives the same run", () => {
    const slow = ["radio.listening.interval=1 s"];
    const stored = stringify(derivedScenarioOf(text, slow).readable);
    expect(runText(stored).protocols.batched.digest).toBe(runDerived(text, slow).protocols.batched.digest);
  });
});
