/** Worker thread of a hunt. */
import { parentPort } from "node:worker_threads";
import { afterPrints } from "../../platform/node/stdout.ts";
import { setLoading } from "../../platform/node/thread.ts";
import { createTaskServer } from "./trial-tasks.ts";

const serve = createTaskServer();

parentPort?.on("message", async (job) => {
  const answer = await serve(job);
  setLoading(false); // only now, since the first job loads users' modules
  afterPrints(() => parentPort?.postMessage(answer));
});
