import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { loadScenario, run, sweep } from "../../../src/index.ts";
import { called } from "../../cli/call.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const folder = mkdtempSync(join(tmpdir(), "resonance-diagnostics-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const BLOCKED = "duty-cycle-drops";
const site = {
  title: "A duty-cycle limit",
  duration: "30 min",
  nodes: { count: 1, placement: { kind: "grid", spacing: "100 m" } },
  channel: { environment: "ideal" },
  radio: { kind: "lora", region: "eu868", overLimit: "drop" },
  repeat: { seeds: 2 },
};
const loaded = { ...site, traffic: { kind: "periodic", every: "5 min", size: "20 B" }, protocols: { "send-all": {} } };
const filtered = {
  ...site,
  sensor: { kind: "episodes", every: "2 s", noise: "2 Hz", episode: { every: "10 min", lasts: "1 min" } },
  protocols: { deadband: { delta: "1 Hz" } },
  sweep: { "protocols.deadband.delta": ["0.01 Hz", "4 Hz", "7 Hz"] },
};
const blockedIn = ({ diagnostics }) => diagnostics.filter(({ code }) => code === BLOCKED);

async function json(...words: string[]) {
  return JSON.parse((await called(...words, "--json")).stdout);
}

function save(name: string, scenario: object): string {
  writeFileSync(join(folder, name), JSON.stringify(scenario));
  return join(folder, name);
}

describe("a sweep's diagnostics", () => {
  it("do not depend on the order of the swept values, and name those that matter", async () => {
    const axes = { "traffic.every": ["5 min", "2 s"], "traffic.size": ["20 B", "21 B"] };
    const reversed = Object.fromEntries(Object.entries(axes).map(([path, values]) => [path, values.toReversed()]));
    const one = await sweep({ ...loaded, sweep: axes });
    expect((await sweep({ ...loaded, sweep: reversed })).diagnostics).toEqual(one.diagnostics);
    expect(blockedIn(one)).toMatchObject([
      { protocol: "send-all", values: { swept: ["traffic.every=2 s"], runs: 4, ofRuns: 4 } },
    ]);
  });

  it("list decimal values in ascending order", async () => {
    const result = await sweep({
      ...loaded,
      warmup: "0 s",
      sweep: { "traffic.every": ["1.5 s", "5 min", "1.25 s"] },
    });
    expect(blockedIn(result)[0].values.swept).toEqual(["traffic.every=1.25 s", "traffic.every=1.5 s"]);
  });

  it("count the seeds that have them", async () => {
    const scenario = {
      ...loaded,
      traffic: { kind: "poisson", every: "30 min", size: "20 B" },
      warmup: "15 min",
      repeat: { seeds: 12 },
    };
    const { diagnostics, study } = await sweep(scenario);
    const codes = study.seeds.flatMap((seed) =>
      run(loadScenario(scenario, { seed })).result.diagnostics!.flatMap(({ code, protocol }) =>
        protocol === null ? [] : code,
      ),
    );
    const occasional = [...Map.groupBy(codes, String)].filter(([, { length }]) => length < 12);
    expect(occasional).not.toEqual([]);
    for (const [code, { length }] of occasional)
      expect(diagnostics.find((one) => one.code === code)?.values.runs).toBe(length);
  });

  it("stand beside the conclusion only if they concern a chosen setting", async () => {
    const isBeside = (result) => result.report.warnings.some((line) => line.includes(blockedIn(result)[0].path));
    const rivals = {
      ...filtered,
      protocols: { ...filtered.protocols, other: { kind: "deadband", delta: "9 Hz" } },
      verdict: { by: "transmissions", require: ["nrmse <= 5"] },
    };
    const tuned = await sweep(rivals);
    expect([blockedIn(tuned).length, isBeside(tuned)]).toEqual([1, false]);
    expect(isBeside(await sweep({ ...loaded, sweep: { "traffic.every": ["5 min", "2 s"] } }))).toBe(true);
  });

  it("are in the reports whose rows they concern", async () => {
    const out = join(folder, "filtered");
    const { study } = await json("sweep", save("filtered.yaml", filtered), "--out", out);
    expect(blockedIn(await json("report", out, "--metric", "pdr"))).toHaveLength(1);
    const [coarse, coarsest] = study.arms
      .slice(-2)
      .map(({ worlds }) => (worlds[0].transmissions + worlds[1].transmissions) / 2);
    expect(blockedIn(await json("report", out, "--at", `transmissions=${(coarse + coarsest) / 2}`))).toEqual([]);
  });

  it("are warnings only if they can mislead about the question", async () => {
    const listening = { ...loaded, radio: { kind: "ieee802154", listening: "always-on" } };
    const levelWith = async (verdict) =>
      (await sweep({ ...listening, verdict })).diagnostics.find(({ code }) => code === "idle-listening")?.level;
    expect(await levelWith({ by: "pdr" })).toBe("note");
    expect(await levelWith({ by: "pdr", require: ["lifetime >= 1 d"] })).toBe("warning");
    expect(await levelWith({ by: "lifetime" })).toBe("warning");
  });

  it("survive sharding and merging", async () => {
    const file = save("loaded.yaml", { ...loaded, sweep: { "traffic.every": ["5 min", "2 s"] } });
    const parts = [1, 2].map((part) => join(folder, `part-${part}`));
    for (const [at, out] of parts.entries()) await json("sweep", file, "--shard", `${at + 1}/2`, "--out", out);
    const merged = await json("merge", join(folder, "merged"), ...parts);
    expect(blockedIn(merged)).toHaveLength(1);
    expect(merged.diagnostics).toEqual((await json("sweep", file, "--out", join(folder, "whole"))).diagnostics);
  });
});
