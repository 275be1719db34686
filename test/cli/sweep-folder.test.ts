/** Sweeps into folders that hold other files or cannot be written to. */
import fs, { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { SCENARIO, type Temporary, temporaryFolder } from "./temporary.ts";

sweepHere();
let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
  temporary.write("three.yaml", SCENARIO);
});
afterAll(() => temporary.remove());
const called = (...words: readonly string[]) => calledIn(temporary.folder, ...words);

describe("a sweep", () => {
  it("refuses to overwrite a scenario or report that it did not write, before it simulates", async () => {
    const folder = join(temporary.folder, "own");
    mkdirSync(folder);
    for (const name of ["scenario.yaml", "report.html", "data"]) {
      writeFileSync(join(folder, name), "precious");
      const { code, stdout, stderr } = await called("sweep", "./three.yaml", "--out", "./own");
      expect({ code, stdout, stderr }).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(name) });
      expect(stderr).toContain("--out");
      expect(readdirSync(folder)).toEqual([name]);
      rmSync(join(folder, name));
    }
  });

  it("runs into the scenario's own folder without changing the scenario", async () => {
    const text = `# mine\n${SCENARIO}`;
    const folder = join(temporary.folder, "project");
    mkdirSync(folder);
    writeFileSync(join(folder, "scenario.yaml"), text);
    for (const seeds of ["1", "2"]) {
      const words = ["sweep", "./project/scenario.yaml", "--seeds", seeds, "--out", "./project"];
      expect((await called(...words)).code).toBe(0);
    }
    expect(readFileSync(join(folder, "scenario.yaml"), "utf8")).toBe(text);
    const other = await called("sweep", "./three.yaml", "--out", "./project");
    expect(other).toMatchObject({ code: 2, stderr: expect.stringContaining("scenario.yaml") });
  });

  it("prints its results even if the report cannot be written, and names the command that writes it later", async () => {
    const { writeFileSync: write } = fs;
    const fullDisk = vi.spyOn(fs, "writeFileSync").mockImplementation((file, content) => {
      if (!String(content).startsWith("<!DOCTYPE")) return write(file, content);
      throw Object.assign(new Error("ENOSPC: no space left on device, write"), { code: "ENOSPC", syscall: "write" });
    });
    const restore = () => {
      fullDisk.mockRestore();
      syncBuiltinESMExports();
    };
    syncBuiltinESMExports();
    onTestFinished(restore);
    const { code, stdout, stderr } = await called("sweep", "./three.yaml", "--seeds", "2", "--out", "./full");
    expect(stderr).toMatch(/npx resonance report \S*full/);
    expect(code).toBe(1);
    expect(stdout).toContain("Three nodes in a line");
    expect(await called("report", "./full")).toMatchObject({ code: 1, stdout });
    restore();
    expect(await called("report", "./full")).toEqual({
      code: 0,
      stdout: `${join("full", "report.html")}\n`,
      stderr: stdout,
    });
  });
});
