/** `resonance init`: drafts a scenario for a user's log. */
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { attemptSync, wrongInput } from "./failure.ts";
import { argument, textFlag } from "./flags.ts";
import { logOptions, toLogReadOptions } from "./log-options.ts";
import { print, printToStderr, programName } from "./terminal.ts";

const file = argument("file", "A log of readings, such as a CSV file");
const unit = textFlag("unit", "unit", 'The unit of the readings, e.g. "°C"');
const alarm = textFlag(
  "alarm",
  "rule",
  'Which readings must not be missed: ">62 °C", "<5 °C or >30 °C", "10 °C in 15 min"',
);
const out = textFlag("out", "file", "Write the scenario to this file, which must not exist yet, instead of stdout");

/** A command as the user would type it, with npx if necessary. */
function suggestedCommand(...words: readonly string[]): string {
  return [programName(), ...words].join(" ");
}

export const init = Command.make(
  "init",
  { file, alarm, unit, out, ...logOptions },
  Effect.fnUntraced(function* (options) {
    const { draftScenarioFile: draftInto } = yield* Effect.promise(() => import("./init/write-scenario.ts"));
    const { file } = options;
    const { parseAlarmOption: alarmFrom } = yield* Effect.promise(() => import("../features/advise/advice-options.ts"));
    const { inspectMeshFile: inspectedMesh } = yield* Effect.promise(() => import("./inspect-file.ts"));
    const mesh = yield* inspectedMesh(file);
    if (mesh !== undefined) {
      const cause = `${file} holds no readings: it is ${mesh.kind}, with ${mesh.nodes.length} nodes.`;
      return yield* wrongInput(cause, `${suggestedCommand("advise", file)} answers questions about a mesh.`);
    }
    const given = {
      alarm: yield* attemptSync(() => alarmFrom(options.alarm)),
      wishes: toLogReadOptions(options),
      unit: options.unit,
      out: options.out,
    };
    const { text, sentences } = yield* draftInto(file, given);
    yield* printToStderr(...sentences);
    if (given.out === undefined) return yield* print(text);
    yield* printToStderr(
      `${given.out} is a first scenario: look at its comments, then ${suggestedCommand("run", given.out)} --out FOLDER`,
    );
  }),
).pipe(Command.withDescription("Write a first scenario for a log of readings: columns, range, alarm, protocols"));
