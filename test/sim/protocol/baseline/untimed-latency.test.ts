/** Equal values without a timestamp, under loss, retries and queues. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { copyBytes, readTag, setTag, writeBytes } from "../../../../models/base/byte-tags.ts";
import { PublishedValues } from "../../../../sim/node/published-values.ts";
import { ReadingReceiver } from "../../../../sim/protocol/baseline/mqtt/reading-receiver.ts";
import { runText } from "../../../support/scenarios.ts";

afterEach(() => vi.restoreAllMocks());

const SITE = `
duration: 40 min
nodes: { count: 3 }
sensor: { kind: vibration, every: 30 s, probability: 0 % }
faults:
  - { kind: jammed, who: gateways, at: 10 min, for: 4 min }
  - { kind: delayed, who: gateways, at: 20 min, for: 1 min, by: 2 s }
  - { kind: replaying, who: node-1, at: 23 min, for: 2 min, age: 1 min, interval: 25 s }
  - { who: node-2, at: 30 min, for: 10 s }
`;
const PROTOCOLS = [
  ...[0, 1, 2].map((qos) => `mqtt, qos: ${qos}, retain: true`),
  ...[-1, 0, 1].map((qos) => `mqtt-sn, qos: ${qos}`),
  "coap",
  "coap, confirmable: true",
];

it.each(PROTOCOLS)("%s has the latency of its timestamped twin", (kind) => {
  const { bare, twin } = runText(`${SITE}
topology: { kind: line, link: { kind: ideal, latency: 10 ms } }
protocols:
  bare: { kind: ${kind}, payload: value, decimals: 0 }
  twin: { kind: ${kind}, payload: binary }`).protocols;
  expect(bare.metrics.deliveries).toBe(twin.metrics.deliveries);
  for (const part of ["mean", "p90", "max"])
    expect(bare.metrics.latencyS[part]).toBeCloseTo(twin.metrics.latencyS[part], 2);
});

describe("no built-in layer loses a tag", () => {
  const overIp = PROTOCOLS.map((kind) => `${kind}, payload: value`);
  const long = [`mqtt, payload: value, topic: "${"long/".repeat(30)}{node}"`];
  it.each([
    [["radio=ieee802154", "audience.who=all", "nodes.gateways=2"], overIp.filter((one) => !/-1|coap/.test(one))],
    [
      ["radio=ieee802154", "security=link"],
      [...overIp, ...long],
    ],
    [["radio=ieee802154", "security=tls"], overIp],
    [["radio={ kind: ieee802154, listening: tsch }"], [...overIp, ...long]],
    [["radio=wifi"], overIp],
    [
      ["radio=lora", "nodes.gateways=2"],
      ["lorawan", "lorawan, payload: value, confirmed: true", "mqtt"],
    ],
  ])("%j", (set, kinds) => {
    const guess = vi.spyOn(PublishedValues.prototype, "identify");
    for (const kind of kinds) {
      const placed = [...set, "nodes.placement={ kind: line, spacing: 15 m }"];
      const { metrics } = runText(`${SITE}protocols: { one: { kind: ${kind} } }`, placed).protocols.one;
      expect([kind, metrics.deliveries > 0, guess.mock.calls.length]).toEqual([kind, true, 0]);
    }
  });
});

it.each([
  [0, true],
  [9, false],
])("without tags and with %d decimals, the latency is unknown: %s", (decimals, isUnknown) => {
  const { receive } = ReadingReceiver.prototype;
  vi.spyOn(ReadingReceiver.prototype, "receive").mockImplementation(function (topic, payload) {
    receive.call(this, topic, payload.slice());
  });
  const { protocols, diagnostics } = runText(`${SITE}
topology: { kind: line, link: { kind: ideal, latency: 10 ms } }
protocols: { one: { kind: mqtt-sn, qos: -1, payload: value, decimals: ${decimals} } }`);
  const { latencyS, updateLatencyS } = protocols.one.metrics;
  const isWarned = diagnostics.some(({ code }) => code === "latency-not-known");
  expect([latencyS === null, updateLatencyS === null, isWarned]).toEqual(Array(3).fill(isUnknown));
});

it("a tag follows its byte, until that is overwritten", () => {
  const [payload, frame] = [new Uint8Array(2), new Uint8Array(5)];
  setTag(payload, 7);
  writeBytes(frame, payload, 3);
  const copy = copyBytes(frame.subarray(1));
  writeBytes(frame, new Uint8Array(5));
  expect([copy, copy.subarray(2), frame.subarray(3)].map(readTag)).toEqual([undefined, 7, undefined]);
});
