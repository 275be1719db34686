import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { shellExitCode } from "../../src/bundle/signals.ts";
import { root } from "../../src/tools/project.ts";

let home = "";
beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), "resonance-folders-"));
});
afterAll(() => rmSync(home, { recursive: true }));

const IMPORTS = ["folders", "signals"].map((name) => {
  const url = pathToFileURL(join(root, `src/bundle/${name}.ts`)).href;
  return `import * as ${name} from ${JSON.stringify(url)};\n`;
});

/** Runs code in a new process, which has the modules `folders` and `signals` imported. */
function startProcess(code: string) {
  const path = join(home, `${Math.random()}.ts`.slice(2));
  writeFileSync(path, IMPORTS.join("") + code);
  const child = spawn(process.execPath, [path], { cwd: home, stdio: ["ignore", "pipe", "inherit"] });
  const firstOutput = new Promise((resolve) => child.stdout.once("data", resolve));
  const exitCode = new Promise((resolve) => child.on("close", (code, signal) => resolve(shellExitCode(code, signal))));
  return { child, firstOutput, exitCode };
}

const outputEntries = () => readdirSync(home).filter((name) => !name.endsWith(".ts"));

describe("a temporary folder", () => {
  it.runIf(process.platform !== "win32").each([
    ["SIGINT", 130],
    ["SIGTERM", 143],
    ["SIGHUP", 129],
  ] as const)("is removed when its process exits on %s", async (signal, code) => {
    const { child, firstOutput, exitCode } = startProcess(`
      signals.exitOnSignals();
      console.log(folders.temporaryFolder("sub/made-"));
      setInterval(() => {}, 1000);
    `);
    await firstOutput;
    expect(readdirSync(join(home, "sub"))).toHaveLength(1);
    child.kill(signal);
    expect(await exitCode).toBe(code);
    expect(readdirSync(join(home, "sub"))).toEqual([]);
    rmSync(join(home, "sub"), { recursive: true });
  });
});

describe("a folder that several processes replace at once", () => {
  it("ends as the complete folder of one process, and none fails", async () => {
    const code = (name: string) => `
      import { writeFileSync } from "node:fs";
      process.setMaxListeners(0); // each folder has one
      for (let round = 0; round < 200; round++) {
        const made = folders.temporaryFolder("whole-");
        for (const part of ["a", "b"]) writeFileSync(made + "/" + part, "${name}" + round);
        folders.replaceFolder("whole", made);
      }
    `;
    mkdirSync(join(home, "whole"));
    const exitCodes = ["one", "two", "three"].map((name) => startProcess(code(name)).exitCode);
    expect(await Promise.all(exitCodes)).toEqual([0, 0, 0]);
    expect(outputEntries()).toEqual(["whole"]);
    expect(readdirSync(join(home, "whole"))).toEqual(["a", "b"]);
  });
});
