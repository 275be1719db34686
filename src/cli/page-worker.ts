/** Worker thread that renders the page for stored results. */
import { work } from "./page-work.ts";
import { atWork } from "./tell.ts";

await atWork(work);
