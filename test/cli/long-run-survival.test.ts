/** The results of a long run survive the removal of the program's files during the run. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { resonance } from "./launch.ts";
import { SCENARIO, type Temporary, temporaryFolder } from "./temporary.ts";

let temporary: Temporary;
let file = "";
beforeAll(() => {
  temporary = temporaryFolder();
  file = temporary.write("three.yaml", SCENARIO);
});
afterAll(() => temporary.remove());

/** Code that runs in each thread before the program's own. */
const preloading = (code: string) => ({
  nodeOptions: ["--import", `data:text/javascript,${encodeURIComponent(code)}`],
});

/** Makes every file read and module load fail once the scenario is read or the job is posted. */
const GONE = `
import fs from "node:fs";
import module from "node:module";
import { Worker } from "node:worker_threads";
let hasBegun = false;
const { readFileSync } = fs;
const { postMessage } = Worker.prototype;
fs.readFileSync = (path, ...rest) => {
  if (String(path).endsWith("three.yaml")) hasBegun = true;
  else if (hasBegun) throw new Error("gone: " + path);
  return readFileSync(path, ...rest);
};
Worker.prototype.postMessage = function (...job) {
  hasBegun = true;
  return postMessage.apply(this, job);
};
module.syncBuiltinESMExports();
module.registerHooks({
  load(url, context, next) {
    if (hasBegun) throw new Error("gone: " + url);
    return next(url, context);
  },
});
`;

/** Makes `process.version` throw once the scenario is read. From then on, only the manifest reads it. */
const FAULTY = `
import fs from "node:fs";
import module from "node:module";
const { readFileSync } = fs;
const version = { get() { throw new Error("no version"); } };
fs.readFileSync = (path, ...rest) => {
  if (String(path).endsWith("three.yaml")) Object.defineProperty(process, "version", version);
  return readFileSync(path, ...rest);
};
module.syncBuiltinESMExports();
`;

describe("a run in progress", () => {
  it.each([
    ["a table", []],
    ["Markdown and a profile", ["--markdown", "--profile"]],
    ["JSON and a folder with a trace and a checkpoint", ["--json", "--out", "traced", "--trace", "--save-at", "30 s"]],
  ])("finishes with %s after the program's files are gone", (_, words) => {
    const { code, stdout, stderr } = resonance(["run", file, ...words], { ...preloading(GONE), cwd: temporary.folder });
    expect({ code, gone: stderr.match(/^.*gone: .*$/gm) }, stderr).toEqual({ code: 0, gone: null });
    expect(stdout).toContain("Three nodes in a line");
  });

  it("prints its results even if the result folder cannot be written", () => {
    const out = join(temporary.folder, "faulty");
    const { code, stdout, stderr } = resonance(["run", file, "--json", "--out", out], preloading(FAULTY));
    expect({ code, stderr }).toEqual({ code: 70, stderr: expect.stringContaining("no version") });
    expect(JSON.parse(stdout)).toMatchObject({ scenario: "Three nodes in a line" });
    expect(existsSync(out)).toBe(false);
  });
});
