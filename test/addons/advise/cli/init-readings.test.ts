/** From a log of readings to a fair report, through `init`. The logs are synthetic. */
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

async function json(...words) {
  const { code, stdout, stderr } = await called(...words, "--json");
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

/** Drafts a scenario for readings at this period, and returns its path. */
async function draft(name: string, values: readonly number[], periodS: number, ...flags: string[]) {
  const rows = values.map((value, i) => `${new Date(Date.UTC(2026, 2, 1, 0, 0, i * periodS)).toISOString()},${value}`);
  const file = join(temporary.folder, `${name}.yaml`);
  await json("init", temporary.write(`${name}.csv`, ["time,level", ...rows].join("\n")), ...flags, "--out", file);
  return file;
}

const wave = Array.from({ length: 400 }, (_, i) => Math.round(500 + 300 * Math.sin(i / 9) + 20 * Math.sin(i * i)));

it("drafts the released rows with equal filters, no pause, and lifetimes that differ", async () => {
  const { protocols, versus } = await json("run", await draft("wave", wave, 4));
  const names = ["mqtt", "mqtt-deadband", "mqtt-sn", "deadband", "resonance", "resonance-tree"];
  expect(Object.keys(protocols)).toEqual(names);
  const equal = versus.pairs.filter(({ role }) => role === "filtered" || role === "routed");
  expect(equal.map(({ unequalFilters }) => unequalFilters)).toEqual([[], []]);
  for (const name of names) expect(protocols[name].metrics.latencyS.p90).toBeLessThan(0.1);
  expect(protocols["mqtt-sn"].metrics.lifeDays.firstDead).toBeGreaterThan(
    2 * protocols.mqtt.metrics.lifeDays.firstDead,
  );
});

it("drafts a deadband that runs where one outlier widens the range", async () => {
  const { protocols } = await json(
    "run",
    await draft("outlier", wave.with(200, 60_000), 60, "--far-readings", "events"),
    "--only",
    "resonance",
  );
  expect(protocols.resonance.metrics.deliveryRatio).toBeGreaterThan(0.99);
});

it("counts noise at the limit as one alarm, and as several without the hysteresis", async () => {
  // It drifts, since a signal with few levels has no noise.
  const rest = Array.from({ length: 40 }, (_, i) => 700 + Math.floor(i / 8) + 20 * (i % 2));
  const file = await draft("noise", [...rest, 1008, 997, 1006, 996, 1005, ...rest], 120, "--alarm", ">1000");
  const countsOf = async (...set: string[]) => {
    const { protocols } = await json("run", file, "--only", "mqtt-sn", "--set", "nodes.count=1", ...set);
    const { events, missedEvents } = protocols["mqtt-sn"].metrics;
    return [events, missedEvents];
  };
  expect(await countsOf()).toEqual([1, 0]);
  const split = ["--set", "audience.alarm.hysteresis=0"];
  expect(await countsOf(...split)).toEqual([3, 0]);
  // Only the draft's crossings get these past the deadband.
  expect(await countsOf(...split, "--set", "reporting.crossings=filtered")).toEqual([3, 2]);
});

it("ends an alarm whose limit is closer to the normal readings than the tolerance", async () => {
  const pulses = Array.from({ length: 100 }, (_, i) => (i % 20 === 10 ? 50 : 0));
  const file = await draft("pulses", pulses, 60, "--alarm", ">1", "--far-readings", "events");
  const { protocols } = await json("run", file, "--only", "mqtt", "--set", "nodes.count=1");
  expect(protocols.mqtt.metrics.events).toBe(5);
});
