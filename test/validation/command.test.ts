/** `npm run validation` compares the models with published values, one row per value. The model "packets" has 15 rows of packet sizes. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { commandLine } from "../../src/tools/validation/command-line.ts";
import { outcomeOf } from "../cli/call.ts";

const folder = mkdtempSync(join(tmpdir(), "validation-"));
afterAll(() => rmSync(folder, { recursive: true }));

interface ProcessResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

function runAsProcess(...words: string[]): Promise<ProcessResult> {
  const main = join(import.meta.dirname, "../../src/tools/validation/main.ts");
  return new Promise((resolve) => {
    execFile(process.execPath, [main, ...words], (error, stdout, stderr) => {
      resolve({ code: error === null ? 0 : Number(error.code), stdout, stderr });
    });
  });
}

const runInProcess = (...words: string[]) => outcomeOf(commandLine(words));

describe("npm run validation", () => {
  it("prints one JSON line per row", async () => {
    const { code, stdout } = await runInProcess("--json", "--model", "packets");
    expect(code).toBe(0);
    const lines = stdout
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));
    expect(lines).toHaveLength(15);
    for (const line of lines) {
      expect(line).toMatchObject({ model: "packets", row: expect.any(String), source: expect.any(String) });
      expect(line.relativeError).toBeCloseTo(line.ours / line.published - 1, 12);
      expect(["exact", "fitted", "measured", "calculated"]).toContain(line.kind);
    }
  });

  it("writes a self-contained page", async () => {
    const { code, stdout, stderr } = await runInProcess("--model", "packets", "--out", folder);
    expect({ code, stderr }).toEqual({ code: 0, stderr: `The page is ${join(folder, "report.html")}.\n` });
    expect(stdout).toMatch(/^15 values that others published/);
    const page = readFileSync(join(folder, "report.html"), "utf8");
    for (const text of ["MQTT: PUBLISH of nothing", "2,057", "empty publish", "data:image/svg+xml"])
      expect(page).toContain(text);
    expect(page).not.toMatch(/<script|(src|srcset|href)="(?!#|data:)/);
  });

  it("rejects an unknown model and an unwritable output folder with exit code 2", async () => {
    const unknown = await runAsProcess("--model", "tides");
    expect(unknown).toEqual(await runInProcess("--model", "tides"));
    expect(unknown).toMatchObject({ code: 2, stdout: "" });
    expect(unknown.stderr).toMatch(/^There is no model "tides" to compare; there are silence, .*\.\n$/);
    const unwritable = await runInProcess("--model", "packets", "--out", join(import.meta.filename, "below"));
    expect(unwritable.code).toBe(2);
    expect(unwritable.stderr).toContain("cannot be written");
  });
});
