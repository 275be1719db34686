// `beginThreadFor(argv)` starts the worker thread that a command will need, ahead of its first job.
// Thread ids increase, so they show which thread was started first.
import { Worker } from "node:worker_threads";
import { describe, expect, it } from "vitest";
import { acquireThread, beginThreadFor } from "../../src/cli/early-thread.ts";
import { poolThreads } from "../../src/platform/node/thread-pool.ts";

/** A worker's reply to a job for a missing result folder. */
async function answerOf(worker: Worker): Promise<unknown> {
  const answer = new Promise((resolve, reject) => worker.once("message", resolve).once("error", reject));
  worker.postMessage({ name: "runPageJob", input: { folder: "nowhere", withPng: false } });
  const reply = await answer;
  await worker.terminate();
  return reply;
}

/** The id of a short-lived thread. Threads with lower ids were started before it. */
const nextThreadId = () => new Worker("", { eval: true }).threadId;

/** Terminates unused threads that other tests' commands started in this process. */
async function takeLeftovers(): Promise<void> {
  const before = nextThreadId();
  const taken = [poolThreads.begin() as Worker];
  while (taken.at(-1)!.threadId < before) taken.push(poolThreads.begin() as Worker);
  await Promise.all(taken.map((worker) => worker.terminate()));
}

describe("a worker thread started early", () => {
  // This reply shows that a thread runs the page worker and has handled the job.
  const missingFolderReply = {
    kind: "rejected",
    sentences: [expect.stringContaining("nowhere")],
  };

  it("takes the first job, and later jobs get a new thread", async () => {
    beginThreadFor(["replay", "nowhere"]);
    const later = nextThreadId();
    const workers = [acquireThread("rerun"), acquireThread("rerun")];
    const areEarly = workers.map(({ threadId }) => threadId < later);
    await Promise.all(workers.map((worker) => worker.terminate()));
    expect(areEarly).toEqual([true, false]);
  });

  it("does not exist for `report`, which may need none", async () => {
    beginThreadFor(["report", "nowhere"]);
    const later = nextThreadId();
    const worker = acquireThread("page");
    expect(worker.threadId).toBeGreaterThan(later);
    expect(await answerOf(worker)).toEqual(missingFolderReply);
  });

  it("becomes the first worker of the simulation pool", async () => {
    await takeLeftovers();
    beginThreadFor(["advise", "log.csv"]);
    const later = nextThreadId();
    const workers = [poolThreads.begin(), poolThreads.begin()] as Worker[];
    const areEarly = workers.map(({ threadId }) => threadId < later);
    await Promise.all(workers.map((worker) => worker.terminate()));
    expect(areEarly).toEqual([true, false]);
  });

  it("does not interfere with a job for a different worker program", async () => {
    beginThreadFor(["validate", "nowhere"]);
    beginThreadFor(["replay", "--help"]);
    beginThreadFor(["toString", "nowhere"]);
    expect(await answerOf(acquireThread("page"))).toEqual(missingFolderReply);
  });
});
