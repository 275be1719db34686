/** Worker thread that simulates a scenario. */
import { work } from "./run-work.ts";
import { atWork } from "./tell.ts";

await atWork(work);
