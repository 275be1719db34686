/** Worker thread that repeats runs. */
import { runRerunJob } from "./rerun-work.ts";
import { serveJob } from "./tell.ts";

await serveJob(runRerunJob);
