import { hunt, loadScenario, run, sweep } from "resonance-sim";
import { expect, test } from "vitest";

const SCENARIO = `${import.meta.dirname}/my-protocol.yaml`;

/** What the protocol does in ten minutes of the scenario, with these changes. */
function resultWith(...changes: string[]) {
  const scenario = loadScenario(SCENARIO, { set: ["duration=10 min", ...changes] });
  return run(scenario, { isChecked: true }).result.protocols["my-protocol"]!;
}

test("readings reach the gateway, and no rule of the network is broken", () => {
  const { metrics, violations } = resultWith();
  expect(violations).toEqual([]);
  expect(metrics.deliveryRatio).toBeGreaterThan(0.9);
});

test("a larger delta means fewer messages", () => {
  const sentWith = (delta: string) => resultWith(`protocols.my-protocol.delta=${delta}`).metrics.transmissions;
  expect(sentWith("10 Hz")).toBeLessThan(sentWith("2 Hz"));
});

// Both run on the same ten seeds. The test also fails if those leave the comparison undecided; more seeds then decide it.
// Add limits of your own, such as "my-protocol: p90 latency <= 2 * mqtt-deadband".
test("it delivers about as well as MQTT with a deadband", async () => {
  const limits = ["my-protocol: pdr >= mqtt-deadband - 1 %"];
  const { expectations, report } = await sweep(SCENARIO, { set: [`expect=${JSON.stringify(limits)}`], seeds: 10 });
  const verdicts = report.sections.find(({ id }) => id === "expectations")!.lines.join("\n");
  expect(
    expectations!.every(({ outcome }) => outcome === "met"),
    verdicts,
  ).toBe(true);
});

// If a run fails, hunt throws with a report, and saves a minimal scenario in out/hunt.
test("no small network with random faults breaks it", async () => {
  const scenario = {
    title: "my-protocol with faults",
    duration: "10 min",
    nodes: { count: 5, mains: "relays", placement: { kind: "grid", spacing: "40 m", columns: 1 } },
    channel: { environment: "factory" },
    sensor: { kind: "vibration", every: "10 s" },
    protocols: { "my-protocol": { from: "./my-protocol.ts", delta: "1 Hz" } },
  };
  const { neverTrue } = await hunt(scenario, { runs: 200, directory: import.meta.dirname, out: "out/hunt" });
  expect(neverTrue).toEqual([]);
});
