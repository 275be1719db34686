/** Parses and runs the command line of `npm run validation`, and reports failures as `resonance` does. */
import * as NodeServices from "@effect/platform-node/NodeServices";
import * as Cause from "effect/Cause";
import * as CliConfig from "effect/cli/CliConfig";
import { runWith } from "effect/cli/Command";
import * as GlobalFlag from "effect/cli/GlobalFlag";
import * as Effect from "effect/Effect";
import * as Layer from "effect/Layer";
import { presenter } from "../../cli/command-line.ts";
import { Failure, toFailure, wrongInput } from "../../cli/failure.ts";
import { printToStderr } from "../../cli/terminal.ts";
import { VERSION } from "../../run/version.ts";
import { validation } from "./command.ts";

const config = CliConfig.layer({ builtIns: [GlobalFlag.Help] });

/** Runs the command line. On failure it prints the reason to stderr and fails with the exit code. */
export function commandLine(words: readonly string[]): Effect.Effect<void, Failure> {
  return runWith(validation, { version: VERSION })(words).pipe(
    Effect.catchTag("ShowHelp", () => Effect.fail(wrongInput())),
    Effect.catchCause((cause) => {
      const error = Cause.squash(cause);
      if (Cause.hasInterruptsOnly(cause)) return Effect.interrupt;
      return Effect.fail(error instanceof Failure ? error : toFailure(error));
    }),
    Effect.tapError((failure) => printToStderr(...failure.sentences)),
    Effect.provide(Layer.mergeAll(NodeServices.layer, config, presenter)),
  );
}
