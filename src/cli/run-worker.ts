/** Worker thread that simulates a scenario. */
import { runScenarioJob } from "./run-job.ts";
import { serveJob } from "./serve-job.ts";

await serveJob(runScenarioJob);
