// Exit code 70 means that the program could not start. `claiming(version)` gives Node options that fake the Node version.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, afterEach, describe, expect, it, vi } from "vitest";
import { nodeBuilds } from "../../src/bundle/own-node.mjs";
import { VERSION } from "../../src/run/version.ts";
import { read, root } from "../../src/tools/project.ts";
import { claiming, resonance } from "./launch.ts";
import { temporaryFolder } from "./temporary.ts";

describe("the launcher", () => {
  it.each(["20.20.2", "22.18.0"])("refuses Node %s with a one-line error", (version) => {
    const { code, stdout, stderr } = resonance(["--version"], { nodeOptions: claiming(version) });
    expect({ code, stdout, stderr }).toEqual({
      code: 70,
      stdout: "",
      stderr: `resonance needs Node 22.19 or newer; this is ${version}.\n`,
    });
  });

  it.each(["22.19.0"])("accepts Node %s", (version) => {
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
  const OLD_NODE = claiming("20.20.2");

  const [NAME, NODE_VERSION] =
    Object.entries(nodeBuilds()).find(([name]) =>
      name.endsWith(`-${process.platform.replace("32", "")}-${process.arch}`),
    ) ?? [];

  /** @param node a shell script that stands in for the Node binary */
  function writeBuild(folder: string, node: string, version = NODE_VERSION): void {
    mkdirSync(join(folder, "bin"), { recursive: true });
    writeFileSync(join(folder, "package.json"), JSON.stringify({ version, bin: { node: "bin/node" } }));
    writeFileSync(join(folder, "bin/node"), node, { mode: 0o755 });
  }

  /** Lays out a package without a bundle, and returns its folder. With `node`, its project has that build of Node. */
  function install(name: string, node?: string, version?: string): string {
    const modules = join(temporary.folder, name, "node_modules");
    const sources = JSON.parse(read("package.json")).files.filter((path) => path.startsWith("src/"));
    for (const path of ["package.json", ...sources])
      cpSync(join(root, path), join(modules, "resonance-sim", path), { recursive: true });
    if (node !== undefined) writeBuild(join(modules, NAME), node, version);
    return join(modules, "resonance-sim");
  }
  const launcherIn = (folder: string) => join(folder, "src/cli/resonance.mjs");
  const node = (...words: readonly string[]) => spawnSync(process.execPath, words, { encoding: "utf8", input: "in" });

  /**
   * Gives the test an empty cache, and a stand-in for npm that logs its arguments.
   * @param node the build that it installs; without one, it fails
   */
  function stubRegistry(name: string, node?: string) {
    const folder = join(temporary.folder, `${name}-registry`);
    const [cache, log] = ["cache", "log"].map((part) => join(folder, part));
    for (const part of [cache, join(folder, "tools")]) mkdirSync(part, { recursive: true });
    if (node !== undefined) writeBuild(join(folder, "node_modules", NAME), node);
    writeFileSync(log, "");
    const npm = `#!/bin/sh\necho "$2" >> "${log}"; echo added; cp -R "${folder}/node_modules" .`;
    writeFileSync(join(folder, "tools/npm"), npm, { mode: 0o755 });
    vi.stubEnv("PATH", `${join(folder, "tools")}${delimiter}${process.env.PATH}`);
    vi.stubEnv("RESONANCE_CACHE", cache);
    // The test runner's packages would be found there.
    vi.stubEnv("NODE_PATH", undefined);
    return { cached: () => readdirSync(cache), requests: () => readFileSync(log, "utf8") };
  }
  afterEach(() => vi.unstubAllEnvs());

  it("downloads its own Node once, and leaves the project's other version alone", () => {
    const registry = stubRegistry("download", "#!/bin/sh\necho own");
    const launcher = launcherIn(install("download", "#!/bin/sh\necho other", "18.0.0"));
    const [first, second] = [1, 2].map(() => node(...OLD_NODE, launcher, "list"));
    expect(first).toMatchObject({ status: 0, stdout: "own\n", stderr: expect.stringContaining(NODE_VERSION) });
    expect(second).toMatchObject({ status: 0, stdout: "own\n", stderr: "" });
    expect([registry.requests(), registry.cached()]).toEqual([
      `${NAME}@${NODE_VERSION}\n`,
      [`${NAME}-${NODE_VERSION}`],
    ]);
  });

  it.each([
    ["cannot be downloaded", undefined],
    ["does not start", "#!/no/such/loader"],
  ])("names the version that it needs, and keeps nothing, if its own Node %s", (name, script) => {
    const registry = stubRegistry(name, script);
    const ended = node(...OLD_NODE, launcherIn(install(name)), "list");
    expect(ended).toMatchObject({ status: 70, stderr: expect.stringContaining("22.19") });
    expect([registry.requests(), registry.cached()]).toEqual([`${NAME}@${NODE_VERSION}\n`, []]);
  });

  it.runIf(process.platform === "linux")("selects no Node on musl", () => {
    const registry = stubRegistry("musl", "#!/bin/sh");
    const musl = ["--import", "data:text/javascript,process.report.getReport = () => ({ header: {} })"];
    const ended = node(...OLD_NODE, ...musl, launcherIn(install("musl", "#!/bin/sh")), "list");
    expect(ended).toMatchObject({ status: 70, stderr: expect.stringContaining("22.19") });
    expect(registry.requests()).toBe("");
  });

  it("passes its arguments, input and exit code to a Node that its project has", () => {
    // The stand-in drops two Node options, echoes the other arguments and stdin, and exits with 3.
    const launcher = launcherIn(install("local", '#!/bin/sh\nshift 2; printf "%s|" "$@"; cat; exit 3'));
    expect(node(...OLD_NODE, launcher, "run", "a b")).toMatchObject({ status: 3, stdout: `${launcher}|run|a b|in` });
  });

  it.each(["SIGINT", "SIGTERM"] as const)("forwards %s", async (signal) => {
    const script = '#!/bin/sh\ntrap "exit 5" INT TERM; echo ready; for i in $(seq 600); do sleep 0.1; done';
    const child = spawn(process.execPath, [...OLD_NODE, launcherIn(install(signal, script))]);
    await once(child.stdout, "data");
    child.kill(signal);
    expect(await once(child, "exit")).toEqual([5, null]);
  });

  it("leaves no busy child behind when it is killed", async () => {
    // The script drops the options that fake the version.
    const folder = install("killed", `#!/bin/sh\nshift 2; exec "${process.execPath}" "$@"`);
    mkdirSync(join(folder, "dist/program"), { recursive: true });
    writeFileSync(join(folder, "dist/program/early-thread.js"), "export const beginThreadFor = () => {};");
    const blocking = 'console.log("busy"); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600_000);';
    writeFileSync(join(folder, "dist/program/main.js"), blocking);
    const launcher = spawn(process.execPath, [...OLD_NODE, launcherIn(folder), "list"]);
    await once(launcher.stdout, "data");
    launcher.kill("SIGKILL");
    // The streams close only when the child, which shares them, has ended too.
    expect(await once(launcher, "close")).toEqual([null, "SIGKILL"]);
  });

  it("names the version that it needs if its project's Node is unusable", () => {
    const ended = node(...OLD_NODE, launcherIn(install("unusable", "#!/no/such/loader")), "list");
    expect(ended).toMatchObject({ status: 70, stderr: expect.stringContaining("22.19") });
  });

  it("names the remedy if it was not built, as a command and as a library", () => {
    const folder = install("unbuilt");
    const stderr = expect.stringContaining("--ignore-scripts");
    expect(node(launcherIn(folder), "list")).toMatchObject({ status: 70, stderr });
    expect(node(join(folder, "src/index.mjs"))).toMatchObject({ status: 1, stderr });
  });
});
