/** Entry point of the CLI. */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime";
import { defaultTeardown } from "effect/Runtime";
import { reserveStdout } from "../platform/node/stdout.ts";
import { endThreads } from "../platform/node/thread.ts";
import { runCommandLine } from "./command-line.ts";
import { reportEarlyExit } from "./failure-document.ts";
import { showBlockingCalls } from "./progress.ts";
import { tolerateClosedPipes } from "./terminal.ts";

const words = process.argv.slice(2);
tolerateClosedPipes();
reserveStdout();
showBlockingCalls();
reportEarlyExit(words);
NodeRuntime.runMain(runCommandLine(words), {
  disableErrorReporting: true,
  // Exiting while a thread still loads code can abort V8, as after an early error or Ctrl-C.
  teardown: (exit, end) => defaultTeardown(exit, (code) => void endThreads().finally(() => end(code))),
});
