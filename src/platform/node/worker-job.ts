/** The jobs that a thread of the pool accepts, and the handler of each kind. */
import type { SweepJob } from "../../study/job.ts";
import type { Count } from "../../study/progress.ts";
import { type CellCheckJob, checkCells } from "./check-cells.ts";
import { type ProtocolJob, simulateProtocol } from "./protocol-job.ts";
import { simulateJob } from "./simulate-job.ts";

export type WorkerJob = SweepJob | ProtocolJob | CellCheckJob;

/**
 * Runs a job of any kind, and returns its result.
 * @param onProgress receives the number of cells that a check has finished
 */
export function handleJob(job: WorkerJob, onProgress?: (progress: Count) => void): object {
  switch (job.kind) {
    case "run":
    case "prepare":
    case "probe":
    case "trial":
      return simulateJob(job);
    case "protocol":
      return simulateProtocol(job);
    case "check-cells":
      return checkCells(job.sweep, onProgress);
  }
}
