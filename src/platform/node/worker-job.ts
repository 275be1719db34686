/** The jobs that a thread of the pool accepts, and the handler of each kind. */
import type { JobProgress, SweepJob } from "../../study/job.ts";
import type { Count } from "../../study/progress.ts";
import { type CellCheckJob, checkCells } from "./check-cells.ts";
import { type ProtocolJob, simulateProtocol } from "./protocol-job.ts";
import { simulateJob } from "./simulate-job.ts";

export type WorkerJob = SweepJob | ProtocolJob | CellCheckJob;

/**
 * Runs a job of any kind, and returns its result.
 * @param onProgress receives a study's job's progress, or the number of cells that a check has finished
 */
export function handleJob(job: WorkerJob, onProgress?: (progress: Count | JobProgress) => void): object {
  switch (job.kind) {
    case "run":
    case "prepare":
    case "probe":
    case "trial":
      return simulateJob(job, onProgress);
    case "protocol":
      return simulateProtocol(job);
    case "check-cells":
      return checkCells(job.sweep, onProgress);
  }
}
