/** `resonance inspect`: shows how a log of readings, a set of recordings or a mesh file is interpreted. */

import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { argument, json } from "../../../cli/flags.ts";
import { attemptRead } from "../../../cli/interruption.ts";
import { printResult, printToStderr } from "../../../cli/terminal.ts";
import { logOptions, toLogReadOptions } from "./log-options.ts";
import { moreFiles, recordingOptions, toRecordingHints } from "./recording-options.ts";

const log = argument(
  "log",
  "A table of readings, such as CSV; recordings in a file, folder, zip or pattern; or a file that describes a mesh or tracks",
);

export const inspect = Command.make(
  "inspect",
  { log, moreFiles, json, ...logOptions, recordingOptions },
  Effect.fnUntraced(function* ({ log, moreFiles, json, recordingOptions, ...logFlags }) {
    const { inspectFiles } = yield* Effect.promise(() => import("../draft/inspect-recordings.ts"));
    const sources = [log, ...moreFiles];
    const { warnings, ...result } = yield* attemptRead(() =>
      inspectFiles(sources, toLogReadOptions(logFlags), toRecordingHints(sources, recordingOptions, logFlags)),
    );
    // The JSON includes the warnings.
    if (!json) yield* printToStderr(...warnings.map((warning) => `Note: ${warning}`));
    yield* printResult(json, result);
  }),
).pipe(
  Command.withDescription(
    "Show how a log is parsed (columns, times, unit, nodes, gaps), recordings (groups, states, rates), a mesh (nodes, links, positions), or tracks (extent, speeds)",
  ),
);
