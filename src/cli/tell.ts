/** The worker's side of the job protocol: receives a job and posts progress and the result. */
import { once } from "node:events";
import { parentPort } from "node:worker_threads";
import { nowLoading } from "../library/thread.ts";
import type { Tell } from "./port.ts";

/** Runs the job that the parent thread sends. Messages are copied to the parent. */
export async function atWork<Job, Answer>(work: (job: Job, tell: Tell<Answer>) => Promise<void>): Promise<void> {
  const port = parentPort!;
  nowLoading(false);
  const [job] = (await once(port, "message")) as [Job];
  nowLoading(true); // the job loads its modules until its first message
  await work(job, (report) => {
    nowLoading(false);
    port.postMessage(report);
  });
}
