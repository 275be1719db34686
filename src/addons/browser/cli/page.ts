/** `resonance page`: writes a standalone page that simulates in a browser. */
import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { attempt } from "../../../cli/failure.ts";
import { json } from "../../../cli/flags.ts";
import { checkOutputFile, writeOutputFile } from "../../../cli/output-file.ts";
import { printResult } from "../../../cli/terminal.ts";

const file = Argument.String("file").pipe(
  Argument.withDescription("Output file"),
  Argument.withDefault("out/resonance.html"),
);

const PAGE = { writer: "page", signature: /<meta name="generator" content="resonance page">/ };

export const page = Command.make(
  "page",
  { file, json },
  Effect.fnUntraced(function* ({ file, json }) {
    yield* checkOutputFile(file, PAGE);
    const text = yield* attempt(async () => (await import("../embed/index.ts")).standaloneHtml());
    yield* writeOutputFile(file, [text], PAGE);
    const note = `The page is ${file}: open it in a browser, drop a log on it, or share it. It works offline.`;
    yield* printResult(json, { data: { page: file }, notes: [note] });
  }),
).pipe(Command.withDescription("Write a page that inspects logs, gives advice and simulates in any browser"));
