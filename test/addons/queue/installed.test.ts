/** A tuned study with a log and an own module, run from an installed package by workers in empty folders. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, globSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { BUNDLE, isToRun } from "../../../src/bundle/bundled.mjs";
import { RESULTS_FILE } from "../../../src/study/store/store-file.ts";
import { read, root } from "../../../src/tools/project.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { kill, PASSWORD, redisServer, startServer, until } from "./server.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const inside = (...names: string[]) => join(temporary.folder, ...names);
const installed = inside("global/node_modules/resonance-sim");

const STUDY = `duration: 2 h
nodes: { count: 3, board: ./board.ts, placement: { kind: grid, spacing: 20 m } }
channel: { environment: ideal }
radio: { kind: ieee802154 }
sensor: { kind: csv, file: log.csv, timestamp: timestamp, value: value }
protocols: { deadband: { delta: 1 } }
verdict: { by: lifetime, require: [overallNrmse <= 0.1, pdr >= 90 %] }
tune: auto
repeat: { seeds: 2 }
`;

/** In the worker that the test will kill, the module blocks the first job, so that the kill is sure to hit one. */
const BOARD = `import { writeSync } from "node:fs";
export { default } from "./my-board.ts";
if (process.env.BLOCKS_JOB) {
  writeSync(2, "blocked");
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
}
`;

/** Lays out the package's programs and declared dependencies as npm does. BullMQ must then come from the bundle. */
async function install(): Promise<void> {
  const { files, dependencies } = JSON.parse(read("package.json"));
  const sources = files.filter((pattern) => pattern.startsWith("src/"));
  for (const path of ["package.json", ...globSync(sources, { cwd: root })])
    cpSync(join(root, path), join(installed, path), { recursive: true });
  mkdirSync(join(installed, "dist"));
  if (isToRun(BUNDLE)) cpSync(BUNDLE, join(installed, "dist/program"), { recursive: true });
  else await (await import("../../../src/bundle/program.ts")).makeProgram(join(installed, "dist/program"));
  for (const name of Object.keys(dependencies)) {
    const link = join(installed, "..", name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(root, "node_modules", name), link, "junction");
  }
}

function launch(folder: string, words: readonly string[], variables = {}) {
  mkdirSync(inside(folder), { recursive: true });
  const env = { ...process.env, RESONANCE_QUEUE_URL: "", ...variables };
  const child = spawn(process.execPath, [join(installed, "src/cli/resonance.mjs"), ...words], {
    cwd: inside(folder),
    env,
  });
  onTestFinished(() => kill(child));
  const launched = { child, stdout: "", stderr: "", code: once(child, "close").then(([code]) => code) };
  for (const stream of ["stdout", "stderr"])
    child[stream].setEncoding("utf8").on("data", (text) => (launched[stream] += text));
  return launched;
}

function startSweep(folder: string, ...words: string[]) {
  cpSync(join(root, "scenarios/own/my-board.ts"), inside(folder, "my-board.ts"));
  cpSync(join(root, "scenarios/data/machine-temperature-sample.csv"), inside(folder, "log.csv"));
  temporary.write(`${folder}/board.ts`, BOARD);
  temporary.write(`${folder}/site.yaml`, STUDY);
  return launch(folder, ["sweep", "site.yaml", "--out", "out", "--json", ...words]);
}

const outputFiles = (folder: string) =>
  readdirSync(inside(folder, "out"), { recursive: true, withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? join(entry.parentPath, entry.name) : [],
  );

/** The digests of each stage's store. */
function storedDigests(folder: string) {
  const stores = outputFiles(folder).filter((path) => path.endsWith(RESULTS_FILE));
  return stores.sort().map((path) => {
    const database = new DatabaseSync(path);
    const rows = database.prepare("SELECT digest FROM results ORDER BY digest").all();
    database.close();
    return rows;
  });
}

it.skipIf(redisServer === undefined)(
  "equals the local study although a worker is killed",
  { timeout: 900_000 },
  async () => {
    await install();
    const { url } = await startServer();
    const local = startSweep("local", "--workers", "1");
    const queued = startSweep("queued", "--queue", url);
    const words = ["worker", "--workers", "1", "--trust-code"];
    const victim = launch("victim", [...words, url], { BLOCKS_JOB: "1" });
    await until(() => victim.stderr.includes("blocked") || queued.child.exitCode !== null);
    const survivor = launch("survivor", words, { RESONANCE_QUEUE_URL: url });
    await kill(victim.child);

    expect([await local.code, await queued.code], queued.stderr).toEqual([0, 0]);
    expect(victim.stderr).toContain("blocked");
    expect(JSON.parse(queued.stdout)).toEqual(JSON.parse(local.stdout));
    expect(readFileSync(inside("queued/out/tuned.yaml"), "utf8")).toBe(
      readFileSync(inside("local/out/tuned.yaml"), "utf8"),
    );
    expect(storedDigests("local").flat().length).toBeGreaterThan(20);
    expect(storedDigests("queued")).toEqual(storedDigests("local"));

    survivor.child.kill(process.platform === "win32" ? "SIGTERM" : "SIGHUP");
    await survivor.code;
    expect(readdirSync(inside("survivor"))).toEqual([]);
    for (const { stdout, stderr } of [queued, victim, survivor]) expect(stdout + stderr).not.toContain(PASSWORD);
    expect(outputFiles("queued").filter((path) => readFileSync(path).includes(PASSWORD))).toEqual([]);
  },
);
