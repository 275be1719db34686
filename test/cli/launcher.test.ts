// Exit code 70 means that the program could not start. `claiming(version)` gives Node options that fake the Node version.
import { spawnSync } from "node:child_process";
import { cpSync, globSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { VERSION } from "../../src/run/version.ts";
import { read, root } from "../../src/tools/project.ts";
import { claiming, resonance } from "./launch.ts";
import { temporaryFolder } from "./temporary.ts";

describe("the launcher", () => {
  it.each(["20.20.2", "25.9.0"])("refuses Node %s with a one-line error", (version) => {
    const { code, stdout, stderr } = resonance(["--version"], { nodeOptions: claiming(version) });
    expect({ code, stdout, stderr }).toEqual({
      code: 70,
      stdout: "",
      stderr: `resonance needs Node 26 or newer; this is ${version}.\n`,
    });
  });

  it.each(["26.0.0", "100.0.0"])("accepts Node %s", (version) => {
    expect(resonance(["--version"], { nodeOptions: claiming(version) })).toEqual({
      code: 0,
      stdout: `resonance ${VERSION}\n`,
      stderr: "",
    });
  });

  it("prints the same --version as the subcommands", () => {
    const { code, stdout } = resonance(["--version"]);
    expect({ code, stdout }).toEqual({ code: 0, stdout: resonance(["run", "--version"]).stdout });
  });

  it.each([
    ["lost", undefined, "is not completely installed: Cannot find module"],
    ["damaged", "export const half = (", "could not start: Unexpected end of input"],
  ])("names the remedy for a %s bundle", (_, text, what) => {
    const temporary = temporaryFolder();
    for (const path of ["src/cli/resonance.mjs", "src/bundle/bundled.mjs", "src/bundle/old-node.mjs"]) {
      cpSync(join(root, path), join(temporary.folder, path));
    }
    const bundle = join(temporary.folder, "dist/program");
    mkdirSync(bundle, { recursive: true });
    writeFileSync(join(bundle, "early-thread.js"), "export const beginThreadFor = () => {};");
    if (text !== undefined) writeFileSync(join(bundle, "main.js"), text);
    writeFileSync(join(temporary.folder, "package.json"), '{ "type": "module" }');
    const launcher = join(temporary.folder, "src/cli/resonance.mjs");
    const { status, stdout, stderr } = spawnSync(process.execPath, [launcher, "list"], { encoding: "utf8" });
    expect({ status, stdout }).toEqual({ status: 70, stdout: "" });
    expect(stderr).toMatch(/^resonance .*npm ci.*\n$/);
    expect(stderr).toContain(what);
    temporary.remove();
  });
});

describe("an installed package", () => {
  const temporary = temporaryFolder();
  afterAll(() => temporary.remove());

  /** Lays out a package without a bundle, and returns its folder. */
  function install(name: string): string {
    const folder = join(temporary.folder, name, "node_modules/resonance-sim");
    const sources = JSON.parse(read("package.json")).files.filter((path) => path.startsWith("src/"));
    for (const path of ["package.json", ...globSync(sources, { cwd: root })])
      cpSync(join(root, path), join(folder, path), { recursive: true });
    return folder;
  }
  const launcherIn = (folder: string) => join(folder, "src/cli/resonance.mjs");
  const node = (...words: readonly string[]) => spawnSync(process.execPath, words, { encoding: "utf8" });

  it("names the remedy if it was not built, as a command and as a library", () => {
    const folder = install("unbuilt");
    const stderr = expect.stringContaining("--ignore-scripts");
    expect(node(launcherIn(folder), "list")).toMatchObject({ status: 70, stderr });
    expect(node(join(folder, "src/index.mjs"))).toMatchObject({ status: 1, stderr });
  });
});
