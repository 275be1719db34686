import assert from "node:assert/strict";
import { test } from "node:test";
import { loadScenario, run } from "resonance-sim";

test("readings reach the gateway, and no rule of the network is broken", () => {
  const set = ["duration=10 min", "warmup=1 min", "lifetime=projected"];
  const scenario = loadScenario(`${import.meta.dirname}/my-board.yaml`, { set });
  for (const [name, { metrics, violations }] of Object.entries(run(scenario, { isChecked: true }).result.protocols)) {
    assert.deepEqual(violations, []);
    assert.ok(metrics.deliveryRatio! > 0.9, `only ${metrics.deliveryRatio} of the messages of ${name} arrive`);
  }
});
