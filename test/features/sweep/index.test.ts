/**
 * The library's `sweep()`, on three nodes in a line with send-all and two deadbands (`SCENARIO`). `called` runs the command line.
 * An arm is one protocol at one setting, and its `worlds` are its results by seed.
 */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import {
  FolderError,
  openResults,
  openSweep,
  QuestionError,
  ScenarioError,
  StoreError,
  sweep,
} from "../../../src/index.ts";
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

  const site = {
    duration: "2 min",
    nodes: { count: 3, placement: { kind: "grid", spacing: "10 m" } },
    channel: { environment: "ideal" },
    radio: { kind: "ieee802154", listening: "csl" },
    battery: "cr2032",
    sensor: { kind: "vibration", every: "10 s" },
    protocols: { mqtt: {}, deadband: { delta: "1 Hz" } },
  };

  it("has estimates of the table's metrics and of those under `show`, by path and by name", async () => {
    const { comparison, study } = await sweep({ ...site, show: ["p99 latency"] }, { seeds: 2 });
    const { arms, pairs } = comparison.groups[0];
    const { estimates } = arms[0];
    const [first, second] = study.arms[0].worlds;
    expect(estimates.meanCurrentA.mean).toBeCloseTo((first.meanCurrentA + second.meanCurrentA) / 2, 12);
    const paths = { lifetime: "lifeDays.firstDead", PDR: "deliveryRatio", "p99 latency": "latencyS.p99" };
    for (const [name, path] of Object.entries(paths)) {
      expect(estimates[path].mean).toBeGreaterThan(0);
      expect(estimates[name]).toBe(estimates[path]);
    }
    expect(pairs[0].ratios.lifetime.mean).toBe(pairs[0].ratios["lifeDays.firstDead"].mean);
    expect(Object.keys(estimates)).toEqual(comparison.metrics);
    expect((await sweep(site, { seeds: 2 })).comparison.metrics).not.toContain("latencyS.p99");
  });

  it("writes a folder that openSweep() reads, and for which openResults() names that function", async () => {
    const out = inFolder("stored");
    const result = await sweep(site, { seeds: 2, out });
    expect(await openSweep(out)).toEqual(result);
    await expect(openResults(out)).rejects.toMatchObject({
      found: "a sweep",
      hint: expect.stringContaining("openSweep"),
    });
    await expect(openSweep(temporary.folder)).rejects.toThrow(StoreError);
    writeFileSync(join(out, "results.sqlite"), "damaged");
    await expect(openSweep(out)).rejects.toThrow(StoreError);
  });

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
    expect(result.conclusion.groups).toHaveLength(1);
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
