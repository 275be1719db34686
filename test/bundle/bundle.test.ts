/** Bundling the program, and the choice at start-up between an up-to-date bundle and the TypeScript sources. */

import { spawnSync } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { bundle, licenceNotices } from "../../src/bundle/bundle.ts";
import { withSlashes } from "../../src/platform/node/display-path.ts";
import { root } from "../../src/tools/project.ts";
import { claiming } from "../cli/launch.ts";

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(realpathSync.native(tmpdir()), "resonance-bundle-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes a file below a folder. */
function write(home: string, path: string, text: string): string {
  const file = join(home, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

describe("a bundle", () => {
  it("runs as its sources do, with the packages they import, and lists their licences", async () => {
    const home = join(folder, "made");
    // Two packages: one with licence files, and one whose licence is only in its README.
    write(
      home,
      "node_modules/thrice/package.json",
      `{ "name": "thrice", "version": "1.2.3", "license": "MIT", "main": "index.js" }`,
    );
    write(home, "node_modules/thrice/index.js", "module.exports = (x) => 3 * x;");
    write(home, "node_modules/thrice/LICENSE", "Do as you like.\n");
    write(home, "node_modules/thrice/NOTICE", "By many.\n");
    write(home, "node_modules/@much/ado/package.json", `{ "name": "@much/ado", "version": "1.0.0", "license": "ISC" }`);
    write(home, "node_modules/@much/ado/index.js", "exports.ado = 4;");
    write(
      home,
      "node_modules/@much/ado/README.md",
      "# Ado\n\n## License change\n\nNone.\n\n## License (ISC)\n\nAs you like it.\n",
    );
    write(home, "common.ts", `import thrice from "thrice";\nexport const common = (x: number): number => thrice(x);`);
    const programs = [
      write(home, "one.ts", `import { common } from "./common.ts";\nconsole.log("one", common(14));`),
      write(
        home,
        "two.ts",
        `import { ado } from "@much/ado";\nimport { common } from "./common.ts";\nconsole.log(common(ado));`,
      ),
    ];
    const packages = await bundle(programs, join(home, "out"));
    const printed = (name: string) =>
      spawnSync(process.execPath, [join(home, "out", name)], { encoding: "utf8" }).stdout;
    expect(printed("one.js")).toBe("one 42\n");
    expect(printed("two.js")).toBe("12\n");
    expect(packages.map((path) => withSlashes(path.slice(home.length + 1)))).toEqual([
      "node_modules/@much/ado",
      "node_modules/thrice",
    ]);
    expect(licenceNotices(packages)).toMatch(
      /^@much\/ado 1\.0\.0\n\nLicence: ISC\n\n## License \(ISC\)\n\nAs you like it\.\n\n-+\n\nthrice 1\.2\.3\n\nLicence: MIT\n\nDo as you like\.\n\nBy many\.\n$/,
    );
  });

  it("of a missing source is refused", async () => {
    const program = write(folder, "lost.ts", `import "./nowhere.ts";`);
    await expect(bundle([program], join(folder, "lost"))).rejects.toThrow("nowhere.ts");
  });
});

describe("the entry point", () => {
  const source = "src/cli/main.ts";
  let home = "";
  let rounds = 0;

  /** The path that the test project's copy of bundled.mjs chooses to run. */
  async function chosenEntry(): Promise<string> {
    const { bundledOrSource } = await import(pathToFileURL(join(home, "src/bundle/bundled.mjs")).href);
    return fileURLToPath(bundledOrSource(source))
      .slice(home.length + 1)
      .replaceAll("\\", "/");
  }

  /** Creates a minimal project whose bundle is up to date. */
  async function createProject(where: string): Promise<void> {
    home = join(folder, where, `${++rounds}`);
    for (const path of ["models/a.ts", "reports/a.ts", "sim/deep/a.ts", "src/index.ts", source]) write(home, path, "1");
    write(home, "package-lock.json", "{}");
    cpSync(join(root, "src/bundle/bundled.mjs"), join(home, "src/bundle/bundled.mjs"));
    const { stateOfSources, STATE } = await import(pathToFileURL(join(home, "src/bundle/bundled.mjs")).href);
    write(home, `dist/program/${STATE}`, stateOfSources());
  }

  beforeEach(() => createProject("clone"));

  const bundled = "dist/program/main.js";

  it("is the bundle if nothing has changed since it was built", async () => {
    expect(await chosenEntry()).toBe(bundled);
  });

  it("is the bundle after Finder or Explorer has shown the sources", async () => {
    for (const path of ["src/.DS_Store", "sim/deep/Thumbs.db"]) write(home, path, "");
    expect(await chosenEntry()).toBe(bundled);
  });

  it("is built by npx only if there is no bundle", () => {
    const prepare = join(home, "src/bundle/prepare.mjs");
    for (const name of ["prepare", "old-node"])
      cpSync(join(root, `src/bundle/${name}.mjs`), join(home, `src/bundle/${name}.mjs`));
    write(home, "src/bundle/make.ts", "process.exitCode = 7;");
    const builds = (command: string) =>
      spawnSync(process.execPath, [prepare], { env: { npm_command: command } }).status === 7;
    expect(["exec", "ci", "install"].filter(builds)).toEqual(["ci", "install"]);
    rmSync(join(home, "dist"), { recursive: true });
    expect(builds("exec")).toBe(true);
  });

  it("is not built on an old Node, which gets one line", () => {
    for (const name of ["prepare", "old-node"])
      cpSync(join(root, `src/bundle/${name}.mjs`), join(home, `src/bundle/${name}.mjs`));
    write(home, "src/bundle/make.ts", "process.exitCode = 7;");
    const args = [...claiming("24.0.0"), join(home, "src/bundle/prepare.mjs")];
    const { status, stderr } = spawnSync(process.execPath, args, { env: {}, encoding: "utf8" });
    expect(status).toBe(1);
    expect(stderr).toMatch(/^.*Node 26.*24\.0\.0.*\n$/);
  });

  it("is the bundle if files only have new timestamps, as in a copy", async () => {
    for (const path of ["reports/a.ts", "package-lock.json", source]) utimesSync(join(home, path), 1, 1);
    expect(await chosenEntry()).toBe(bundled);
  });

  it.each<[string, () => void]>([
    ["a file is longer", () => write(home, "sim/deep/a.ts", "12")],
    ["a file has other content of the same length", () => write(home, "reports/a.ts", "2")],
    ["a file is added", () => write(home, "models/new/b.ts", "")],
    ["a file is renamed", () => renameSync(join(home, "models/a.ts"), join(home, "models/b.ts"))],
    ["a file is removed", () => rmSync(join(home, "models/a.ts"))],
    ["the lock file has changed", () => write(home, "package-lock.json", "{ }")],
    ["there is no bundle", () => rmSync(join(home, "dist"), { recursive: true })],
    ["the bundle has no record of its inputs", () => rmSync(join(home, "dist/program/made-of.txt"))],
  ])("is the source file if %s", async (_, change) => {
    change();
    expect(await chosenEntry()).toBe(source);
  });

  it("is the bundle if the sources are incomplete, or lie in node_modules", async () => {
    write(home, "models/a.ts", "changed");
    rmSync(join(home, "src/index.ts"));
    expect(await chosenEntry()).toBe(bundled);
    await createProject("node_modules/resonance-sim");
    write(home, "models/a.ts", "changed");
    expect(await chosenEntry()).toBe(bundled);
  });
});

describe("the bundle of the program", () => {
  it("lists every top-level code folder among its inputs", () => {
    const text = readFileSync(join(root, "src/bundle/bundled.mjs"), "utf8");
    const inputs = JSON.parse(/INPUTS = (\[.*\])/.exec(text)![1]!) as readonly string[];
    const folders = readdirSync(root, { withFileTypes: true }).filter((entry) => entry.isDirectory());
    const notCode = [".ci", ".git", ".github", "dist", "docs", "node_modules", "out", "scenarios", "test"];
    const codeFolders = folders.map(({ name }) => name).filter((name) => !notCode.includes(name));
    expect(inputs).toEqual(expect.arrayContaining(codeFolders));
  });
});
