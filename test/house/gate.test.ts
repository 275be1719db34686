/** The gate's script, run with stub commands, and its division of the test files. */
import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, readFileSync } from "node:fs";
import { delimiter, join, relative } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { parse } from "yaml";
import { PLANTED_BUGS } from "../../src/tools/planted-bugs/table.ts";
import { projectFiles, read, root } from "../../src/tools/project.ts";
import configure from "../../vitest.config.ts";
import { temporaryFolder } from "../cli/temporary.ts";

describe.runIf(process.platform !== "win32" && existsSync("/bin/bash"))(".ci/run", () => {
  const INSTALLS = 'case "$*" in *install*tshark) : > "$STUBS/missing";; esac';

  function runWithStubs(aptGet: string, variables: object, ...words: string[]) {
    const { folder, write, remove } = temporaryFolder();
    onTestFinished(remove);
    write("calls", "");
    write("missing", "tshark");
    const stubs = {
      "apt-get": `echo apt-get >> "$STUBS/calls"; ${aptGet}`,
      sudo: '"$@"',
      node: 'cat "$STUBS/missing"',
      npm: `[ ! -L "$TMPDIR" ] || echo "linked: $*"
        echo "$*" >> "$STUBS/calls"
        [ "$*" != "$FAILS" ] || { echo "a failed test" >> "$RESONANCE_TEST_FAILURES"; exit 1; }`,
    };
    for (const [name, script] of Object.entries(stubs)) chmodSync(write(name, `#!/bin/sh\n${script}\n`), 0o755);
    const env = { ...variables, STUBS: folder, PATH: [folder, "/usr/bin", "/bin"].join(delimiter) };
    const ended = spawnSync("/bin/bash", [join(root, ".ci/run"), ...words], { env, encoding: "utf8" });
    return { ...ended, calls: readFileSync(join(folder, "calls"), "utf8").trim().split("\n") };
  }

  const failuresOf = ({ stdout }) => stdout.match(/(?<=^ {2})\S.*(?= \(exit code)/gm) ?? [];

  it("runs the steps after a failed one, and lists it at the end", () => {
    const ended = runWithStubs(INSTALLS, { CI: "true", FAILS: "test" });
    expect([ended.status, failuresOf(ended), ended.calls.at(-1)]).toEqual([1, ["npm test"], "run test:slow:short"]);
  });

  it("prints a failure before the next step, and ends with the failed tests", () => {
    const { stdout } = runWithStubs(INSTALLS, { CI: "true", FAILS: "test" });
    const [untilNextStep, rest] = stdout.split(/npm run test:slow:short(.*)/s);
    expect(untilNextStep).toContain("npm test (exit code 1)");
    expect(rest.trimEnd()).toMatch(/a failed test$/);
  });

  it("runs the cheap steps first", () => {
    expect(runWithStubs(INSTALLS, { CI: "true" })).toMatchObject({
      status: 0,
      calls: ["ci", "apt-get", "apt-get", "run check", "run build", "run test:core", "test", "run test:slow:short"],
    });
  });

  it("runs the plain gate first for `full`, and then the costly files, the hunt, the matrix and the planted bugs", () => {
    expect(runWithStubs(INSTALLS, {}, "full").calls).toEqual([
      ...runWithStubs(INSTALLS, {}).calls,
      "run test:slow:long",
      "run test:hunt -- --runs 40",
      "run test:determinism",
      "run test:planted",
      "run test:hunt:planted",
    ]);
  });

  it("states the plain gate's time after its last step in the summary of `full`", () => {
    expect(runWithStubs(INSTALLS, {}, "full").stdout).toMatch(/test:slow:short\n +\d+ s {2}in the plain gate\n/);
  });

  it.each(["run test:planted", "run test:hunt:planted"])("fails `full` if `npm %s` fails", (FAILS) => {
    const ended = runWithStubs(INSTALLS, { CI: "true", FAILS }, "full");
    expect([ended.status, failuresOf(ended)]).toEqual([1, [`npm ${FAILS}`]]);
  });

  it("runs each step of `full` in one half, or a shard of it in each, after the same set-up", () => {
    const callsOf = (mode: string) => runWithStubs(INSTALLS, {}, mode).calls;
    const inBothHalves = (call: string) => {
      if (call.startsWith("run test:slow")) return [`${call} -- --shard=1/2`, `${call} -- --shard=2/2`];
      return ["ci", "run build"].includes(call) ? [call, call] : [call];
    };
    expect([...callsOf("1/2"), ...callsOf("2/2")].sort()).toEqual(callsOf("full").flatMap(inBothHalves).sort());
  });

  it.each(["1/2", "2/2"])("exits with the outcome of the half %s", (half) => {
    const statusIf = (FAILS: string) => runWithStubs(INSTALLS, { CI: "true", FAILS }, half).status;
    expect([statusIf(""), statusIf(`run test:slow:long -- --shard=${half}`)]).toEqual([0, 1]);
  });

  it("gives the suites a temporary folder behind a symbolic link", () => {
    const linked = runWithStubs(INSTALLS, {}, "full").stdout.match(/(?<=^linked: ).*/gm);
    expect(linked).toEqual(["test", "run test:slow:short", "run test:slow:long"]);
  });

  it("runs the checks, the quick suite and the guides for `smoke`, and nothing for an unknown mode", () => {
    expect(runWithStubs(INSTALLS, {}, "smoke").calls).toEqual([
      "ci",
      "run check",
      "test",
      "run test:slow -- test/docs/",
    ]);
    for (const mode of ["smok", "3/2"])
      expect(runWithStubs(INSTALLS, {}, mode)).toMatchObject({ status: 2, calls: [""] });
  });

  it("ends if the packages cannot be installed", () => {
    expect(runWithStubs(INSTALLS, { CI: "true", FAILS: "ci" })).toMatchObject({ status: 1, calls: ["ci"] });
  });

  it.each([
    { outcome: "fails", aptGet: "exit 100", status: 1 },
    { outcome: "succeeds without providing it", aptGet: "exit 0", status: 1 },
    { outcome: "installs it", aptGet: INSTALLS, status: 0 },
  ])("exits with $status where CI is set and apt-get $outcome", ({ aptGet, status }) => {
    const ended = runWithStubs(aptGet, { CI: "true" });
    expect(ended.status).toBe(status);
    expect(failuresOf(ended)).toEqual(status === 0 ? [] : ["require_system_packages"]);
  });

  it("names the package and installs nothing where CI is not set", () => {
    expect(runWithStubs(INSTALLS, {})).toMatchObject({
      status: 1,
      calls: expect.not.arrayContaining(["apt-get"]),
      stderr: expect.stringContaining("tshark"),
    });
  });
});

describe("the suites of the gate", () => {
  const COSTS = JSON.parse(read("test/costs.json"));
  const { scripts } = JSON.parse(read("package.json"));
  const configOf = (script: string) => configure({ mode: /--mode (\w+)/.exec(scripts[script])[1] }).test;
  const costOf = (files: readonly string[]) => files.reduce((sum, path) => sum + COSTS[path], 0);
  const testFiles = projectFiles().filter((path) => /^test\/.*\.test\.ts$/.test(path));
  const plainFiles = ["test", "test:slow:short"].flatMap((script) => configOf(script).include);

  async function shardOf(files: readonly string[], index: number): Promise<string[]> {
    const { sequencer: Sequencer } = configOf("test").sequence;
    const sequencer = new Sequencer({ config: { shard: { index, count: 2 } } });
    const specifications = await sequencer.shard(files.map((path) => ({ moduleId: join(root, path) })));
    return specifications.map(({ moduleId }) => relative(root, moduleId).replaceAll("\\", "/"));
  }

  it("hold every test file once, even if two machines list the files in different orders", async () => {
    const files = [...configOf("test").include];
    for (const script of ["test:slow:short", "test:slow:long"]) {
      const { include } = configOf(script);
      files.push(...(await shardOf(include, 1)), ...(await shardOf(include.toReversed(), 2)));
    }
    expect(files.sort()).toEqual(testFiles.toSorted());
  });

  it.each([
    ["every file that a planted bug names", PLANTED_BUGS.map(({ test }) => test)],
    ["the composition laws", ["test/run/composition/laws.test.ts"]],
    ["the tests of stored results", testFiles.filter((path) => /releases|older-folders/.test(path))],
    [
      "every file that opens a release's fixtures",
      testFiles.filter((path) => read(path).includes("releases/fixtures")),
    ],
    [
      "the tests of released programs, command lines and scenarios",
      [
        "test/features/run/package.test.ts",
        "test/docs/reference.test.ts",
        "test/cli/json.test.ts",
        "test/cli/json-failures.test.ts",
        "test/cli/usage.test.ts",
        "test/run/metrics/registry.test.ts",
        "test/loader/load.test.ts",
        "test/scenario/json-schema.test.ts",
        "test/scenario/scenario-object.test.ts",
      ],
    ],
  ])("keep %s in the plain gate", (_, files) => {
    expect(files).not.toEqual([]);
    expect(files.filter((path) => !plainFiles.includes(path))).toEqual([]);
  });

  it("leave at least half of the tests' time to `full`", () => {
    expect(costOf(configOf("test:slow:long").include)).toBeGreaterThanOrEqual(0.5);
  });

  it("have costs that are shares, of files that exist", () => {
    expect(costOf(Object.keys(COSTS))).toBeLessThan(1);
    expect(Object.keys(COSTS).filter((path) => !testFiles.includes(path))).toEqual([]);
  });

  it("divide the long files into halves whose costs differ by less than 5 %", async () => {
    const { include } = configOf("test:slow:long");
    const costOfShard = async (index: number) => costOf(await shardOf(include, index));
    expect(Math.abs((await costOfShard(1)) / (await costOfShard(2)) - 1)).toBeLessThan(0.05);
  });
});

it("the workflow runs both halves of the full gate, and installs the supported tfjs-node", () => {
  const { gate, native } = parse(read(".github/workflows/check.yml")).jobs;
  expect(gate.strategy.matrix.half).toEqual(["1/2", "2/2"]);
  const version = JSON.parse(read("package.json")).peerDependencies["@tensorflow/tfjs-node"];
  expect(native.steps).toContainEqual({ run: expect.stringContaining(`@tensorflow/tfjs-node@${version}`) });
});
