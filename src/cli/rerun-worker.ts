/** Worker thread of the commands that analyse runs or train models. */

import { findBreakEven } from "../features/break-even/index.ts";
import { diffRuns } from "../features/diff/index.ts";
import { explainPath } from "../features/explain/index.ts";
import { replayRun } from "../features/replay/index.ts";
import { trainMissingModels } from "../features/train/missing-models.ts";
import { trainModels } from "../features/train/train-job.ts";
import { serveJob } from "./serve-job.ts";

await serveJob({ replayRun, trainModels, trainMissingModels, findBreakEven, diffRuns, explainPath });
