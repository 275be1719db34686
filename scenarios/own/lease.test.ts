import * as fc from "fast-check";
import { hunt, loadScenario, run } from "resonance-sim";
import { expect, test } from "vitest";

const SCENARIO = `${import.meta.dirname}/lease.yaml`;

test("no small network with random faults breaks a property", { timeout: 120_000 }, async () => {
  const { neverTrue, neverDecided } = await hunt(SCENARIO, { runs: 300 });
  expect([...neverTrue, ...neverDecided]).toEqual([]);
});

test("the majority elects a leader while a minority is cut off", { timeout: 120_000 }, async () => {
  const minority = fc.subarray(["node-1", "node-2", "node-3", "node-4", "node-5"], { minLength: 1, maxLength: 2 });
  const elects = fc.property(minority, fc.nat(60), fc.noShrink(fc.nat()), (who, atS, seed) => {
    const faults = JSON.stringify([{ kind: "partition", who, at: `${atS} s` }]);
    const set = [`faults=${faults}`, "protocols.lease.hasQuorum=true"];
    const { result } = run(loadScenario(SCENARIO, { seed: `${seed}`, set }), { isChecked: true });
    expect(result.protocols.lease!.properties).toEqual({
      "at most one leader": "met",
      "a majority has a leader": "met",
    });
  });
  await fc.assert(elects, { numRuns: 20, seed: 1 });
});
