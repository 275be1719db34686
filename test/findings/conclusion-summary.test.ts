import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { sweepInFolder } from "../../src/features/sweep/index.ts";
import type { Conclusion } from "../../src/study/conclusion/index.ts";
import type { Study } from "../../src/study/study.ts";
import { summariseConclusion } from "../../src/tools/findings/conclusion-summary.ts";
import { studyCommand } from "../../src/tools/findings/study-command.ts";
import { called } from "../cli/call.ts";
import { type Temporary, temporaryFolder } from "../cli/temporary.ts";
import { sweepHere } from "../support/threads-here.ts";

const SCENARIO = `
title: A fine and a coarse filter
duration: 15 min
warmup: 0 s
nodes: { count: 2, placement: { kind: grid, spacing: 5 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 5 min, lasts: 1 min, magnitude: [15 Hz, 30 Hz] } }
protocols: { deadband: { delta: 3 Hz }, coarse: { kind: deadband, delta: 100 Hz }, mqtt: null }
verdict: { by: lifetime, require: [nrmse <= 0.1] }
`;
const FLAGS = {
  set: ["protocols.deadband.delta=1 Hz,4 Hz", "nodes.count=2,3"],
  only: ["deadband", "coarse"],
  seeds: 3,
};

sweepHere();
let temporary: Temporary;
let file: string;
const sweepWith = async (set: readonly string[]): Promise<Study> => {
  const request = { file, ...FLAGS, set, seed: undefined };
  return (await sweepInFolder(request, temporary.folder, { workers: 1, hasPage: false })).study!;
};
let study: Study;
beforeAll(async () => {
  temporary = temporaryFolder();
  file = temporary.write("study.yaml", SCENARIO);
  study = await sweepWith(FLAGS.set);
});
afterAll(() => temporary.remove());

describe("the summary of a conclusion", () => {
  it("has what the study's printed command concludes", async () => {
    const command = studyCommand({ file, ...FLAGS, measure: summariseConclusion });
    const words = Array.from(command.matchAll(/"([^"]*)"|\S+/g), ([word, quoted]) => quoted ?? word);
    const { stdout } = await called(...words.slice(2), "--json");
    const { groups }: Conclusion = JSON.parse(stdout).conclusion;
    const summary = summariseConclusion(study);
    expect(summary).toMatchObject({ freshSeeds: 3, groups: [{ outcome: "winner" }, { outcome: "winner" }] });
    for (const [i, { factors, winner, protocols }] of groups.entries()) {
      expect(summary.groups[i]).toMatchObject({ factors, leaders: [winner] });
      expect(Object.keys(summary.groups[i].protocols)).toEqual(["deadband", "coarse"]);
      for (const { protocol, settings, value, ratio } of protocols)
        expect(summary.groups[i].protocols[protocol]).toMatchObject({
          settings,
          objective: { mean: value!.mean, ...value!.interval },
          ratio: { mean: ratio!.mean },
        });
    }
  });

  it("marks a protocol that misses a limit, and takes further metrics from the same fresh seeds", () => {
    const { deadband, coarse } = summariseConclusion(study, ["nrmse"]).groups[0].protocols;
    expect(coarse).toMatchObject({ state: "out", limits: { 0: { status: "missed" } } });
    expect(deadband).toMatchObject({ state: "counts", metrics: { nrmse: { mean: deadband.limits[0].mean } } });
  });

  it("is refused for an unknown metric, or settings that were not confirmed", () => {
    expect(() => summariseConclusion(study, ["accuracy"])).toThrow(/accuracy/);
    const { added: _added, ...grid } = study;
    expect(() => summariseConclusion(grid)).toThrow(/incomplete/);
  });

  it("has the settings that `tune` chose, and the lifetimes of a followed life", async () => {
    const tuned = await sweepWith([
      "tune={ seeds: 2, budget: 4 }",
      "protocols.deadband={}",
      "nodes.count=2,3",
      "lifetime=followed",
      "battery={ kind: cr2032, shelfLife: 10 d }",
    ]);
    const { freshSeeds, groups } = summariseConclusion(tuned, ["serviceDays.tenthLost"]);
    expect(freshSeeds).toBe(3);
    expect(groups).toHaveLength(2);
    for (const { factors, protocols } of groups) {
      const { settings } = tuned.search!.searches.find(
        (one) => one.protocol === "deadband" && one.factors["nodes.count"] === factors["nodes.count"],
      )!;
      expect(settings.delta).toBeDefined();
      expect(protocols.deadband.settings["protocols.deadband.delta"]).toBe(settings.delta);
      expect(protocols.deadband.metrics["serviceDays.tenthLost"]!.mean).toBeGreaterThan(0);
    }
  });
});
