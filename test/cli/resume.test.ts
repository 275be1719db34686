import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { VERSION } from "../../src/run/version.ts";
import { calledIn } from "./call.ts";
import { type Temporary, temporaryFolder } from "./temporary.ts";

/** Folders of version 0.1.0. */
const FIXTURES = fileURLToPath(new URL("../fixtures/format-1/", import.meta.url));

let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
  cpSync(FIXTURES, temporary.folder, { recursive: true });
});
afterAll(() => temporary.remove());

const inFolder = (...words: readonly string[]) => calledIn(temporary.folder, ...words);
const resume = (...words: readonly string[]) => inFolder("resume", ...words);
const documentIn = (path: string) => JSON.parse(readFileSync(join(temporary.folder, path), "utf8"));
const settingsIn = (path: string) => parse(readFileSync(join(temporary.folder, path), "utf8"));

describe("resume", () => {
  it.each(["saved", "saved/checkpoint.json"])(
    "does not go on from an older version's %s, and offers a fresh start",
    async (path) => {
      const before = readdirSync(temporary.folder);
      expect(await resume(`./${path}`, "--out", "./refused")).toEqual({
        code: 2,
        stdout: "",
        stderr: `${path} was written by resonance-sim 0.1.0; this is ${VERSION}, which models some things differently: results may differ.
Only resonance-sim 0.1.0 can resume its checkpoint. Add --fresh to start from the beginning with ${VERSION}, using the same scenario, seed, changes and inputs.
`,
      });
      expect(readdirSync(temporary.folder)).toEqual(before);
    },
  );

  it("does not go on from a newer version's checkpoint either", async () => {
    writeFileSync(
      join(temporary.folder, "saved", "newer.json"),
      JSON.stringify({ ...documentIn("saved/checkpoint.json"), version: "99.0.0" }),
    );
    const { code, stderr } = await resume("./saved/newer.json");
    expect(code).toBe(2);
    expect(stderr).toContain(`resonance-sim 99.0.0, which is newer than this one, ${VERSION}: results may differ.\n`);
  });
});

describe("resume --fresh", () => {
  it("starts from the scenario, seed, changes and inputs of an older checkpoint, with the defaults of today", async () => {
    const { code, stderr } = await resume("./saved", "--fresh", "--json", "--out", "./fresh");
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: expect.stringMatching(/^temperature\.csv: 48 readings .*\n.*\n$/),
    });
    expect(stderr).toContain("\nThe results are in fresh; the page is fresh/report.html.\n");
    const inputs = join(temporary.folder, "traced/inputs/temperature.csv");
    const words = ["run", "./traced/scenario.yaml", "--set", `sensor.file=${inputs}`, "--json"];
    const changed = [
      ...words,
      "--seed",
      "press-2",
      "--set",
      "protocols.resonance.threshold=0.1",
      "--out",
      "./straight",
    ];
    expect((await inFolder(...changed)).code).toBe(0);
    expect(settingsIn("fresh/resolved.yaml")).toEqual(settingsIn("straight/resolved.yaml"));
    expect(settingsIn("fresh/resolved.yaml")).not.toEqual(settingsIn("saved/resolved.yaml"));
    expect(documentIn("fresh/result.json")).toEqual(documentIn("straight/result.json"));
  });

  it("leaves a checkpoint from which this version goes on to the same digests", async () => {
    const { version, atUs } = documentIn("fresh/checkpoint.json");
    expect({ version, atUs }).toEqual({ version: VERSION, atUs: documentIn("saved/checkpoint.json").atUs });
    const { code, stdout } = await resume("./fresh", "--json");
    expect(code).toBe(0);
    expect(JSON.parse(stdout).protocols).toEqual(documentIn("fresh/result.json").protocols);
  });

  it("changes settings from the checkpoint on, as without it", async () => {
    const set = ["--set", "protocols.resonance.threshold=0.3"];
    const [older, newer] = [
      await resume("./saved", "--fresh", "--json", ...set),
      await resume("./fresh", "--json", ...set),
    ];
    expect([older.code, newer.code]).toEqual([0, 0]);
    expect(older.stdout).toBe(newer.stdout);
    expect(older.stdout).toContain("Changed from 40 min on: protocols.resonance.threshold.");
  });

  it("says that defaults stay where a checkpoint does not tell them from settings", async () => {
    const { code, stderr } = await resume("./forked", "--fresh", "--json", "--out", "./fork");
    expect(code).toBe(0);
    expect(stderr).toMatch(/^Settings omitted from the scenario keep the defaults of resonance-sim 0\.1\.0: /);
    expect(documentIn("fork/manifest.json").command).toBe("resonance resume forked --fresh");
    const historyIn = (folder: string) =>
      documentIn(`${folder}/checkpoint.json`).history.map(({ scenario }: { scenario: string }) => parse(scenario));
    expect(historyIn("fork")).toMatchObject(historyIn("forked")); // what is set since then has today's default
  });
});
