/**
 * `resume` continues a run from its checkpoint, which must be of the same version; --fresh first repeats the run up to that time.
 * A digest is a hash of a run's events. Exit code 2 means bad input.
 */
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { VERSION } from "../../src/run/version.ts";
import { calledIn } from "./call.ts";
import { type Temporary, temporaryFolder } from "./temporary.ts";

/** Result folders written by version 0.1.0. `saved` and `forked` have checkpoints; the tests of --fresh share `fresh`. */
const FIXTURES = fileURLToPath(new URL("../fixtures/format-1/", import.meta.url));

let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
  cpSync(FIXTURES, temporary.folder, { recursive: true });
});
afterAll(() => temporary.remove());

const call = (...words: readonly string[]) => calledIn(temporary.folder, ...words);
const resume = (...words: readonly string[]) => call("resume", ...words);
const documentIn = (path: string) => JSON.parse(readFileSync(join(temporary.folder, path), "utf8"));
const settingsIn = (path: string) => parse(readFileSync(join(temporary.folder, path), "utf8"));

describe("resume", () => {
  it.each(["saved", "saved/checkpoint.json"])("refuses an older version's %s, and suggests --fresh", async (path) => {
    const before = readdirSync(temporary.folder);
    const { code, stdout, stderr } = await resume(`./${path}`, "--out", "./refused");
    expect({ code, stdout, stderr }).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining("--fresh") });
    for (const fact of [path, "0.1.0", VERSION]) expect(stderr).toContain(fact);
    expect(readdirSync(temporary.folder)).toEqual(before);
  });

  it("refuses a newer version's checkpoint", async () => {
    writeFileSync(
      join(temporary.folder, "saved", "newer.json"),
      JSON.stringify({ ...documentIn("saved/checkpoint.json"), version: "99.0.0" }),
    );
    const { code, stderr } = await resume("./saved/newer.json");
    expect(code).toBe(2);
    for (const fact of ["99.0.0", "newer", VERSION]) expect(stderr).toContain(fact);
  });
});

describe("resume --fresh", () => {
  // With this answer, the stored scenario leaves no question open.
  const ANSWER = "reporting.crossings=filtered";
  beforeAll(() => {
    const manifest = documentIn("saved/manifest.json");
    temporary.write("saved/manifest.json", JSON.stringify({ ...manifest, overrides: [...manifest.overrides, ANSWER] }));
  });

  it("restarts from the scenario, seed, overrides and inputs of an older checkpoint, with the current defaults", async () => {
    const { code, stderr } = await resume("./saved", "--fresh", "--json", "--out", "./fresh");
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: expect.stringMatching(/^temperature\.csv: 48 readings .*\n.*inputs\/temperature\.csv.*\n.*\n$/),
    });
    expect(stderr).toContain("fresh/report.html");
    const inputs = join(temporary.folder, "traced/inputs/temperature.csv");
    const words = ["run", "./traced/scenario.yaml", "--set", `sensor.file=${inputs}`, "--json"];
    // The seed and override with which `saved` was run.
    const overrides = ["--seed", "press-2", "--set", "protocols.resonance.threshold=0.1", "--set", ANSWER];
    expect((await call(...words, ...overrides, "--out", "./straight")).code).toBe(0);
    expect(settingsIn("fresh/resolved.yaml")).toEqual(settingsIn("straight/resolved.yaml"));
    expect(settingsIn("fresh/resolved.yaml")).not.toEqual(settingsIn("saved/resolved.yaml"));
    // A checkpoint has its derived values written out.
    expect(documentIn("fresh/result.json")).toEqual({ ...documentIn("straight/result.json"), derived: undefined });
  });

  it("writes a checkpoint that the current version resumes with the same digests", async () => {
    const { version, atUs } = documentIn("fresh/checkpoint.json");
    expect({ version, atUs }).toEqual({ version: VERSION, atUs: documentIn("saved/checkpoint.json").atUs });
    const { code, stdout } = await resume("./fresh", "--json");
    expect(code).toBe(0);
    expect(JSON.parse(stdout).protocols).toEqual(documentIn("fresh/result.json").protocols);
  });

  it("applies --set from the checkpoint's time on, as a normal resume does", async () => {
    const set = ["--set", "protocols.resonance.threshold=0.3"];
    const [older, newer] = [
      await resume("./saved", "--fresh", "--json", ...set),
      await resume("./fresh", "--json", ...set),
    ];
    expect(older.code).toBe(0);
    expect(newer.code).toBe(0);
    expect(older.stdout).toBe(newer.stdout);
    expect(older.stdout).toContain("Changed from 40 min on: protocols.resonance.threshold.");
  });

  it("asks no question that the stored scenario leaves open, but keeps the stored settings", async () => {
    cpSync(join(FIXTURES, "saved"), join(temporary.folder, "open"), { recursive: true });
    const manifest = documentIn("open/manifest.json");
    manifest.overrides.push("radio.listening=null");
    temporary.write("open/manifest.json", JSON.stringify(manifest));
    const { code, stderr } = await resume("./open", "--fresh", "--json", "--out", "./unasked");
    expect(code, stderr).toBe(0);
    expect(stderr).toMatch(/defaults.* 0\.1\.0/);
    const { radio, protocols } = settingsIn("open/resolved.yaml");
    expect(settingsIn("unasked/resolved.yaml")).toMatchObject({ radio, protocols });
  });

  it("warns that old defaults are kept if a checkpoint cannot distinguish them from explicit settings", async () => {
    const { code, stderr } = await resume("./forked", "--fresh", "--json", "--out", "./fork");
    expect(code).toBe(0);
    expect(stderr).toMatch(/defaults.* 0\.1\.0/);
    expect(documentIn("fork/manifest.json").command).toBe("resonance resume forked --fresh");
    const historyIn = (folder: string) =>
      documentIn(`${folder}/checkpoint.json`).history.map(({ scenario }: { scenario: string }) => parse(scenario));
    expect(historyIn("fork")).toMatchObject(historyIn("forked")); // settings added since then have the current default
  });
});
