/** Worker thread that renders the page for stored results. */
import { runPageJob } from "../features/run/page-job.ts";
import { serveJob } from "./serve-job.ts";

await serveJob({ runPageJob });
