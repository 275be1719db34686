/**
 * An arm is one protocol at one setting, and a job is some arms on one seed. If workers share the first seed, they simulate its arms
 * ahead of its job, which then receives them as `prepared`. A digest is a hash of a run's events.
 */
import { expect, it } from "vitest";
import { planStudyFromText } from "../../src/features/sweep/study-plan.ts";
import { readInputFile } from "../../src/platform/node/scenario-file.ts";
import { simulateJob, simulateJobStepwise } from "../../src/platform/node/simulate-job.ts";
import { JobQueue } from "../../src/study/job-queue.ts";
import { runStudy } from "../../src/study/runner.ts";
import { MemoryStore } from "../../src/study/store/memory-store.ts";

const SEEDS = ["1", "1/2", "1/3", "1/4", "1/5"];

/** Schedules five seeds of arms with these costs on simulated workers; returns the jobs, the workers used and the makespan. */
function schedule(costs, { workers, preparesArms = true }) {
  const arms = costs.map((_, id) => ({ id, key: `${id}` }));
  const queue = new JobQueue(SEEDS, {
    arms: arms.length,
    doneBySeed: SEEDS.map(() => 0),
    missing: (seed) => [{ seed, scenarioIndex: 0, arms }],
    workers,
    preparesArms,
    eliminates: false,
  });
  const busyUntil = Array(workers).fill(0);
  const jobs = [];
  for (let job = queue.take(0); job !== undefined; job = queue.take(0)) {
    jobs.push(job);
    busyUntil[busyUntil.indexOf(Math.min(...busyUntil))] += job.arms.reduce((sum, { id }) => sum + costs[id], 0);
  }
  return { jobs, workersUsed: busyUntil.filter((time) => time > 0).length, makespan: Math.max(...busyUntil) };
}

it.each([5, 9, 16])("keeps sixteen workers busy with five seeds of %i arms, and hands out each once", (arms) => {
  const costs = Array(arms).fill(1);
  const { jobs, workersUsed, makespan } = schedule(costs, { workers: 16 });
  const simulations = jobs.flatMap(({ seed, arms }) => arms.map(({ key }) => `${seed} ${key}`));
  expect(simulations).toHaveLength(5 * arms);
  expect(new Set(simulations).size).toBe(5 * arms);
  expect(workersUsed).toBe(16);
  expect(makespan).toBeLessThanOrEqual(Math.ceil((5 * arms) / 16) + 1);
  // If the first seed is not split, it determines the makespan.
  expect(schedule(costs, { workers: 16, preparesArms: false }).makespan).toBe(arms);
});

it.each([
  // [workers, jobs]: one job for each of the five seeds, and one more if the last is split in two.
  [1, 5],
  [2, 6],
])("splits no more than the last seed for %i workers", (workers, count) => {
  expect(schedule([1, 1, 1, 1, 1], { workers }).jobs).toHaveLength(count);
});

const SCENARIO = `title: Shared jobs
duration: 3 min
nodes: { count: 3, draws: [adxl362] }
topology: { kind: line }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration }
protocols: { mqtt: {}, mqtt-deadband: { delta: 1 Hz }, send-all: {} }
sweep: { protocols.mqtt-deadband.delta: [1 Hz, 2 Hz] }
`;

/** Runs the scenario's study in this thread. `simulate` replaces the worker */
async function studyWith({ workers, simulate = simulateJob }) {
  const plan = planStudyFromText(SCENARIO, { file: "shared.yaml", set: [], seeds: 2 });
  const cache = new Map();
  const jobs = [];
  const run = async (job) => {
    jobs.push(job);
    return structuredClone(simulate(structuredClone(job)));
  };
  const { study } = await runStudy(plan, {
    store: new MemoryStore(plan, cache),
    executor: { workers, preparesArms: true, run },
  });
  const digests = Object.fromEntries([...cache].map(([key, { digest }]) => [key, digest]));
  return { results: { study, digests }, prepared: jobs.flatMap(({ prepared = [] }) => prepared).length };
}

it("gives the same results, digests, warnings and assumptions if workers share the first seed", async () => {
  const unshared = await studyWith({ workers: 1 });
  expect(unshared.results.study.failures).toEqual([]);
  // The scenario has four arms: mqtt, send-all, and two deadbands.
  expect(await studyWith({ workers: 16 })).toEqual({ ...unshared, prepared: 4 });
  const losingPreparedMqtt = (job) =>
    job.kind === "prepare" && job.arms[0].protocol === "mqtt" ? [] : simulateJob(job);
  expect(await studyWith({ workers: 16, simulate: losingPreparedMqtt })).toEqual({ ...unshared, prepared: 3 });
});

it("does not simulate a prepared arm again", async () => {
  const marking = (job) => {
    for (const { outcome } of job.prepared ?? []) outcome.result.digest = "prepared";
    return simulateJob(job);
  };
  const { digests } = (await studyWith({ workers: 16, simulate: marking })).results;
  expect(Object.values(digests).filter((digest) => digest === "prepared")).toHaveLength(4);
});

it("gives each protocol of a single seed its own job", () => {
  const arms = [0, 1, 2].map((id) => ({ id, key: `${id}` }));
  const missing = (seed) => [{ seed, scenarioIndex: 0, arms }];
  const options = { arms: 3, doneBySeed: [0], missing, workers: 2, preparesArms: true, eliminates: false };
  const queue = new JobQueue(["1"], options);
  expect(Array.from({ length: 4 }, () => queue.take(0)?.arms.length)).toEqual([1, 1, 1, undefined]);
});

it.each([1, 2])("reports shares and each protocol's figures within a seed, with %i workers", async (workers) => {
  const plan = planStudyFromText(SCENARIO, { file: "shared.yaml", set: ["sweep=null"], seeds: 1 });
  const run = async (job, _signal, onProgress) => {
    const steps = simulateJobStepwise(job, readInputFile);
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done) return step.value;
      onProgress?.(step.value);
    }
  };
  const [shares, interims] = [[], []];
  const { study } = await runStudy(plan, {
    store: new MemoryStore(plan, new Map()),
    executor: { workers, preparesArms: true, run },
    onProgress: ({ done }) => done !== undefined && shares.push(done),
    onInterim: ({ arms }) => interims.push(arms),
  });
  expect(new Set(shares).size).toBeGreaterThan(100);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  const [[first, ...others]] = interims;
  expect([first.protocol, others]).toEqual(["mqtt", []]);
  expect(first.worlds[0].energyJ).toEqual(study.arms.find(({ protocol }) => protocol === "mqtt").worlds[0].energyJ);
});
