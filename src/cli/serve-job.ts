/** The worker's side of the job protocol: receives a job and posts progress and the result. */
import { once } from "node:events";
import { parentPort } from "node:worker_threads";
import { setLoading } from "../platform/node/thread.ts";
import type { PostMessage } from "./worker-messages.ts";

/** Runs the job that the parent thread sends. Messages are copied to the parent. */
export async function serveJob<Job, Answer>(
  work: (job: Job, tell: PostMessage<Answer>) => Promise<void>,
): Promise<void> {
  const port = parentPort!;
  setLoading(false);
  const [job] = (await once(port, "message")) as [Job];
  setLoading(true); // the job loads its modules until its first message
  await work(job, (report) => {
    setLoading(false);
    port.postMessage(report);
  });
}
