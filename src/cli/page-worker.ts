/** Worker thread that renders the page for stored results. */
import { runPageJob } from "./page-work.ts";
import { serveJob } from "./tell.ts";

await serveJob(runPageJob);
