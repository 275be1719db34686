import { afterAll, expect, it } from "vitest";
import { FolderRunner } from "../../../../src/addons/advise/logs/folder-runner.ts";
import { doubleSpacing, runVariationStage, siteExponents } from "../../../../src/addons/advise/logs/variations.ts";
import { sweep } from "../../../../src/features/sweep/run-sweep.ts";
import { UNCHANGED } from "../../../../src/features/variations/index.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const world = {
  title: "Two nodes",
  duration: "5 min",
  nodes: { count: 2, placement: { kind: "line", spacing: "2 m" } },
  channel: { environment: "factory" },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "125 ms" } },
  sensor: { kind: "vibration", every: "1 min" },
};

it("tries the exponents of real sites around the scenario's", () => {
  const tried = (channel) => siteExponents({ channel }).flatMap(({ changes }) => Object.values(changes));
  expect(tried({ environment: "factory" })).toEqual([1.7, 4, 5.5]);
  expect(tried({ environment: "factory", pathLoss: { exponent: 4 } })).toEqual([1.7, 5.5]);
  expect(tried(undefined)).toEqual([]);
});

it.each([
  { variations: doubleSpacing(world), powers: ["0 dBm"] },
  { variations: [UNCHANGED, ...siteExponents(world)], powers: ["0 dBm"] },
  { variations: [UNCHANGED, ...doubleSpacing(world), ...siteExponents(world)], powers: ["0 dBm", "4 dBm"] },
])("a sweep of the stage's scenario repeats exactly its runs: case %#", async ({ variations, powers }) => {
  const folder = `${temporary.folder}/${variations.length}`;
  const runner = new FolderRunner({ folder, code: "1", timeS: 3600 });
  const arms = powers.map((id) => ({ id, protocol: "send-all", choices: { "radio.txPower": id }, circumstances: {} }));
  const trials = variations.flatMap((variation) => arms.map((arm) => ({ arm, variation })));
  const question = { world, protocols: { "send-all": {} } };
  const plan = { protocols: ["send-all"], fixed: {}, varied: [], seed: "1" };
  const results = await runVariationStage("vary", { question, plan }, trials, runner).finally(() => runner.close());
  const { study, simulated } = await sweep({ file: runner.scenarioPath("vary"), set: [] }, `${folder}/what-if`, "1");
  const energies = (all) => all.map(({ worlds }) => worlds[0].energyJ);
  expect(simulated).toBe(0);
  expect(energies(results)).toEqual(energies(study.arms));
});
