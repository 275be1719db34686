// Tuned sweeps of a tiny site, through the command line.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { marginOf } from "../../../src/study/conclusion/decision.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { leaderSettingTables } from "../../../src/views/study/tuned-tables.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { codesOf } from "../../support/diagnostics.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = `title: Four sensors
duration: 190 min
warmup: 70 min
nodes: { count: 4, placement: { kind: line, spacing: 50 m, gateway: end } }
channel: { environment: ideal }
radio: { kind: ieee802154, txPower: 0 dBm }
battery: cr2032
sensor: { kind: episodes, every: 2 min, baseline: 50, noise: 2, episode: { every: 1 h, lasts: 10 min, magnitude: [15, 30] } }
audience: { tolerance: 6 }
protocols: [mqtt-sn, mqtt-deadband]
verdict: { by: lifetime, require: [overallNrmse <= 0.06, pdr >= 90 %, p90 latency <= 2 s] }
repeat: { seeds: 3 }
`;
const TUNE = "tune: { seeds: 4 }\n";
const file = temporary.write("site.yaml", SITE + TUNE);
const folderOf = (name) => join(temporary.folder, name);

async function swept(name, ...flags) {
  const scenario = flags[0]?.endsWith(".yaml") ? flags.shift() : file;
  const { code, stdout, stderr } = await called("sweep", scenario, "--out", folderOf(name), "--json", ...flags);
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}
const tunedText = (name) => readFileSync(join(folderOf(name), "tuned.yaml"), "utf8");
const runsOf = ({ study }) => study.arms.map(({ protocol, worlds }) => [protocol, worlds]);
const lifetimeOf = ({ study }, name) =>
  study.arms.find(({ protocol }) => protocol === name).worlds[0].lifeDays.firstDead;
const settingsOf = ({ study }) => study.search.searches.map(({ settings }) => settings);

describe("a tuned sweep", () => {
  let first: Promise<ReturnType<typeof JSON.parse>>;
  const reference = () => (first ??= swept("first", "--workers", "1"));

  it("outlasts the defaults within the limits, on seeds that the search did not see", async () => {
    const tuned = await reference();
    const untuned = await swept(
      "untuned",
      "--set",
      "tune=null",
      "--set",
      "radio.listening=lpl",
      "--set",
      "routing=rpl",
      "--set",
      "protocols.mqtt-deadband.delta=6",
    );
    for (const name of ["mqtt-sn", "mqtt-deadband"])
      expect(lifetimeOf(tuned, name)).toBeGreaterThan(2 * lifetimeOf(untuned, name));
    for (const { steps } of tuned.study.search.searches) expect(steps.at(-1).hasMargin).toBe(true);
    const { stdout } = await called("results", join(folderOf("first"), "search"), "--format", "csv");
    expect(stdout).toContain("1/search-4");
    for (const name of ["mqtt-sn", "mqtt-deadband"]) expect(stdout.split(",")).toContain(`protocols.${name}.delta`);
    expect(tuned.study.seeds).toEqual(["1", "1/2", "1/3"]);
    expect(tuned.study.durationS).toBeGreaterThan(2 * 190 * 60);
    expect(codesOf(tuned.diagnostics)).not.toContain("untuned");
    expect(Object.keys(tuned.broken.protocols[0].harms).sort()).toEqual(["gateway", "relay"]);
  });

  it("keeps written settings, and charges for routes", async () => {
    await reference();
    const { radio, routing, protocols, tune } = parse(tunedText("first"));
    expect([radio.txPower, routing, tune]).toEqual(["0 dBm", "rpl", undefined]);
    for (const entry of Object.values(protocols)) expect(entry.radio.txPower).toBeUndefined();
  });

  it("writes an ordinary scenario that gives the same runs", async () => {
    const tuned = await reference();
    const again = await swept("again", join(folderOf("first"), "tuned.yaml"));
    expect(runsOf(again)).toEqual(runsOf(tuned));
    expect(parse(tunedText("first")).tuned.map(({ protocol }) => protocol)).toEqual(["mqtt-sn", "mqtt-deadband"]);
    const decided = ({ study }) => {
      const { groups, rule } = concludeStudy(study);
      return groups.map(({ outcome, entries }) => [outcome, marginOf(entries, rule)]);
    };
    expect(decided(again)).toEqual(decided(tuned));
  });

  it("lists the sampling period and the battery with the leader's settings", async () => {
    const [{ groups }] = leaderSettingTables(concludeStudy((await reference()).study));
    const labels = groups[0].rows.map(({ label }) => label);
    expect(labels).toEqual(expect.arrayContaining(["sensor.every", expect.stringMatching(/^battery/)]));
  });

  it("confirms merged shards on the default number of fresh seeds", async () => {
    await swept("unrepeated", "--shard", "3/3", "--set", "repeat=null");
    const { stdout, stderr } = await called("merge", folderOf("unrepeated-merged"), folderOf("unrepeated"));
    expect(stdout + stderr).toContain("--seeds 12");
  });

  it("does not depend on the workers, or on shards", async () => {
    const tuned = await reference();
    expect((await swept("parallel", "--workers", "3")).study.search).toEqual(tuned.study.search);
    for (const part of [1, 2]) await swept(`shard-${part}`, "--shard", `${part}/2`);
    expect(existsSync(join(folderOf("shard-1"), "tuned.yaml"))).toBe(false);
    expect((await called("merge", folderOf("merged"), folderOf("shard-1"), folderOf("shard-2"))).code).toBe(0);
    const countRuns = async () => {
      const { DatabaseSync } = await import("node:sqlite");
      const db = new DatabaseSync(join(folderOf("merged"), "search", "results.sqlite"));
      const { n } = db.prepare("SELECT count(*) n FROM results").get();
      db.close();
      return n;
    };
    const merged = await countRuns();
    expect(runsOf(await swept("merged"))).toEqual(runsOf(tuned));
    expect(tunedText("merged")).toBe(tunedText("first"));
    // The shards had done all of the search but the few runs in which a protocol tries its rival's radio.
    expect(await countRuns()).toBeLessThan(1.05 * merged);
  });

  it("can repeat a run of its search, and one of its confirmation", async () => {
    await reference();
    const folder = folderOf("first");
    for (const [from, seed] of [
      [join(folder, "search"), "1/search-1"],
      [folder, "1/2"],
    ]) {
      const { code, stderr } = await called("run", from, "--cell", "0", "--seed", seed);
      expect(code, stderr).toBe(0);
    }
  });

  it("tunes each combination of factors, and gives a swept setting its swept values", async () => {
    const sweep = ["nodes.placement.spacing=10 m,50 m", "radio.listening.interval=300 ms,700 ms"].flatMap((one) => [
      "--set",
      one,
    ]);
    const result = await swept("factors", ...sweep, "--only", "mqtt-sn");
    expect(result.study.search.searches.map(({ factors }) => factors)).toEqual([
      { "nodes.placement.spacing": "10 m" },
      { "nodes.placement.spacing": "50 m" },
    ]);
    for (const settings of settingsOf(result))
      expect(["300 ms", "700 ms"]).toContain(settings["radio.listening.interval"]);
    expect(result.study.arms.map(({ circumstances }) => Object.keys(circumstances))).toEqual(
      Array(2).fill(["nodes.placement.spacing"]),
    );
    // Choices that differ between them are no range of the study.
    expect(result.study.axes.flatMap(({ paths }) => paths)).toEqual(["nodes.placement.spacing"]);
    expect(runsOf(await swept("factors-again", join(folderOf("factors"), "tuned.yaml")))).toEqual(runsOf(result));
  });

  it("is checked by validate", async () => {
    const file = temporary.write("laddered.yaml", `${SITE}tune: { radio.retries: [3, 7] }\n`);
    const problemsWith = async (...set) =>
      JSON.parse((await called("validate", file, "--json", ...set)).stdout).study.problems;
    expect(await problemsWith()).toBeUndefined();
    expect(await problemsWith("--set", "protocols.mqtt-sn.radio.retries=3")).toHaveLength(1);
  });

  it("ends at its budget, and says so", async () => {
    const result = await swept("budget", "--set", "tune.budget=16", "--only", "mqtt-sn");
    expect(result.study.search.searches[0].runs).toBeLessThanOrEqual(16);
    expect(codesOf(result.diagnostics)).toContain("search-budget-spent");
    expect(codesOf((await reference()).diagnostics)).not.toContain("search-budget-spent");
  });

  it("serves another objective, under --tune", async () => {
    const plain = temporary.write("plain.yaml", SITE);
    const verdict = "verdict={ by: p90 latency, require: [lifetime >= 100 d, overallNrmse <= 0.06] }";
    const fast = await swept("fast", plain, "--tune", "--set", verdict, "--only", "mqtt-sn");
    const latencyOf = ({ study }) => study.arms[0].worlds[0].latencyS.p90;
    expect(latencyOf(fast)).toBeLessThan(latencyOf(await reference()) / 3);
    expect(lifetimeOf(fast, "mqtt-sn")).toBeGreaterThan(95);
  });

  it("searches on the projection without rare faults, and confirms on a followed life with them", async () => {
    const faults = "faults=[{ who: gateways, every: 1 d, for: 1 h }, { kind: jammed, who: all, every: 1 h, for: 1 s }]";
    // Hourly faults allow no skips, so the battery is small.
    const battery = "battery={ kind: linear, capacity: 0.5 mAh }";
    const set = ["lifetime=followed", "verdict.by=service lifetime", battery, faults].flatMap((one) => ["--set", one]);
    const { study, diagnostics } = await swept("followed", ...set, "--seeds", "1", "--only", "mqtt-sn");
    expect(study.search.searches[0]).toMatchObject({
      isFollowed: false,
      metric: "lifeDays.firstDead",
      faultsLeftOut: [0],
    });
    expect(study.arms[0].worlds[0].serviceDays.tenthLost).toBeGreaterThan(1);
    expect(codesOf(diagnostics)).toContain("faults-not-tuned");
    expect(parse(tunedText("followed")).faults).toHaveLength(2);
  });

  it("holds a filter that no limit bounds, with a warning", async () => {
    const result = await swept("unbounded", "--set", "verdict.require=[p90 latency <= 2 s]", "--only", "mqtt-sn");
    expect(Number(settingsOf(result)[0].delta)).toBeCloseTo(6, 0);
    expect(codesOf(result.diagnostics)).toContain("filter-not-tuned");
  });
});
