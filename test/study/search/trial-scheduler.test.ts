// The laws of speculation, on an executor whose jobs end when the test says so.
import { setImmediate as nextTurn } from "node:timers/promises";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { endedFailure } from "../../../src/study/job.ts";
import { TrialScheduler } from "../../../src/study/search/trial-scheduler.ts";

/** A job's seed is also its number of events. */
const jobOf = (seed, eventLimit = undefined) => ({ arms: [{ protocol: "p", key: "k" }], seed, eventLimit });
const jobsFrom = (first, length) => Array.from({ length }, (_, at) => jobOf(first + at));
const resultOf = ({ seed, eventLimit }) => ({
  outcome: seed > eventLimit ? { failure: endedFailure(eventLimit) } : { metrics: { kernelEvents: seed } },
});

async function settle() {
  for (let turn = 0; turn < 30; turn++) await nextTurn();
}

function setUp(workers, Scheduler = TrialScheduler) {
  const [started, running, stop] = [[], new Set(), new AbortController()];
  const executor = {
    workers,
    run(job, signal) {
      const { promise, resolve, reject } = Promise.withResolvers();
      const one = { job, end: () => resolve(resultOf(job)), reject };
      started.push(one);
      running.add(one);
      signal.addEventListener("abort", () => resolve(undefined));
      return promise.finally(() => running.delete(one));
    },
  };
  return { scheduler: new Scheduler(executor, stop.signal), executor, started, running, stop };
}

const jobs = fc.array(
  fc.tuple(fc.nat(30), fc.constantFrom(undefined, 10, 20)).map((pair) => jobOf(...pair)),
  { maxLength: 12 },
);
const steps = fc.array(fc.record({ expected: jobs, needed: jobs, ends: fc.nat(8) }), { maxLength: 4 });

function checkLaws(Scheduler) {
  const property = fc.property(fc.integer({ min: 1, max: 16 }), steps, async (workers, steps) => {
    const { scheduler, running } = setUp(workers, Scheduler);
    for (const { expected, needed, ends } of steps) {
      scheduler.expect(steps, expected);
      await settle();
      for (const one of [...running].slice(0, ends)) one.end();
      const open = new Set(needed);
      const results = needed.map((job) => scheduler.run(job).finally(() => open.delete(job)));
      for (await settle(); open.size > 0; await settle()) {
        const useful = [...running].filter(({ job }) => [...open].some(({ seed }) => seed === job.seed));
        expect(running.size).toBeLessThanOrEqual(workers);
        expect(useful.length).toBe(Math.min(open.size, workers));
        for (const one of useful) one.end();
      }
      expect(await Promise.all(results)).toEqual(needed.map(resultOf));
    }
  });
  return fc.assert(property, { endOnFailure: true });
}

it("a needed job gets its own result, and never waits for another's speculation", () => checkLaws(TrialScheduler));

it("those laws catch a scheduler that treats expected jobs as needed", async () => {
  class Eager extends TrialScheduler {
    expect(_, expected) {
      for (const job of expected) void this.run(job);
    }
  }
  await expect(checkLaws(Eager)).rejects.toThrow();
});

it("those laws catch a scheduler that ignores the event limit", async () => {
  class Unlimited extends TrialScheduler {
    run = (job) => super.run(jobOf(job.seed));
  }
  await expect(checkLaws(Unlimited)).rejects.toThrow();
});

it.each([
  [2, 0, 0],
  [4, 0, 0],
  [16, 12, 0],
  [16, 20, 0],
  [16, 3, 9],
])("%i workers with %i needed jobs plan %i expected ones", async (workers, needed, planned) => {
  const { scheduler } = setUp(workers);
  const expected = jobsFrom(100, 20).values();
  scheduler.expect({}, expected);
  for (const job of jobsFrom(0, needed)) void scheduler.run(job);
  await settle();
  expect(20 - [...expected].length).toBe(planned);
});

it("a speculative result is reused, and a speculative error matters only if the needed job repeats it", async () => {
  const { scheduler, started } = setUp(16);
  scheduler.expect({}, jobsFrom(0, 3));
  await settle();
  started[0].end();
  for (const one of started.slice(1)) one.reject(new Error("lost"));
  expect(await scheduler.run(jobOf(0, 10))).toEqual(resultOf(jobOf(0)));
  const asked = scheduler.run(jobOf(1));
  await settle();
  expect(started.map(({ job }) => job.seed)).toEqual([0, 1, 2, 1]);
  started[3].reject(new Error("lost again"));
  await expect(asked).rejects.toThrow("lost again");
});

it("speculation leaves the workers of other studies alone, and yields to their jobs", async () => {
  const { scheduler, executor, running } = setUp(16);
  executor.occupiedWorkers = 9;
  scheduler.expect({}, jobsFrom(100, 20));
  await settle();
  expect(running.size).toBe(3);
  executor.occupiedWorkers = 16;
  void scheduler.run(jobOf(0));
  await settle();
  expect([...running].map(({ job }) => job.seed)).toEqual([0]);
});

it("the jobs follow the number of workers", async () => {
  const { scheduler, executor, running } = setUp(0);
  for (const job of jobsFrom(0, 20)) void scheduler.run(job);
  const counts = [running.size];
  for (executor.workers of [8, 2]) {
    for (const one of running) one.end();
    await settle();
    counts.push(running.size);
  }
  expect(counts).toEqual([1, 8, 2]);
});

it.each([
  ["closing", ({ scheduler }) => scheduler.close()],
  ["an abort", ({ stop }) => stop.abort()],
])("%s cancels the speculative jobs", async (_, end) => {
  const all = setUp(8);
  all.scheduler.expect({}, jobsFrom(0, 20));
  await settle();
  end(all);
  await settle();
  expect([all.started.length, all.running.size]).toEqual([4, 0]);
});
