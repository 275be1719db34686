/** Single runs, for the library. Worker threads import `run-job.ts` and `page-job.ts`, so that each loads only its own code. */
export { writeResults } from "./results.ts";
export { type Run, type RunOptions, run } from "./run.ts";
export type { PageSource } from "./run-record.ts";
