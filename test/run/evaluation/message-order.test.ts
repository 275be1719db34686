// A subscriber orders messages only by what it can see.
import { describe, expect, it } from "vitest";
import { matchAnyDelivery } from "../../../src/run/evaluation/event-matching.ts";
import { PublishedMessages } from "../../../src/run/recorders/published-messages.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SITE = `
duration: 2 h
nodes: { count: 1, gateways: 1, bootSpread: 0 s }
topology: { kind: line, link: ideal }
sensor: { kind: vibration, every: 1 min }
protocols: [send-all]`;

function maxAgeMin(protocol: string, faults: readonly object[], ...set: string[]): number {
  const scenario = scenarioOf(SITE, [
    `protocols={ one: { kind: ${protocol} } }`,
    `faults=${JSON.stringify(faults)}`,
    ...set,
  ]);
  const { metrics, violations } = run(scenario, () => "", { isChecked: true }).result.protocols.one;
  expect(violations).toEqual([]);
  return metrics.aoiS.max / 60;
}

describe("a timestamp from the future, and then a reboot", () => {
  const reboot = { who: "node-1", at: "20 min", for: "1 s" };
  const faults = [{ kind: "clock", who: "node-1", at: "10 min", for: "5 min", ahead: "1 h" }, reboot];

  it.each([
    ["send-all", []],
    ["mqtt", []],
    ["coap", []],
    ["send-all", ["sensor=null", "traffic={ kind: periodic, every: 1 min, size: 12 B }"]],
  ])("freeze the estimate of %s until that time has come %j", (protocol, set) => {
    expect(Math.abs(maxAgeMin(protocol, faults, ...set) - 55.5)).toBeLessThan(1);
    expect(maxAgeMin(protocol, [reboot], ...set)).toBeLessThan(3);
  });

  it.each(["mqtt", "mqtt-sn", "coap"])("do not affect bare values over %s", (kind) => {
    expect(maxAgeMin(`${kind}, payload: value`, faults)).toBeLessThan(3);
  });
});

it.each([
  ["mqtt-sn", { kind: "delayed", who: "gateways", by: "630 s", for: "1 min" }, "1 min"],
  ["mqtt-sn", { kind: "replaying", who: "node-1", age: "10 min", interval: "25 s", for: "10 min" }, "1 min"],
  // Observe values order notifications for 128 s.
  ["coap", { kind: "delayed", who: "gateways", by: "930 s", for: "4 min" }, "4 min"],
])("over %s, an old reading replaces the estimate only if it has no timestamp: %j", (kind, fault, every) => {
  const ageMin = (payload: string) =>
    maxAgeMin(`${kind}, payload: ${payload}`, [{ ...fault, at: "30 min" }], `sensor.every=${every}`);
  expect(ageMin("value")).toBeGreaterThan(10);
  expect(ageMin("compact")).toBeLessThan(10);
});

it("finds messages on both sides of a clock's backward jumps", () => {
  const stamps = [10, 900, 901, 902, 20, 30, 5, 40];
  const messages = new PublishedMessages();
  for (const stampMs of stamps) messages.add(stampMs, 0, 0);
  expect([...stamps, 25].map((stampMs) => messages.indexOf(stampMs))).toEqual([...stamps.keys(), -1]);
});

it("hears an event from a sample that was overtaken, within the grace period", () => {
  const updates = { length: 3, takenUs: (i) => [30, 5, 15][i], atUs: (i) => 31 + i };
  const delaysUs = (grace: number) => {
    const found = [];
    matchAnyDelivery({ startUs: [10], endUs: [20] }, { updates }, { grace }, 100, (_, delayUs) => found.push(delayUs));
    return found;
  };
  expect([delaysUs(13), delaysUs(12)]).toEqual([[23], []]);
});
