/** Writing to stdout and stderr, and terminal capabilities. */
import { fstatSync, writeSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import { TerminalCapabilities } from "effect/cli/TerminalCapabilities";
import * as Effect from "effect/Effect";
import type { CommandResult } from "../features/command-result.ts";
import { resultStream } from "../platform/node/stdout.ts";
import { tryRead } from "../platform/node/try-read.ts";
import { attempt, attemptSync, type Failure, notWritten, wrongResult } from "./failure.ts";

/** Assumed width of a pipe or file. */
const PIPE_COLUMNS = 100;

/** Width and colour support of stdout; respects NO_COLOR, FORCE_COLOR and TERM=dumb. */
export const terminalStyle = Effect.map(TerminalCapabilities, ({ canColor }) => ({
  colour: canColor,
  width: columns(process.stdout.columns),
}));

/** The width of progress lines. */
export function stderrColumns(stream: { readonly columns?: number } = process.stderr): number {
  return columns(stream.columns);
}

/** Some terminals report 0 for an unknown width. */
function columns(terminal: number | undefined): number {
  const candidates = [terminal, Number(process.env.COLUMNS)];
  return candidates.find((width) => width !== undefined && Number.isInteger(width) && width > 0) ?? PIPE_COLUMNS;
}

/** Error codes of a closed pipe, for the first and later writes. */
const CLOSED_PIPE_CODES = ["EPIPE", "ERR_STREAM_DESTROYED"];

/** Writes to stdout and waits for completion. A closed pipe (`| head`) is not a failure; other errors, such as a full disk, are. */
export function print(text: string | Uint8Array): Effect.Effect<void, Failure> {
  return Effect.asVoid(printIfOpen(text));
}

/** Prints a feature's result: its data as JSON or its answer as text, then its notes. */
export const printResult = Effect.fnUntraced(function* (isJson: boolean, result: CommandResult) {
  const { data, answer } = result;
  if (isJson) yield* print(jsonText(data));
  else if (answer !== undefined) {
    const { answerText } = yield* Effect.promise(() => import("../../reports/answer/terminal.ts"));
    yield* print(answerText(answer, { ...(yield* terminalStyle), isFull: true }));
  }
  yield* printNotes(result);
});

/** Prints a result's notes, and fails if it found something wrong. */
export function printNotes({ notes = [], failure }: Pick<CommandResult, "notes" | "failure">) {
  return Effect.andThen(
    printToStderr(...notes),
    failure === undefined ? Effect.void : Effect.fail(wrongResult(...failure)),
  );
}

/** Runs a feature and prints its result. Commands import their feature inside `work`, which keeps start-up fast. */
export function runFeature(isJson: boolean, work: (signal: AbortSignal) => Promise<CommandResult>) {
  return Effect.flatMap(attempt(work), (result) => printResult(isJson, result));
}

/** Prints pieces until the pipe closes, yielding between them for Ctrl-C. */
export const printAll = Effect.fnUntraced(function* (chunks: Iterable<string | Uint8Array>) {
  for (const chunk of chunks) {
    const isOpen = yield* printIfOpen(chunk);
    if (!isOpen) return;
    yield* Effect.promise(() => setImmediate());
  }
});

/** @returns whether the pipe is still open */
function printIfOpen(text: string | Uint8Array): Effect.Effect<boolean, Failure> {
  return Effect.suspend(() => {
    if (tryRead(() => fstatSync(process.stdout.fd).isFile()))
      return Effect.as(writeFile(process.stdout.fd, text), true);
    return Effect.catch(Effect.as(write(resultStream, text), true), (error: NodeJS.ErrnoException) =>
      CLOSED_PIPE_CODES.includes(error.code ?? "") ? Effect.succeed(false) : Effect.fail(notWritten(error)),
    );
  });
}

/** {@link printToStderr} for the `onNote` callbacks of features. */
export function printNote(...sentences: readonly string[]): void {
  Effect.runFork(printToStderr(...sentences));
}

/** Writes lines to stderr, ignoring errors. */
export function printToStderr(...sentences: readonly string[]): Effect.Effect<void> {
  return Effect.ignore(write(process.stderr, sentences.map((sentence) => `${sentence}\n`).join("")));
}

function write(stream: Pick<typeof resultStream, "write">, text: string | Uint8Array): Effect.Effect<void, Error> {
  if (text.length === 0) return Effect.void;
  return Effect.callback<void, Error>((resume) => {
    stream.write(text, (error) => resume(error ? Effect.fail(error) : Effect.void));
  });
}

/** Loops, because on a nearly full disk a write can be silently partial. */
function writeFile(descriptor: number, text: string | Uint8Array): Effect.Effect<void, Failure> {
  return attemptSync(() => {
    const bytes = Buffer.from(text);
    resultStream.writes++;
    for (let from = 0; from < bytes.length;) from += writeSync(descriptor, bytes, from);
  }, notWritten);
}

/** Stops stream errors from crashing the process; each write handles its own. */
export function tolerateClosedPipes(): void {
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => {});
}

/** A document as `--json` prints it. */
export function jsonText(document: unknown): string {
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

/** The program name as it was invoked, for suggested commands. */
export function programName(): string {
  return process.env.npm_command === "exec" ? "npx resonance" : "resonance";
}
