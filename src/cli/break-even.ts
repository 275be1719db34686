/** `resonance break-even`: the message cost above which encoding and comparing each sample saves energy. */

import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { approveCode, codeFlags } from "./code-gate.ts";
import { attempt, wrongInput } from "./failure.ts";
import { backend, changesOf, file, json, seed, set, textFlag } from "./flags.ts";
import { checkOutputFile, writeOutputFile } from "./output-file.ts";
import { printResult, printToStderr } from "./terminal.ts";
import { inThread } from "./worker-client.ts";

const out = textFlag(
  "out",
  "file",
  "Also write a page with the chart and all processors to this file, e.g. break-even.html",
);
const batch = Flag.Int("batch").pipe(
  Flag.withMetavar("samples"),
  Flag.withDescription("Samples per batch: they share the wake-up, and all but the last are delayed"),
  Flag.withDefault(1),
);

const PAGE = { writer: "break-even", signature: /<title>Break-even message energy/ };

export const breakEven = Command.make(
  "break-even",
  { file, set, backend, seed, batch, out, json, ...codeFlags },
  Effect.fnUntraced(function* (options) {
    if (options.batch < 1) return yield* wrongInput("--batch must be at least 1.");
    const { file, seed, out: path } = options;
    if (path !== undefined && !/\.html?$/i.test(path))
      return yield* wrongInput(
        `--out ${path} is not an HTML file.`,
        "Use a name ending in .html, such as break-even.html.",
      );
    if (path !== undefined) yield* checkOutputFile(path, PAGE);
    yield* approveCode(options, [file]);
    const request = { file, set: yield* changesOf(options), seed };
    const result = yield* inThread("findBreakEven", { request, batch: options.batch });
    yield* printResult(options.json, result);
    if (path === undefined) {
      if (!options.json) yield* printToStderr("Other processors and the chart: --out break-even.html, or --json.");
      return;
    }
    const page = yield* attempt(async () =>
      (await import("../features/break-even/break-even-page.ts")).breakEvenPage(result.data),
    );
    yield* writeOutputFile(path, [page], PAGE);
    yield* printToStderr(`The page is ${path}.`);
  }),
).pipe(
  Command.withDescription("Find the energy per message above which encoding and comparing each sample saves energy"),
);
