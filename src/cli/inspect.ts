/** `resonance inspect`: shows how a log of readings or a mesh file is interpreted. */
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { argument, json } from "./flags.ts";
import { logOptions, toLogReadOptions } from "./log-options.ts";
import { jsonText, print, printToStderr } from "./terminal.ts";

const log = argument("log", "A table of readings, such as CSV, or a file that describes a mesh");

export const inspect = Command.make(
  "inspect",
  { log, json, ...logOptions },
  Effect.fnUntraced(function* ({ log, json, ...given }) {
    const { inspectLogFile: inspected, inspectMeshFile: inspectedMesh } = yield* Effect.promise(
      () => import("./inspect-file.ts"),
    );
    const mesh = yield* inspectedMesh(log);
    if (mesh !== undefined) {
      const { formatMeshSummary: meshText } = yield* Effect.promise(() => import("../features/mesh/mesh-summary.ts"));
      return yield* print(json ? jsonText(mesh) : meshText(mesh));
    }
    const summary = yield* inspected(log, toLogReadOptions(given));
    if ("texts" in summary) {
      const { formatTextLogInspection: textsText } = yield* Effect.promise(
        () => import("../features/draft/text-log-summary.ts"),
      );
      return yield* print(json ? jsonText(summary) : textsText(summary));
    }
    if (json) return yield* print(jsonText(summary));
    yield* printToStderr(...summary.warnings.map((warning) => `Note: ${warning}`));
    const { formatLogInspection: inspectedText } = yield* Effect.promise(
      () => import("../features/draft/inspect-log.ts"),
    );
    return yield* print(inspectedText(summary));
  }),
).pipe(
  Command.withDescription(
    "Show how a log is parsed (columns, times, unit, nodes, gaps), or a mesh (nodes, links, positions)",
  ),
);
