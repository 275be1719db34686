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

/** Sets the version in a folder's manifest. */
function setVersion(folder: string, version: string): void {
  const file = join(temporary.folder, folder, "manifest.json");
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), version }));
}

describe("diff", () => {
  it("prints no version note if the current version wrote both folders", async () => {
    const { code, stdout } = await inFolder("diff", "./older", "./newer");
    expect(code).toBe(0);
    expect(stdout).toMatch(/^A .*older, B .*newer\.\n\nsend-all: identical /);
  });

  it("exits with 1 and lists the metrics if only metrics differ", async () => {
    const diff = (...flags: string[]) =>
      inFolder("diff", "./three.yaml", "./three.yaml", "--protocol", "send-all", ...flags);
    const drawing = ["--set-b", "nodes.draws=[1 mA]"];
    const { code, stdout } = await diff(...drawing, "--json");
    const { same, comparisons } = JSON.parse(stdout);
    // `first` is the first differing event: there is none.
    expect([code, same, comparisons[0].first]).toEqual([1, false, null]);
    const { values } = comparisons[0].metrics.find(({ metric }: { metric: string }) => metric === "energyJ");
    // 3 nodes × 1 mA × 3 V × the 300 s after the warm-up.
    expect(values[1] - values[0]).toBeCloseTo(2.7, 6);
    expect((await diff(...drawing)).stdout).toMatch(/^ +energyJ +A [\d.]+ J +B [\d.]+ J$/m);
    const partial = await diff(...drawing, "--from", "1 min", "--json");
    expect([partial.code, JSON.parse(partial.stdout).comparisons[0].metrics]).toEqual([0, null]);
  });

  it("first reports differing versions and the result changes, then compares reruns by the current version", async () => {
    setVersion("older", "0.1.0");
    const { code, stdout } = await inFolder("diff", "./older", "./newer");
    expect(code).toBe(0);
    const [first, ...rest] = stdout.split("\n");
    expect(first).toMatch(new RegExp(`older .* 0\\.1\\.0, newer .* ${VERSION}`));
    expect(rest).toContainEqual(expect.stringMatching(/^- Channel check/));
    expect(rest).toContainEqual(expect.stringMatching(/^A .*older, B .*newer/));
    const { storedBy, changes } = JSON.parse((await inFolder("diff", "./older", "./newer", "--json")).stdout);
    expect({ storedBy, changes: changes.length > 0 }).toEqual({ storedBy: ["0.1.0", VERSION], changes: true });
  });

  it("names the version of a folder that is compared with a scenario, or with one of the same version", async () => {
    setVersion("older", "0.1.0");
    const mixed = await inFolder("diff", "./three.yaml", "./older");
    expect(mixed.stdout).toMatch(/^older .* 0\.1\.0/);
    setVersion("newer", "0.1.0");
    const same = await inFolder("diff", "./newer", "./older");
    expect(same.stdout).toMatch(/^Both .* 0\.1\.0/);
  });
});
