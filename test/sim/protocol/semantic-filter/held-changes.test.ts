// What each protocol does with a change that comes within `reporting.apart` of its last report.
import { expect, it } from "vitest";
import { run } from "../../../../src/run/run.ts";
import { scenarioOf } from "../../../support/scenarios.ts";

const SCENARIO = `
duration: 5 min
nodes: { count: 1, bootSpread: 0 s, samplingPhase: aligned }
topology: { kind: line }
sensor: { kind: csv, file: log.csv, timestamp: time, value: power }
encoder: { kind: level-hdc, range: [0, 1000] }
reporting: { apart: 10 s }
protocols:
  mqtt-deadband: { delta: 20 }
  mqtt-sn: { delta: 20 }
  coap: { delta: 20 }
  deadband: { delta: 20 }
  prediction: { delta: 20 }
  resonance: { threshold: 0.02 }
  smoothed: { kind: resonance, threshold: 0.02, filter: { smoothing: 0.001 } }
`;

/** Runs the readings, keyed by second, after 0 at the start and 100 at 60 s. */
function resultOf(readings: { [atS: number]: number }, ...set: string[]) {
  const rows = Object.entries({ 0: 0, 60: 100, ...readings }).map(([atS, value]) => `${1.7e9 + Number(atS)},${value}`);
  const { result } = run(scenarioOf(SCENARIO, set), () => `time,power\n${rows.join("\n")}\n`, { isChecked: true });
  for (const [name, { violations }] of Object.entries(result.protocols)) expect(violations, name).toEqual([]);
  return result;
}

const simulate = (...input: Parameters<typeof resultOf>) => Object.entries(resultOf(...input).protocols);

it.each([
  ["sends a held change when the interval ends", { 62: 900 }, 3, 8],
  ["sends only the newest change", { 62: 900, 65: 500 }, 3, 5],
  ["discards a change that is undone", { 62: 900, 65: 101 }, 2, 0],
  ["prefers a sample taken as the interval ends", { 62: 900, 70: 500 }, 3, 0],
  ["starts the next interval when it sends", { 65: 900, 71: 500 }, 4, 9],
])("%s", (_, readings, transmissions, waitS) => {
  for (const [name, { metrics }] of simulate(readings)) {
    expect(metrics.transmissions, name).toBe(transmissions);
    expect(metrics.latencyS!.max, name).toBeCloseTo(waitS, 0);
  }
});

it("sends a change although heartbeats come more often than the interval", () => {
  for (const [name, { metrics }] of simulate({ 62: 900 }, "reporting={ apart: 100 s, silence: 20 s }"))
    expect(metrics.latencyS!.max, name).toBeGreaterThan(30);
});

it("keeps a held change through a reboot, unless the memory is lost", () => {
  const sent = (memory: string) =>
    simulate({ 62: 900 }, `faults=[{ kind: down, who: [node-1], at: 64 s, for: 20 s, memory: ${memory} }]`).map(
      ([, { metrics }]) => metrics.latencyS!.max > 20,
    );
  expect(sent("kept")).not.toContain(false);
  expect(sent("lost")).not.toContain(true);
});

it("warns only of discarded samples that belong to an event", () => {
  const counts = (limit: number) =>
    resultOf({ 61: 600, 62: 700, 63: 800, 64: 900 }, `audience.alarm={ above: ${limit} }`)
      .diagnostics.filter(({ code }) => code === "event-samples-discarded")
      .map(({ values }) => values.count);
  expect(new Set(counts(500))).toEqual(new Set([2]));
  expect(counts(850)).toEqual([]);
});
