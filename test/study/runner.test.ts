/**
 * The study runner, on a plan of four arms (protocol settings a to d) and eight seeds, with an executor that simulates nothing.
 * The plan has one cell (combination of swept values). An arm's `worlds` are its results by seed. `isWhole`: the study was not cut short.
 */
import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import { runStudy } from "../../src/study/runner.ts";
import { MemoryStore } from "../../src/study/store/memory-store.ts";

const ARMS = ["a", "b", "c", "d"];
const plan = {
  seeds: ["0", "1", "2", "3", "4", "5", "6", "7"],
  cellCount: 1,
  files: { directory: "", hashes: {} },
  header: (seeds) => ({ seeds, axes: [] }),
  cells: () => [
    {
      index: 0,
      parameters: {},
      world: { key: "world", settings: {} },
      arms: ARMS.map((key) => ({ key, protocol: key, kind: "mqtt", entry: {} })),
    },
  ],
};

/** Simulates nothing. Job i takes `delays[i]` turns of the event loop; `started` lists arm and seed of each simulation. */
function fakeExecutor({ workers, delays = [] }) {
  const started = [];
  let jobs = 0;
  const run = async ({ arms, seed }, signal) => {
    started.push(...arms.map(({ key }) => key + seed));
    for (let turn = delays[jobs++] ?? 0; turn >= 0; turn--) await new Promise(setImmediate);
    const outcomes = arms.map(({ id }) => ({
      arm: id,
      seed,
      tookS: 0,
      digest: "",
      metrics: { energyJ: id + seed / 10 },
    }));
    return signal.aborted ? undefined : [{ outcomes }];
  };
  return { workers, run, started };
}

const run = (executor, options, cache) => runStudy(plan, { store: new MemoryStore(plan, cache), executor, ...options });
const seedCounts = ({ arms }) => arms.map(({ worlds }) => worlds.filter(Boolean).length);

/** Stops after 7 seeds. Arm a is always beaten; arm b appears beaten up to seed 4. */
const rules = {
  isEnough: ({ seeds }) => seeds.length === 7,
  beatenIn: ({ seeds }, minSeeds) => {
    if (seeds.length < minSeeds) return new Set();
    return new Set(seeds.length < 5 ? ["a", "b"] : ["a"]);
  },
};

it("gives the same study for any number and timing of workers, and simulates nothing twice", async () => {
  const { study } = await run(fakeExecutor({ workers: 1 }), rules);
  // Arm a is eliminated after the minimum of two seeds; b catches up once it no longer appears beaten.
  expect(seedCounts(study)).toEqual([2, 7, 7, 7]);
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 6 }), fc.array(fc.nat(9), { minLength: 20 }), async (workers, delays) => {
      const executor = fakeExecutor({ workers, delays });
      expect(await run(executor, rules)).toMatchObject({ study, isWhole: true });
      expect(new Set(executor.started).size).toBe(executor.started.length);
    }),
    { numRuns: 40 },
  );
});

it("resumes an aborted study with the missing simulations only", async () => {
  const cache = new Map();
  const control = new AbortController();
  const onProgress = ({ seedsDone }) => seedsDone === 3 && control.abort();
  const first = await run(fakeExecutor({ workers: 1 }), { signal: control.signal, onProgress }, cache);
  // 3 seeds × 4 arms, and then the other 5 × 4.
  expect(first).toMatchObject({ isWhole: false, simulated: 12 });
  expect(await run(fakeExecutor({ workers: 2 }), {}, cache)).toMatchObject({ isWhole: true, simulated: 20 });
});

it("lets the first seed finish after a deadline, but not after an abort", async () => {
  const late = await run(fakeExecutor({ workers: 1 }), { deadline: AbortSignal.abort() });
  const aborted = await run(fakeExecutor({ workers: 1 }), { signal: AbortSignal.abort() });
  expect(late.simulated).toBe(ARMS.length);
  expect(aborted.simulated).toBe(0);
});

it("propagates a callback's error and cancels the running jobs", async () => {
  const cache = new Map();
  const isEnough = () => {
    throw new Error("broken rule");
  };
  await expect(run(fakeExecutor({ workers: 2, delays: [0, 5] }), { isEnough }, cache)).rejects.toThrow("broken rule");
  // Only the first seed was stored; the slow second job was cancelled.
  expect(cache.size).toBe(ARMS.length);
});

it.each([
  // Each string of `expected` holds the arms of one job. Seed "1/2" is the second replication of seed "1".
  { seeds: ["1", "1/2", "1/3"], workers: 3, expected: ["abcd", "ac", "bd", "ad", "b", "c"] },
  { seeds: ["1", "1/2", "1/3"], workers: 2, expected: ["abcd", "abcd", "ac", "bd"] },
  { seeds: ["1", "1/2"], workers: 1, expected: ["abcd", "abcd"] },
  // These last seeds stay whole, since they provide the warnings and assumptions.
  { seeds: ["1"], workers: 2, expected: ["abcd"] },
  { seeds: ["yard", "hall"], workers: 2, expected: ["abcd", "abcd"] },
])("splits the last of the seeds $seeds among $workers workers", async ({ seeds, workers, expected }) => {
  const { run } = fakeExecutor({ workers });
  const jobs = [];
  const record = (job, signal) => {
    jobs.push(job.arms.map(({ key }) => key).join(""));
    return run(job, signal);
  };
  const few = { ...plan, seeds };
  const outcome = await runStudy(few, { store: new MemoryStore(few), executor: { workers, run: record } });
  expect(jobs).toEqual(expected);
  expect(outcome).toMatchObject({ isWhole: true, simulated: seeds.length * ARMS.length });
});

it("reports interim results after each seed but the last, less often if reporting is slow", async () => {
  const clock = vi.spyOn(performance, "now");
  const interimSeeds = async ({ costMs }) => {
    let nowMs = 0;
    clock.mockImplementation(() => nowMs);
    const seen = [];
    const onInterim = (study) => {
      seen.push(Math.min(...seedCounts(study)));
      nowMs += costMs;
    };
    await run(fakeExecutor({ workers: 1 }), { onInterim, onProgress: () => (nowMs += 1000) });
    return seen;
  };
  try {
    // Interim reports may take 3 % of the elapsed time, so one of 140 ms must be followed by a pause of over 4 s.
    expect(await interimSeeds({ costMs: 1 })).toEqual([1, 2, 3, 4, 5, 6, 7]);
    expect(await interimSeeds({ costMs: 140 })).toEqual([1, 5]);
  } finally {
    clock.mockRestore();
  }
});

it("saves in groups if the store is slow, and reports only what it has saved", async () => {
  const store = Object.assign(new MemoryStore(plan), { saveIntervalMs: 3_600_000 });
  const save = vi.spyOn(store, "save");
  const unsaved = [];
  const onProgress = ({ simulationsDone }) =>
    unsaved.push(simulationsDone - store.counts(plan.seeds).doneBySeed.reduce((sum, done) => sum + done));
  const { study } = await runStudy(plan, { store, executor: fakeExecutor({ workers: 1 }), onProgress });
  expect(save.mock.calls.map(([results]) => results.length)).toEqual([1, 7]);
  expect(Math.max(...unsaved)).toBe(0);
  expect(study).toEqual((await run(fakeExecutor({ workers: 1 }))).study);
});

it("saves the waiting results when a later job throws", async () => {
  const store = Object.assign(new MemoryStore(plan), { saveIntervalMs: 3_600_000 });
  const sound = fakeExecutor({ workers: 1 });
  const run = (job, signal) => (job.seed === "3" ? Promise.reject(new Error("broken")) : sound.run(job, signal));
  await expect(runStudy(plan, { store, executor: { workers: 1, run } })).rejects.toThrow("broken");
  expect(store.counts(plan.seeds).doneBySeed).toEqual([4, 4, 4, 0, 0, 0, 0, 0]);
});

it("gives jobs to workers that join while no job ends", async () => {
  const instant = fakeExecutor({ workers: 1 });
  const gate = Promise.withResolvers();
  const listeners = new Set();
  const executor = {
    workers: 1,
    watchWorkers(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    run: vi.fn((job, signal) => gate.promise.then(() => instant.run(job, signal))),
  };
  const outcome = run(executor);
  for (const [workers, jobs] of [
    [1, 1],
    [5, 5],
    [2, 5],
  ]) {
    executor.workers = workers;
    for (const listener of listeners) listener();
    await new Promise(setImmediate);
    expect(executor.run).toHaveBeenCalledTimes(jobs);
  }
  gate.resolve();
  expect(await outcome).toEqual(await run(fakeExecutor({ workers: 1 })));
  expect(listeners.size).toBe(0);
});
