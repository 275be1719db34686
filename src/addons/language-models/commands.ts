/** The subcommands of this add-on. */
import { cluster } from "./cli/cluster.ts";

export const commands: readonly object[] = [cluster];
