import { Worker } from "node:worker_threads";
import { describe, expect, it } from "vitest";
import { acquireThread, beginThreadFor } from "../../src/cli/early-thread.ts";
import { poolThreads } from "../../src/platform/node/thread-pool.ts";

/** What a thread says of results that are not there. */
async function answerOf(worker: Worker): Promise<unknown> {
  const answer = new Promise((resolve, reject) => worker.once("message", resolve).once("error", reject));
  worker.postMessage({ name: "runPageJob", input: { folder: "nowhere", withPng: false } });
  const told = await answer;
  await worker.terminate();
  return told;
}

/** The number of a thread that ends at once: those with a lower one began before it. */
const mark = () => new Worker("", { eval: true }).threadId;

/** Commands of other tests in this process may have begun threads that nobody asked for. */
async function takeLeftovers(): Promise<void> {
  const before = mark();
  const taken = [poolThreads.begin() as Worker];
  while (taken.at(-1)!.threadId < before) taken.push(poolThreads.begin() as Worker);
  await Promise.all(taken.map((worker) => worker.terminate()));
}

describe("a thread begun early", () => {
  const refusal = { kind: "rejected", sentences: [expect.stringContaining("nowhere: found no such folder")] };

  it("does the first job, and others get one of their own", async () => {
    beginThreadFor(["report", "nowhere"]);
    const workers = [acquireThread("page"), acquireThread("page")];
    expect(workers[0].threadId).toBeLessThan(workers[1].threadId);
    expect(await Promise.all(workers.map(answerOf))).toEqual([refusal, refusal]);
  });

  it("simulates for a sweep", async () => {
    await takeLeftovers();
    beginThreadFor(["advise", "log.csv"]);
    const later = mark();
    const workers = [poolThreads.begin(), poolThreads.begin()] as Worker[];
    const areEarly = workers.map(({ threadId }) => threadId < later);
    await Promise.all(workers.map((worker) => worker.terminate()));
    expect(areEarly).toEqual([true, false]);
  });

  it("is told nothing where another program is asked for", async () => {
    beginThreadFor(["validate", "nowhere"]);
    beginThreadFor(["report", "--help"]);
    beginThreadFor(["toString", "nowhere"]);
    expect(await answerOf(acquireThread("page"))).toEqual(refusal);
  });
});
