/**
 * The library's `sweep()`, on three nodes in a line with send-all and two deadbands (`SCENARIO`). `called` runs the command line.
 * An arm is one protocol at one setting, and its `worlds` are its results by seed.
 */
import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { FolderError, QuestionError, ScenarioError, sweep } from "../../../src/index.ts";
import { poolThreads } from "../../../src/platform/node/thread-pool.ts";
import { called } from "../../cli/call.ts";
import { SCENARIO, type Temporary, temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

let temporary: Temporary;
let file: string;
beforeAll(() => {
  temporary = temporaryFolder();
  file = temporary.write("three.yaml", SCENARIO);
});
afterAll(() => temporary.remove());
afterEach(() => vi.unstubAllEnvs());

const inFolder = (name: string) => join(temporary.folder, name);
/** The value after a JSON round trip. */
const asJson = (value: unknown) => JSON.parse(JSON.stringify(value));

describe("the library's sweep()", () => {
  sweepHere();

  it("returns what the command prints, and writes the same files", async () => {
    const { stdout } = await called(
      "sweep",
      file,
      "--seeds",
      "2",
      "--faults",
      "--json",
      "--out",
      inFolder("by-command"),
    );
    const study = await sweep(file, { seeds: 2, faults: true, out: inFolder("by-program") });
    expect(asJson(study)).toEqual(JSON.parse(stdout));
    expect(study.study.arms.length).toBeGreaterThan(1);
    // The results under faults.
    expect(study.broken).toBeDefined();
    const [byProgram, byCommand] = ["by-program", "by-command"].map((name) =>
      readdirSync(inFolder(name), { recursive: true }).sort(),
    );
    expect(byProgram).toEqual(byCommand);
    expect(byProgram).toContain("report.html");
  });

  it("leaves nothing behind without a folder", async () => {
    mkdirSync(inFolder("tmp"));
    for (const name of ["TMPDIR", "TEMP", "TMP"]) vi.stubEnv(name, inFolder("tmp"));
    let filesDuringSweep: readonly string[] = [];
    const onProgress = () => {
      filesDuringSweep = readdirSync(inFolder("tmp"));
    };
    const result = await sweep(file, { until: "certain", seeds: 3, onProgress });
    expect(result.answers).toHaveLength(1);
    expect(JSON.stringify(result)).not.toContain(inFolder("tmp"));
    expect(filesDuringSweep).toHaveLength(1);
    expect(readdirSync(inFolder("tmp"))).toEqual([]);
  });

  it.each([
    [{ set: ["nods.count=3"] }, ScenarioError, "nods"],
    [{ seeds: 0 }, QuestionError, "seeds"],
    [{ workers: 1.5 }, QuestionError, "workers"],
  ])("rejects the options %j", async (options, kind, words) => {
    const error = await sweep(file, { ...options, out: inFolder("none") }).catch((error) => error);
    expect(error).toBeInstanceOf(kind);
    expect(error.message).toContain(words);
    expect(existsSync(inFolder("none"))).toBe(false);
  });

  it("does not overwrite foreign files, and names the option to change", async () => {
    mkdirSync(inFolder("own"));
    temporary.write("own/report.html", "precious");
    const error = await sweep(file, { out: inFolder("own") }).catch((error) => error);
    expect(error).toBeInstanceOf(FolderError);
    expect(error.message).toContain("`out`");
  });
});

it("an aborted sweep terminates its threads, and can be resumed", async () => {
  const begin = vi.spyOn(poolThreads, "begin");
  const controller = new AbortController();
  const options = { seeds: 4, workers: 1, out: inFolder("aborted") };
  const doneAt: number[] = [];
  const aborted = sweep(file, {
    ...options,
    signal: controller.signal,
    onProgress: ({ simulationsDone }) => {
      doneAt.push(simulationsDone);
      if (simulationsDone > 0) controller.abort(new Error("that is enough"));
    },
  });
  await expect(aborted).rejects.toThrow("that is enough");
  expect(begin.mock.results.map(({ value }) => value.threadId)).toEqual([-1]); // Node's id for a terminated thread
  expect(existsSync(join(inFolder("aborted"), "report.html"))).toBe(false);
  const later: number[] = [];
  const { study } = await sweep(file, { ...options, onProgress: ({ simulationsDone }) => later.push(simulationsDone) });
  expect(later[0]).toBeGreaterThanOrEqual(doneAt.at(-1)!);
  expect(study.arms.every(({ worlds }) => worlds.every((world) => world !== undefined))).toBe(true);
  await expect(sweep(file, { signal: AbortSignal.abort() })).rejects.toThrow("aborted");
}, 60_000);
