/** `resonance encoders`: measures how well text encoders agree with human similarity ratings. */

import { join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { attempt } from "../../../cli/failure.ts";
import { backend, json, listFlag, switchFlag, textFlag } from "../../../cli/flags.ts";
import { printNote, printResult, printToStderr } from "../../../cli/terminal.ts";
import { REPORT_FILE } from "../../../run/store/result-folder.ts";

const flags = {
  pairs: textFlag(
    "pairs",
    "file",
    "A table with the columns sentence1, sentence2 and score, from 0 to 5 (default: our own pairs)",
  ),
  encoder: listFlag(
    "encoder",
    "name",
    "letter-grams, use-lite, minilm, a sentence model's folder or its owner/name on the hub, a distilled model's file, or a model.json, also with rounded weights (minilm:ternary) or other dimensions (letter-grams:512, use-lite:4096); may be given several times (default: the first two)",
  ),
  backend,
  mayMiss: textFlag("may-miss", "share", "Share of the semantic changes that may be missed (default: 5 %)"),
  observer: switchFlag(
    "observer",
    "Also measure how many texts an observer can identify from vectors hidden by a secret rotation",
  ),
  out: textFlag("out", "folder", "Write a page with the curves into this folder"),
  json,
};

export const encoders = Command.make(
  "encoders",
  flags,
  Effect.fnUntraced(function* ({ json, ...options }) {
    const { evaluateEncoders, writeEncodersPage } = yield* Effect.promise(() => import("../encoders/index.ts"));
    const result = yield* attempt(() => evaluateEncoders(options, printNote));
    yield* printResult(json, result);
    const { out } = options;
    if (out === undefined) return;
    yield* attempt(() => writeEncodersPage(result.data, out, printNote));
    yield* printToStderr(`The page is ${join(out, REPORT_FILE)}.`);
  }),
).pipe(Command.withDescription("Measure text encoders: semantic changes missed, and paraphrases sent"));
