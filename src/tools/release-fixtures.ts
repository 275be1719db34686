/**
 * Lets a release write its own result folders and model files, and packs them as `test/fixtures/releases/VERSION.zip`.
 * Usage: node src/tools/release-fixtures.ts [CHECKOUT]. The checkout of the release defaults to this one.
 */
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempDisposableSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { zipSync } from "fflate";
import { root } from "./project.ts";

interface Fixture {
  /** The name of a file in `test/fixtures/releases/scenarios/`, and of its result folder. */
  readonly name: string;
  readonly command: "run" | "sweep" | "train";
  /** The first release that writes this fixture. */
  readonly since: string;
  /** Further flags of a run or sweep. */
  readonly flags?: readonly string[];
}

/** No single run has every table, since a scenario has one kind of sensor. */
const FIXTURES: readonly Fixture[] = [
  { name: "readings", command: "run", since: "0.1.0" },
  { name: "texts", command: "run", since: "0.2.0" },
  { name: "program", command: "run", since: "0.5.0" },
  { name: "moving", command: "run", since: "0.6.0" },
  { name: "windows", command: "train", since: "0.6.0" },
  { name: "windows", command: "run", since: "0.6.0" },
  { name: "sizes", command: "sweep", since: "0.2.0" },
  { name: "axes", command: "sweep", since: "0.2.0" },
  { name: "tuned", command: "sweep", since: "0.8.0" },
  { name: "conditions", command: "sweep", since: "0.9.0" },
  { name: "barred", command: "sweep", since: "0.9.0" },
  { name: "found", command: "sweep", since: "0.10.0" },
  { name: "limited", command: "sweep", since: "0.10.0" },
  { name: "flipped", command: "sweep", since: "0.10.0", flags: ["--flip"] },
  { name: "doubted", command: "sweep", since: "0.11.0" },
  { name: "ternary", command: "run", since: "0.13.0" },
  { name: "ternary", command: "sweep", since: "0.13.0" },
  { name: "secured", command: "sweep", since: "0.13.0" },
  { name: "distilled", command: "train", since: "0.14.0" },
  { name: "distilled", command: "run", since: "0.14.0" },
  { name: "tried", command: "run", since: "0.14.0", flags: ["--try"] },
  { name: "layouts", command: "sweep", since: "0.16.0" },
  { name: "quantities", command: "run", since: "0.20.0" },
];

/** Pages and charts are large, and `report` derives them from the other files. `derived.json` lists their paths. */
const DERIVED = /\.(html|svg)$/;

const releases = join(root, "test/fixtures/releases");
const checkout = resolve(process.argv[2] ?? root);
const version: string = JSON.parse(readFileSync(join(checkout, "package.json"), "utf8")).version;
const archive = join(releases, `${version}.zip`);

function writeFixture(cwd: string, { name, command, flags = [] }: Fixture): void {
  const resonance = (...words: string[]) =>
    execFileSync(process.execPath, [join(checkout, "src/cli/resonance.mjs"), ...words], {
      cwd,
      stdio: "pipe",
      encoding: "utf8",
    });
  if (command === "train") resonance("train", `${name}.yaml`);
  if (command === "run") resonance("run", `${name}.yaml`, ...flags, "--trace", "--out", `out/runs/${name}`);
  if (command === "sweep") {
    resonance("sweep", `${name}.yaml`, ...flags, "--out", `out/sweeps/${name}`);
    // Later versions must export the same values as the release itself.
    resonance("results", `out/sweeps/${name}`, "--out", `out/sweeps/${name}.csv`);
  }
}

function pack(folder: string): Uint8Array {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => statSync(join(folder, path)).isFile())
    .map((path) => path.replaceAll("\\", "/"));
  const files = paths.filter((path) => !DERIVED.test(path)).map((path) => [path, readFileSync(join(folder, path))]);
  const derived = Buffer.from(JSON.stringify(paths.filter((path) => DERIVED.test(path))));
  return zipSync({ ...Object.fromEntries(files), "derived.json": derived }, { level: 9 });
}

if (existsSync(archive)) {
  console.error(`Version ${version} already has its fixtures, which never change. Raise the version in package.json.`);
  process.exit(2);
}
using work = mkdtempDisposableSync(join(tmpdir(), "resonance-release-"));
cpSync(join(releases, "scenarios"), work.path, { recursive: true });
for (const fixture of FIXTURES)
  if (fixture.since.localeCompare(version, "en", { numeric: true }) <= 0) writeFixture(work.path, fixture);
writeFileSync(archive, pack(join(work.path, "out")));
console.log(archive);
