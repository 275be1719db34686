/**
 * A hunt simulates trials (variants of a scenario with random faults) and checks invariants in each. This file runs a few trials on
 * each radio, and the trials in which hunts once found bugs. `npm run test:hunt` searches all protocols.
 */
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { radioCatalogue } from "../../../sim/radio/catalogue.ts";
import { judgeTrial } from "../../../src/features/hunt/judge.ts";
import { SearchSpace } from "../../../src/features/hunt/search-space.ts";
import { drawTrial } from "../../../src/features/hunt/trials.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { builtInCatalogues } from "../../../src/scenario/built-in-catalogues.ts";

const FOLDER = resolve(import.meta.dirname, "../../../src/tools/hunt/scenarios");
const REGRESSIONS = resolve(import.meta.dirname, "regressions");
const load = (file) => loadScenario(resolve(FOLDER, file));

describe("the scenarios in src/tools/hunt/scenarios", () => {
  it("cover all built-in protocols and radios", () => {
    const all = readdirSync(FOLDER).map((file) => load(file).scenario.settings);
    const protocols = all.flatMap((one) => Object.values(one.protocols).map(({ kind }) => kind));
    expect(protocols).toEqual(expect.arrayContaining(Object.keys(builtInCatalogues.protocols)));
    expect(new Set(all.map(({ radio }) => radio.kind))).toEqual(new Set(["link", ...Object.keys(radioCatalogue)]));
  });

  it.each(readdirSync(FOLDER))("%s: two seeded trials find nothing", async (file) => {
    const space = new SearchSpace(load(file));
    const judged = await Promise.all(
      [0, 1].map(async (index) =>
        judgeTrial(await drawTrial(space, "ci", index), { file: resolve(FOLDER, file), set: [] }),
      ),
    );
    // `refused` is the reason why a trial's scenario is invalid.
    expect(judged.flatMap(({ failures, refused }) => refused ?? failures)).toEqual([]);
    expect(judged.every(({ coverage }) => coverage.events > 0)).toBe(true);
  });
});

it.each(readdirSync(REGRESSIONS))("the defect or false alarm in %s stays fixed", (file) => {
  const path = resolve(REGRESSIONS, file);
  // A trial reaches its defect only as it was found, so nothing is derived for it.
  const trial = { ...parse(readFileSync(path, "utf8")), resolved: true };
  const { failures, coverage } = judgeTrial(trial, { file: path, set: [] });
  expect(failures).toEqual([]);
  expect(coverage.deliveries).toBeGreaterThan(0);
});
