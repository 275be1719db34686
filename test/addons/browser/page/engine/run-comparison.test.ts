/**
 * A "judge" request compares protocols over `worlds` seeds. Each "judged" response is the result so far; one with 0 seeds is a
 * preliminary result from the first part of a run.
 */
import { expect, test } from "vitest";
import type { Measured } from "../../../../../reports/answer/answer.ts";
import { handleComparisonRequest } from "../../../../../src/addons/browser/page/engine/run-comparison.ts";

const SCENARIO = `
title: Long enough for a first look
duration: 3 h
nodes: { count: 4 }
topology: { kind: line }
sensor: { kind: vibration, every: 10 s }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], example: true } }
protocols: { send-all: {}, deadband: { delta: 5 Hz } }
`;

async function answersIn(set: readonly string[], worlds: number, more: object = {}) {
  const answers = [];
  const request = { id: 1, kind: "judge", asked: { scenario: SCENARIO, set }, worlds, ...more } as const;
  await handleComparisonRequest(request, (one) => answers.push(one));
  return answers.filter(({ kind }) => kind !== "progress");
}

test("sends a preliminary result first, and reuses cached runs", async () => {
  const answers = await answersIn([], 2);
  const judged = answers.filter(({ kind }) => kind === "judged");
  expect(judged).toMatchObject([
    { worlds: 0 },
    { worlds: 1, digests: { deadband: expect.any(String) } },
    { worlds: 2 },
  ]);
  const hasInterval = ({ table }) => "low" in table.groups[0].rows[0].cells[0];
  expect(judged.map(hasInterval)).toEqual([false, false, true]);

  const again = await answersIn([], 2, { baselineRuns: judged.at(-1).baselineRuns });
  expect(again).toEqual(answers.slice(-2));
});

test("short runs have no preliminary result", async () => {
  expect((await answersIn(["duration=10min"], 1)).find(({ kind }) => kind === "judged")).toMatchObject({ worlds: 1 });
});

test("a written warm-up leaves no preliminary result, because that could fall within it", async () => {
  expect((await answersIn(["warmup=1h"], 1)).find(({ kind }) => kind === "judged")).toMatchObject({ worlds: 1 });
});

test("a scenario with faults has no preliminary result, because its first part may lack them", async () => {
  const answers = await answersIn(
    ["routing=known", 'faults=[{"kind":"down","who":"all","at":"2 h","for":"10 min"}]'],
    1,
  );
  expect(answers.find(({ kind }) => kind === "judged")).toMatchObject({ worlds: 1 });
});

test("a scenario that cannot be built is rejected with the cause", async () => {
  const answers = await answersIn(["nodes.gateways=[nobody]"], 1);
  expect(answers).toMatchObject([{ kind: "refused", problems: [expect.stringContaining("nodes.gateways")] }]);
});

const SHORT = ["duration=20min", "radio={kind: ieee802154, listening: lpl}", "battery=cr2032"];
const SEEDS = 4;
const lastUpdate = async (set: readonly string[], more: object = {}) =>
  (await answersIn([...SHORT, ...set], SEEDS, more)).at(-2);
const changedBy = (...set: string[]) => lastUpdate(set, { baseline: { scenario: SCENARIO, set: SHORT } });

/** A protocol's figures by metric. */
function figuresOf({ table }, protocol: string): { [metric: string]: Measured } {
  const { cells } = table.groups[0].rows.find(({ id }) => id === protocol);
  return Object.fromEntries(table.columns.map(({ id }, i) => [id, cells[i]]));
}

test("a row whose digests did not change shows no change, and the other shows the baseline's figures", async () => {
  const before = await lastUpdate([]);
  const after = await changedBy("protocols.deadband.delta=0.5Hz");
  expect(after.worlds).toBe(SEEDS);
  expect(after.digests["send-all"]).toBe(before.digests["send-all"]);
  expect(figuresOf(after, "send-all")).toEqual(figuresOf(before, "send-all"));

  expect(after.digests.deadband).not.toBe(before.digests.deadband);
  const [now, old] = [after, before].map((one) => figuresOf(one, "deadband"));
  expect(now.transmissions.before).toEqual(old.transmissions);
  expect(now.transmissions.ratio.low).toBeGreaterThan(1);
  expect(now.rmse.before).toEqual(old.rmse);
  expect(now.rmse.value).toBeLessThan(old.rmse.value);
  expect(now.rmse.ratio.high).toBeLessThan(1);
  expect(now.deliveryRatio.ratio).toBeUndefined();
});

test("another battery changes the lifetime, and not the messages", async () => {
  const figures = figuresOf(await changedBy("battery=cr2450"), "deadband");
  expect(figures["lifeDays.firstDead"].ratio.low).toBeGreaterThan(1);
  expect(figures.transmissions).not.toHaveProperty("before");
});

test("a column has the unit of the changed scenario alone, and the former figure is converted to it", async () => {
  const unitsOf = ({ table }) => table.columns.map(({ unit }) => unit);
  const set = "radio.listening=always-on";
  const [before, alone, after] = [await lastUpdate([]), await lastUpdate([set]), await changedBy(set)];
  expect(unitsOf(alone)).not.toEqual(unitsOf(before));
  expect(unitsOf(after)).toEqual(unitsOf(alone));
  const { id } = after.table.columns.find(({ unit }, i) => unit !== unitsOf(before)[i]);
  const { value, before: former, ratio } = figuresOf(after, "deadband")[id];
  expect(value).toBe(figuresOf(alone, "deadband")[id].value);
  expect(figuresOf(before, "deadband")[id].value / former.value).toBeCloseTo(1000);
  expect(value / former.value / ratio.value).toBeCloseTo(1, 1);
});

test("a network that no longer delivers has its former figures, but no ratios", async () => {
  const figures = figuresOf(await changedBy('faults=[{"kind":"down","who":["gateway"],"at":"1 min"}]'), "send-all");
  expect(figures.deliveryRatio.value).toBeLessThan(figures.deliveryRatio.before.value / 2);
  expect(figures.bytesOnAir.before).toBeDefined();
  expect(Object.values(figures).filter((cell) => cell?.ratio)).toEqual([]);
});

const OUTAGE = ["sensor.probability=20%", 'faults=[{"kind":"down","who":["gateway"],"at":"5 min","for":"10 min"}]'];

test("an outage has one warning for all rows", async () => {
  const { warnings } = await lastUpdate(OUTAGE);
  expect(warnings.filter((text) => text.includes("outage"))).toHaveLength(1);
});

test("the missed alarms follow the table's order, and not the ranking", async () => {
  const { scenes, table } = await lastUpdate([...OUTAGE, "protocols={deadband: {delta: 100 Hz}, send-all: {}}"]);
  expect(scenes.map(({ label }) => label)).toEqual(table.groups[0].rows.map(({ label }) => label));
});

test("a change that misses a few alarms gets their column, although the scenario shows a latency instead", async () => {
  const set = [
    "duration=1 h",
    "warmup=0 s",
    "show=[p90 latency]",
    "sensor={ kind: episodes, every: 20 s, episode: { every: 5 min, lasts: 1 min, magnitude: [15 Hz, 30 Hz] } }",
    "audience.alarm={ outside: [40 Hz, 60 Hz] }",
    "protocols={ deadband: { delta: 5 Hz } }",
  ];
  const missedWith = async (change: string) => {
    const answers = await answersIn([...set, change], 1, { baseline: { scenario: SCENARIO, set } });
    const { columns, groups } = answers.findLast(({ kind }) => kind === "judged").table;
    return groups[0].rows[0].cells[columns.findIndex(({ id }) => id === "missedAlarms")];
  };
  expect(await missedWith("battery=cr2450")).toBeUndefined();
  const missed = await missedWith("protocols.deadband.delta=15 Hz");
  expect(missed.value).toBeGreaterThan(missed.before.value);
  // More would get the column anyway, as an alarming figure.
  expect(missed.value).toBeLessThan(10);
});
