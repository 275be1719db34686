/**
 * The library works in a clone, and as a package that is built and installed into a temporary project.
 * `installedByGit` installs it from a git URL, and returns the list of files in its tarball.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { PAGE_SCRIPTS } from "../../../reports/page/scripts.ts";
import * as library from "../../../src/index.ts";
import { VERSION } from "../../../src/run/version.ts";
import { read, root } from "../../../src/tools/project.ts";
import { claiming } from "../../cli/launch.ts";
import { PAGES_BESIDE_CODE } from "../../docs/pages-beside-code.ts";
import { codeBlocks } from "../../docs/quotations.ts";
import { madeUpTable, SCENARIO } from "../../support/made-up-models.ts";
import { installedByGit } from "./installed.ts";

const PROGRAM = `
import { loadScenario, renderTable, run, type Metrics } from "resonance-sim";
const { result } = run(loadScenario(process.argv[2]!, { set: ["duration=30 s"] }));
const metrics: Metrics = result.protocols.resonance!.metrics;
console.log(Object.keys(result.protocols).join(), metrics.samples, renderTable(result).split("\\n")[0]);
`;
/** A program with two type errors: it assigns strings to numbers. */
const WRONG = `import { type Manifest, renderTable } from "resonance-sim";
export const table: number = renderTable({} as never);
export const seedOf = (manifest: Manifest): number => manifest.seed;
`;

/** The property-based tests and the first two programs of the guide to testing, which follow its test with `hunt`. */
const [, GUIDE_TEST, COPIES_TEST, SWEEP_SAMPLE, SAMPLE] =
  read("docs/guides/testing.md").match(/(?<=^```ts\n)[\s\S]*?(?=^```)/gm)!;

/** The tutorial's scenario and its property-based test. */
const [WAREHOUSE, WAREHOUSE_TEST] = ["yml", "ts"].map(
  (wanted) => codeBlocks(read("docs/tutorial.md")).find(({ language }) => language === wanted)!.text,
);

const SITE = `
duration: 5 min
nodes: { count: 3, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: csl }
battery: cr2032
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { mqtt: {}, resonance: { threshold: 0.1, route: tree } }
`;

/** Runs Node, in a folder. */
function node(folder: string, ...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
  return { status, stdout, stderr };
}

const scenario = join(root, "scenarios/line-of-ten.yaml");
const { result } = library.run(library.loadScenario(scenario, { set: ["duration=30 s"] }));
const { samples } = result.protocols.resonance!.metrics;
const programOutput = {
  status: 0,
  stdout: `resonance,resonance-ttl-9,deadband,send-all ${samples} ${library.renderTable(result).split("\n")[0]}\n`,
  stderr: "",
};
/** The module that `import "resonance-sim"` resolves to. It has no types of its own. */
const ENTRY = "../../../src/index.mjs";

describe("the library in a clone", () => {
  it("is imported by its package name, without a build", () => {
    const typescript = ["--input-type=module-typescript"];
    expect(node(root, ...typescript, "--eval", PROGRAM, "", scenario)).toEqual(programOutput);
  });

  it("has the same exports as the installed package", async () => {
    const found = await import(ENTRY);
    expect(Object.keys(found).sort()).toEqual(Object.keys(library).sort());
  });
});

/** Paths of all files in a folder. */
function filesIn(folder: string): readonly string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => join(parentPath, name));
}

describe("the library installed as a package", () => {
  const folder = mkdtempSync(join(tmpdir(), "resonance-package-"));
  const installed = join(folder, "node_modules/resonance-sim");
  const tsc = join(root, "node_modules/typescript/bin/tsc");

  let packed: readonly string[] = [];
  beforeAll(async () => {
    packed = await installedByGit(folder);
  }, 600_000);
  afterAll(() => rmSync(folder, { recursive: true }));

  it("has the same files from a tarball and from a git URL", () => {
    // Bundle files have a content hash in their names.
    const hash = /-[\w-]{8}(?=\.js$)/;
    const unhashed = (paths: readonly string[]) => paths.map((path) => join(path.replace(hash, ""))).sort();
    const git = unhashed(filesIn(installed).map((path) => path.slice(installed.length + 1)));
    expect(git).toEqual(unhashed(packed));
    expect(git).toContain(join("dist/types/src/index.d.ts"));
  });

  it("has the manual's pages that lie beside the code", () => {
    expect(PAGES_BESIDE_CODE).toContain("src/addons/queue/README.md");
    expect(packed).toEqual(expect.arrayContaining(PAGES_BESIDE_CODE));
  });

  it("runs", () => {
    writeFileSync(join(folder, "program.mts"), PROGRAM);
    expect(node(folder, "program.mts", scenario)).toEqual(programOutput);
    const launcher = join(installed, "src/cli/resonance.mjs");
    const version = { status: 0, stdout: `resonance ${VERSION}\n`, stderr: "" };
    expect(node(folder, launcher, "--version")).toEqual(version);
  });

  it("trains an encoder without further packages", () => {
    writeFileSync(join(folder, "signal.csv"), madeUpTable());
    writeFileSync(join(folder, "waves.yaml"), SCENARIO);
    expect(node(folder, join(installed, "src/cli/resonance.mjs"), "train", "waves.yaml").status).toBe(0);
    expect(existsSync(join(folder, "model.json"))).toBe(true);
  });

  it("writes the standalone page with the package's examples", () => {
    expect(node(folder, join(installed, "src/cli/resonance.mjs"), "page", "page.html").status).toBe(0);
    expect(statSync(join(folder, "page.html")).size).toBeGreaterThan(500_000);
  });

  it("has a prepare script that does nothing when a project links to it", () => {
    const [, ...words] = JSON.parse(read("package.json")).scripts.prepare.split(" ");
    expect(node(installed, ...words)).toEqual({ status: 0, stdout: "", stderr: "" });
  });

  it("names the required Node version", () => {
    writeFileSync(join(folder, "old.mjs"), `import "resonance-sim";`);
    // `claiming` fakes the Node version.
    const { status, stderr } = node(folder, ...claiming("20.20.2"), "old.mjs");
    expect(status).toBe(1);
    expect(stderr).toContain("\nError: resonance-sim needs Node 26 or newer; this is 20.20.2.\n");
  });

  it("runs the guide's sample, which is at most 12 lines long", () => {
    expect(SAMPLE.trim().split("\n").length).toBeLessThanOrEqual(12);
    writeFileSync(join(folder, "sample.mts"), SAMPLE);
    const { status, stdout, stderr } = node(folder, "sample.mts");
    expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
    expect(stdout).toMatch(
      /^Resonance sent \d+ messages, the deadband \d+\.\nThe sink's estimates were off by \d+\.\d+, in the readings' unit\.\n/,
    );
    const page = readFileSync(join(folder, "out/by-program/report.html"), "utf8");
    for (const script of PAGE_SCRIPTS) expect(page.includes(script)).toBe(true);
  });

  it("passes the guide's property-based test, which fails if a flood goes one hop too far", () => {
    // The guide leaves the cases to chance.
    const seeded = GUIDE_TEST.replace("fc.assert(floodsWithinTtl)", "fc.assert(floodsWithinTtl, { seed: 1 })");
    expect(seeded).not.toBe(GUIDE_TEST);
    const outcomeOf = (program: string) => {
      writeFileSync(join(folder, "flood.test.mts"), program);
      return node(folder, "--test", "flood.test.mts");
    };
    expect(outcomeOf(seeded)).toMatchObject({ status: 0, stdout: expect.stringMatching(/ pass 1\n/) });
    expect(outcomeOf(seeded.replace('"flood", ttl,', '"flood", ttl: ttl + 1,'))).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("Counterexample"),
    });
  });

  it("passes the guide's law of copies, which fails if a protocol keeps an address in one byte", () => {
    const relay = codeBlocks(read("docs/guides/custom-protocols.md")).find(({ language }) => language === "ts")!.text;
    const outcomeOf = (module: string) => {
      writeFileSync(join(folder, "relay.mts"), module);
      const program = COPIES_TEST.replace("my-gossip.ts", "relay.mts").replace("numRuns: 3", "numRuns: 1, seed: 1");
      writeFileSync(join(folder, "copies.test.mts"), program);
      return node(folder, "--test", "copies.test.mts");
    };
    expect(outcomeOf(relay)).toMatchObject({ status: 0, stdout: expect.stringMatching(/ pass 1\n/) });
    expect(outcomeOf(relay.replace("host.send(next,", "host.send(next & 255,"))).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("Counterexample"),
    });
  });

  it("passes the tutorial's property-based test, which fails as the tutorial says", () => {
    writeFileSync(join(folder, "warehouse.yaml"), WAREHOUSE);
    const seeded = WAREHOUSE_TEST.replace("numRuns: 20", "numRuns: 3, seed: 1");
    expect(seeded).not.toBe(WAREHOUSE_TEST);
    const outcomeOf = (program: string) => {
      writeFileSync(join(folder, "warehouse.test.mts"), program);
      return node(folder, "--test", "warehouse.test.mts");
    };
    expect(outcomeOf(seeded)).toMatchObject({ status: 0, stdout: expect.stringMatching(/ pass 1\n/) });
    expect(outcomeOf(seeded.replace("updates < ", "updates > "))).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("Counterexample"),
    });
  });

  it("reads a sweep's means as the guide does", () => {
    writeFileSync(join(folder, "site.yaml"), SITE);
    writeFileSync(join(folder, "means.mts"), SWEEP_SAMPLE);
    const { status, stdout } = node(folder, "means.mts");
    expect(status).toBe(0);
    expect(stdout.match(/^(mqtt|resonance) \d+/gm)).toHaveLength(2);
  });

  it("ships type declarations that catch type errors", () => {
    const compilerOptions = {
      module: "nodenext",
      target: "es2023",
      strict: true,
      noEmit: true,
      skipDefaultLibCheck: true,
    };
    const options = { ...compilerOptions, types: ["node"], typeRoots: [join(root, "node_modules/@types")] };
    const programs = {
      "program.mts": PROGRAM,
      "sample.mts": SAMPLE,
      "flood.test.mts": GUIDE_TEST,
      "warehouse.test.mts": WAREHOUSE_TEST,
      "means.mts": SWEEP_SAMPLE,
      "wrong.mts": WRONG,
    };
    for (const [name, text] of Object.entries(programs)) writeFileSync(join(folder, name), text);
    const project = { compilerOptions: options, files: Object.keys(programs) };
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(project));
    const { stdout, stderr } = node(folder, tsc, "-p", "tsconfig.json");
    expect(stderr).toBe("");
    // Of the programs one is wrong, in two places.
    expect(stdout.match(/^.*: error TS\d+/gm)).toEqual([
      "wrong.mts(2,14): error TS2322",
      expect.stringMatching(/^wrong\.mts\(3,\d+\): error TS2322$/),
    ]);
  });
});

describe("the package's dependencies", () => {
  interface Locked {
    readonly dev?: boolean;
    readonly os?: readonly string[];
    readonly cpu?: readonly string[];
    readonly libc?: readonly string[];
  }
  const isInstalledOnLinux = ({ dev, os, cpu, libc }: Locked) =>
    !dev && (os?.includes("linux") ?? true) && (cpu?.includes("x64") ?? true) && (libc?.includes("glibc") ?? true);
  const { packages } = JSON.parse(read("package-lock.json")) as { packages: { [path: string]: Locked } };
  const paths = Object.keys(packages).filter((path) => path !== "" && isInstalledOnLinux(packages[path]!));

  it("are fewer than 26 packages and 50 MB", () => {
    expect(paths).toContain("node_modules/dejavu-fonts-ttf");
    expect(paths.length).toBeLessThan(26);
    const here = paths.filter((path) => existsSync(join(root, path)));
    const sizes = here.flatMap((path) => filesIn(join(root, path))).map((path) => statSync(path).size);
    expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(50e6);
  });
});
