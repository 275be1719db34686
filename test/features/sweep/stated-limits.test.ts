/** Real sweeps with `verdict.require`: the laws of the conclusion, and the storage of the added runs. `called` runs the command line. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { merge } from "../../../src/features/sweep/index.ts";
import { loadScenario, run, ScenarioError, sweep } from "../../../src/index.ts";
import { concludeStudy, isCertain } from "../../../src/study/conclusion/index.ts";
import { called } from "../../cli/call.ts";
import { contradictions } from "../../support/contradictions.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const folder = mkdtempSync(join(tmpdir(), "resonance-limits-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const DELTA = "protocols.mqtt.delta";
const THRESHOLD = "protocols.resonance.threshold";
const mqtt = { kind: "mqtt-deadband", delta: "2 Hz", payload: "json" };
const resonance = { threshold: 0.05, vector: "trit5" };
const scenario = {
  title: "Limits",
  duration: "20 min",
  warmup: "1 min",
  nodes: { count: 3 },
  topology: "line",
  radio: { kind: "ieee802154", listening: "lpl" },
  sensor: {
    kind: "episodes",
    every: "10 s",
    baseline: "50 Hz",
    noise: "2 Hz",
    episode: { every: "5 min", lasts: "1 min", magnitude: ["15 Hz", "30 Hz"] },
  },
  encoder: { kind: "level-hdc", range: ["10 Hz", "90 Hz"] },
  protocols: { mqtt, resonance },
  verdict: { by: "lifetime", require: ["nrmse <= 0.03"] },
  sweep: { [DELTA]: ["1 Hz", "8 Hz"], [THRESHOLD]: [0.01, 0.1] },
  repeat: { seeds: 5 },
};
const file = join(folder, "limits.yaml");
const out = join(folder, "whole");
const sweepWith = (changes, options) => sweep({ ...scenario, ...changes }, options);
const entryOf = ({ conclusion }, name) => conclusion.groups[0].protocols.find(({ protocol }) => protocol === name);
const rowsIn = async (where, ...flags) =>
  parse((await called("results", where, "--format", "csv", ...flags)).stdout, { columns: true, bom: true });

let whole: Awaited<ReturnType<typeof sweep>>;
beforeAll(async () => {
  writeFileSync(file, JSON.stringify(scenario));
  whole = await sweep(file, { out, workers: 1 });
});

describe("a sweep within limits", () => {
  it("quotes refined settings on fresh seeds, and no output contradicts it", async () => {
    const { settings, value } = entryOf(whole, "mqtt");
    expect(scenario.sweep[DELTA]).not.toContain(settings[DELTA]);
    const fresh = (await rowsIn(out, "--distinct")).filter(
      (row) => row.protocol === "mqtt" && whole.study.added.seeds.includes(row.seed),
    );
    expect(fresh.map((row) => row[DELTA])).toEqual(Array(5).fill(settings[DELTA]));
    expect(value.mean).toBeCloseTo(
      fresh.reduce((sum, row) => sum + row["lifeDays.firstDead"] / 5, 0),
      6,
    );
    expect(whole.conclusion.groups[0].outcome).toBe("winner");
    expect(contradictions(whole)).toEqual([]);
    expect(contradictions(await sweepWith({ verdict: {} }))).toEqual([]);
  });

  it("depends neither on the order of protocols and values, nor on the workers", async () => {
    const reversed = { protocols: { resonance, mqtt }, sweep: { [THRESHOLD]: [0.1, 0.01], [DELTA]: ["8 Hz", "1 Hz"] } };
    expect((await sweepWith(reversed, { workers: 3 })).conclusion).toEqual(whole.conclusion);
  });

  it("keeps its figures beside a copy on another grid, which lasts as long", async () => {
    const copied = await sweepWith({
      protocols: { copy: mqtt, mqtt, resonance },
      sweep: { ...scenario.sweep, "protocols.copy.delta": ["1 Hz", "3 Hz", "5 Hz"] },
    });
    for (const name of ["mqtt", "resonance"]) expect(entryOf(copied, name)).toEqual(entryOf(whole, name));
    expect(entryOf(copied, "copy").value.mean / entryOf(whole, "mqtt").value.mean).toBeCloseTo(1, 1);
  });

  it("keeps its figures beside a setting that only costs more", async () => {
    const withPower = (...powers) => sweepWith({ sweep: { [DELTA]: ["1 Hz", "2 Hz"], "radio.txPower": powers } });
    const [without, beside] = [await withPower("0 dBm", "4 dBm"), await withPower("0 dBm", "4 dBm", "8 dBm")];
    expect(beside.conclusion).toEqual(without.conclusion);
  });

  it("holds on forty other seeds", async () => {
    const [first, second] = whole.conclusion.groups[0].protocols;
    const set = Object.entries({ ...first.settings, ...second.settings }).map((pair) => pair.join("="));
    const truth = await sweep(file, { set, seed: "other", seeds: 40 });
    expect(truth.study.added).toBeUndefined();
    for (const name of ["mqtt", "resonance"])
      expect(entryOf(truth, name).limits[0].value.mean).toBeLessThanOrEqual(0.03);
    expect(entryOf(truth, second.protocol).ratio.mean).toBeGreaterThan(second.ratio.interval.low);
    expect(entryOf(truth, second.protocol).ratio.mean).toBeLessThan(second.ratio.interval.high);
  });

  it("refines neither tied axes nor excluded values, and adds nothing to one seed", async () => {
    expect((await sweepWith({ sweep: { together: scenario.sweep } })).study.added.refined).toEqual([]);
    const { study } = await sweepWith({
      sweep: { ...scenario.sweep, except: [`${DELTA} > 1 Hz and ${DELTA} < 8 Hz`] },
    });
    expect(new Set(study.added.refined.map(({ protocol }) => protocol))).toEqual(new Set(["resonance"]));
    expect((await sweep(file, { seeds: 1 })).study.added).toBeUndefined();
  });

  it("chooses on five seeds with --until certain, and tests on fresh ones", async () => {
    const certain = await sweep(file, { until: "certain" });
    expect(certain.study.seeds).toHaveLength(5);
    expect(certain.study.added.seeds.length).toBeGreaterThan(5);
    expect(isCertain(concludeStudy(certain.study))).toBe(true);
    expect(entryOf(certain, "mqtt").settings).toEqual(entryOf(whole, "mqtt").settings);
  });

  it("has the same conclusion with --flip", async () => {
    const [plain, flipped] = [await sweep(file, { seeds: 2 }), await sweep(file, { seeds: 2, flip: true })];
    expect(flipped.conclusion).toEqual(plain.conclusion);
  });

  it("checks expectations on the grid alone, and exits with 0 if a limit is missed", async () => {
    const { expectations } = await sweepWith({ expect: ["pdr > 50 %"] });
    expect(expectations[0].protocols.map(({ worlds }) => worlds)).toEqual([5, 5, 5, 5]);
    const { code, stdout } = await called(
      "sweep",
      file,
      "--set",
      "verdict.require=[nrmse < 0]",
      "--out",
      join(folder, "none"),
      "--json",
    );
    expect([code, JSON.parse(stdout).conclusion.groups[0].outcome]).toEqual([0, "none"]);
  });

  it("compares a protocol's own routing with the same rival, and tunes retries", async () => {
    const { conclusion } = await sweepWith({
      sweep: { "protocols.mqtt.routing": ["known", "rpl"], [THRESHOLD]: [0.01, 0.1] },
    });
    expect(conclusion.groups.map(({ protocols }) => protocols.length)).toEqual([2, 2]);
    const retries = await sweepWith({ verdict: {}, sweep: { "radio.retries": [1, 3] } });
    expect(retries.conclusion.groups).toHaveLength(1);
  });
});

describe("the added runs", () => {
  it.each(["refining", "confirming"])("resume after an interruption while %s", async (when) => {
    const [stop, resumed] = [new AbortController(), join(folder, when)];
    // Only the first job of a stage is committed alone, whatever the machine's speed.
    const onProgress = ({ phase, seedsDone }) => phase === when && seedsDone === 1 && stop.abort();
    await expect(sweep(file, { out: resumed, workers: 1, signal: stop.signal, onProgress })).rejects.toThrow();
    expect((await merge(`${resumed}-copy`, [resumed])).report.decision.groups[0].outcome).toBe("undecided");
    expect((await sweep(file, { out: resumed })).conclusion).toEqual(whole.conclusion);
    expect(await rowsIn(resumed)).toEqual(await rowsIn(out));
  });

  it("are not simulated twice", async () => {
    const left = new Set();
    await sweep(file, {
      out,
      onProgress: ({ simulations, simulationsDone }) => left.add(simulations - simulationsDone),
    });
    expect([...left]).toEqual([0]);
  });

  it("are reproduced by cell and seed", async () => {
    const rows = await rowsIn(out);
    const retried = rows.find(({ seed }) => seed === whole.study.added.retried[0].seeds[0]);
    for (const { cell, seed, protocol, digest } of [rows.find((row) => row.cell === "4"), retried, rows.at(-1)]) {
      const { code, stdout } = await called("run", out, "--cell", cell, "--seed", seed, "--json");
      expect([code, JSON.parse(stdout).protocols[protocol].digest]).toEqual([0, digest]);
    }
  });

  it("are left out by shards, and added by a sweep on the merged folder", async () => {
    const [merged, ...shards] = ["merged", "1", "2"].map((name) => join(folder, name));
    for (const [i, shard] of shards.entries()) await called("sweep", file, "--shard", `${i + 1}/2`, "--out", shard);
    const { study, report } = await merge(merged, shards);
    expect([study.added, report.decision.groups[0].outcome]).toEqual([undefined, "undecided"]);
    expect((await sweep(file, { out: merged })).conclusion).toEqual(whole.conclusion);
    expect((await merge(merged, shards)).study.added).toEqual(whole.study.added);
  });
});

describe("the verdict of a scenario", () => {
  it("has no winner if nothing measures its objective", async () => {
    const { conclusion } = await sweepWith(
      { verdict: { by: "min recorded.typo.mean" } },
      { out: join(folder, "typo") },
    );
    expect(conclusion.groups[0].outcome).toBe("none");
  });

  it("applies to a single run", () => {
    const bestWith = (verdict) => {
      const { result } = run(loadScenario({ ...scenario, verdict }));
      return result.conclusion.groups[0].protocols.find(({ isEligible }) => isEligible).protocol;
    };
    expect([{ by: "median lifetime" }, { by: "nrmse" }, { require: ["nrmse < 0.02"] }].map(bestWith)).toEqual([
      "resonance",
      "mqtt",
      "mqtt",
    ]);
  });

  it.each([
    { by: "lifetme" },
    { by: "recorded.rounds.mean" },
    { require: ["pdr >= 95"] },
    { require: ["mqtt: pdr > 0.9"] },
    { require: ["pdr > 0.9 in 80 % of seeds"] },
  ])("is refused as %j", (verdict) => {
    expect(() => loadScenario({ ...scenario, verdict })).toThrow(ScenarioError);
  });
});
