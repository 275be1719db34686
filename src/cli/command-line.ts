/** Parses and runs a command line, and reports failures. */
import * as NodeServices from "@effect/platform-node/NodeServices";
import * as Cause from "effect/Cause";
import * as CliConfig from "effect/cli/CliConfig";
import { runWith } from "effect/cli/Command";
import * as GlobalFlag from "effect/cli/GlobalFlag";
import * as Effect from "effect/Effect";
import * as Layer from "effect/Layer";
import { VERSION } from "../experiment/version.ts";
import { app } from "./app.ts";
import { type Failure, toFailure, wrongInput } from "./failure.ts";
import { presenter } from "./help.ts";
import { printToStderr } from "./terminal.ts";

const config = CliConfig.layer({ builtIns: [GlobalFlag.Help, GlobalFlag.Version, GlobalFlag.Completions] });

/** Runs a command line. A failure is printed to stderr and carries the exit code. */
export function runCommandLine(words: readonly string[]): Effect.Effect<void, Failure> {
  return runWith(app, { version: VERSION })(joinNegativeValues(words)).pipe(
    // The presenter has already printed the usage error.
    Effect.catchTag("ShowHelp", () => Effect.fail(wrongInput())),
    Effect.catchCause((cause) =>
      Cause.hasInterruptsOnly(cause) ? Effect.interrupt : Effect.fail(toFailure(Cause.squash(cause))),
    ),
    Effect.tapError((failure) => printToStderr(...failure.sentences)),
    Effect.provide(Layer.mergeAll(NodeServices.layer, config, presenter)),
  );
}

/**
 * Joins a negative value (`--seed -5`, `--at "-5 min"`) to its flag, as the parser would take it for a flag itself. No flag begins with a
 * digit.
 */
export function joinNegativeValues(words: readonly string[]): string[] {
  const joined: string[] = [];
  for (const word of words) {
    const flag = joined.at(-1);
    const isValue = /^-\.?\d/.test(word) && flag !== undefined && /^--[a-z][^=]*$/.test(flag) && !joined.includes("--");
    if (isValue) joined[joined.length - 1] = `${flag}=${word}`;
    else joined.push(word);
  }
  return joined;
}
