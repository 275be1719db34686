/** Worker thread that simulates a scenario. */
import { runScenarioJob } from "../features/run/run-job.ts";
import { serveJob } from "./serve-job.ts";

await serveJob({ runScenarioJob });
