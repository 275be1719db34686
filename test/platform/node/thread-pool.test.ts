import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { afterEach, expect, it, vi } from "vitest";
import { GentleAbort } from "../../../src/platform/node/thread.ts";
import { poolThreads, ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { failedJob } from "../../../src/study/job.ts";
import { threadHere } from "../../support/threads-here.ts";

afterEach(() => vi.restoreAllMocks());

/** Replaces threads by mocks that act on the job's `does`. @returns whether each was terminated */
function fakeThreads(): () => boolean[] {
  const terminations = [];
  vi.spyOn(poolThreads, "begin").mockImplementation(() => {
    const thread = threadHere(({ does }, post) => {
      if (does === "crash") throw new Error("out of memory");
      if (does === "answer") post([{ outcomes: [] }]);
    });
    terminations.push(vi.spyOn(thread, "terminate"));
    return thread;
  });
  return () => terminations.map(({ mock }) => mock.calls.length > 0);
}

/** Runs a job of two simulations (`arms`), in which the thread answers, hangs or crashes. */
const run = (pool, does, { signal } = new AbortController()) =>
  pool.run({ kind: "run", does, seed: "s", arms: [{ id: 1 }, { id: 2 }] }, signal);

it("reuses idle threads and terminates them at its end", async () => {
  const terminated = fakeThreads();
  const pool = new ThreadPool();
  for (const _ of [1, 2, 3]) await Promise.all([run(pool, "answer"), run(pool, "answer")]);
  expect(terminated()).toEqual([false, false]);
  await pool.end();
  expect(terminated()).toEqual([true, true]);
});

it("terminates the thread of an aborted job, without a failure", async () => {
  const terminated = fakeThreads();
  const pool = new ThreadPool();
  const control = new AbortController();
  const aborted = run(pool, "hang", control);
  control.abort();
  expect(await aborted).toBeUndefined();
  expect(await run(pool, "answer")).toHaveLength(1);
  expect(terminated()).toEqual([true, false]);
});

it("lets a job finish after a gentle abort, and leaves no listener on its thread", async () => {
  const terminated = fakeThreads();
  const pool = new ThreadPool();
  const control = new AbortController();
  const aborted = run(pool, "answer", control);
  control.abort(new GentleAbort());
  expect(await aborted).toHaveLength(1);
  expect(terminated()).toEqual([false]);
  await pool.end();
  expect(vi.mocked(poolThreads.begin).mock.results[0].value.eventNames()).toEqual([]);
});

it("does not reuse a thread that has died while idle", async () => {
  fakeThreads();
  const pool = new ThreadPool();
  await run(pool, "answer");
  const thread = vi.mocked(poolThreads.begin).mock.results[0].value;
  await Promise.all([once(thread, "exit"), thread.terminate()]);
  expect(await run(pool, "answer")).toEqual([{ outcomes: [] }]);
});

it("throws if a thread dies and the caller treats that as fatal", async () => {
  fakeThreads();
  const isDeathFatal = true;
  await expect(new ThreadPool().run({ does: "crash" }, new AbortController().signal, isDeathFatal)).rejects.toThrow(
    "memory",
  );
});

it("fails the simulations of a thread that dies, and replaces it", async () => {
  fakeThreads();
  const pool = new ThreadPool();
  const failure = expect.stringContaining("out of memory");
  expect(await run(pool, "crash")).toMatchObject([{ outcomes: [1, 2].map((arm) => ({ arm, seed: "s", failure })) }]);
  expect(await run(pool, "answer")).toEqual([{ outcomes: [] }]);
});

/** Runs a job in threads that report these failures in turn. */
function runFailing(kind, failures: string[], isDeathFatal = false) {
  const pool = new ThreadPool(() => threadHere((job, post) => post(failedJob(job, 0, failures.shift()!))));
  return pool.run({ kind, seed: "s", arms: [{ id: 1 }] }, new AbortController().signal, isDeathFatal);
}

it("never gives a search or a queue a failed allocation as a result", async () => {
  // Only a main thread survives the attempt.
  const allocate = "try { new ArrayBuffer(Number.MAX_SAFE_INTEGER) } catch ({ message }) { message }";
  const failure = `own.ts:2: ${execFileSync(process.execPath, ["--print", allocate], { encoding: "utf8" }).trim()}`;
  await expect(runFailing("trial", [failure, failure])).rejects.toThrow("out of memory");
  for (const kind of ["run", "trial"])
    await expect(runFailing(kind, [failure, "other"], true)).rejects.toThrow("out of memory");
  expect(await runFailing("trial", [failure, "other"])).toMatchObject({ outcome: { failure: "other" } });
  expect(await runFailing("run", ["other"], true)).toMatchObject([{ outcomes: [{ failure: "other" }] }]);
  expect(await runFailing("run", [failure])).toMatchObject([{ outcomes: [{ failure }] }]);
});
