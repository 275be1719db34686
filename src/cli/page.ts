/** `resonance page`: writes a standalone page that simulates in a browser. */
import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { systemReason } from "../platform/node/system-reason.ts";
import { toFailure, wrongInput } from "./failure.ts";
import { printToStderr } from "./terminal.ts";

const file = Argument.String("file").pipe(
  Argument.withDescription("Output file (default: out/resonance.html)"),
  Argument.withDefault("out/resonance.html"),
);

export const page = Command.make(
  "page",
  { file },
  Effect.fnUntraced(function* ({ file }) {
    const { PageError, writeStandalonePage: writeOwnPage } = yield* Effect.promise(
      () => import("../features/page/standalone-page.ts"),
    );
    yield* Effect.tryPromise({
      try: () => writeOwnPage(file),
      catch: (error) => {
        if (error instanceof PageError) return wrongInput(error.message);
        const { syscall } = error as NodeJS.ErrnoException;
        return syscall === undefined
          ? toFailure(error)
          : wrongInput(`${file} could not be written: ${systemReason(error)}.`);
      },
    });
    yield* printToStderr(
      `The page is ${file}: open it in a browser, drop a log on it, or pass it on. It needs no network.`,
    );
  }),
).pipe(Command.withDescription("Write a page that inspects logs, gives advice and simulates in any browser"));
