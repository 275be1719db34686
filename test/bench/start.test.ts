/** start.ts bundles a benchmark into a temporary folder and runs it. "phold" and "gossip" are two of the benchmarks. */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { BENCHMARKS } from "../../src/tools/bench/catalogue.ts";
import { root } from "../../src/tools/project.ts";

const program = join(root, "src/tools/bench/start.ts");

/** Runs a benchmark by name and waits for it to exit. */
function start(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...args], { encoding: "utf8" });
  return { code: status, stdout, stderr };
}

const NUMBER = expect.any(Number);

/** Temporary benchmark bundles left in `dist/`. */
const leftoverBundles = () =>
  (existsSync(join(root, "dist")) ? readdirSync(join(root, "dist")) : []).filter(isBenchBundle);
const isBenchBundle = (name: string) => name.startsWith("bench-");

describe("a benchmark started by name", () => {
  it("receives its options, passes on its exit code and leaves no temporary files", () => {
    const before = leftoverBundles();
    const good = start("phold", "--n", "100", "--events", "1000", "--json");
    expect(good).toMatchObject({ code: 0, stderr: "" });
    expect(JSON.parse(good.stdout).deliveries).toBe(1000);
    expect(good.stdout).toMatch(/^.+\n$/);
    expect(JSON.parse(good.stdout)).toMatchObject({ eventsPerSecond: NUMBER, wallSeconds: NUMBER, peakRssMb: NUMBER });
    const bad = start("phold", "--n", "0");
    expect(bad).toEqual({ code: 2, stdout: "", stderr: "--n: found 0, expected a whole number of at least 1.\n" });
    expect(leftoverBundles()).toEqual(before);
  });

  it.runIf(process.platform !== "win32")(
    "exits with code 130 on Ctrl-C during start-up and leaves no temporary files",
    async () => {
      const before = leftoverBundles();
      const child = spawn(process.execPath, [program, "gossip"]);
      let stdout = "";
      child.stdout.on("data", (bytes) => {
        stdout += bytes;
      });
      while (leftoverBundles().length === before.length && child.exitCode === null)
        await new Promise((later) => setTimeout(later, 5));
      child.kill("SIGINT");
      const code = await new Promise((resolve) => child.on("close", resolve));
      expect({ code, stdout, leftoverBundles: leftoverBundles() }).toEqual({
        code: 130,
        stdout: "",
        leftoverBundles: before,
      });
    },
  );

  it.each(["", "nope", "options", "constructor", "../bench/phold"])("lists the names if it is unknown: %j", (name) => {
    const { code, stdout, stderr } = start(name);
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr.match(/(?<=^ {2})\S+/gm)).toEqual(Object.keys(BENCHMARKS));
  });
});

describe("the benchmarks that build their world without a scenario file", () => {
  it.each([
    ["gossip", "--nodes 50"],
    ["ieee802154", "--nodes 9 --seconds 5"],
  ])("%s %s simulates events", (name, options) => {
    const { code, stdout, stderr } = start(name, ...options.split(" "));
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(JSON.parse(stdout).events).toBeGreaterThan(0);
  });
});

it.each([
  ["campus", "--nodes 20 --duration 1min"],
  ["errors", "--studies 2"],
  ["observing", "--scenario line-of-ten --trace"],
  ["programs", "--nodes 3 --minutes 1"],
  ["vframe-soak", "--cases 100 --seed 1"],
])("%s %s prints results", (name, options) => {
  const { code, stdout, stderr } = start(name, ...options.split(" "));
  expect(code, stderr).toBe(0);
  expect(stdout).toMatch(/\d/);
});
