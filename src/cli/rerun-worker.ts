/** Worker thread that repeats runs. */
import { runRerunJob } from "./rerun-job.ts";
import { serveJob } from "./serve-job.ts";

await serveJob(runRerunJob);
