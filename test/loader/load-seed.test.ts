import * as fc from "fast-check";
import { expect, it } from "vitest";
import { stringify } from "yaml";
import { ScenarioLoader } from "../../src/loader/load.ts";
import { scenarios } from "../scenario/arbitrary.ts";
import { derivedScenarioOf } from "../support/scenarios.ts";

it("a further seed gives the same scenario, or the same problems, as loading the file again", async () => {
  const seeds = fc.array(fc.oneof(fc.string(), fc.constantFrom("", "1e3", "a/2")), { minLength: 2, maxLength: 3 });
  const property = fc.property(scenarios(), seeds, (scenario, all) => {
    // Jobs, which load further seeds, carry resolved scenarios.
    const { readable } = derivedScenarioOf(stringify(scenario));
    const loader = new ScenarioLoader(stringify(readable), { file: "any.yaml" });
    for (const seed of all) expect(loader.loadSeed(seed)).toEqual(loader.load([], seed));
  });
  await fc.assert(property, { numRuns: 20 });
});
