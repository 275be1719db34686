/**
 * The code identity is a hash of the code that can affect simulation results; cached results are valid only while it stays the same.
 * Most tests change one file of a miniature project.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { bundle } from "../../src/bundle/bundle.ts";
import { codeHashes, codeIdentity } from "../../src/bundle/code-identity.ts";
import { isCode, projectFiles, read, root } from "../../src/tools/project.ts";

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "resonance-code-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

const HASHING_CODE = ["bundle.ts", "bundled.mjs", "cache.ts", "code-identity.ts"]
  .map((name) => `src/bundle/${name}`)
  .concat("src/platform/node/fs-helpers.ts");
const LOSS = `
export const loss = { doc: "How much is lost.", default: 0.25 };
export const halved = (share: number): number => { const half = share / 2; return half; };
`;
/** A small simulator. */
const MINIATURE: { readonly [path: string]: string } = {
  "package-lock.json": "{}",
  "models/loss.ts": LOSS,
  "reports/page.ts": `export const page = "<p>";`,
  "sim/world.ts": `import { halved, loss } from "../models/loss.ts";\nexport const world = () => halved(loss.default);`,
  "src/run/run.ts": `
import thrice from "thrice";
import { world } from "../../sim/world.ts";
import { VERSION } from "./version.ts";
export const run = () => ({ result: thrice(world()), version: VERSION });`,
  "src/addons/assembled.ts": `export const ADDONS = [{ name: "mesh", kinds: {} }, { name: "text", kinds: {} }];`,
  "src/addons/mesh/kinds.ts": `export const kinds = { hops: 3 };`,
  "src/addons/text/kinds.ts": `export const kinds = { letters: 3 };`,
  "src/run/version.ts": `export const VERSION = "1.0.0";`,
  "node_modules/thrice/package.json": `{ "name": "thrice", "version": "1.2.3", "main": "index.js" }`,
  "node_modules/thrice/index.js": "module.exports = (x) => 3 * x;",
};

function write(home: string, path: string, text: string): void {
  mkdirSync(dirname(join(home, path)), { recursive: true });
  writeFileSync(join(home, path), text);
}

/** Lets a clone import packages of this one, but not share its cache. */
function linkPackages(home: string, which: (name: string) => boolean): void {
  mkdirSync(join(home, "node_modules"), { recursive: true });
  for (const name of readdirSync(join(root, "node_modules")).filter(which)) {
    symlinkSync(join(root, "node_modules", name), join(home, "node_modules", name), "junction");
  }
}

/** A copy of the miniature project, with the real code that computes the identity. */
function clone(name: string, { bundler = true } = {}): string {
  const home = join(folder, name);
  for (const [path, text] of Object.entries(MINIATURE)) write(home, path, text);
  for (const path of HASHING_CODE) cpSync(join(root, path), join(home, path));
  if (bundler) linkPackages(home, (name) => name === "rolldown");
  return home;
}

async function identityOf(home: string, addons: string[] = []): Promise<string> {
  const code = await import(pathToFileURL(join(home, "src/bundle/code-identity.ts")).href);
  return code.withAddonCode(await code.codeIdentity(), addons);
}

describe("the identity of simulation code", () => {
  let home = "";
  let original = "";
  beforeAll(async () => {
    home = clone("small");
    original = await identityOf(home);
  });
  beforeEach(() => {
    for (const [path, text] of Object.entries(MINIATURE)) write(home, path, text);
  });

  it.each<[string, string, string]>([
    ["a comment", "models/loss.ts", `/** Loss. */${LOSS}// The end.`],
    [
      "formatting",
      "models/loss.ts",
      LOSS.replaceAll(" = ", " =\n  ").replaceAll('"', "'").replace("0.25 }", "0.25, }"),
    ],
    ["a type", "models/loss.ts", LOSS.replace("share: number", "share: 1 | 2").replace("loss =", "loss: Loss =")],
    [
      "the name of a variable",
      "models/loss.ts",
      LOSS.replaceAll("half ", "part ").replace("return half", "return part"),
    ],
    [
      "the help of a setting",
      "models/loss.ts",
      LOSS.replace("How much is lost.", 'The `share` that\'s lost: \\"all\\"?'),
    ],
    ["unused code", "models/loss.ts", `${LOSS}export const other = 1;`],
    ["a report", "reports/page.ts", `export const page = "<b>";`],
    ["the version number", "src/run/version.ts", `export const VERSION = "1.0.1";`],
    ["an unused package", "package-lock.json", `{ "packages": {} }`],
  ])("is unaffected by a change of %s", async (_, path, text) => {
    write(home, path, text);
    expect(await identityOf(home)).toBe(original);
  });

  it.each<[string, string, string]>([
    ["a constant", "models/loss.ts", LOSS.replace("0.25", "0.26")],
    [
      "a string other than help, such as a message's label",
      "models/loss.ts",
      LOSS.replace("default:", 'label: "x", default:'),
    ],
    ["a formula", "sim/world.ts", `${MINIATURE["sim/world.ts"]!.slice(0, -1)} + 1;`],
    ["a package", "node_modules/thrice/index.js", "module.exports = (x) => 3.1 * x;"],
  ])("changes with %s", async (_, path, text) => {
    write(home, path, text);
    write(home, "package-lock.json", `{ "for": "${path}" }`); // as it does when a package changes
    expect(await identityOf(home)).not.toBe(original);
  });

  it("changes with an add-on only for the scenarios that use it", async () => {
    const [withMesh, withText] = [await identityOf(home, ["mesh"]), await identityOf(home, ["text"])];
    write(home, "src/addons/mesh/kinds.ts", "export const kinds = { hops: 7 };");
    expect(await identityOf(home, ["mesh"])).not.toBe(withMesh);
    expect(await identityOf(home)).toBe(original);
    expect(await identityOf(home, ["text"])).toBe(withText);
  });

  it("is the same in another folder", async () => {
    expect(await identityOf(clone("deep/er/small"))).toBe(original);
  });

  it("covers every byte outside the tools where there is no bundler", async () => {
    const [one, other] = [clone("one", { bundler: false }), clone("other", { bundler: false })];
    const before = await identityOf(one);
    expect(before).toMatch(/^[0-9a-f]{32}$/);
    expect(await identityOf(other)).toBe(before);
    write(other, "src/tools/bench.ts", "console.log(1);");
    expect(await identityOf(other)).toBe(before);
    write(other, "models/loss.ts", `${LOSS}//`);
    expect(await identityOf(other)).not.toBe(before);
  });
});

describe("the identity of this simulator's code", () => {
  it("is built into a bundle, which then needs neither sources nor bundler", async () => {
    const program = join(folder, "print.ts");
    const identity = pathToFileURL(join(root, "src/bundle/code-identity.ts")).pathname;
    writeFileSync(program, `import { codeIdentity } from "${identity}";\nconsole.log(await codeIdentity());`);
    await bundle([program], join(folder, "made"), { BUNDLED_CODE_HASHES: JSON.stringify(await codeHashes()) });
    const { stdout, stderr } = spawnSync(process.execPath, [join(folder, "made/print.js")], { encoding: "utf8" });
    expect({ stdout, stderr }).toEqual({ stdout: `${await codeIdentity()}\n`, stderr: "" });
  });

  it("stays when every file gets a comment, and changes with a constant of a model or the engine", async () => {
    const home = join(folder, "whole");
    const files = projectFiles().filter((path) => /^(models|reports|sim|src)\//.test(path));
    for (const path of files) write(home, path, isCode(path) ? `${read(path)}\n/* Seen. */\n` : read(path));
    for (const path of ["package.json", "package-lock.json"]) write(home, path, read(path));
    linkPackages(home, (name) => !name.startsWith("."));
    expect(await identityOf(home)).toBe(await codeIdentity());
    const seen = new Set([await codeIdentity()]);
    for (const path of ["models/channel/path-loss.ts", "sim/radio/ieee802154/mac.ts"]) {
      const text = readFileSync(join(home, path), "utf8");
      const changed = text.replace(/^((?:export )?const [A-Z_]+ = )([\d_.]+);/m, "$1$2 + 1;");
      expect(changed).not.toBe(text);
      write(home, path, changed);
      seen.add(await identityOf(home));
    }
    expect(seen.size).toBe(3);
  });
});
