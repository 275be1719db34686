/** `resonance report`: renders the page, a table or a figure from stored results. */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { REPORT_FILE } from "../run/store/result-folder.ts";
import type { Study } from "../study/study.ts";
import { attempt, attemptSync, wrongInput } from "./failure.ts";
import { printChart } from "./figure-output.ts";
import { argument, json, switchFlag, textFlag, withLog } from "./flags.ts";
import { isFigure, outputFlags, parseOutputFlags, printOutput } from "./metric-output.ts";
import {
  analyseStudy,
  printConclusion,
  printStoredResults,
  printSummaryAside,
  writeReportPage,
} from "./study-output.ts";
import { jsonText, print, printNote, printToStderr } from "./terminal.ts";
import { inThread } from "./worker-client.ts";

const folder = argument("folder", "A result folder, as `run --out` or `sweep` writes it");
const open = switchFlag("open", "Open the page in a browser");
const png = switchFlag("png", "Also write every chart as PNG; pages also offer each for download");
const chart = textFlag(
  "chart",
  "name",
  "Export a chart of the page for a paper, such as answer or latency, in the --format svg (default), pdf or png",
);
const full = switchFlag("full", "Print all tables and details, as `run --full` and `sweep --full` do");

export const report = Command.make(
  "report",
  { folder, open, png, withLog, full, json, ...outputFlags, chart },
  Effect.fnUntraced(function* ({ folder, open, png, withLog, full, json, chart, ...flags }) {
    if (json && (full || flags.format !== undefined))
      return yield* wrongInput(`--json and ${full ? "--full" : "--format"} cannot be combined.`);
    if (chart !== undefined) {
      const { metric, by, at, facet, format = "svg" } = flags;
      if (
        open ||
        png ||
        withLog ||
        full ||
        json ||
        (metric ?? by ?? at ?? facet.at(0)) !== undefined ||
        !isFigure(format)
      )
        return yield* wrongInput("--chart exports a chart as the page has it: add only --format svg, pdf or png.");
      return yield* printChart(folder, chart, format);
    }
    const output = yield* parseOutputFlags(flags);
    if (output !== undefined || full) {
      if (open || png || withLog)
        return yield* wrongInput(
          "--open, --png and --with-log apply to the page: use them without --metric, --at, --format and --full.",
        );
      if (output !== undefined && full)
        return yield* wrongInput("--full prints everything: use it without --metric, --at and --format.");
      return yield* output === undefined ? printStoredResults(folder) : printOutput(folder, output, json);
    }
    const { loadStoredStudy } = yield* Effect.promise(() => import("../features/stored-sweep/stored-study.ts"));
    const { RESULTS_FILE } = yield* Effect.promise(() => import("../study/store/store-file.ts"));
    if (existsSync(join(folder, RESULTS_FILE))) {
      const study = yield* attempt(() => loadStoredStudy(folder));
      // Keep an interim page rather than replacing it with an empty one.
      const hasResults = study.arms.some(({ worlds }) => worlds.some((run) => run !== undefined));
      if (hasResults || !existsSync(join(folder, REPORT_FILE))) {
        yield* attempt(async () => (await import("../features/sweep/study-folder.ts")).checkStudyPage(folder));
        const analysis = yield* analyseStudy(folder, study);
        const logs = withLog ? yield* locateLogs(folder, study) : undefined;
        yield* writeReportPage(folder, analysis, { ...logs, withLog, withPng: png }).pipe(
          Effect.tapError(() => printConclusion(analysis)),
        );
        // The page of `advise` leads with its recommendation instead.
        if (!json && analysis.view.comparison !== undefined) yield* printSummaryAside(analysis.answer);
      } else
        yield* printToStderr(
          "The folder has no results yet, so its interim page is unchanged, and has the log only if it had it before.",
        );
      return yield* showPage(folder, open, json);
    }
    const { checkRunPage, writeRunPage } = yield* Effect.promise(() => import("../features/run/write-page.ts"));
    yield* attemptSync(() => checkRunPage(folder));
    const files = yield* inThread("runPageJob", { folder, withPng: png, withLog });
    yield* attemptSync(() => writeRunPage(folder, files, printNote));
    if (!json) {
      const { openResults } = yield* Effect.promise(() => import("../run/store/open-results.ts"));
      const { runAnswer } = yield* Effect.promise(() => import("../features/answer/index.ts"));
      yield* printSummaryAside(yield* attempt(async () => runAnswer((await openResults(folder)).result)));
    }
    yield* showPage(folder, open, json);
  }),
).pipe(
  Command.withDescription("Rebuild the page from the results in a folder, or make a table or figure of any metric"),
);

/** Finds a sweep's original logs, or else its copies of them. */
const locateLogs = Effect.fnUntraced(function* (folder: string, study: Study) {
  const { loadCopies, locateOriginalScenario } = yield* Effect.promise(
    () => import("../features/stored-sweep/stored-study.ts"),
  );
  const logsOf = yield* attempt(() => locateOriginalScenario(folder, study));
  if (logsOf !== undefined) return { logsOf };
  const copies = yield* attempt(() => loadCopies(folder));
  if (copies === undefined) {
    const why = "they are no longer where the sweep read them, or have changed";
    yield* printToStderr(
      `The page will prompt for the scenario's files: ${why}. Run this in the folder where the sweep was run.`,
    );
  }
  return { copies };
});

const showPage = Effect.fnUntraced(function* (folder: string, open: boolean, isJson: boolean) {
  const page = join(folder, REPORT_FILE);
  yield* print(isJson ? jsonText({ page }) : `${page}\n`);
  if (open && !(yield* openFile(page))) yield* printToStderr(`Could not start a browser; open ${page} manually.`);
});

/** Some openers run as long as the browser does, so no failure within this time means success. */
const OPENER_TIMEOUT_MS = 3000;

/** Each platform's file opener; the default is freedesktop.org's. */
const OPENERS: { readonly [platform: string]: readonly [command: string, ...args: string[]] } = {
  darwin: ["open"],
  win32: ["cmd", "/c", "start", ""], // the empty argument is the window title, which start takes from the first quoted word
};

/**
 * Opens a file in its default application.
 * @returns whether that seems to have worked
 */
function openFile(path: string): Effect.Effect<boolean> {
  const [command, ...args] = OPENERS[process.platform] ?? ["xdg-open"];
  return Effect.callback<boolean>((resume) => {
    const child = spawn(command, [...args, resolve(path)], { detached: true, stdio: "ignore" });
    const timer = setTimeout(() => end(true), OPENER_TIMEOUT_MS);
    const end = (isOpen: boolean) => {
      clearTimeout(timer);
      child.unref();
      resume(Effect.succeed(isOpen));
    };
    child.once("error", () => end(false));
    child.once("exit", (code) => end(code === 0));
  });
}
