/** The subcommands of this add-on. */
import { page } from "./cli/page.ts";

export const commands: readonly object[] = [page];
