/**
 * A guest is the user's code that simulated nodes run. `readGuest` bundles a Node program with its packages, or gives a reason why not.
 * `project(files)` writes files to a new temporary folder. The code gate is the prompt before a result folder's code is executed.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import { programOf, readGuest } from "../../../../src/platform/node/guests/guest-code.ts";
import { root } from "../../../../src/tools/project.ts";
import { projects } from "../user-modules/project.ts";

const project = projects();
const packageOf = (name: string, code: string, folder = "node_modules") => ({
  [`${folder}/${name}/package.json`]: JSON.stringify({ name, version: "1.0.0" }),
  [`${folder}/${name}/index.js`]: code,
});
const read = (files: { readonly [path: string]: string }, entry = "main.ts") =>
  readGuest(join(project(files), entry), "program");

function bundled(files: { readonly [path: string]: string }, entry?: string) {
  const code = read(files, entry);
  if ("reason" in code) throw new Error(code.reason);
  return { ...code, program: programOf(code.text) };
}

/** Runs a bundle with modules that only record their names, and returns those and what it passed to `report`. */
async function evaluate(code: string) {
  const [required, reported]: unknown[][] = [[], []];
  const body = new Function("__require", "report", `return (async () => {${code}\n})()`);
  await body((name: string) => required.push(name) && {}, reported.push.bind(reported));
  return { required, reported };
}

describe("a program that cannot run", () => {
  const addon = { ...packageOf("fast", 'require("./fast.node");'), "node_modules/fast/fast.node": "" };
  it.each([
    ['// "node:tls"\nimport "node:tls";', {}, /^main\.ts:2 .*node:tls/],
    ['import "./part.cjs";', { "part.cjs": 'require("fs");' }, /^part\.cjs:1 .*\bfs\b/],
    ['import "absent";', {}, /^main\.ts:1 .*absent/],
    ['import "fast";', addon, /^node_modules\/fast\/index\.js:1 .*fast\.node/],
    ["\n\nconst a = ;", {}, /^main\.ts:3: /],
  ])("is refused by name and line: %j", (main, others, reason) => {
    expect(read({ "main.ts": main, ...others })).toMatchObject({ reason: expect.stringMatching(reason) });
  });

  it("is refused if the code gate would not recognise its file as code", () => {
    expect(read({ "main.txt": "1" }, "main.txt")).toHaveProperty("reason");
    expect(readGuest(join(project(), "gossip.ts"), "firmware")).toHaveProperty("reason");
  });
});

describe("a bundle", () => {
  const outer =
    'require("tls"); try { require("optional"); } catch (e) { report(e.code); } module.exports = require("inner");';
  const MAIN = `#!/usr/bin/env node
import type { TLSSocket } from "node:tls";
import value from "outer";
enum Level { low, high }
export class Box { constructor(readonly level: Level, socket?: TLSSocket) {} }
await import("node:net");
report(value, new Box(Level.high).level, import.meta.main, "last line");`;
  const filesWith = (inner: string, folder = "") => ({
    "package.json": '{ "sideEffects": false }',
    [`${folder}main.ts`]: MAIN,
    ...packageOf("outer", outer),
    ...packageOf("inner", inner),
  });
  const { program, sha256, text } = bundled(filesWith("module.exports = 7;"));

  it("supports all TypeScript syntax, and leaves its packages' built-in imports to the runtime", async () => {
    expect(await evaluate(program.code)).toEqual({
      required: ["tls", "net"],
      reported: ["MODULE_NOT_FOUND", 7, 1, true, "last line"],
    });
  });

  it("may be empty", () => {
    expect(bundled({ "main.ts": "" }).program.locate(1, 1)).toBeUndefined();
  });

  it("maps its lines to the sources", () => {
    const lines = program.code.split("\n");
    const originOf = (passage: string) => {
      const at = lines.findIndex((line) => line.includes(passage));
      return program.locate(at + 1, lines[at].indexOf(passage) + 1);
    };
    expect(originOf("report(import_outer")).toEqual({ file: "main.ts", line: 7, column: 1 });
    expect(originOf("module.exports = 7")).toMatchObject({ file: "node_modules/inner/index.js", line: 1 });
    expect(program.locate(1, 1)).toBeUndefined();
  });

  it("has a hash that is independent of location and storage, but changes with an indirect dependency", () => {
    expect(bundled(filesWith("module.exports = 7;", "a/b/"), "a/b/main.ts").sha256).toBe(sha256);
    expect(bundled({ "copy.js": text }, "copy.js").sha256).toBe(sha256);
    expect(bundled(filesWith("module.exports = 8;")).sha256).not.toBe(sha256);
  });

  it("treats a CommonJS entry as the main module, and a package beside it as a dependency", async () => {
    const main = 'require("./client"); if (require.main === module) report(__filename);';
    const { program } = bundled({ "main.js": main, ...packageOf("client", 'require("tls");', ".") }, "main.js");
    expect(await evaluate(program.code)).toEqual({ required: ["tls"], reported: ["/main.js"] });
  });
});

describe("resonance-sim/node outside the simulator", () => {
  it("reads samples from standard input, and prints deliveries", () => {
    const program = `import { deliver, onSample } from "${pathToFileURL(join(root, "src/node.mjs"))}";
onSample(({ ordinal, value }) => deliver("me", ordinal, value));`;
    const words = ["--input-type=module", "--eval", program];
    const { stdout, status } = spawnSync(process.execPath, words, { input: "21.5\n\n-3\nwarm\n", encoding: "utf8" });
    expect({ stdout, status }).toEqual({ stdout: "me 0 21.5\nme 1 -3\n", status: 1 });
  });
});
