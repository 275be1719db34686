import { hunt, loadScenario, run, sweep } from "resonance-sim";
import { expect, test } from "vitest";

const SCENARIO = `${import.meta.dirname}/my-rules.yaml`;

test("it breaks no property", () => {
  const { protocols } = run(loadScenario(SCENARIO, { set: ["duration=30 min"] }), { isChecked: true }).result;
  expect(protocols["my-rules"]!.violations).toEqual([]);
});

// Both run on the same ten seeds. The test also fails if those leave the comparison undecided; more seeds then decide it.
// Add limits of your own, such as "my-rules: lifetime >= 0.98 * stock".
test("it delivers about as well as stock Resonance", async () => {
  const limits = ["my-rules: pdr >= stock - 1 %"];
  const { expectations, report } = await sweep(SCENARIO, { set: [`expect=${JSON.stringify(limits)}`], seeds: 10 });
  const verdicts = report.sections.find(({ id }) => id === "expectations")!.lines.join("\n");
  expect(
    expectations!.every(({ outcome }) => outcome === "met"),
    verdicts,
  ).toBe(true);
});

// If a run fails, hunt throws with a report, and saves a minimal scenario in out/hunt.
test("its properties hold in small networks with random faults", async () => {
  const scenario = {
    title: "my-rules with faults",
    duration: "20 min",
    nodes: { count: 4 },
    topology: "line",
    sensor: {
      kind: "episodes",
      every: "10 s",
      baseline: "50 Hz",
      noise: "3 Hz",
      episode: { every: "10 min", lasts: "1 min", magnitude: ["15 Hz", "20 Hz"] },
    },
    encoder: { kind: "level-hdc", dimensions: 32, range: ["20 Hz", "80 Hz"] },
    protocols: {
      "my-rules": { kind: "resonance", threshold: 0.07, heartbeat: "1 min", phase: {}, rules: "./my-rules.ts" },
    },
  };
  const { neverTrue } = await hunt(scenario, { runs: 200, directory: import.meta.dirname, out: "out/hunt" });
  expect(neverTrue).toEqual([]);
});
