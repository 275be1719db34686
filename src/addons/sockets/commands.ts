/** The subcommands of this add-on. */

import { frame } from "./cli/frame.ts";
import { node } from "./cli/node.ts";
import { por } from "./cli/por.ts";

export const commands: readonly object[] = [node, frame, por];
