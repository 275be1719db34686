/** Worker thread of a hunt. */
import { parentPort } from "node:worker_threads";
import { setLoading } from "../../platform/node/thread.ts";
import { createTaskServer } from "./trial-tasks.ts";

const serve = createTaskServer();
setLoading(false);
parentPort?.on("message", (job) => parentPort?.postMessage(serve(job)));
