/** The process of `npm run validation`: arguments in, exit code out. */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime";
import { tolerateClosedPipes } from "../../cli/terminal.ts";
import { commandLine } from "./command-line.ts";

tolerateClosedPipes();
NodeRuntime.runMain(commandLine(process.argv.slice(2)), { disableErrorReporting: true });
