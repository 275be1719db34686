import { expect, it, vi } from "vitest";
import { IdleThreads, poolThreads, SweepPool } from "../../../src/features/sweep/sweep-pool.ts";
import { threadHere } from "../../support/threads-here.ts";

/** Threads that answer after so many ms, by the jobs' `takesMs`. */
function threads() {
  const begun = [];
  vi.spyOn(poolThreads, "begin").mockImplementation(() => {
    const thread = threadHere(async ({ takesMs, arms }, tell) => {
      await new Promise((resolve) => setTimeout(resolve, takesMs));
      tell({ kind: "finished", finished: arms.map(({ id }) => ({ arm: id })), about: undefined });
      tell({ kind: "idle", memoryBytes: 1 });
    });
    const end = vi.spyOn(thread, "terminate");
    begun.push({ isEnded: () => end.mock.calls.length > 0 });
    return thread;
  });
  return begun;
}

const jobs = (...times) => times.map((takesMs, id) => ({ takesMs, arms: [{ id }] })).values();

async function worked(idle, ...times) {
  const done = [];
  const pool = new SweepPool(2, { finished: (results) => done.push(...results) }, idle);
  await pool.work(jobs(...times));
  await pool.finish();
  return done.length;
}

it("uses threads again where they are kept, and ends them with who keeps them", async () => {
  const begun = threads();
  const idle = new IdleThreads();
  for (const round of [1, 2, 3]) expect(await worked(idle, round, 1, 1)).toBe(3);
  expect(begun.map(({ isEnded }) => isEnded())).toEqual([false, false]);
  await idle.end();
  expect(begun.every(({ isEnded }) => isEnded())).toBe(true);
  // Nobody keeps these.
  for (const round of [1, 2]) expect(await worked(undefined, round, 1)).toBe(2);
  expect(begun).toHaveLength(6);
  expect(begun.every(({ isEnded }) => isEnded())).toBe(true);
});

it("keeps no thread that is still at work", async () => {
  const begun = threads();
  const idle = new IdleThreads();
  const pool = new SweepPool(2, { finished: () => void pool.finish() }, idle);
  await pool.work(jobs(1, 60_000));
  await pool.finish();
  expect(begun.map(({ isEnded }) => isEnded())).toEqual([false, true]);
  expect(await worked(idle, 1, 1)).toBe(2);
});
