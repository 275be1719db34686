/**
 * `resonance new` and the code samples of the manual. `project(files)` writes a temporary folder whose s.yaml (`SCENARIO`) runs
 * gossip.ts as `mine` on four nodes; `calledIn` runs the command line there.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { CUSTOM_FAMILIES } from "../../../../sim/protocol/custom/custom-kind.ts";
import { scaffoldProject } from "../../../../src/platform/node/user-modules/scaffold-project.ts";
import { read, root } from "../../../../src/tools/project.ts";
import { calledIn } from "../../../cli/call.ts";
import { CODEC_FILTER, projects, SCENARIO } from "./project.ts";

const project = projects();
const [[MANUAL_PROTOCOL], [, , , , , MANUAL_PROGRAM]] = ["custom-protocols", "testing"].map((guide) =>
  Array.from(
    readFileSync(join(root, `docs/guides/${guide}.md`), "utf8").matchAll(/```ts\n(.*?)```/gs),
    ([, code]) => code,
  ),
);

const MANUAL_ASSERTIONS = /^## Assertions[\s\S]*?^```ts\n([\s\S]*?)^```/m.exec(
  read("docs/guides/custom-protocols.md"),
)![1]!;

const LOSSY_RULES = `import { defineRules } from "resonance-sim/models";
export default defineRules({ summary: "It loses some of its own messages.",
  outgoing(frame, node) { if (frame.origin !== node.name || node.random() >= 0.2) node.send(frame); } });`;

describe("resonance new", () => {
  async function createProject(family: string): Promise<string> {
    const outer = project();
    expect((await calledIn(outer, "new", family, "./my-gossip")).code).toBe(0);
    const cwd = join(outer, "my-gossip");
    // What npm install does.
    const { dependencies } = JSON.parse(readFileSync(join(cwd, "package.json"), "utf8"));
    mkdirSync(join(cwd, "node_modules"));
    symlinkSync(
      resolve(cwd, dependencies["resonance-sim"].slice("file:".length)),
      join(cwd, "node_modules/resonance-sim"),
      "junction",
    );
    for (const name of ["@types", "vitest"])
      symlinkSync(join(root, "node_modules", name), join(cwd, "node_modules", name), "junction");
    return cwd;
  }

  // The firmware needs a compiler, and is tested with it.
  it.each(CUSTOM_FAMILIES)("writes a %s whose scenario asks nothing, and has no avoidable warning", async (family) => {
    const folder = project();
    scaffoldProject(family, join(folder, "mine"));
    const { code, stdout, stderr } = await calledIn(folder, "run", "./mine/mine.yaml", "--json");
    expect(code, stderr).toBe(0);
    const warnings = JSON.parse(stdout).diagnostics.filter(({ level }) => level === "warning");
    // That objective reads the battery's charge, so only its lifetimes hold for a draining network.
    expect(warnings.map(({ code }) => code)).toEqual(family === "objective" ? ["charge-read"] : []);
  });

  it("writes rules whose types and tests work", async () => {
    const cwd = await createProject("rules");
    const node = (...words: string[]) => spawnSync(process.execPath, words, { cwd, encoding: "utf8" });
    writeFileSync(join(cwd, "manual.ts"), /```ts\n(.*?)```/s.exec(read("docs/guides/custom-rules.md"))![1]);
    expect(node(join(root, "node_modules/typescript/bin/tsc"))).toMatchObject({ status: 0, stdout: "" });
    const tests = join(cwd, "my-gossip.test.ts");
    writeFileSync(
      tests,
      readFileSync(tests, "utf8")
        .replace("runs: 200", "runs: 4, workers: 1")
        .replace("seeds: 10", "seeds: 4, workers: 1"),
    );
    const report = node(join(root, "node_modules/vitest/vitest.mjs"), "run", "--reporter=tap-flat").stdout;
    expect(report.match(/^(not )?ok/gm), report).toEqual(["ok", "ok", "ok"]);
  });

  it("writes a test that fails for a rule that loses messages", async () => {
    const cwd = await createProject("rules");
    writeFileSync(join(cwd, "my-gossip.ts"), LOSSY_RULES);
    const tests = join(cwd, "my-gossip.test.ts");
    writeFileSync(tests, readFileSync(tests, "utf8").replace("seeds: 10", "seeds: 3, workers: 1"));
    const words = [join(root, "node_modules/vitest/vitest.mjs"), "run", "--reporter=tap-flat", "-t", "delivers"];
    const { stdout } = spawnSync(process.execPath, words, { cwd, encoding: "utf8" });
    expect(stdout).toMatch(/^not ok .*delivers[\s\S]*Expectation not met/m);
  });

  it("writes a protocol whose types, tests and scenario work, as does the manual's code beside it", async () => {
    const cwd = await createProject("protocol");
    writeFileSync(join(cwd, "asserting.ts"), MANUAL_ASSERTIONS);
    writeFileSync(join(cwd, "filter.ts"), CODEC_FILTER);
    writeFileSync(join(cwd, "manual.ts"), MANUAL_PROTOCOL!);
    writeFileSync(join(cwd, "program.ts"), MANUAL_PROGRAM!);
    const node = (...words: string[]) => spawnSync(process.execPath, words, { cwd, encoding: "utf8" });
    const { status, stdout } = node(join(root, "node_modules/typescript/bin/tsc"));
    expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
    // Shortens the runs.
    const scenario = join(cwd, "my-gossip.yaml");
    const written = readFileSync(scenario, "utf8");
    writeFileSync(scenario, written.replace("duration: 1 h", "duration: 1 min"));
    const program = node("program.ts");
    // The comparison with MQTT needs enough messages.
    writeFileSync(scenario, written);
    expect(program.stderr).toBe("");
    expect(program.stdout).toContain("outcome");
    const tests = join(cwd, "my-gossip.test.ts");
    writeFileSync(
      tests,
      readFileSync(tests, "utf8")
        .replace("runs: 200", "runs: 4, workers: 1")
        .replace("seeds: 10", "seeds: 3, workers: 1"),
    );
    const report = node(join(root, "node_modules/vitest/vitest.mjs"), "run", "--reporter=tap-flat").stdout;
    expect(report.match(/^(not )?ok/gm), report).toEqual(["ok", "ok", "ok", "ok"]);
  });

  it.each([
    // Each row: a passage of the manual's code, its replacement, and the violations as [invariant, property].
    ["best < 256", "best < 256", []],
    ["best < 256", "best < 1", [["always", "the draw fits a byte"]]],
    ["Math.max(best, frame[0]!)", "best", [["eventually", "all agree"]]],
  ])("runs the manual's assertions under --check: %s as %s", async (passage, instead, expected) => {
    const scenario = SCENARIO.replace(", delta: 2 Hz, fanout: 1", "").replace(/ {2}deadband.*\n/, "");
    const folder = project({ "gossip.ts": MANUAL_ASSERTIONS.replace(passage, instead), "s.yaml": scenario });
    const { code, stdout } = await calledIn(folder, "run", "./s.yaml", "--json", "--check");
    const { violations, sometimes } = JSON.parse(stdout).protocols.mine;
    expect(violations.map(({ invariant, property }) => [invariant, property])).toEqual(expected);
    // The exit code is 1 with a violation, and 0 without.
    expect(code).toEqual(expected.length);
    expect(sometimes["a larger draw arrives"]).toBeGreaterThan(0);
  });

  it("runs the manual's protocol, which delivers as much as send-all", async () => {
    const folder = project({
      "gossip.ts": MANUAL_PROTOCOL!,
      "s.yaml": `${SCENARIO.replace("delta: 2 Hz, fanout: 1", "copies: 1")}  send-all: { route: tree }\n`,
    });
    const { code, stdout } = await calledIn(folder, "run", "./s.yaml", "--json", "--check");
    const { mine, "send-all": sendAll } = JSON.parse(stdout).protocols;
    expect(code).toBe(0);
    expect(mine.metrics.deliveries).toEqual(sendAll.metrics.deliveries);
    expect(mine.metrics.deliveries).toBeGreaterThan(100);
  });

  it.each([
    ["the manual's protocol", MANUAL_PROTOCOL!],
    ["the template", read("scenarios/own/my-protocol.ts")],
  ])("keeps the invariants with %s if two samples fall in one millisecond", async (_, module) => {
    // One gap in ten is shorter than a millisecond.
    const scenario = `title: Dense samples
duration: 2 s
nodes: { count: 1, bootSpread: 0 s }
topology: line
sensor: { kind: vibration, every: 10 ms, arrivals: poisson }
protocols: { mine: { from: ./mine.ts } }
`;
    const folder = project({ "mine.ts": module, "s.yaml": scenario });
    const { stdout } = await calledIn(folder, "run", "./s.yaml", "--json", "--check");
    const { metrics, violations } = JSON.parse(stdout).protocols.mine;
    expect(violations).toEqual([]);
    expect(metrics.deliveries).toBeGreaterThan(100);
  });

  it.each([
    ["./s.yaml/x", "could not be used"],
    ["./My Gossip", "is not a valid name"],
    ["./mqtt", "is not a valid name"],
    ["./there", "already exists"],
  ])("refuses %s, and writes nothing", async (name, words) => {
    const folder = project({ "there/mine.txt": "" });
    const before = readdirSync(folder, { recursive: true });
    const { code, stderr } = await calledIn(folder, "new", "protocol", name);
    expect(stderr).toContain(words);
    expect(code).toBe(2);
    expect(readdirSync(folder, { recursive: true })).toEqual(before);
  });
});
