/** A kill leaves a folder as it was before some change of the file system. So a copy is taken before each change, and examined. */
import fs, { chmodSync, cpSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { publishRun, reserveFolder } from "../../../../src/platform/node/output/run-folder.ts";
import { listFiles } from "../../../../src/platform/node/output/staging.ts";
import { readManifest } from "../../../../src/run/store/open-results.ts";
import { calledIn } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const { folder: base, write, remove } = temporaryFolder();
afterAll(remove);
const target = join(base, "target");
const MARKER = "INCOMPLETE.txt";

const isVisible = (path) => !path.startsWith(".") && !path.startsWith("earlier-files/") && path !== "mine.txt";
const readRun = (folder) =>
  Object.fromEntries(
    listFiles(folder)
      .filter(isVisible)
      .map((path) => [path, readFileSync(join(folder, path), "latin1")]),
  );
const runs = {};

beforeAll(async () => {
  const site = "duration: 1 min\nnodes: { count: 2 }\ntopology: { kind: line }\nsensor: { kind: vibration }\n";
  write("a.yaml", `${site}protocols: [send-all]\n`);
  for (const [name, ...flags] of [
    ["old", "--trace", "--seed", "1"],
    ["new", "--save-at", "30s", "--seed", "2"],
  ]) {
    expect((await calledIn(base, "run", "./a.yaml", ...flags, "--out", `./${name}`)).code).toBe(0);
    runs[name] = readRun(join(base, name));
  }
});

function publish(folder, run = runs.new) {
  using staging = reserveFolder(folder);
  const files = Object.entries(run).map(([path, text]) => [path, Buffer.from(text, "latin1")]);
  publishRun(staging, Object.fromEntries(files));
}

/** Calls `examine` before each change of the file system that `act` makes. */
function beforeEachChange(act, examine) {
  let isExamining = false;
  const spies = ["writeFileSync", "renameSync", "rmSync", "mkdirSync", "chmodSync"].map((name) => {
    const original = fs[name];
    return vi.spyOn(fs, name).mockImplementation((...args) => {
      if (!isExamining) {
        isExamining = true;
        examine();
        isExamining = false;
      }
      return original(...args);
    });
  });
  syncBuiltinESMExports();
  try {
    act();
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

/** What a folder presents as its result. */
function classify(folder) {
  const files = readRun(folder);
  if (MARKER in files) return "incomplete";
  if (Object.keys(files).length === 0) return "empty";
  return Object.keys(runs).find((name) => JSON.stringify(runs[name]) === JSON.stringify(files)) ?? "mixed";
}

describe.skipIf(process.platform === "win32")("a run that is killed while it writes", () => {
  it.each([
    ["an empty folder", [], ["empty", "incomplete", "new"]],
    ["earlier results", ["old"], ["old", "incomplete", "new"]],
    ["earlier results without their ledger", ["old", ".resonance.json"], ["old", "incomplete", "new"]],
  ])("into %s leaves no mixture, shows nothing private, and can be repeated", (_, [earlier, removed], expected) => {
    rmSync(target, { recursive: true, force: true });
    if (earlier) cpSync(join(base, earlier), target, { recursive: true });
    else fs.mkdirSync(target);
    if (removed) rmSync(join(target, removed));
    writeFileSync(join(target, "mine.txt"), "precious");
    if (earlier) chmodSync(join(target, "result.json"), 0o600);
    const states = new Set();
    const copy = join(base, "killed");
    const examine = () => {
      for (const name of fs.readdirSync(target).filter((name) => name.startsWith(".resonance-")))
        expect(statSync(join(target, name)).mode & 0o077).toBe(0);
      rmSync(copy, { recursive: true, force: true });
      cpSync(target, copy, { recursive: true });
      states.add(classify(copy));
      if (existsSync(join(copy, MARKER))) expect(() => readManifest(copy)).toThrow(MARKER);
      publish(copy);
      expect([classify(copy), readFileSync(join(copy, "mine.txt"), "utf8")]).toEqual(["new", "precious"]);
      if (earlier) expect(statSync(join(copy, "result.json")).mode & 0o777).toBe(0o600);
    };
    beforeEachChange(() => publish(target), examine);
    expect([...states]).toEqual(expected);
  });

  it("over the checkpoint that it resumed can be repeated", async () => {
    const resume = (name) => calledIn(base, "resume", `./${name}`, "--out", `./${name}`);
    const resultOf = (name) => readFileSync(join(base, name, "result.json"), "utf8");
    for (const name of ["whole", "resumed"]) cpSync(join(base, "new"), join(base, name), { recursive: true });
    expect((await resume("whole")).code).toBe(0);
    const folder = join(base, "resumed");
    const killed = new Map();
    const examine = () => {
      const state = JSON.stringify(readRun(folder));
      if (!existsSync(join(folder, MARKER)) || killed.has(state)) return;
      killed.set(state, `killed-${killed.size}`);
      cpSync(folder, join(base, killed.get(state)), { recursive: true });
    };
    beforeEachChange(() => publish(folder, readRun(join(base, "whole"))), examine);
    expect(killed.size).toBeGreaterThan(1);
    for (const name of killed.values()) {
      const { code, stderr } = await resume(name);
      expect([code, resultOf(name)], stderr).toEqual([0, resultOf("whole")]);
      expect(Object.keys(readRun(join(base, name)))).toEqual(Object.keys(readRun(join(base, "whole"))));
    }
  });

  it("leaves a folder that no command opens", async () => {
    cpSync(join(base, "new"), join(base, "marked"), { recursive: true });
    writeFileSync(join(base, "marked", MARKER), "");
    const lines = ["report", "replay", "resume", "explain"].map((command) => `${command} ./marked`);
    for (const line of [
      ...lines,
      "resume ./marked/checkpoint.json",
      "resume ./marked --out ./other",
      "run ./marked/resolved.yaml",
    ])
      expect(await calledIn(base, ...line.split(" ")), line).toMatchObject({
        code: 2,
        stderr: expect.stringContaining(MARKER),
      });
  });

  it("would be noticed if it left a mixture", () => {
    cpSync(join(base, "old"), join(base, "mixed"), { recursive: true });
    cpSync(join(base, "new/report.html"), join(base, "mixed/report.html"));
    expect(classify(join(base, "mixed"))).toBe("mixed");
  });
});
