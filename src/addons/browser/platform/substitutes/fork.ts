/** Browser stub for `src/run/checkpoint/fork.ts`: pages neither save nor fork a run. */
import { build } from "../../../../run/setup/build.ts";

/** Builds the scenario as it is written. */
export const buildForked: typeof build = (scenario, text) => build(scenario, text);

export const checkInstant = undefined;
