/** `resonance init`: drafts a scenario for a user's log or recordings. */

import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { wrongInput } from "../../../cli/failure.ts";
import { argument, json, textFlag } from "../../../cli/flags.ts";
import { attemptRead } from "../../../cli/interruption.ts";
import { checkOutputFile, writeOutputFile } from "../../../cli/output-file.ts";
import { jsonText, print, printToStderr, programName } from "../../../cli/terminal.ts";
import { commandWith, logOptions, toLogReadOptions } from "./log-options.ts";
import { moreFiles, recordingOptions, toRecordingHints } from "./recording-options.ts";

const file = argument(
  "file",
  "A log of readings or messages, such as a CSV file or a syslog; or labelled recordings: a file, folder, zip or pattern",
);
const unit = textFlag("unit", "unit", 'The unit of the readings, e.g. "°C"');
const alarm = textFlag(
  "alarm",
  "rule",
  'Which readings must not be missed: ">62 °C", "<5 °C or >30 °C", "10 °C in 15 min"',
);
const out = textFlag("out", "file", "Write the scenario to this file instead of stdout");
const DRAFT = { writer: "init" };

export const init = Command.make(
  "init",
  { file, moreFiles, alarm, unit, out, json, ...logOptions, recordingOptions },
  Effect.fnUntraced(function* ({ file, moreFiles, alarm, unit, out, json, recordingOptions, ...logFlags }) {
    if (out !== undefined) yield* checkOutputFile(out, DRAFT);
    const { draftForLog, draftForRecordings } = yield* Effect.promise(() => import("../draft/index.ts"));
    const { parseAlarmOption } = yield* Effect.promise(() => import("../logs/advice-options.ts"));
    const { readMeshFile } = yield* Effect.promise(() => import("../mesh/mesh-file.ts"));
    const study = yield* attemptRead(() => {
      const sources = [file, ...moreFiles];
      const hints = toRecordingHints(sources, recordingOptions, { alarm, unit, ...logFlags });
      return hints && draftForRecordings(sources, out, hints);
    });
    const mesh = study ? undefined : yield* attemptRead(() => readMeshFile(file));
    if (mesh !== undefined) {
      const cause = `${file} contains no readings: it is ${mesh.kind}, with ${mesh.nodes.length} nodes.`;
      return yield* wrongInput(cause, `${shellCommand(programName(), "advise", file)} answers questions about a mesh.`);
    }
    const { readAsking } = yield* Effect.promise(() => import("./column-prompts.ts"));
    const readLog = readAsking(
      logFlags,
      (flags) => draftForLog(file, out, { alarm: parseAlarmOption(alarm), hints: toLogReadOptions(flags), unit }),
      (flags) => commandWith(programName(), ["init", file], { alarm, unit, out, json, ...flags }),
    );
    const draft = study ?? (yield* readLog).result;
    if (out !== undefined) yield* writeOutputFile(out, [draft.scenario], DRAFT);
    if (json) return yield* print(jsonText(draft));
    yield* printToStderr(...draft.notes);
    const { minilmFlags, minilmWarning, distilledFlags } = draft;
    const command = (verb: string, ...flags: readonly string[]): string =>
      shellCommand(programName(), verb, out ?? "FILE", ...flags);
    const next = study || minilmFlags !== undefined ? command("sweep") : command("run", "--out", "FOLDER");
    yield* out === undefined
      ? print(draft.scenario)
      : printToStderr(`Wrote ${out}. Review its comments, then: ${next}`);
    if (minilmFlags) yield* printToStderr(`With MiniLM, which is downloaded once: ${command("sweep", ...minilmFlags)}`);
    if (minilmWarning) yield* printToStderr(minilmWarning);
    if (distilledFlags)
      yield* printToStderr(
        `With a table that fits a microcontroller, distilled from MiniLM; name earlier texts if you have them: ${command("sweep", ...distilledFlags)}`,
      );
  }),
).pipe(
  Command.withDescription(
    "Write a first scenario for a log of readings or messages, or a study of labelled recordings",
  ),
);
