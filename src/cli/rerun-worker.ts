/** Worker thread of the commands that analyse runs. */
import { findBreakEven } from "../features/break-even/index.ts";
import { diffRuns } from "../features/diff/index.ts";
import { explainPath } from "../features/explain/index.ts";
import { replayRun } from "../features/replay/index.ts";
import { serveJob } from "./serve-job.ts";

await serveJob({ diffRuns, explainPath, findBreakEven, replayRun });
