/** `resonance inspect`: shows how a log of readings or a mesh file is interpreted. */

import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { argument, json } from "../../../cli/flags.ts";
import { attemptRead } from "../../../cli/interruption.ts";
import { printResult, printToStderr } from "../../../cli/terminal.ts";
import { logOptions, toLogReadOptions } from "./log-options.ts";

const log = argument("log", "A table of readings, such as CSV, or a file that describes a mesh");

export const inspect = Command.make(
  "inspect",
  { log, json, ...logOptions },
  Effect.fnUntraced(function* ({ log, json, ...logFlags }) {
    const { inspectFile } = yield* Effect.promise(() => import("../draft/inspect-log.ts"));
    const { warnings, ...result } = yield* attemptRead(() => inspectFile(log, toLogReadOptions(logFlags)));
    // The JSON includes the warnings.
    if (!json) yield* printToStderr(...warnings.map((warning) => `Note: ${warning}`));
    yield* printResult(json, result);
  }),
).pipe(
  Command.withDescription(
    "Show how a log is parsed (columns, times, unit, nodes, gaps), or a mesh (nodes, links, positions)",
  ),
);
