/** Prints a command's failure. With `--json`, a command that ends without its document also prints one that names the failure. */
import * as Cause from "effect/Cause";
import * as Effect from "effect/Effect";
import { resultStream } from "../platform/node/stdout.ts";
import { EXIT_INTERRUPTED, type Failure, type FailureCode, toFailure } from "./failure.ts";
import { print, printToStderr } from "./terminal.ts";

/** Reads the words as the parser does, since it returns no flags for bad usage. */
export function wantsJson(words: readonly string[]): boolean {
  const flags = words.includes("--") ? words.slice(0, words.indexOf("--")) : words;
  const at = flags.findLastIndex((word) => /^--json(=|$)/.test(word));
  return at >= 0 && !/^(false|no|off|0|n)$/.test(flags[at].split("=")[1] ?? flags[at + 1] ?? "");
}

/** One line, so that it is valid in the JSON Lines of `node` too. */
function failureDocument(code: FailureCode, message: string, exitCode: number): string {
  return `${JSON.stringify({ error: { code, message, exitCode } })}\n`;
}

/** Runs a command, and prints its failure. */
export function reportFailure<R>(command: Effect.Effect<void, unknown, R>, isJson: boolean) {
  const reported = command.pipe(
    Effect.catchCause((cause) =>
      Cause.hasInterruptsOnly(cause) ? Effect.interrupt : Effect.fail(toFailure(Cause.squash(cause))),
    ),
    // The presenter has already printed a usage error.
    Effect.tapError(({ code, sentences }) => (code === "usage" ? Effect.void : printToStderr(...sentences))),
  );
  return isJson ? withFailureDocument(reported) : reported;
}

/** Prints a command's failure as JSON, if it has printed nothing. */
function withFailureDocument<R>(command: Effect.Effect<void, Failure, R>) {
  return Effect.suspend(() => {
    const { writes } = resultStream;
    return Effect.onError(command, (cause) => {
      if (resultStream.writes > writes) return Effect.void;
      if (Cause.hasInterruptsOnly(cause))
        return Effect.ignore(print(failureDocument("interrupted", "Interrupted.", EXIT_INTERRUPTED)));
      const { code = "failed", sentences, exitCode } = toFailure(Cause.squash(cause));
      return Effect.ignore(print(failureDocument(code, sentences.join("\n"), exitCode)));
    });
  });
}

/** Covers the ends that bypass a command's error handling: `process.exit()` and uncaught exceptions in the main thread. */
export function reportEarlyExit(words: readonly string[]): void {
  if (!wantsJson(words)) return;
  let uncaught: string | undefined;
  process.on("uncaughtExceptionMonitor", (error) => {
    uncaught = String(error);
  });
  process.on("exit", (exitCode) => {
    if (resultStream.writes > 0) return;
    const message =
      uncaught ?? "The process ended early. In a module, throw an error instead of calling process.exit().";
    resultStream.write(failureDocument(uncaught === undefined ? "exit" : "exception", message, exitCode));
  });
}
