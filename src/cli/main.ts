/** Entry point of the CLI. */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime";
import { defaultTeardown } from "effect/Runtime";
import { endThreads } from "../platform/node/thread.ts";
import { runCommandLine } from "./command-line.ts";
import { tolerateClosedPipes } from "./terminal.ts";

/** The exit code after Ctrl-C. */
const INTERRUPTED = 130;

tolerateClosedPipes();
NodeRuntime.runMain(runCommandLine(process.argv.slice(2)), {
  disableErrorReporting: true,
  teardown: (exit, end) =>
    defaultTeardown(exit, (code) => {
      if (code !== INTERRUPTED) return end(code);
      void endThreads().finally(() => end(code));
    }),
});
