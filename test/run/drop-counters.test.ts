/** Messages that are dropped above the MAC have counters. */
import { expect, it } from "vitest";
import { runText } from "../support/scenarios.ts";

const TEXT = `
title: Twelve nodes beside a gateway
duration: 70 min
warmup: 10 min
nodes: { count: 12, placement: { kind: grid, spacing: 6 m } }
radio: { kind: ieee802154, listening: always-on }
traffic: { kind: periodic, every: 10 min, size: 12 B }
protocols: { p: { kind: send-all } }
`;
const metricsOf = (...set) => runText(TEXT, set).protocols.p.metrics;
const missing = ({ settledDeliveries, settledDeliveryRatio }) =>
  Math.round(settledDeliveries * (1 - settledDeliveryRatio));

const afterRestart = (kind) =>
  metricsOf(
    `protocols.p={ kind: ${kind}, qos: 0, keepAlive: 1 h }`,
    "faults=[{ who: gateways, at: 25 min, for: 1 s }]",
  );

it("MQTT counts the message that each client loses with its session", () => {
  const metrics = afterRestart("mqtt");
  expect([missing(metrics), metrics.facts["session-lost"]]).toEqual([12, 12]);
});

it("MQTT-SN counts the messages until a client misses the answers to its ping", () => {
  const metrics = afterRestart("mqtt-sn");
  expect([missing(metrics), metrics.facts["session-lost"]]).toEqual([43, 42]);
});

it("CoAP counts the notifications that a restarted gateway refuses, although their nodes send the latest again", () => {
  const metrics = metricsOf("protocols.p={ kind: coap }", "faults=[{ who: gateways, at: 25 min, for: 1 s }]");
  expect([missing(metrics), metrics.facts["session-lost"]]).toEqual([0, 12]);
});

const LONG_MESSAGES = [
  "radio={ kind: ieee802154, listening: tsch, queue: 64 }",
  "traffic={ kind: poisson, every: 30 s, size: 300 B }",
];

it("a gateway reassembles the packets of all its neighbours at once", () => {
  const metrics = metricsOf(...LONG_MESSAGES);
  expect([missing(metrics), metrics.facts["not-reassembled"]]).toEqual([0, undefined]);
});

it("a relay counts the packets for which it has no reassembly buffer", () => {
  const behindRelay = Array.from({ length: 11 }, (_, i) => `[140 m, ${i} m]`);
  const placement = `{ kind: points, gateways: [[0 m, 0 m]], nodes: [[70 m, 0 m], ${behindRelay}] }`;
  const metrics = metricsOf(...LONG_MESSAGES, `nodes.placement=${placement}`);
  expect(metrics.facts["not-reassembled"]).toBeGreaterThan(100);
  expect(metrics.facts["not-reassembled"]).toBeCloseTo(missing(metrics), -1);
});

it("a node that goes down counts the packets in its queue", () => {
  const { facts, droppedAtSource } = metricsOf(
    "radio={ kind: ieee802154, listening: tsch }",
    "traffic={ kind: saturated, size: 12 B, from: [node-1] }",
    "duration=11 min",
    "faults=[{ who: [node-1], at: 630 s }]",
  );
  expect(facts["powered-off"]).toBeGreaterThan(0);
  expect(droppedAtSource).toBe(0);
});
