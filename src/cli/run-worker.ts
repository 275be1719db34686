/** Worker thread that simulates a scenario. */
import { runScenarioJob } from "./run-work.ts";
import { serveJob } from "./tell.ts";

await serveJob(runScenarioJob);
