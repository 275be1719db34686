/** Prints help and usage errors: requested help to stdout, anything else to stderr. */

import * as CliOutput from "effect/cli/CliOutput";
import { TerminalCapabilities } from "effect/cli/TerminalCapabilities";
import * as Effect from "effect/Effect";
import { printToStderr, print } from "./terminal.ts";

/** Colour always follows stdout's terminal, so piped output has none. */
export const presenter = CliOutput.layerPresenter({
  present: Effect.fnUntraced(function* (event) {
    const { canColor } = yield* TerminalCapabilities;
    const formatter = CliOutput.defaultFormatter({ colors: canColor });
    switch (event._tag) {
      case "Help": {
        const help = formatter.formatHelpDoc(event.helpDoc);
        return yield* event.reason === "Requested" ? Effect.orDie(print(`${help}\n`)) : printToStderr(help);
      }
      case "InvalidInvocation": {
        const sentences = event.errors.map((error) => formatter.formatCliError(error));
        return yield* printToStderr(...sentences, "", `Usage: ${event.helpDoc.usage}`, helpHint(event.commandPath));
      }
      case "Version":
        return yield* Effect.orDie(print(`${event.name} ${event.version}\n`));
    }
  }),
});

function helpHint(commandPath: readonly string[]): string {
  return `More: ${commandPath.join(" ")} --help`;
}
