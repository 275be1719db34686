/** Worker thread of a sweep. It is reused across jobs, so that code is compiled once. */
import { getHeapStatistics } from "node:v8";
import { parentPort } from "node:worker_threads";
import { codeIdentity } from "../../bundle/code-identity.ts";
import { setLoading } from "../../platform/node/thread.ts";
import { type PostAnswer, simulateJob } from "./simulate-job.ts";
import type { SweepJob } from "./worker-messages.ts";

const post: PostAnswer = (answer) => parentPort?.postMessage(answer);
const code = await codeIdentity();
setLoading(false);

parentPort?.on("message", (job: SweepJob) => {
  if (job.code !== code) throw new Error("the program was changed since the sweep began: start it again");
  simulateJob(job, job.arms, post);
  const { total_heap_size: heap, external_memory: external } = getHeapStatistics();
  post({ kind: "idle", memoryBytes: heap + external });
});
