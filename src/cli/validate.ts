/** `resonance validate`: checks a scenario without running it. */
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { wrongInput } from "./failure.ts";
import { backend, changesOf, file, json, set, switchFlag } from "./flags.ts";
import { runBlocking } from "./interruption.ts";
import { ignoredSectionsNote, jsonText, print, printToStderr } from "./terminal.ts";

const resolved = switchFlag("resolved", "Print the scenario with all defaults filled in");

export const validate = Command.make(
  "validate",
  { file, set, backend, json, resolved },
  Effect.fnUntraced(function* (options) {
    const { file, json, resolved } = options;
    if (json && resolved) return yield* wrongInput("--json and --resolved exclude each other.");
    const set = yield* changesOf(options);
    const { summariseCsvSensor: csvFacts, summariseMessageSensor: messageFacts } = yield* Effect.promise(
      () => import("./sensor-log-summary.ts"),
    );
    const { formatLogSummary: summarySentence } = yield* Effect.promise(
      () => import("../features/draft/log-summary.ts"),
    );
    const { formatMessageSummary: messageSentence } = yield* Effect.promise(
      () => import("../features/draft/text-log-summary.ts"),
    );
    const { studySize: studyFacts, formatStudySize: studySentence } = yield* Effect.promise(
      () => import("./study-size.ts"),
    );
    const {
      checkScenario,
      sweepOnlyKeys: leftAside,
      problemLines: sentencesOf,
    } = yield* Effect.promise(() => import("../platform/node/scenario-file.ts"));
    const checked = yield* Effect.sync(() => runBlocking(() => checkScenario({ file, set, seed: undefined })));
    const problems = checked.ok ? [] : checked.problems;
    const warnings = checked.ok ? checked.warnings : [];
    const ignored = checked.ok ? leftAside(checked.scenario) : [];
    const readings = checked.ok ? runBlocking(() => csvFacts(checked.scenario, checked.text)) : undefined;
    const messages = checked.ok ? runBlocking(() => messageFacts(checked.scenario, checked.text)) : undefined;
    const study = checked.ok ? runBlocking(() => studyFacts(checked.scenario, { file, set })) : undefined;
    if (json) {
      const facts = { ...(readings && { readings }), ...(messages && { messages }), ...(study && { study }) };
      const site = checked.ok && checked.site !== undefined ? { site: checked.site } : {};
      const found = { file, valid: checked.ok, problems, warnings, leftAside: ignored, ...site, ...facts };
      yield* print(jsonText(found));
    } else {
      yield* printToStderr(...sentencesOf(problems), ...warnings.map((warning) => `Warning: ${warning}`));
      const problem = (sentence: string): string => `Warning: a sweep cannot start. ${sentence}`;
      if (study !== undefined) yield* printToStderr(...("runs" in study ? study.notes : study.problems.map(problem)));
    }
    if (!checked.ok) return yield* wrongInput();
    if (!json && ignored.length > 0) yield* printToStderr(ignoredSectionsNote(ignored));
    if (resolved) {
      const { stringify } = yield* Effect.promise(() => import("yaml"));
      yield* print(stringify(checked.scenario.readable));
    } else if (!json) {
      const sentences = [checked.site, readings && summarySentence(readings), messages && messageSentence(messages)];
      const facts = sentences.flatMap((one) => (one === undefined ? [] : [`${one}\n`])).join("");
      const size = study !== undefined && "runs" in study ? `${studySentence(study)}\n` : "";
      yield* print(`${facts}${file} can be run.\n${size}`);
    }
  }),
).pipe(Command.withDescription("Check a scenario and the files that it names, without running it"));
