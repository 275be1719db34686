/**
 * `run --cell`, like `explain --cell`, repeats one cell (combination of swept settings) and seed of a stored sweep, and must give the same digests (hashes of a
 * run's events). The sweep of send-all and deadband has cells 0 and 1 (two deltas), and the seeds "three" and "three/2".
 */
import { cpSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { outlierCommands } from "../../src/features/answer/outliers.ts";
import { SweepStore } from "../../src/study/store/sweep-store.ts";
import { studyOf } from "../study/conclusion/made-study.ts";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { SCENARIO, temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
const called = (...words: readonly string[]) => calledIn(temporary.folder, ...words);
beforeAll(async () => {
  temporary.write("three.yaml", SCENARIO);
  await called("sweep", "./three.yaml", "--set", "nodes.count=4", "--seeds", "2", "--workers", "1", "--out", "./out");
});
afterAll(() => temporary.remove());

const CELL = ["--cell", "1", "--seed", "three/2"];

/** The digests that `results` lists for a cell and seed, and those that `run` gives. */
async function digests(folder: string, { cell, seed }: { cell: number; seed: string }, ...flags: readonly string[]) {
  const rows = JSON.parse((await called("results", folder, "--format", "json")).stdout);
  const own = rows.filter((row) => row.cell === cell && row.seed === seed);
  const { code, stdout, stderr } = await called("run", folder, "--cell", `${cell}`, "--seed", seed, "--json", ...flags);
  expect(stdout, stderr).not.toBe("");
  const protocols = Object.entries<{ digest: string }>(JSON.parse(stdout).protocols);
  return {
    code,
    stderr,
    stored: Object.fromEntries(own.map(({ protocol, digest }) => [protocol, digest])),
    repeated: Object.fromEntries(protocols.map(([name, { digest }]) => [name, digest])),
  };
}

describe("run --cell", () => {
  it("repeats the protocols of a cell, or those of --only", async () => {
    const all = await digests("./out", { cell: 1, seed: "three/2" });
    expect(all.code).toBe(0);
    expect(Object.keys(all.repeated)).toEqual(["send-all", "deadband"]);
    expect(all.repeated).toEqual(all.stored);
    const one = await digests("./out", { cell: 1, seed: "three/2" }, "--only", "deadband");
    expect(one.code).toBe(0);
    expect(one.repeated).toEqual({ deadband: all.stored.deadband });
  });

  it("notes that --set changes the run, without failing", async () => {
    const { code, stored, repeated, stderr } = await digests(
      "./out",
      { cell: 1, seed: "three/2" },
      "--set",
      "nodes.count=2",
    );
    expect(code).toBe(0);
    expect(stderr).toContain("--set");
    expect(repeated.deadband).not.toBe(stored.deadband);
  });

  it("fails if a digest differs, and names changed code as the cause", async () => {
    cpSync(join(temporary.folder, "out"), join(temporary.folder, "drifted"), { recursive: true });
    const store = await SweepStore.open(join(temporary.folder, "drifted/results.sqlite"));
    store.statement("UPDATE results SET digest = 'feedface', sum = NULL").run();
    const same = await called("run", "./drifted", ...CELL);
    expect(same).toMatchObject({ code: 1, stderr: expect.stringMatching(/feedface.*deterministic/s) });
    // Marks the results as written by other simulator code.
    store.statement("UPDATE codes SET code = 'old'").run();
    store.note("planned", "plan old");
    store.close();
    const other = await called("run", "./drifted", ...CELL);
    expect(other).toMatchObject({ code: 1, stderr: expect.stringContaining("code has changed") });
  });

  it.each([
    ["--cell", []],
    ["--cell", ["--cell", "2", "--seed", "three"]],
    ["--cell", ["--cell", "0.5", "--seed", "three"]],
    ["--seed", ["--cell", "0"]],
    ["--seed", ["--cell", "0", "--seed", "three/3"]],
  ])("refuses a missing or unknown %s: %j", async (flag, words) => {
    expect(await called("run", "./out", ...words)).toEqual({
      code: 2,
      stdout: "",
      stderr: expect.stringContaining(flag),
    });
  });

  it("uses the stored settings after the scenario was edited, and refuses changed input files without copies", async () => {
    const log = (step: number) =>
      `timestamp,value\n${Array.from({ length: 20 }, (_, i) => `2024-01-01 00:${10 + i}:00,${(i * step) % 7}\n`).join("")}`;
    temporary.write("a.csv", log(1));
    temporary.write("b.csv", log(3));
    const file = temporary.write(
      "logs.yaml",
      `title: Logs
seed: s
duration: 10 min
nodes: { count: 2 }
topology: { kind: line }
sensor: { kind: csv, timestamp: timestamp, value: value, file: a.csv }
encoder: { kind: level-hdc, range: [0, 7] }
protocols: { send-all: , resonance: { threshold: 0.1 } }
sweep: { sensor.file: [a.csv, b.csv] }
`,
    );
    const swept = await called("sweep", "./logs.yaml", "--seeds", "1", "--workers", "1", "--out", "./logs");
    expect(swept.code, swept.stderr).toBe(0);
    temporary.write("logs.yaml", readFileSync(file, "utf8").replace("count: 2", "count: 3"));
    const { code, stored, repeated } = await digests("./logs", { cell: 1, seed: "s" });
    expect(code).toBe(0);
    expect(repeated).toEqual(stored);
    const changed = await digests("./logs", { cell: 1, seed: "s" }, "--set", "encoder.dimensions=64");
    expect(changed.repeated.resonance).not.toBe(stored.resonance);
    temporary.write("b.csv", log(2));
    expect((await digests("./logs", { cell: 1, seed: "s" })).repeated).toEqual(stored);
    rmSync(join(temporary.folder, "logs/inputs"), { recursive: true });
    const refused = await called("run", "./logs", "--cell", "1", "--seed", "s");
    expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining("b.csv") });
  });
});

describe("explain --cell", () => {
  const surveyed = async (...words: readonly string[]) => {
    const { code, stdout, stderr } = await called("explain", ...words, "--json");
    expect(code, stderr).toBe(0);
    return Object.fromEntries(JSON.parse(stdout).protocols.map(({ protocol, survey }) => [protocol, survey.digest]));
  };

  it("explains the sweep's run, as does its scenario with the same settings and --seed", async () => {
    const { stored } = await digests("./out", { cell: 1, seed: "three/2" });
    expect(await surveyed("./out", ...CELL)).toEqual(stored);
    const set = ["--set", "nodes.count=4", "--set", "protocols.deadband.delta=2 Hz"];
    expect(await surveyed("./three.yaml", ...set, "--seed", "three/2")).toEqual(stored);
    expect(await surveyed("./out", ...CELL, "--set", "nodes.count=2")).not.toEqual(stored);
  });

  it.each([
    ["whole", []],
    ["window", ["--protocol", "deadband", "--from", "1 min"]],
  ])("fails only if a digest differs: %s", async (name, words) => {
    cpSync(join(temporary.folder, "out"), join(temporary.folder, name), { recursive: true });
    expect(await called("explain", `./${name}`, ...CELL, ...words)).toMatchObject({ code: 0 });
    const store = await SweepStore.open(join(temporary.folder, name, "results.sqlite"));
    store.statement("UPDATE results SET digest = 'feedface', sum = NULL").run();
    store.close();
    const drifted = await called("explain", `./${name}`, ...CELL, ...words);
    expect(drifted).toMatchObject({ code: 1, stderr: expect.stringContaining("feedface") });
  });

  it.each([
    ["--cell", ["./out", "--seed", "three"]],
    ["--cell", ["./out", "--cell", "2", "--seed", "three"]],
    ["--seed", ["./out", "--cell", "0"]],
    ["--seed", ["./checkpoint.json", "--seed", "three"]],
    ["three.yaml", ["./three.yaml", ...CELL]],
  ])("refuses a selection, and names %s: %j", async (named, words) => {
    expect(await called("explain", ...words)).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(named) });
  });
});

it("an outlier of a sweep comes with the command that explains it", () => {
  const world = (seed: number) => ({ transmissions: seed === 4 ? 3000 : 1000 });
  const study = studyOf([{ protocol: "mqtt", energyJ: 1, world }], 8);
  const [{ command }] = outlierCommands(study, ["transmissions"], {
    folder: "out",
    cells: new Map([[study.arms[0].id, 1]]),
  });
  expect(command).toBe(`npx resonance explain out --cell 1 --seed ${study.seeds[4]}`);
});
