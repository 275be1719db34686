/** A module as RPL's objective function. A digest is a hash of a run's events; `calledIn` runs the command line in a folder. */
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { describe, expect, it } from "vitest";
import { USER_CODE_NOTICE } from "../../../../src/addons/browser/embed/page-simulator.ts";
import { loadScenario, run } from "../../../../src/index.ts";
import { searchSpace } from "../../../../src/study/search/space/search-space.ts";
import { read } from "../../../../src/tools/project.ts";
import { calledIn } from "../../../cli/call.ts";
import { resonance } from "../../../cli/launch.ts";
import { projects } from "./project.ts";

const project = projects();
const EXAMPLE = read("scenarios/own/my-objective.ts");
const SCENARIO = `title: Objectives
seed: any
duration: 4 min
nodes: { count: 8, placement: { kind: grid, spacing: 50 m, columns: 4 } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
routing: rpl
battery: { capacity: 1 mAh }
traffic: { kind: periodic, every: 20 s, size: 20 B }
`;
const ONE = "protocols: { a: { kind: send-all } }\n";

const moduleWith = (members: string) => `import { defineObjective } from "resonance-sim/models";
export default defineObjective({ summary: "Any.",
  ${members} });`;
const folderWith = (rest: string, module = EXAMPLE) => project({ "s.yaml": SCENARIO + rest, "mine.ts": module });
const resultIn = (folder: string, ...set: string[]) => run(loadScenario(join(folder, "s.yaml"), { set })).result;
const resultOf = (objective: string, module?: string) =>
  resultIn(folderWith(`${ONE}rpl: { objective: ${objective} }`, module));
const digestOf = (objective: string, module?: string) => resultOf(objective, module).protocols.a.digest;
const digestsIn = (json: string) =>
  Object.values<{ digest: string }>(JSON.parse(json).protocols).map(({ digest }) => digest);

describe("a module", () => {
  it("can be MRHOF or OF0 exactly", () => {
    const [mrhof, of0] = [digestOf("mrhof"), digestOf("of0")];
    expect(mrhof).not.toBe(of0);
    expect(digestOf("./mine.ts", moduleWith("cost: ({ etx }) => (etx > 4 ? Infinity : etx)"))).toBe(mrhof);
    expect(
      digestOf("./mine.ts", moduleWith("cost: ({ etx }) => 3 + etx / 1e6, shouldSwitch: () => true, lossesMax: 3")),
    ).toBe(of0);
  });

  it("is named if its costs leave nodes without a parent", () => {
    const refusal = (cost: string) =>
      resultOf("./mine.ts", moduleWith(`cost: ({ etx }) => ${cost}`)).diagnostics.find(
        ({ code }) => code === "objective-refuses",
      );
    expect(refusal("256 * etx")?.values).toMatchObject({ objective: "mine", rankMax: 256 });
    expect(refusal("Infinity")?.values.nodes).toHaveLength(8);
    expect(refusal("etx")).toBeUndefined();
  });

  it("can avoid weak links", () => {
    const hopsAbove = (dbm: number) =>
      resultOf("./mine.ts", moduleWith(`cost: ({ signalStrengthDbm }) => (signalStrengthDbm > ${dbm} ? 1 : 4)`))
        .protocols.a.metrics.hops!.mean;
    expect(hopsAbove(-92)).toBeGreaterThan(hopsAbove(-200));
  });

  it.each([
    ["mrhof", EXAMPLE, false],
    ["of0", EXAMPLE, false],
    ["./mine.ts", moduleWith("cost: ({ etx }) => etx"), false],
    ["./mine.ts", EXAMPLE, true],
  ])("counts as reading the charge only if it does: %s, case %#", (objective, module, isRead) => {
    const { diagnostics = [] } = resultOf(objective, module);
    expect(diagnostics.some(({ code }) => code === "charge-read")).toBe(isRead);
  });

  it.each([
    ["cost: () => Number.NaN", /is NaN; give a number of at least 0/, 2],
    ["cost: () => -1", /is -1; give/, 2],
    ['cost: () => "1"', /is "1"; give/, 2],
    ["cost() {}", /is missing; give a number/, 2],
    ["async cost() { return 1; }", /give a number/, 2],
    ["cost: (one) => one.no.such", /reading 'such'/, 3],
    [
      "cost: ({ signalStrengthDbm }) => (signalStrengthDbm > -92 ? 1 : 4), shouldSwitch: () => 1",
      /give true or false/,
      2,
    ],
    ["cost: () => 1, lossesMax: 0", /lossesMax is 0/, 2],
    ["rankIncrease: () => 1", /rankIncrease is unknown; the members are .*cost/, 2],
    ["", /cost is missing; give a function/, 2],
  ])("with %s is refused at its line", (members, words, line) => {
    const refused = () => resultOf("./mine.ts", moduleWith(members));
    expect(refused).toThrow(words);
    expect(refused).toThrow(`mine.ts:${line}`);
  });

  it.each([
    ["export default { rankIncrease: () => 1 };", "defineObjective({ summary, cost })"],
    ["export const cost = () => 1;", "defineObjective({ summary, cost })"],
    [read("scenarios/own/my-battery.ts"), "one with an objective"],
    [moduleWith("cost: () => 1 + 3 * Math.random()"), "calls Math.random"],
  ])("of another form is refused: case %#", (module, words) => {
    expect(() => resultOf("./mine.ts", module)).toThrow(words);
  });
});

describe("a protocol's own rpl", () => {
  const PROTOCOLS = `rpl: { objective: { from: ./mine.ts, weight: 20 } }
protocols:
  common: { kind: send-all }
  inherits: { kind: send-all, rpl: { doublings: 8 } }
  weight: { kind: send-all, rpl: { objective: { weight: 6 } } }
  word: { kind: send-all, rpl: { objective: of0 } }
  other: { kind: send-all, rpl: { objective: ./sub/mine.ts } }
`;
  const other = moduleWith("cost: () => 2");

  it("inherits, adjusts or replaces a module, also in a folder that was moved", async () => {
    const heavy = digestOf("{ from: ./mine.ts, weight: 20 }");
    const expected = [heavy, heavy, digestOf("./mine.ts"), digestOf("of0"), digestOf("./mine.ts", other)];
    expect(new Set(expected).size).toBe(4);
    const [folder, elsewhere] = [
      project({ "s.yaml": SCENARIO + PROTOCOLS, "mine.ts": EXAMPLE, "sub/mine.ts": other }),
      project(),
    ];
    const first = await calledIn(folder, "run", "./s.yaml", "--out", "./out", "--json", "--save-at", "1 min");
    expect(digestsIn(first.stdout), first.stderr).toEqual(expected);
    cpSync(join(folder, "out"), join(elsewhere, "out"), { recursive: true });
    rmSync(folder, { recursive: true });
    const replayed = await calledIn(elsewhere, "replay", "./out", "--trust-code");
    for (const digest of expected) expect(replayed.stdout, replayed.stderr).toContain(digest);
    expect(digestsIn((await calledIn(elsewhere, "resume", "./out", "--trust-code", "--json")).stdout)).toEqual(
      expected,
    );
  });

  it("is code that --no-code refuses", async () => {
    const folder = folderWith("protocols: { a: { kind: send-all, rpl: { objective: ./mine.ts } } }");
    const { code, stderr } = await calledIn(folder, "run", "./s.yaml", "--no-code");
    expect([code, stderr.includes("mine.ts")]).toEqual([2, true]);
  });

  it.each(["protocols.a.rpl.objective", "rpl.objective"])(
    "finds the module of --set %s from the working directory",
    (path) => {
      const folder = folderWith("protocols: { a: { kind: send-all, rpl: { doublings: 8 } } }");
      const set = `${path}=${relative(process.cwd(), join(folder, "mine.ts"))}`;
      expect(resultIn(folder, set).protocols.a.digest).toBe(digestOf("./mine.ts"));
    },
  );
});

describe("a sweep", () => {
  const sweepIn = (cwd: string, ...more: string[]) => {
    const { stdout, stderr } = resonance(["sweep", "s.yaml", "--seeds", "1", "--json", ...more], { cwd });
    expect(stdout, stderr).not.toBe("");
    return JSON.parse(stdout).study.arms.map(({ worlds }) => worlds[0].energyJ);
  };

  it("varies objectives in threads, and runs an edited module again", () => {
    const cwd = folderWith(
      `${ONE}sweep: { rpl.objective: [{ from: ./mine.ts, weight: 0 }, ./mine.ts, mrhof] }`,
      EXAMPLE.replace("default: 6", "default: 40"),
    );
    const before = sweepIn(cwd, "--workers", "2", "--out", "out");
    expect(before.map((energyJ) => energyJ === before[0])).toEqual([true, false, true]);
    writeFileSync(join(cwd, "mine.ts"), EXAMPLE.replace("etx + weight", "etx + 0 * weight"));
    const after = sweepIn(cwd, "--workers", "1", "--out", "out");
    expect(after).toEqual([before[0], before[0], before[0]]);
  });

  it("tunes the module's settings that have a ladder and are not written", () => {
    const module = EXAMPLE.replace("default: 6", "default: 6, tuning: { values: [0, 6, 40] }");
    const weightsFor = (objective: string) => {
      const rest = `${ONE}rpl: { objective: ${objective} }\ntune: auto\nverdict: { require: [pdr >= 90 %] }`;
      const { scenario } = loadScenario(join(folderWith(rest, module), "s.yaml"));
      const { parameters } = searchSpace(scenario, () => "", "a", { latencyLimitUs: undefined, narrowed: {} });
      return parameters.flatMap(({ patches }) =>
        patches.flatMap((patch) => patch["protocols.a.rpl.objective.weight"] ?? []),
      );
    };
    expect(weightsFor("./mine.ts")).toEqual([0, 6, 40]);
    expect(weightsFor("{ from: ./mine.ts, weight: 3 }")).toEqual([]);
  });

  it("varies a setting of a protocol's module, with the same results in shards, and a page that runs no module", () => {
    const cwd = folderWith(`protocols: { a: { kind: send-all, rpl: { objective: ./mine.ts } } }
sweep: { protocols.a.rpl.objective.weight: [0, 40] }`);
    const whole = sweepIn(cwd, "--workers", "1", "--out", "whole");
    expect(new Set(whole).size).toBe(2);
    expect(readFileSync(join(cwd, "whole/report.html"), "utf8").includes(USER_CODE_NOTICE)).toBe(true);
    for (const shard of [1, 2])
      resonance(
        ["sweep", "s.yaml", "--seeds", "1", "--workers", "1", "--shard", `${shard}/2`, "--out", `part${shard}`],
        { cwd },
      );
    resonance(["merge", "merged", "part1", "part2"], { cwd });
    const [merged, unsharded] = ["merged", "whole"].map(
      (out) => resonance(["report", out, "--metric", "energyJ", "--format", "csv"], { cwd }).stdout,
    );
    expect(merged).toContain(String(whole[1]));
    expect(merged).toBe(unsharded);
  });
});
