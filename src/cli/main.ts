/** Entry point of the CLI. */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime";
import { defaultTeardown } from "effect/Runtime";
import { endThreads } from "../platform/node/thread.ts";
import { runCommandLine } from "./command-line.ts";
import { tolerateClosedPipes } from "./terminal.ts";

tolerateClosedPipes();
NodeRuntime.runMain(runCommandLine(process.argv.slice(2)), {
  disableErrorReporting: true,
  // Exiting while a thread still loads code can abort V8, as after an early error or Ctrl-C.
  teardown: (exit, end) => defaultTeardown(exit, (code) => void endThreads().finally(() => end(code))),
});
