// The number of events of a run is estimated beforehand, so that a mistyped interval gets a warning instead of an endless run.
import { describe, expect, it } from "vitest";
import { createProgress } from "../../../src/cli/progress.ts";
import { toOpenedRun } from "../../../src/features/simulation/opened-run.ts";
import { buildingStage } from "../../../src/features/simulation/simulation.ts";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { checkScenario } from "../../../src/platform/node/scenario-file.ts";
import { estimateWorkload } from "../../../src/run/setup/workload.ts";

const text = `title: Eight
seed: s
duration: 1 h
nodes: { count: 8 }
topology: { kind: line }
sensor: { kind: episodes, every: 1 min, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
protocols: { deadband: { delta: 6 Hz } }
`;

it.each([
  // Override, the setting that causes most events, and their number: 8 nodes × 1 h ÷ the interval.
  ["sensor.every=1 min", "sensor.every", 480],
  ["sensor.every=1 µs", "sensor.every", 2.88e10],
  ["reporting.silence=1 s", "reporting.silence", 28_800],
])("estimates the work of %s", (change, setting, events) => {
  expect(estimateWorkload(loadScenario({ text }, { set: [change] }).scenario.settings)).toEqual({ setting, events });
});

describe.each([
  { every: "1 µs", warnings: 1 },
  { every: "1 s", warnings: 0 },
])("a sample every $every gives $warnings warnings", ({ every, warnings }) => {
  const count = (lines: readonly string[]) => lines.filter((line) => line.includes("sensor.every asks")).length;
  const loaded = loadScenario({ text }, { set: [`sensor.every=${every}`] });

  it("in validation, both in its result and through its callback for early warnings", () => {
    expect(
      checkScenario(loaded.request).diagnostics.filter(
        ({ code, values }) => code === "heavy-workload" && "events" in values,
      ).length,
    ).toBe(warnings);
    const early: string[] = [];
    checkScenario(loaded.request, (warning) => early.push(warning));
    expect(count(early)).toBe(warnings);
  });

  it("in the progress output before a run, even if that stage is shown twice", () => {
    const lines: string[] = [];
    const clock = () => 0;
    const progress = createProgress({ isTTY: false, write: (line) => lines.push(line) }, clock);
    for (const _ of [1, 2]) progress.show(buildingStage(toOpenedRun(loaded.request, loaded)));
    expect(count(lines)).toBe(warnings);
  });

  it("before a sweep that includes it", () => {
    const plan = planStudy({ ...loaded.request, set: [`sensor.every=1 min,${every}`], seeds: 1 });
    expect(count(plan.workloadWarnings().map(({ text }) => text))).toBe(warnings);
  });
});
