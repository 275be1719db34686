/** The subcommands of this add-on. */
import { encoders } from "./cli/encoders.ts";

export const commands: readonly object[] = [encoders];
