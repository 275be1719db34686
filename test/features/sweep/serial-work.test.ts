/** A sweep's own thread holds up no worker. The workers are virtual cores. */
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { sweepInFolder } from "../../../src/features/sweep/index.ts";
import { SAVE_INTERVAL_MS } from "../../../src/features/sweep/run-sweep.ts";
import { poolThreads } from "../../../src/platform/node/thread-pool.ts";
import { handleJob } from "../../../src/platform/node/worker-job.ts";
import { SweepStore } from "../../../src/study/store/sweep-store.ts";
import { VirtualCores } from "../../../src/tools/bench/many-cores/virtual-cores.ts";
import { SCENARIO, temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
const file = temporary.write("three.yaml", SCENARIO);
afterEach(() => vi.restoreAllMocks());
afterAll(() => temporary.remove());

const VERDICT = "verdict={ by: transmissions, require: [nrmse <= 0.15] }";
const STUDIES = [
  ["a grid", [VERDICT]],
  ["a search", [VERDICT, "sweep=null", "tune={ seeds: 8, budget: 120 }", "sensor.every=5 min"]],
] as const;

/** Sweeps on 128 cores, whose jobs all end at different times. Returns the kinds of the jobs. */
async function sweepOnCores(name: string, set: readonly string[], onJob = (_kind: string) => {}) {
  const kinds: string[] = [];
  const cores = new VirtualCores((job) => {
    onJob(job.kind);
    return { result: handleJob(job), cpuS: kinds.push(job.kind) };
  });
  vi.spyOn(poolThreads, "begin").mockImplementation(() => cores.begin());
  const request = { file, seed: undefined, set, seeds: 30 };
  await sweepInFolder(request, join(temporary.folder, name), { workers: 128, hasPage: false, onNote() {} });
  return kinds;
}

it.each(STUDIES)("%s commits by the clock and at its stages, not for each job", async (name, set) => {
  const exec = vi.spyOn(DatabaseSync.prototype, "exec");
  // While the clock stands still, only the commits of the stages remain.
  const wait = setTimeout;
  vi.spyOn(globalThis, "setTimeout").mockImplementation((action, ms) =>
    wait(action, ms === SAVE_INTERVAL_MS ? 600_000 : ms),
  );
  const { length: jobs } = await sweepOnCores(`commits of ${name}`, set);
  expect(jobs).toBeGreaterThan(100);
  expect(exec.mock.calls.filter(([sql]) => sql === "COMMIT").length).toBeLessThan(jobs / 4);
});

it.each(STUDIES)("%s starts its first job before any probe", async (name, set) => {
  const stopAtFirstJob = (kind: string) => {
    if (kind !== "check-cells") throw new Error(kind);
  };
  await expect(sweepOnCores(`start of ${name}`, [...set, "duration=1 y"], stopAtFirstJob)).rejects.toThrow(
    /^(run|prepare|trial)$/,
  );
});

it("decodes each result once, however many stages read it", async () => {
  const decodedIds: unknown[] = [];
  const { statement } = SweepStore.prototype;
  vi.spyOn(SweepStore.prototype, "statement").mockImplementation(function (this: SweepStore, sql) {
    const prepared = statement.call(this, sql);
    if (!sql.startsWith("SELECT digest, metrics")) return prepared;
    return { get: (id) => decodedIds.push(id) && prepared.get(id) };
  });
  await sweepOnCores("decoding", [VERDICT]);
  expect(decodedIds.length).toBeGreaterThan(90);
  expect(decodedIds).toEqual([...new Set(decodedIds)]);
});
