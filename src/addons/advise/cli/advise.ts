/** `resonance advise`: recommends a protocol and settings for a log of readings, or answers questions about a mesh. */

import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import { TerminalCapabilities } from "effect/cli/TerminalCapabilities";
import * as Effect from "effect/Effect";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import type { Answer } from "../../../../reports/answer/answer.ts";
import { beginSweepThread } from "../../../cli/early-thread.ts";
import { attempt, wrongInput } from "../../../cli/failure.ts";
import { argument, type FlagValues, json, optional, textFlag, withLog } from "../../../cli/flags.ts";
import { attemptRead, withAbortSignal } from "../../../cli/interruption.ts";
import { progressLine } from "../../../cli/live-status.ts";
import { print, printResult, printToStderr, programName, terminalStyle } from "../../../cli/terminal.ts";
import type { SweepProgress } from "../../../study/progress.ts";
import type { ParsedMesh } from "../../importers/api.ts";
import type { Stage } from "../logs/stages.ts";
import { commandWith, flagName, logOptions, toLogReadOptions } from "./log-options.ts";

const log = argument("log", "A log of readings, such as a CSV file; or a file that describes a mesh");

const flags = {
  alarm: textFlag("alarm", "rule", 'Which readings matter: ">62 °C", "<5 °C or >30 °C", "10 °C in 15 min"'),
  nodes: optional(Flag.Int("nodes"), "Number of nodes"),
  area: textFlag("area", "size", 'Deployment area: "120 m x 80 m"'),
  board: textFlag("board", "name", "The nodes' board (resonance list boards), or a module: ./my-board.ts"),
  radio: textFlag("radio", "name", "Radio: wifi, lora, ble or ieee802154; any compares all radios"),
  battery: textFlag("battery", "name", 'Battery: "CR2032", "2 AA", or a capacity: "2000 mAh", "6 Wh"'),
  mains: optional(Flag.Int("mains"), "Gateways on mains power (default: 1)"),
  sockets: optional(
    Flag.Literals("sockets", ["yes", "no"]),
    "Whether relay nodes can be mains-powered (default: the answer covers both)",
  ),
  mayMiss: textFlag("may-miss", "share", "Share of the alarms that may be missed (default: 1 %)"),
  encoder: textFlag(
    "encoder",
    "kind",
    'For a log of messages, the encoder as in a scenario: minilm, "{ kind: sentence, folder: ./my-model }" (default: letter-grams)',
  ),
  batteryCost: textFlag("battery-cost", "money", 'Price of a battery: "3 €"'),
  visitCost: textFlag("visit-cost", "money", 'Cost of a battery-change visit: "40 €"'),
  time: textFlag(
    "time",
    "time",
    "Time limit, at least 10 s (default: 3 min; 45 s for a mesh); an unfinished answer is marked as preliminary",
  ),
  unit: textFlag("unit", "unit", 'The unit of the readings, e.g. "°C"'),
  out: textFlag("out", "folder", "Folder for the scenario, results and page (default: out/advise-NAME)"),
  places: textFlag("places", "file", "For a mesh file with links only: a file with the nodes' positions and hardware"),
  gateway: textFlag("gateway", "name", "For a mesh: the sink node (default: the file's, or a central one)"),
  withLog,
  json,
  ...logOptions,
};

type Flags = FlagValues<typeof flags>;

export const advise = Command.make(
  "advise",
  { log, ...flags },
  Effect.fnUntraced(function* ({ log, ...args }) {
    const { readMeshFile } = yield* Effect.promise(() => import("../mesh/mesh-file.ts"));
    const mesh = yield* attemptRead(() => readMeshFile(log));
    const { defaultAdviceFolder } = yield* Effect.promise(() => import("../advice-folder.ts"));
    const folder = args.out ?? (yield* attempt(() => defaultAdviceFolder(log)));
    yield* mesh === undefined ? adviseOnLog(log, folder, args) : adviseOnMesh(log, mesh, folder, args);
  }),
).pipe(Command.withDescription("Recommend a protocol and settings from a log of sensor readings"));

const adviseOnLog = Effect.fnUntraced(function* (log: string, folder: string, typedArgs: Flags) {
  for (const option of ["places", "gateway"] as const)
    if (typedArgs[option] !== undefined) return yield* wrongInput(`--${option} is for meshes, and ${log} is a log.`);
  yield* parseFlags(typedArgs); // before any prompt
  const { openLog } = yield* Effect.promise(() => import("../../../platform/node/open-log.ts"));
  const { openLogQuestion, readLog } = yield* Effect.promise(() => import("../logs/index.ts"));
  const { adviseInFolder } = yield* Effect.promise(() => import("../logs/in-folder.ts"));
  const { log: notify } = progressLine();
  const { readAsking } = yield* Effect.promise(() => import("./column-prompts.ts"));
  // Reading the log counts against the time limit; prompts do not.
  let readMs = 0;
  const read = (args: Flags) => {
    const startMs = performance.now();
    const draft = readLog(
      { path: log, text: openLog(log), hints: toLogReadOptions(args), unit: args.unit, folder },
      notify,
    );
    readMs += performance.now() - startMs;
    return draft;
  };
  const first = yield* readAsking(typedArgs, read, (args) => commandWith(programName(), ["advise", log], args));
  const prompts =
    (yield* TerminalCapabilities).canPrompt && (yield* Effect.promise(() => import("./advise-prompts.ts")));
  const given = { ...first.flags, ...(prompts && (yield* prompts.promptForMissing(first.flags, first.result))) };
  const parsed = yield* parseFlags(given);
  const question = yield* attemptRead(() =>
    openLogQuestion(given.event === first.flags.event ? first.result : read(given), parsed, notify),
  );
  const timeS = parsed.timeS - readMs / 1000;
  const { isAnyRadio, prices } = parsed;
  beginSweepThread(); // the first stage uses one thread, so load the next meanwhile
  // Ctrl-C stops the search, but the partial result is still printed.
  yield* Effect.gen(function* () {
    const { document, present, save } = yield* withProgress(undefined, (signal, onProgress) =>
      adviseInFolder(question, { folder, timeS, isAnyRadio, notify, signal, onProgress }),
    );
    yield* attempt(() => save(given.withLog));
    const program = programName();
    const longer = longerCommand(program, log, given, parsed.timeS);
    yield* printAdvice(given.json, document, present({ prices, program, longerCommand: longer }));
  }).pipe(Effect.uninterruptible);
});

/** Flags that do not apply to a mesh, or that its file determines. */
const LOG_ONLY_FLAGS = "alarm nodes area board radio mains sockets mayMiss encoder batteryCost visitCost unit".split(
  " ",
);
/** Default time limit for simulating a mesh. Our choice: the whole answer takes under a minute. */
const MESH_TIME_S = 45;

const adviseOnMesh = Effect.fnUntraced(function* (file: string, mesh: ParsedMesh, folder: string, args: Flags) {
  const startMs = performance.now();
  const { deployment, timeS } = yield* parseFlags(args);
  const ignored = LOG_ONLY_FLAGS.filter((name) => args[name as keyof Flags] !== undefined).map(flagName);
  if (ignored.length > 0) yield* printToStderr(`${ignored.join(", ")}: for logs only; ignored for a mesh.`);
  const { concludeMesh, openMesh, overrunCheck, sweepMesh } = yield* Effect.promise(
    () => import("../mesh/in-folder.ts"),
  );
  const { meshJson, simulationAnswer, topologyAnswer } = yield* Effect.promise(() => import("../mesh/answer.ts"));
  const { places, gateway } = args;
  const analysis = yield* attemptRead(() =>
    openMesh(file, mesh, folder, { places, gateway, battery: deployment.battery }),
  );
  // The graph's answers are known at once, so they are printed before the simulation.
  const withLinks = shellCommand(programName(), "advise", "NEIGHBOURS", "--places", places ?? file);
  if (!args.json) yield* printResult(false, { data: analysis, answer: topologyAnswer(analysis, withLinks) });
  const limitS = args.time === undefined ? MESH_TIME_S : timeS;
  const remainingS = () => Math.max(0, limitS - (performance.now() - startMs) / 1000);
  const study = yield* withProgress(remainingS(), (signal, onProgress) =>
    sweepMesh(analysis, { folder, signal, onProgress: (progress) => onProgress("look", progress) }),
  );
  const findings = yield* attemptRead(() => concludeMesh(analysis, study, folder, overrunCheck(limitS, remainingS())));
  if (!args.json) yield* print("\n");
  const longer = longerCommand(programName(), file, args, limitS);
  if (args.json && findings?.isSettled === false)
    yield* printToStderr(`The time ran out, so the answer is preliminary. For a final answer: ${longer}`);
  const answer = simulationAnswer(analysis, findings, folder, programName(), longer);
  yield* printAdvice(args.json, meshJson(analysis, findings, folder), answer);
});

const printAdvice = Effect.fnUntraced(function* (isJson: boolean, data: unknown, answer: Answer) {
  if (isJson) return yield* printResult(true, { data });
  const { adviceText } = yield* Effect.promise(() => import("../terminal-text.ts"));
  yield* print(adviceText(answer, yield* terminalStyle));
});

/** A failure names the invalid flag. */
function parseFlags(args: Flags) {
  return attempt(async () => (await import("../logs/advice-options.ts")).parseAdviceInput(args));
}

const STAGE_TEXTS: { readonly [stage in Stage]: (progress: SweepProgress) => string } = {
  look: ({ simulationsDone, simulations }) => `Trying settings: ${simulationsDone} of ${simulations} simulations`,
  judge: ({ seedsDone }) => `Confirming: ${seedsDone} simulated with fresh seeds (Ctrl-C to stop early)`,
  vary: () => "Running the sensitivity analysis (Ctrl-C to stop early)",
  break: () => "Injecting faults (Ctrl-C to stop early)",
};

/** Shows progress while simulating. The signal aborts on Ctrl-C or after `timeS`. */
function withProgress<A>(
  timeS: number | undefined,
  work: (signal: AbortSignal, onProgress: (stage: Stage, progress: SweepProgress) => void) => Promise<A>,
) {
  const line = progressLine();
  return withAbortSignal(timeS, (signal) =>
    attempt(() => work(signal, (stage, progress) => line.replace(STAGE_TEXTS[stage](progress)))),
  ).pipe(Effect.ensuring(Effect.sync(line.clear)));
}

/** Factor by which the suggested command raises the time limit. Our choice. */
const TIME_FACTOR = 4;

/** The command that repeats the question, prompted options included, with more time than `timeS`. */
export function longerCommand(program: string, log: string, args: Flags, timeS: number): string {
  return commandWith(program, ["advise", log], { ...args, time: `${Math.ceil((TIME_FACTOR * timeS) / 60)} min` });
}
