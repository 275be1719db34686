/** Worker thread of a sweep. It is reused across jobs, so that code is compiled once. */
import { getHeapStatistics } from "node:v8";
import { parentPort } from "node:worker_threads";
import { codeIdentity } from "../../bundle/code-identity.ts";
import { nowLoading } from "../thread.ts";
import type { SweepJob } from "./port.ts";
import { simulate, type TellPool } from "./sweep-work.ts";

const tell: TellPool = (answer) => parentPort?.postMessage(answer);
const code = await codeIdentity();
nowLoading(false);

parentPort?.on("message", (job: SweepJob) => {
  if (job.code !== code) throw new Error("the program was changed since the sweep began: start it again");
  simulate(job, job.arms, tell);
  const { total_heap_size: heap, external_memory: external } = getHeapStatistics();
  tell({ kind: "idle", memoryBytes: heap + external });
});
