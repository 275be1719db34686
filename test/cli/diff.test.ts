import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { VERSION } from "../../src/run/version.ts";
import { calledIn } from "./call.ts";
import { SCENARIO, type Temporary, temporaryFolder } from "./temporary.ts";

let temporary: Temporary;
beforeAll(async () => {
  temporary = temporaryFolder();
  temporary.write("three.yaml", SCENARIO);
  expect((await inFolder("run", "./three.yaml", "--json", "--out", "./older")).code).toBe(0);
  cpSync(join(temporary.folder, "older"), join(temporary.folder, "newer"), { recursive: true });
});
afterAll(() => temporary.remove());

const inFolder = (...words: readonly string[]) => calledIn(temporary.folder, ...words);

/** Makes a folder one that this version wrote. */
function writtenBy(folder: string, version: string): void {
  const file = join(temporary.folder, folder, "manifest.json");
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), version }));
}

describe("diff", () => {
  it("says nothing of versions where this one wrote both", async () => {
    const { code, stdout } = await inFolder("diff", "./older", "./newer");
    expect(code).toBe(0);
    expect(stdout).toMatch(/^A is older, B is newer\.\n\nsend-all: identical /);
  });

  it("fails and names the metrics where only they differ", async () => {
    const diff = (...flags: string[]) =>
      inFolder("diff", "./three.yaml", "./three.yaml", "--protocol", "send-all", ...flags);
    const drawing = ["--set-b", "nodes.draws=[1 mA]"];
    const { code, stdout } = await diff(...drawing, "--json");
    const { same, comparisons } = JSON.parse(stdout);
    expect([code, same, comparisons[0].first]).toEqual([1, false, null]);
    const { values } = comparisons[0].metrics.find(({ metric }: { metric: string }) => metric === "energyJ");
    // 3 nodes × 1 mA × 3 V × 600 s, less the time before they boot.
    expect(values[1] - values[0]).toBeCloseTo(5.4, 0);
    expect((await diff(...drawing)).stdout).toMatch(/^ +energyJ +A [\d.]+ J +B [\d.]+ J$/m);
    const partial = await diff(...drawing, "--from", "1 min", "--json");
    expect([partial.code, JSON.parse(partial.stdout).comparisons[0].metrics]).toEqual([0, null]);
  });

  it("says first that versions differ, and what has changed, and then compares the runs as this one does them", async () => {
    writtenBy("older", "0.1.0");
    const { code, stdout } = await inFolder("diff", "./older", "./newer");
    expect(code).toBe(0);
    const [first, ...rest] = stdout.split("\n");
    expect(first).toBe(
      `The versions differ: older was written by resonance-sim 0.1.0, newer by ${VERSION}. Both are run again by this version, ${VERSION}, and compared.`,
    );
    expect(rest).toContain("- Channel check costs follow the board's data sheet.");
    expect(rest).toContain("A is older, B is newer.");
    const { storedBy, changes } = JSON.parse((await inFolder("diff", "./older", "./newer", "--json")).stdout);
    expect({ storedBy, changes: changes.length > 0 }).toEqual({ storedBy: ["0.1.0", VERSION], changes: true });
  });

  it("names the version of a folder that is compared with a scenario, or with one of the same version", async () => {
    writtenBy("older", "0.1.0");
    expect((await inFolder("diff", "./three.yaml", "./older")).stdout).toMatch(
      /^older was written by resonance-sim 0\.1\.0\. Both /,
    );
    writtenBy("newer", "0.1.0");
    expect((await inFolder("diff", "./newer", "./older")).stdout).toMatch(
      /^Both were written by resonance-sim 0\.1\.0\. Both /,
    );
  });
});
