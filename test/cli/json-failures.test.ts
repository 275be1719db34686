/**
 * With --json, stdout holds exactly one JSON document, even if the command fails or a user module prints.
 * `called` runs the command line in this process, and `launch` in a child process.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { stripVTControlCharacters } from "node:util";
import * as Effect from "effect/Effect";
import { afterAll, describe, expect, it } from "vitest";
import { reportFailure } from "../../src/cli/failure-document.ts";
import { called, outcomeOf } from "./call.ts";
import { listedCommands } from "./help.ts";
import { launcher, resonance } from "./launch.ts";
import { temporaryFolder } from "./temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** Writes a scenario whose protocol runs `onTimer` on each node, and `top` when it is imported. */
function scenario(name, { top = "", onTimer = "" }) {
  temporary.write(
    `${name}.ts`,
    `import { defineProtocol } from "resonance-sim/protocol";
    ${top};
    export default defineProtocol({
      summary: "A test.",
      node: (host) => ({ start: () => host.setTimer(0, 1e6), onTimer() { ${onTimer}; } }),
    });`,
  );
  return temporary.write(
    `${name}.yaml`,
    `{ title: t, duration: 1 min, nodes: { count: 1 }, topology: { kind: line }, sensor: { kind: vibration },
       check: { eventBudget: 5000 }, protocols: { own: { from: ./${name}.ts } } }`,
  );
}

const launch = (...words) => resonance(words, { cwd: temporary.folder });

function expectFailure({ code: status, stdout }, { code, exitCode }) {
  expect(JSON.parse(stdout)).toEqual({ error: { code, exitCode, message: expect.stringMatching(/\w/) } });
  expect(status).toBe(exitCode);
}

describe("a failure with --json prints one document", () => {
  it("for bad usage of every command", async () => {
    const commands = listedCommands((await called("--help")).stdout);
    expect(commands.length).toBeGreaterThan(20);
    for (const command of [...commands, "unknown"])
      expectFailure(await called(command, "--json", "--x"), { code: "usage", exitCode: 2 });
  });

  it.each(["run", "sweep", "hunt", "inspect", "explain", "report", "results"])("for bad input to %s", async (name) => {
    expectFailure(await called(name, `${temporary.folder}/missing`, "--json"), { code: "input", exitCode: 2 });
  });

  it.each([
    ["exception", 1, { onTimer: 'throw new Error("planned")' }],
    ["budget", 1, { onTimer: "host.setTimer(0, 10)" }],
    ["input", 2, { onTimer: "process.exit(1)" }],
  ])("with the code %s for a module in a worker thread", (code, exitCode, module) => {
    expectFailure(launch("run", scenario(code, module), "--check", "--json"), { code, exitCode });
  });

  it.each([
    ["exit", 3, "process.exit(3)"],
    ["exception", 1, 'process.nextTick(() => { throw new Error("planned"); })'],
  ])("with the code %s for a module in the main thread", (code, exitCode, top) => {
    expectFailure(launch("sweep", scenario(`main-${code}`, { top }), "--json"), { code, exitCode });
  });

  it("for an internal error", async () => {
    const command = Effect.ignoreCause(reportFailure(Effect.die(new TypeError("planned")), true));
    expect(JSON.parse((await outcomeOf(command)).stdout).error).toMatchObject({ code: "internal", exitCode: 70 });
  });

  it("for Ctrl-C", async () => {
    const file = scenario("long", { top: 'console.log("loaded")', onTimer: "host.setTimer(0, 10)" });
    const child = spawn(process.execPath, [launcher, "run", file, "--json", "--set", "duration=30 d"]);
    child.stderr.once("data", () => child.kill("SIGINT"));
    const [stdout, [code]] = await Promise.all([text(child.stdout), once(child, "close")]);
    expectFailure({ code, stdout }, { code: "interrupted", exitCode: 130 });
  });

  it("and not a second one if the command has printed its own", async () => {
    const { code, stdout } = await called("validate", `${temporary.folder}/missing`, "--json");
    expect(code).toBe(2);
    expect(JSON.parse(stdout).valid).toBe(false);
  });
});

it.each([[[]], [["--json=false"]], [["--json", "false"]], [["--", "--json"]]])(
  "a failure with the flags %j prints nothing on stdout",
  async (flags) => expect(await called("run", "missing.yaml", ...flags)).toMatchObject({ code: 2, stdout: "" }),
);

describe("a module's prints go to stderr", () => {
  const file = scenario("noisy", {
    top: 'console.log("PRINT top")',
    onTimer: 'for (let i = 0; i < 2000; i++) console.log("PRINT", i); process.stdout.write("PRINT last\\n")',
  });

  const printsOfTimer = [...Array.from({ length: 2000 }, (_, i) => `PRINT ${i}`), "PRINT last"];

  // The timer fires once on each of two nodes, and a module is run twice to check that it is deterministic.
  it.each(["run", "sweep", "hunt --runs 1"])("in %s --json, and none is lost", (line) => {
    const expected = Array(2 * 2)
      .fill(printsOfTimer)
      .flat()
      .sort();
    const { stdout, stderr } = launch(...line.split(" "), file, "--json");
    expect(JSON.parse(stdout)).not.toHaveProperty("error");
    expect(stderr).toContain("PRINT top");
    const prints = stripVTControlCharacters(stderr).match(/PRINT (\d+|last)/g);
    expect(prints.length).toBe(expected.length);
    expect(prints.sort()).toEqual(expected);
  });

  it.each(["validate", "sweep --format csv"])("in %s", (line) => {
    const { code, stdout, stderr } = launch(...line.split(" "), file);
    expect(code).toBe(0);
    expect(stdout.length).toBeGreaterThan(0);
    expect(stdout).not.toContain("PRINT");
    expect(stderr).toContain("PRINT");
  });

  it("but shell completions do not", () => {
    expect(launch("--completions", "bash")).toMatchObject({ stdout: expect.stringContaining("sweep"), stderr: "" });
  });
});
