/**
 * `resonance run` and `validate`. `SCENARIO` is three nodes in a line for 10 min, with send-all, deadband and a sweep of two deltas.
 * `called` runs the command line in this process, and `resonance` in a child process; exit code 2 means bad input.
 * A digest is a hash of a run's events.
 */
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { writeResults } from "../../src/features/run/results.ts";
import { run } from "../../src/features/run/run.ts";
import { loadScenario } from "../../src/platform/node/load-scenario.ts";
import type { RunResult } from "../../src/run/result/result.ts";
import { formatJsonDocument } from "../../src/run/store/result-json.ts";
import { textsOf } from "../support/diagnostics.ts";
import { called } from "./call.ts";
import { launcher, resonance } from "./launch.ts";
import { SCENARIO, type Temporary, temporaryFolder } from "./temporary.ts";

let temporary: Temporary;
let file = "";
beforeAll(() => {
  temporary = temporaryFolder();
  file = temporary.write("three.yaml", SCENARIO);
});
afterAll(() => temporary.remove());

/** The printed JSON document, reduced to what `result.json` holds. */
const asResultJson = (stdout: string) => formatJsonDocument({ ...JSON.parse(stdout), comparison: undefined });
/** What its `resolved.yaml` repeats of that, which has the derived values written out. */
const asRepeated = (stdout: string) =>
  formatJsonDocument({ ...JSON.parse(stdout), comparison: undefined, derived: undefined });
/** The output of `validate`, without the derived values, which derived-values.test.ts checks. */
const withoutDerived = (stdout: string) => stdout.replaceAll(/^Derived: .*\n/gm, "");
/** The `result.json` of a scenario file, computed in this process by the library. */
const resultJsonOf = (path: string) => formatJsonDocument(run(loadScenario(path)).result);
const result = (stdout: string) => JSON.parse(stdout) as RunResult;
const digests = (stdout: string) => Object.values(result(stdout).protocols).map(({ digest }) => digest);

describe("run", () => {
  it("prints a short summary, notes ignored sections on stderr, and writes no file", async () => {
    const { code, stdout, stderr } = await called("run", file);
    expect(code).toBe(0);
    const [ignored, hint, ...rest] = stderr.trimEnd().split("\n");
    expect(ignored).toContain("ignores sweep");
    expect(rest).toEqual([]);
    expect(hint.match(/--\w+/g)).toEqual(["--full", "--out", "--seeds"]);
    expect(stdout).toMatch(/^Three nodes in a line\n3 nodes, .*10 min, warm-up 5 min, seed three\n/);
    expect(stdout).toMatch(/^Raw UDP \(deadband\) .*\d/m);
    expect(stdout.split("\n").length).toBeLessThan(25);
    expect(readdirSync(temporary.folder)).toEqual(["three.yaml"]);
  });

  it("--full prints a table of the protocols and their ratio", async () => {
    const { code, stdout } = await called("run", file, "--full");
    expect(code).toBe(0);
    expect(stdout).toMatch(/send-all +deadband +÷\s+send-all/);
    expect(stdout).toContain("the same on every machine");
  });

  it("--only runs a subset of the protocols with unchanged results", async () => {
    const { protocols } = result(resultJsonOf(file));
    const { code, stdout } = await called("run", file, "--json", "--only", "deadband");
    expect(code).toBe(0);
    expect(result(stdout).protocols).toEqual({ deadband: protocols.deadband });
    const wrong = await called("run", file, "--only", "deadband,dedband");
    expect(wrong).toMatchObject({ code: 2, stdout: "" });
    expect(wrong.stderr).toMatch(/--only dedband.*send-all.*deadband/);
  });

  it("--only leaves a refusal as it is", async () => {
    const text = `duration: 1 min
nodes: { count: 3, placement: { kind: grid, spacing: 5 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: episodes, every: 5 s, baseline: 50, noise: 5, episode: { every: 2 min, lasts: 30 s, magnitude: [15, 25] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20, 80] }
protocols: { mqtt: , resonance: { threshold: 0.35, alignment: { encoders: 3, with: gateway } } }`;
    const words = [
      "run",
      temporary.write("refused.yaml", text),
      "--set",
      "protocols.resonance.alignment.preloaded=true",
    ];
    const whole = await called(...words);
    expect(whole).toMatchObject({ code: 2, stderr: expect.stringContaining("alignment.preloaded:") });
    expect(await called(...words, "--only", "resonance")).toEqual(whole);
  });

  it("--out writes a result folder that reproduces the result", () => {
    const out = join(temporary.folder, "out");
    const first = resonance(["run", file, "--json", "--out", out, "--seed", "four", "--set", "title=Four"]);
    expect(first.code).toBe(0);
    expect(first.stderr).toContain(join(out, "report.html"));
    expect(result(first.stdout)).toMatchObject({ scenario: "Four", seed: "four", nodes: 3 });
    const names = ["charts", "manifest.json", "report.html", "resolved.yaml", "result.json", "scenario.yaml", "tables"];
    expect(readdirSync(out).sort()).toEqual([".resonance.json", ...names]);
    expect(readFileSync(join(out, "result.json"), "utf8")).toBe(asResultJson(first.stdout));
    const { method, groups } = JSON.parse(first.stdout).comparison;
    // One seed gives no confidence intervals, so their `method` is "none".
    expect(method).toBe("none");
    expect(groups[0].arms.map(({ protocol }) => protocol)).toEqual(Object.keys(result(first.stdout).protocols));
    expect(readFileSync(join(out, "scenario.yaml"), "utf8")).toBe(SCENARIO);
    expect(readFileSync(join(out, "report.html"), "utf8")).toContain("<title>Four</title>");
    expect(readdirSync(join(out, "charts"))).toContain("energy.svg");
    expect(resultJsonOf(join(out, "resolved.yaml"))).toBe(asRepeated(first.stdout));
    expect(digests(resultJsonOf(file))).not.toEqual(digests(first.stdout));
  });

  it("writes the same files as the library, byte for byte", async () => {
    const [byCommand, byLibrary] = ["by-command", "by-program"].map((name) => join(temporary.folder, name));
    const { code } = await called(
      "run",
      file,
      "--json",
      "--out",
      byCommand,
      "--seed",
      "five",
      "--set",
      "nodes.count=2",
    );
    expect(code).toBe(0);
    await writeResults(byLibrary, run(loadScenario(file, { seed: "five", set: ["nodes.count=2"] })));
    const bytesOf = (folder: string) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" })
        .filter((path) => path.includes("."))
        .map((path) => [path, readFileSync(join(folder, path), "latin1")]);
    expect(bytesOf(byCommand).length).toBeGreaterThan(15);
    expect(bytesOf(byLibrary)).toEqual(bytesOf(byCommand));
  });

  it("shuffles simultaneous events only with tieShuffle, lists that assumption, and reproduces the run from its folder", async () => {
    const out = join(temporary.folder, "shuffled");
    // Nodes that sample at the same instants and contend for one radio channel.
    const tied = temporary.write(
      "tied.yaml",
      `title: contended
duration: 20 s
nodes: { count: 8, bootSpread: 0 s, samplingPhase: aligned, clockDrift: 0 ppm, placement: { kind: grid, spacing: 30 m, columns: 4 } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: vibration, every: 2 s }
protocols: { send-all: }
`,
    );
    const shuffled = await called("run", tied, "--json", "--out", out, "--set", "tieShuffle=7");
    const plain = resultJsonOf(tied);
    expect(digests(shuffled.stdout)).not.toEqual(digests(plain));
    expect(result(shuffled.stdout).assumptions.join()).toContain("tieShuffle 7");
    expect(result(plain).assumptions.join()).not.toContain("tieShuffle");
    expect(readFileSync(join(out, "resolved.yaml"), "utf8")).toMatch(/^tieShuffle: 7$/m);
    expect(resultJsonOf(join(out, "resolved.yaml"))).toBe(asRepeated(shuffled.stdout));
  });

  it("writes a relocatable result folder whose manifest records the provenance", async () => {
    const rows = Array.from({ length: 60 }, (_, i) => `${new Date(i * 10_000).toISOString()},${i % 7}`);
    const csv = `timestamp,value\n${rows.join("\n")}\n`;
    const windows = temporary.write("windows.json", '[["1970-01-01 00:01:00", "1970-01-01 00:02:00"]]');
    const readings = temporary.write("readings.csv", csv);
    const logged = SCENARIO.replace("{ kind: vibration }", "{ kind: csv, file: readings.csv }");
    const path = temporary.write("logged.yaml", logged);
    const out = join(temporary.folder, "a", "logged");
    const set = [`sensor.windows=${windows}`, "nodes.count=4", "audience.tolerance=1"];
    const changes = set.flatMap((change) => ["--set", change]);
    const first = await called("run", path, "--json", "--seed", "1e3", "--out", out, ...changes);
    expect(first.code).toBe(0);
    const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");
    const manifest = JSON.parse(readFileSync(join(out, "manifest.json"), "utf8"));
    const inputs = { "sensor.file": readings, "sensor.windows": windows };
    const [shownSet, shownChanges] = [set, changes].map((all) =>
      all.map((one) => one.replace(windows, "windows.json")),
    );
    expect(manifest).toEqual({
      kind: "run",
      format: 1,
      version: result(first.stdout).version,
      node: process.version,
      platform: `${process.platform}-${process.arch}`,
      scenario: { path: "logged.yaml", sha256: sha256(logged), copy: "scenario.yaml" },
      overrides: shownSet,
      seed: "1e3",
      resolved: "resolved.yaml",
      command: `resonance run logged.yaml --seed 1e3 ${shownChanges.join(" ")}`,
      repeat: "resonance run resolved.yaml",
      files: Object.entries(inputs).map(([setting, path]) => ({
        setting,
        path: basename(path),
        sha256: sha256(readFileSync(path, "utf8")),
        copy: `inputs/${basename(path)}`,
      })),
      digests: expect.anything(),
      contents: expect.objectContaining({ "scenario.yaml": sha256(logged), "inputs/readings.csv": sha256(csv) }),
    });
    expect(Object.values(manifest.digests)).toEqual(digests(first.stdout));
    // The moved folder repeats the run without the original files.
    for (const made of [readings, windows, path]) rmSync(made);
    const moved = join(temporary.folder, "elsewhere");
    renameSync(out, moved);
    const repeated = await called("run", join(moved, "resolved.yaml"), "--json");
    expect(repeated.code).toBe(0);
    expect(result(repeated.stdout)).toEqual({ ...result(first.stdout), derived: undefined });
  });

  it("rejects bad input with exit code 2 and no stack trace, and writes nothing", async () => {
    const out = join(temporary.folder, "never");
    const { code, stdout, stderr } = await called("run", file, "--out", out, "--set", "nodes.count=0");
    expect({ code, stdout, stderr }).toEqual({ code: 2, stdout: "", stderr: expect.stringMatching(/^--set nodes/) });
    expect(stderr).not.toMatch(/^\s+at /m);
    expect(existsSync(out)).toBe(false);
  });

  it("rejects an unusable --out before it reads the scenario", async () => {
    expect(await called("run", "no-matter-what.yaml", "--out", file)).toEqual({
      code: 2,
      stdout: "",
      stderr: `Results cannot go to ${file}: it is a file.\n`,
    });
  });

  it("exits at once with 130 on Ctrl-C, and leaves no files", async () => {
    // Many hops make it long, while its messages are too few for a warning about memory.
    const long = SCENARIO.replace("10 min", "1 h").replace("count: 3", "count: 400");
    const out = join(temporary.folder, "long");
    const child = spawn(process.execPath, [launcher, "run", temporary.write("long.yaml", long), "--out", out]);
    let output = "";
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (bytes) => {
        output += String(bytes);
      });
    }
    while (!existsSync(out) && child.exitCode === null) await new Promise((resolve) => setTimeout(resolve, 20));
    // Lets the simulation start even on a busy machine: Node can crash if a thread is terminated while it loads its modules.
    await new Promise((resolve) => setTimeout(resolve, 2000));
    child.kill("SIGINT");
    const code = await new Promise((resolve) => child.on("close", resolve));
    expect({ code, output, exists: existsSync(out) }).toEqual({
      code: 130,
      output: "Interrupted; nothing was written.\n",
      exists: false,
    });
  });
});

describe("validate", () => {
  it("accepts a valid scenario and prints the size of its sweep", async () => {
    const ended = await called("validate", file);
    expect({ ...ended, stdout: withoutDerived(ended.stdout) }).toEqual({
      code: 0,
      stdout: `${file} can be run.\nA sweep has 2 combinations of settings and 1 seed: 2 runs.\n`,
      // A busy machine adds that the sweep's time is not known.
      stderr: expect.stringMatching(/^A single run ignores sweep in the scenario\.\n(The time of a sweep .*\n)?$/),
    });
  });

  it("summarises a file of readings, and gives the same warnings as a run", async () => {
    const rows = ["0,3", "10,5.5", "nonsense,1", "20,-2", "30,4", "90,1"];
    const readings = temporary.write("few.csv", `timestamp,value\n${rows.join("\n")}\n`);
    const set = `sensor={kind: csv, file: ${readings}, timestamp: timestamp (s), betweenRows: missing}`;
    const { code, stdout, stderr } = await called("validate", file, "--set", set, "--set", "sweep=null");
    const summary =
      "few.csv: 5 readings of value in Hz over 1 min 30 s, one every 10 s; first 3 at 0 s, last 1 at 90 s; from -2 to 5.5. 1 reading missing or unreadable.";
    const roles = 'Times (sensor.timestamp, sensor.format.time): "timestamp" as elapsed-s.';
    expect([code, withoutDerived(stdout)]).toEqual([0, `${summary}\n${roles}\n${file} can be run.\n`]);
    expect(stderr).toMatch(/^Warning: few\.csv: 1 unreadable row left out \(line 4\)\./m);
    const asJson = JSON.parse((await called("validate", file, "--json", "--set", set)).stdout);
    expect(asJson).toMatchObject({ valid: true, problems: [], leftAside: ["sweep"], readings: { rows: 5, spanS: 90 } });
    expect(textsOf(asJson).join()).toContain("unreadable row");
    rmSync(readings);
  });

  it("reports the size of a sweep, and only warns if the sweep section is malformed", async () => {
    // 3 and 5 nodes, with 10 seeds each.
    const set = ["--set", "sweep={nodes.count: 3..5, except: nodes.count = 4}", "--set", "repeat={seeds: 10}"];
    const size = { combinations: 2, seeds: 10, runs: 20, notes: [] };
    expect(JSON.parse((await called("validate", file, "--json", ...set)).stdout)).toMatchObject({ study: size });
    const { code, stdout, stderr } = await called("validate", file, "--set", "sweep={nodes.count: 5..3}");
    expect([code, withoutDerived(stdout)]).toEqual([0, `${file} can be run.\n`]);
    expect(stderr).toContain("Warning: a sweep cannot start. --set sweep={nodes.count: 5..3} sweep.nodes.count: found");
  });

  it("accepts a file whose open question only its sweep answers", async () => {
    const open = ["--set", "radio=ieee802154", "--set", "battery=cr2032", "--set", "protocols=[mqtt-sn]"];
    const site = [
      "--set",
      "topology=null",
      "--set",
      "nodes={count: 2, placement: {kind: line, spacing: 5 m}}",
      "--set",
      "channel.environment=ideal",
    ];
    const validated = async (sweep: string) =>
      JSON.parse((await called("validate", file, "--json", ...open, ...site, "--set", `sweep=${sweep}`)).stdout);
    expect(await validated("{radio.listening: [sleepy-leaf, tsch]}")).toMatchObject({
      valid: true,
      study: { combinations: 2 },
    });
    expect(await validated("{nodes.count: [2, 3]}")).toMatchObject({
      valid: false,
      problems: [{ path: "radio.listening" }],
    });
  });

  it("--json prints all problems as one document", async () => {
    const { code, stdout, stderr } = await called("validate", file, "--json", "--set", "nodes.count=0");
    expect({ code, stderr }).toEqual({ code: 2, stderr: "" });
    expect(JSON.parse(stdout)).toMatchObject({ file, valid: false, problems: [{ path: "nodes.count", found: "0" }] });
  });
});
