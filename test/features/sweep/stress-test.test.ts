// The code "1" stands for the simulator's code identity, under which results are stored.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { sweepAnswer } from "../../../src/features/answer/index.ts";
import { loadFaultSummary, saveFaultSummary } from "../../../src/features/sweep/fault-summary-file.ts";
import { sweep } from "../../../src/features/sweep/run-sweep.ts";
import { runVariationStudy, USUAL_SEEDS } from "../../../src/features/sweep/variation-study.ts";
import { measureFaultImpact } from "../../../src/features/variations/impact.ts";
import type { FaultImpact, FaultImpactReport } from "../../../src/run/result/fault-impact.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Measures } from "../../../src/study/study.ts";
import { buildFaultTable } from "../../../src/views/faults/fault-table.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

// At -20 dBm the nodes need relays, and at 8 dBm they do not.
const SCENARIO = `
title: Corridor
duration: 1 h
warmup: 10 min
nodes: { count: 4, placement: { kind: grid, spacing: 9.5 m, columns: 4 } }
channel: { pathLoss: { exponent: 3, shadowing: 0 dB } }
sensor: { kind: vibration, every: 5 min }
radio: { listening: lpl }
protocols:
  weak: { kind: mqtt-sn, radio: { txPower: -20 dBm } }
  strong: { kind: mqtt-sn, radio: { txPower: 8 dBm } }
repeat: { seeds: 2 }
`;

/** The options after a search. A large site keeps the study's own seeds. */
const afterSearch = (isLarge = true) => ({ shortRuns: { isLarge, changesFor: () => ({}) } });

async function stressTest(name: string, set: string[], options: object = afterSearch()) {
  const [file, folder] = [`${name}.yaml`, name].map((one) => join(temporary.folder, one));
  writeFileSync(file, SCENARIO);
  const request = { file, seed: undefined, set, seeds: undefined };
  const { study } = await sweep(request, folder, "1");
  const decision = concludeStudy(study, { isSpent: true });
  const view = buildStudyView(study, decision);
  const broken = (await runVariationStudy(decision, view.sites, request, { folder, code: "1", ...options })).broken!;
  const harmsOf = (protocol: string, { protocols } = broken) =>
    protocols.find(({ id }) => study.arms.some((arm) => arm.id === id && arm.protocol === protocol))!.harms;
  return { study, decision, view, broken, folder, harmsOf };
}

it("tests each protocol's own relay and the outage on the usual seeds, in each combination of factors", async () => {
  const { view, broken, folder, harmsOf } = await stressTest(
    "factors",
    ["sensor.every=5 min,10 min"],
    afterSearch(false),
  );
  const reports = [broken, ...broken.others!];
  expect(reports.map(({ factors }) => factors)).toEqual(view.sites.map(({ label }) => label));
  for (const report of reports) {
    expect(harmsOf("weak", report)).toMatchObject({
      gateway: { strikes: USUAL_SEEDS },
      relay: { strikes: USUAL_SEEDS },
    });
    expect(Object.keys(harmsOf("weak", report))).toEqual(["gateway", "relay"]);
    expect(Object.keys(harmsOf("strong", report))).toEqual(["gateway"]);
    const { faulted, undisturbed } = harmsOf("weak", report).relay!.worstPdr!;
    expect(faulted).toBeLessThan(0.8 * undisturbed);
  }
  expect(buildFaultTable(broken).groups).toHaveLength(4);
  saveFaultSummary(folder, { code: "1", broken });
  expect(loadFaultSummary(folder, view)).toBeDefined();
  expect(loadFaultSummary(folder, { ...view, sites: view.sites.slice(0, 1) })).toBeUndefined();
});

it("says how many combinations the common faults leave out", async () => {
  const { broken } = await stressTest("first", ["sensor.every=5 min,10 min"], { faults: true });
  expect([broken.others, broken.untestedCombinations]).toEqual([undefined, 1]);
});

it("adds jamming with --faults, and keeps the other results of every combination", async () => {
  const set = ["sensor.every=5 min,10 min"];
  const plain = await stressTest("added", set);
  const { broken, harmsOf } = await stressTest("added", set, { ...afterSearch(), faults: true });
  expect(broken.untestedCombinations).toBeUndefined();
  for (const [before, after] of [
    [plain.broken, broken],
    [plain.broken.others![0], broken.others![0]],
  ]) {
    const { jam, ...others } = harmsOf("weak", after);
    expect(jam).toBeDefined();
    expect(others).toEqual(harmsOf("weak", before));
  }
});

it("compares projections where the scenario follows lives", async () => {
  const projected = await stressTest("projected", ["duration=5 h"]);
  const followed = await stressTest("followed", ["duration=5 h", "lifetime={ kind: followed, horizon: 1 d }"]);
  expect([projected.broken.isProjected, followed.broken.isProjected]).toEqual([undefined, true]);
  expect(projected.harmsOf("weak").relay!.worstLifetimeDays).toBeDefined();
  expect(followed.harmsOf("weak")).toEqual(projected.harmsOf("weak"));
});

it("warns only of a leader that collapses", async () => {
  const { study, decision, view, broken } = await stressTest("warning", ["protocols.strong.payload=binary"]);
  const warningsWith = (position: number | "all", harm: Partial<FaultImpact>, leaders = 1) => {
    const protocols = broken.protocols.map((one, i) => ({
      ...one,
      label: "only its settings",
      harms: position === "all" || i === position ? { relay: { strikes: 2, ...harm } } : {},
    }));
    const sites = view.sites.map((site) => ({
      ...site,
      decision: { ...site.decision, leaders: site.decision.entries.slice(0, leaders) },
    }));
    const answer = sweepAnswer(study, decision, {
      ...view,
      sites,
      broken: { ...broken, protocols } as FaultImpactReport,
    });
    const warnings = answer.diagnostics!.filter(({ code }) => code === "winner-collapses");
    for (const { text } of warnings) expect(text.split(" ")[0]).toMatch(/^(strong|weak)$/);
    return warnings.length;
  };
  const collapsed = { worstLifetimeDays: { faulted: 7, undisturbed: 1800 } };
  expect(warningsWith(0, collapsed)).toBe(1);
  expect(warningsWith(0, { worstPdr: { faulted: 0.3, undisturbed: 1 } })).toBe(1);
  expect(warningsWith(0, { worstLifetimeDays: { faulted: 900, undisturbed: 1800 } })).toBe(0);
  expect([warningsWith(1, collapsed), warningsWith(1, collapsed, 2)]).toEqual([0, 1]);
  expect(warningsWith("all", collapsed, 2)).toBe(1);
});

it("finds the seed that loses the largest share, and the cost of one outage in it", () => {
  const runsOf = (...days: number[]) => ({
    worlds: days.map((firstDead) => ({ energyJ: 1, lifeDays: { firstDead } }) as Measures),
  });
  const [faulted, undisturbed] = [runsOf(90, 500), runsOf(100, 1000)];
  const timing = { strikes: 2, durationS: 7200 };
  expect(measureFaultImpact(faulted, undisturbed, timing)!.worstLifetimeLostS).toBe(250 * 86_400);
  expect(measureFaultImpact(faulted, undisturbed, { ...timing, isPermanent: true })!.worstLifetimeDays).toEqual({
    faulted: 500,
    undisturbed: 1000,
  });
});
