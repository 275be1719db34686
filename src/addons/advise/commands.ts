/** The subcommands of this add-on. */

import { advise } from "./cli/advise.ts";
import { init } from "./cli/init.ts";
import { inspect } from "./cli/inspect.ts";

export const commands: readonly object[] = [inspect, init, advise];
