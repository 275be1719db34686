/** A sweep's folder repeats its runs without the original input files. `calledIn` resolves arguments that start with "./" in a folder. */
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { loadCopies, loadStoredStudy, locateOriginalScenario } from "../../src/features/stored-sweep/index.ts";
import { readStoredCell } from "../../src/features/stored-sweep/stored-cell.ts";
import { EXAMPLE_FILE } from "../../src/features/sweep/example-file.ts";
import { withCopies } from "../../src/platform/node/sweep-copies.ts";
import { SWEEPS } from "../releases/fixtures.ts";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const at = (path: string) => join(temporary.folder, path);
const called = (line: string) => calledIn(temporary.folder, ...line.split(" "));
const remove = (path: string) => rmSync(at(path), { recursive: true });

async function succeeds(line: string) {
  const ended = await called(line);
  expect(ended.code, ended.stderr).toBe(0);
  return ended;
}

const log = (step: number) =>
  `timestamp,value\n${[0, 1, 2, 3].map((i) => `2024-01-01 00:0${i}:00,${i * step}\n`).join("")}`;
const SCENARIO = `nodes: { count: 2 }
topology: { kind: line }
sensor: { kind: csv, file: a/log.csv }
sweep: { sensor.file: [a/log.csv, b/log.csv] }
repeat: { seeds: 2 }
protocols:
  deadband: { delta: 1 }
`;
const WITH_MODULE = {
  "s.yaml": `${SCENARIO}  mine: { from: ./mine.ts }\n`,
  "lib/helper.ts": 'export const summary = "Sends nothing.";\n',
  "mine.ts": `import { writeFileSync } from "node:fs";
import { defineProtocol } from "resonance-sim/protocol";
import { summary } from "./lib/helper.ts";
writeFileSync(import.meta.filename + ".ran", "");
export default defineProtocol({ summary, parameters: {}, node: () => ({}) });
`,
};

function writeProject(name: string, files: Record<string, string> = {}): void {
  const all = { "s.yaml": SCENARIO, "a/log.csv": log(0.40625), "b/log.csv": log(3), ...files };
  for (const [path, text] of Object.entries(all)) {
    mkdirSync(dirname(at(`${name}/${path}`)), { recursive: true });
    writeFileSync(at(`${name}/${path}`), text);
  }
}

/** Does what a checkout with `core.autocrlf=true` does. */
function convertToCrlf(folder: string, names = /\.(yaml|json|csv|ts|html|svg)$/): void {
  const files = readdirSync(at(folder), { recursive: true }).map((path) => at(`${folder}/${path}`));
  for (const file of files.filter((one) => names.test(one)))
    writeFileSync(file, readFileSync(file, "utf8").replace(/\r?\n/g, "\r\n"));
}

async function expectRepeated(folder: string, cell = 1): Promise<void> {
  const rows = JSON.parse((await succeeds(`results ${folder} --format json`)).stdout);
  const { digest } = rows.find((row) => row.cell === cell && row.seed === "1/2" && row.protocol === "deadband");
  const { stdout } = await succeeds(`run ${folder} --cell ${cell} --seed 1/2 --json --trust-code`);
  expect(JSON.parse(stdout).protocols.deadband.digest).toBe(digest);
}

describe("merged shards from systems with different line ends, whose originals are gone", () => {
  beforeAll(async () => {
    writeProject("machine", WITH_MODULE);
    await succeeds("sweep ./machine/s.yaml --shard 1/2 --workers 1 --out ./shard-1");
    // One process cannot load two versions of a module; the test of a run's folder converts those too.
    convertToCrlf("machine", /\.(yaml|csv)$/);
    await succeeds("sweep ./machine/s.yaml --shard 2/2 --workers 1 --out ./shard-2");
    remove("machine");
    await succeeds("merge ./merged ./shard-1 ./shard-2");
  });
  const copyTo = (name: string) => cpSync(at("merged"), at(name), { recursive: true });

  it("repeat each swept file's run, also after a conversion of line ends", async () => {
    copyTo("crlf");
    convertToCrlf("crlf");
    for (const cell of [0, 1]) await expectRepeated("./crlf", cell);
    for (const command of ["explain --trust-code", "report"]) await succeeds(`${command} ./crlf`);
  });

  it("run no code in merge and report, nor without consent", async () => {
    const { copy } = (await loadCopies(at("merged")))!.files.find(({ name }) => name === "mine.ts")!;
    await succeeds("report ./merged --with-log");
    for (const line of ["run ./merged --cell 0 --seed 1", "explain ./merged"])
      for (const flag of ["", " --no-code"])
        expect(await called(line + flag)).toMatchObject({
          code: 2,
          stderr: expect.stringContaining("helper.ts"),
        });
    expect(existsSync(at(`merged/${copy}.ran`))).toBe(false);
  });

  it("say that --with-log embeds nothing beside a module", async () => {
    expect((await succeeds("report ./merged --with-log")).stderr).toMatch(/--with-log.*custom code/);
    expect((await succeeds("report ./merged")).stderr).not.toContain("--with-log");
  });

  it("ask for the scenario before a command that needs it", async () => {
    for (const line of ["merge ./half ./shard-1", "merge ./half ./shard-2"])
      expect((await succeeds(line)).stderr).toMatch(/restore \S*s\.yaml.*resonance sweep/);
  });

  it("point to the copies when seeds are added", async () => {
    for (const file of ["machine/s.yaml", "merged/scenario.yaml"]) {
      const refused = await called(`sweep ./${file} --seeds 3 --out ./merged --trust-code`);
      expect(refused).toMatchObject({
        code: 2,
        stderr: expect.stringContaining(join("merged", "inputs", "log-2.csv")),
      });
    }
  });

  it("refuse a shard with another import, and name only that", async () => {
    writeProject("edited", { ...WITH_MODULE, "lib/helper.ts": 'export const summary = "Is silent.";\n' });
    await succeeds("sweep ./edited/s.yaml --shard 2/2 --workers 1 --out ./shard-edited");
    expect((await called("merge ./none ./shard-1 ./shard-edited")).stderr).toContain("of lib/helper.ts.");
  });

  it("refuse a changed copy, and name it", async () => {
    copyTo("changed");
    const { contents } = (await loadCopies(at("changed")))!;
    appendFileSync(at(`changed/${Object.keys(contents).find((path) => path.endsWith("helper.ts"))}`), "// more");
    const refused = await called("run ./changed --cell 0 --seed 1");
    expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining("helper.ts") });
  });
});

it("a resumed sweep restores, renews and removes its copies", async () => {
  writeProject("resumed");
  const sweep = () => succeeds("sweep ./resumed/s.yaml --workers 1 --out ./again");
  await sweep();
  remove("again/inputs");
  await sweep();
  expect(readdirSync(at("again/inputs"))).toHaveLength(2);
  writeProject("resumed", { "s.yaml": SCENARIO.replace(/sweep.*/, ""), "a/log.csv": log(2) });
  await sweep();
  expect(readdirSync(at("again/inputs"))).toEqual(["log.csv"]);
  expect(readdirSync(at("again/earlier-inputs"))).toEqual(["1"]);
  expect(readdirSync(at("again/earlier-inputs/1"))).toHaveLength(2);
  remove("resumed");
  await expectRepeated("./again", 0);
});

it("without copies, run --cell and the next sweep name only the changed file", async () => {
  writeProject("large", { "b/log.csv": log(3) + `${" ".repeat(500_000)}\n`.repeat(10) });
  const sweep = () => succeeds("sweep ./large/s.yaml --shard 1/1 --workers 1 --out ./large/out");
  await sweep();
  writeFileSync(at("large/a/log.csv"), log(2));
  const { stderr } = await called("run ./large/out --cell 0 --seed 1");
  expect(stderr).toMatch(/\(a\/log\.csv\).*5 MB/);
  expect(stderr).not.toContain("directory");
  expect((await sweep()).stderr).toContain("input file (a/log.csv)");
});

it("the copies give a merged page its example run, and are embedded only with --with-log", async () => {
  writeProject("plain");
  await succeeds("sweep ./plain/s.yaml --shard 1/1 --workers 1 --out ./part");
  remove("plain");
  const { stderr } = await succeeds("merge ./whole ./part");
  expect(existsSync(at(`whole/${EXAMPLE_FILE}`)), stderr).toBe(true);
  const embedsLog = () => readFileSync(at("whole/report.html"), "utf8").includes("00:01:00,0.40625");
  expect(embedsLog()).toBe(false);
  const reported = await succeeds("report ./whole --with-log");
  expect(embedsLog(), reported.stderr).toBe(true);
});

it.each([
  ["occupied", {}],
  ["original", { "s.yaml": SCENARIO.replaceAll("b/", "inputs/") }],
])("a sweep that cannot copy its files leaves the user's alone: %s", async (name, files) => {
  writeProject(name, { "inputs/log.csv": log(5), ...files });
  await succeeds(`sweep ./${name}/s.yaml --shard 1/1 --workers 1 --out ./${name}`);
  expect(await loadCopies(at(name))).toBeUndefined();
  expect(readFileSync(at(`${name}/inputs/log.csv`), "utf8")).toBe(log(5));
  await expectRepeated(`./${name}`);
});

it("text that only equals a file's name stays text", () => {
  const copies = { files: [{ name: "csv", key: "file", copy: "inputs/csv" }], contents: {} };
  expect(JSON.parse(withCopies('{"kind":"csv","file":["csv"]}', copies))).toEqual({
    kind: "csv",
    file: ["inputs/csv"],
  });
});

it("a run's folder opens after a conversion of line ends", async () => {
  writeProject("single", WITH_MODULE);
  await succeeds("run ./single/s.yaml --save-at 1min --out ./run");
  convertToCrlf("run");
  for (const line of ["report ./run", "replay ./run --verify --trust-code", "resume ./run --trust-code"])
    await succeeds(line);
});

it("a refusal of merge names the seeds, options and line that differ", async () => {
  writeProject("differing", { "t.yaml": SCENARIO.replace("delta: 1", "delta: 2") });
  await succeeds("sweep ./differing/s.yaml --shard 1/2 --workers 1 --out ./one");
  await succeeds("sweep ./differing/t.yaml --shard 2/2 --workers 1 --seed seven --set nodes.count=3 --out ./two");
  const { code, stderr } = await called("merge ./none ./one ./two");
  expect(code).toBe(2);
  for (const part of ["seven", "nodes.count=3", "delta: 2", "--shard"]) expect(stderr).toContain(part);
});

it("a folder of another version names that version", async () => {
  const folder = SWEEPS.find(({ name, version }) => name === "sweeps/sizes" && version === "0.10.0")!.unpack();
  const [{ seed }] = JSON.parse((await calledIn(folder, "results", folder, "--format", "json")).stdout);
  expect((await calledIn(folder, "run", folder, "--cell", "0", "--seed", seed)).stderr).toContain("0.10.0");
});

// That version may have decoded the originals differently, as 0.16.0 did with Windows-1252.
it("a folder of another version repeats a run from its copies, even if the originals are unchanged", async () => {
  const folder = SWEEPS.find(({ name, version }) => name === "sweeps/doubted" && version === "0.16.0")!.unpack();
  const study = await loadStoredStudy(folder);
  expect(await locateOriginalScenario(folder, study)).toBeDefined();
  const [{ copy }] = (await loadCopies(folder))!.files;
  const { request } = await readStoredCell(folder, "0", study.seeds[0]);
  expect(request.set.join("\n")).toContain(copy);
});
