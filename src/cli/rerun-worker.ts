/** Worker thread that repeats runs. */
import { work } from "./rerun-work.ts";
import { atWork } from "./tell.ts";

await atWork(work);
