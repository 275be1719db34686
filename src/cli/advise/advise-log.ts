/** `resonance advise` for a log: prompts for missing facts, drafts a scenario, simulates, and prints the recommendation. */
import { basename, extname, join } from "node:path";
import * as Prompt from "effect/cli/Prompt";
import { TerminalCapabilities } from "effect/cli/TerminalCapabilities";
import * as Effect from "effect/Effect";
import { printable } from "../../../reports/terminal-text.ts";
import { saveAdvice } from "../../features/advise/advice-file.ts";
import { problemSentences } from "../../features/advise/advice-options.ts";
import type { Assumption } from "../../features/advise/assumptions.ts";
import { type AnswerOptions, compareForLog, readLog, recommendForLog } from "../../features/advise/log-answer.ts";
import { hasTextSensor, type LogDraft, reconcileWithLog } from "../../features/advise/log-draft.ts";
import { comparisonText } from "../../features/advise/radios/comparison-text.ts";
import { adviceText } from "../../features/advise/terminal-text.ts";
import { ALARM_EXPECTED, parseAlarmOption } from "../../features/draft/alarm-option.ts";
import { parseArea } from "../../features/draft/parse-amounts.ts";
import type { PriorityColumn } from "../../input/log/text-columns.ts";
import { ScenarioError } from "../../platform/node/load-scenario.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import { beginSweepThread } from "../early-thread.ts";
import { attempt, attemptSync, type Failure, toFailure, wrongInput } from "../failure.ts";
import { logFailure } from "../inspect-file.ts";
import { runBlocking, withAbortSignal } from "../interruption.ts";
import { toLogReadOptions } from "../log-options.ts";
import { analyseAndWritePage } from "../study-output.ts";
import { jsonText, print, programName } from "../terminal.ts";
import { type AdviseFlags, adviseProgress, longerCommand, parseAdviseFlags } from "./options.ts";

export const advised = Effect.fnUntraced(function* (log: string, typed: AdviseFlags) {
  yield* parseAdviseFlags(typed); // validate the flags before prompting
  const folder = typed.out ?? join("out", `advise-${basename(log, extname(log))}`);
  const startMs = performance.now();
  // Show how the log was parsed before asking about it.
  const asked = { log, folder, wishes: toLogReadOptions(typed), unit: typed.unit, nodes: typed.nodes };
  const first = yield* attemptLogRead(() => readLog(asked, printNote));
  const readMs = performance.now() - startMs;
  const said = yield* promptForMissing(typed, first);
  const saidMs = performance.now();
  const understood = yield* parseAdviseFlags(said);
  const { timeS, prices } = understood;
  const isMarked = said.event !== undefined && typed.event === undefined;
  const question = yield* attemptLogRead(() => {
    const now = { ...asked, wishes: toLogReadOptions(said) };
    return reconcileWithLog(
      understood,
      isMarked ? readLog(now, printNote) : first,
      () => readLog(now, printNote, "all"),
      printNote,
    );
  });
  const program = programName();
  // Ctrl-C stops the search, but the partial result is still printed.
  yield* Effect.uninterruptible(
    Effect.gen(function* () {
      // Reading the log counts against the time limit; prompts do not.
      const options = { folder, timeS: timeS - (readMs + performance.now() - saidMs) / 1000 };
      if (question.isAnyRadio) {
        const { compared, assumed, document } = yield* withProgress((own) =>
          compareForLog(question, { ...options, ...own }),
        );
        if (typed.json) return yield* print(jsonText(document));
        return yield* print(comparisonText(compared, { program, assumed: assumed.map(withFlag) }));
      }
      const { advised, assumed, advice } = yield* withProgress((own) =>
        recommendForLog(question, { ...options, ...own }),
      );
      saveAdvice(folder, advice);
      yield* analyseAndWritePage(folder, advised.study, typed.withLog ? join(folder, SCENARIO_FILE) : undefined);
      if (typed.json) return yield* print(jsonText(advice));
      const longer = longerCommand(program, log, said, timeS);
      yield* print(adviceText(advised, { prices, folder, program, longer, assumed: assumed.map(withFlag) }));
    }),
  );
});

function printNote(sentence: string): void {
  process.stderr.write(`${sentence}\n`);
}

function attemptLogRead<A>(act: () => A): Effect.Effect<A, Failure> {
  return attemptSync(() => runBlocking(act), logFailure);
}

/** "8 nodes (--nodes)". */
function withFlag([words, flag]: Assumption): string {
  return `${words} (${flag})`;
}

/** Prompts in a terminal; elsewhere the defaults apply. */
const promptForMissing = Effect.fnUntraced(function* (typed: AdviseFlags, { drafted, priority }: LogDraft) {
  const { canPrompt } = yield* TerminalCapabilities;
  if (!canPrompt) return typed;
  const said = (text: string) => text.trim() || undefined;
  const alarm = typed.alarm !== undefined || hasTextSensor(drafted) ? typed.alarm : said(yield* PROMPTS.alarm);
  const values = priority === undefined ? undefined : said(yield* eventPrompt(priority));
  const event = values === undefined ? typed.event : `${priority!.column}=${values}`;
  const nodes = typed.nodes ?? (Number(yield* PROMPTS.nodes) || undefined);
  const area = typed.area ?? said(yield* PROMPTS.area);
  const sockets = typed.sockets ?? parseYesNo(yield* PROMPTS.sockets);
  return { ...typed, alarm, event, nodes, area, sockets };
});

/** Shows progress while simulating; Ctrl-C stops early. */
function withProgress<A>(
  work: (listeners: Pick<AnswerOptions, "tell" | "onProgress" | "signal">) => Promise<A>,
): Effect.Effect<A, Failure> {
  beginSweepThread(); // the first stage uses one thread, so load the next meanwhile
  const progress = adviseProgress();
  const failureOf = (error: unknown) =>
    error instanceof ScenarioError ? wrongInput(...problemSentences(error.problems)) : toFailure(error);
  return withAbortSignal(undefined, (signal) =>
    attempt(() => work({ tell: progress.say, onProgress: progress.show, signal }), failureOf),
  ).pipe(Effect.ensuring(Effect.sync(progress.clear)));
}

const check = (isFine: (text: string) => boolean, expected: string) => (text: string) =>
  text.trim() === "" || isFine(text) ? Effect.succeed(text) : Effect.fail(`Expected ${expected}`);

/** Accepts "yes", "No", "y". */
function parseYesNo(text: string): "yes" | "no" | undefined {
  const [letter = ""] = text.trim().toLowerCase();
  return (["yes", "no"] as const).find((word) => word[0] === letter && word.startsWith(text.trim().toLowerCase()));
}

/** For a text log with a priority column. */
const eventPrompt = ({ column, values }: PriorityColumn) =>
  Prompt.String({
    message: `Which messages must not be missed? Those whose ${printable(column)} is … (${printable(values.join(", "))}; Enter: not known)`,
    validate: check(
      (text) => text.split(",").every((one) => values.includes(one.trim())),
      `some of ${printable(values.join(", "))}, with commas between them`,
    ),
  });

/** An empty answer selects the value from the log, or the default. */
const PROMPTS = {
  alarm: Prompt.String({
    message: 'Which readings are an alarm? (such as ">62 °C"; Enter: guess from the log)',
    validate: check((text) => parseAlarmOption(text) !== undefined, ALARM_EXPECTED),
  }),
  nodes: Prompt.String({
    message: "How many nodes will there be? (Enter: as many as in the log, or 8)",
    validate: check((text) => /^[1-9]\d{0,5}$/.test(text.trim()), "a whole number of at least 1"),
  }),
  area: Prompt.String({
    message: 'Over which area? (such as "120 m x 80 m"; Enter: 25 m between nodes)',
    validate: check((text) => parseArea(text) !== undefined, 'two lengths such as "120 m x 80 m"'),
  }),
  sockets: Prompt.String({
    message: "Can relay nodes be mains-powered? (yes or no; Enter: the answer covers both)",
    validate: check((text) => parseYesNo(text) !== undefined, "yes or no"),
  }),
} as const;
