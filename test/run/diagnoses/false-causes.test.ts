/** Warnings that name a setting appear only where that setting is the cause. */
import { describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { runText } from "../../support/scenarios.ts";

const withCode = ({ diagnostics }, wanted) => diagnostics.filter(({ code }) => code === wanted);

describe("a longer duration", () => {
  const SITE = `duration: 3 h
warmup: 1 h
nodes: { count: 2, placement: { kind: line, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms } }
battery: cr2032
sensor: { kind: episodes, every: 1 min, episode: { every: 1 h, lasts: 10 min } }
protocols: { mqtt: {} }
`;
  const isAdvised = (...set) => withCode(runText(SITE, set), "nothing-measured").length > 0;

  it.each([
    ["a dead link", "channel.loss={ kind: bernoulli, rate: 100 % }"],
    ["batteries that are empty after the warm-up", "battery={ kind: linear, capacity: 0.005 mAh }"],
  ])("is not advised for %s", (_, setting) => {
    expect(isAdvised(setting)).toBe(false);
  });

  it.each([
    ["no node takes a sample", ["sensor.every=30 d", "sensor.episode={ every: 300 d, lasts: 60 d }"], "40 d"],
    ["a filter has nothing to send", ["protocols={ mqtt-sn: { delta: 1000 } }", "reporting.silence=6 h"], "8 h"],
  ])("is advised, and helps, where %s", (_, set, duration) => {
    const sleeping = [...set, "radio.listening={ kind: sleepy-leaf, pollInterval: 30 min }"];
    expect([isAdvised(...sleeping), isAdvised(...sleeping, `duration=${duration}`)]).toEqual([true, false]);
  });
});

it("the drops for an absent subscriber name the setting that would keep its messages", () => {
  const result = runText(`duration: 1 h
warmup: 0 s
nodes: { count: 2, gateways: 1 }
topology: { kind: complete }
traffic: { kind: periodic, every: 1 min, size: 20 B, from: [node-1], to: [node-2] }
faults: [{ kind: down, who: [node-2], at: 20 min, for: 10 min }]
protocols:
  clean: { kind: mqtt, qos: 1, cleanSession: true, keepAlive: 60 s }
  kept: { kind: mqtt, qos: 1, cleanSession: false, keepAlive: 60 s }
  unacknowledged: { kind: mqtt, qos: 0, cleanSession: false, keepAlive: 60 s }
`);
  expect(withCode(result, "no-subscriber").map(({ protocol, path }) => [protocol, path.split(".").at(-1)])).toEqual([
    ["clean", "cleanSession"],
    ["unacknowledged", "qos"],
  ]);
});

it("`compare` is advised only with a deadband that it accepts", () => {
  const site = `duration: 10 min
nodes: { count: 1, placement: { kind: line, spacing: 10 m } }
radio: { kind: ieee802154, listening: sleepy-leaf }
sensor: { kind: episodes, every: 10 s, baseline: 5, noise: 0.2, episode: { every: 1 h, lasts: 1 min } }
encoder: { kind: level-hdc, range: [0, 30], dimensions: 512 }
protocols: { mqtt-sn: { delta: 0 }, resonance: { threshold: 0.1 } }
`;
  const advisesCompare = (...set) => runAnswer(runText(site, set)).versus.differences.join().includes("compare:");
  expect([advisesCompare(), advisesCompare("protocols.mqtt-sn.delta=1")]).toEqual([false, true]);
});
