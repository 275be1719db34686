/** Implementation of `resonance encoders`: measures the encoders and prints the result. */
import { join } from "node:path";
import * as Effect from "effect/Effect";
import { baseName } from "../../models/data/recording/windows-file.ts";
import type { Backend, MeaningEncoder } from "../../models/encoder/text/text-encoder.ts";
import { count } from "../../reports/number-format.ts";
import { normalizeDecimalCommas } from "../features/draft/parse-amounts.ts";
import type { EncodersResult } from "../features/encoders/encoder-results.ts";
import { renderEncoderSummary } from "../features/encoders/encoder-text.ts";
import { type EncoderBenchmarkOptions, measureEncoders } from "../features/encoders/measure-encoders.ts";
import { MESSAGE_PAIRS } from "../features/encoders/message-pairs.ts";
import { readPairs } from "../features/encoders/pairs-file.ts";
import { ENCODER_NAMES, openEncoder } from "../platform/node/encoder/open-encoder.ts";
import { defaultCacheFolder } from "../platform/node/encoder/vector-cache.ts";
import { REPORT_FILE } from "../run/store/result-folder.ts";
import { parseQuantity } from "../scenario/quantity.ts";
import { attempt, attemptSync, type Failure, noNeuralEncoderError, wrongInput } from "./failure.ts";
import { logFailure } from "./inspect-file.ts";
import { jsonText, print, printToStderr, terminalStyle } from "./terminal.ts";

export interface EncodersOptions {
  readonly pairs: string | undefined;
  readonly encoder: readonly string[];
  readonly backend: Backend | undefined;
  readonly mayMiss: string | undefined;
  readonly observer: boolean;
  readonly out: string | undefined;
  readonly json: boolean;
}

const MAY_MISS = "5 %";

export const runEncoders = Effect.fnUntraced(function* (asked: EncodersOptions) {
  const mayMiss = yield* parseShare(asked.mayMiss ?? MAY_MISS);
  if (asked.out !== undefined) yield* checkOutputFolder(asked.out);
  const question = { ...(yield* loadQuestion(asked.pairs, mayMiss)), isObserved: asked.observer };
  const encoders = yield* openEncoders(asked, question);
  const result = yield* attempt(() => measureEncoders(encoders, question));
  if (asked.json) yield* print(jsonText(result));
  else yield* print(renderEncoderSummary(result, yield* terminalStyle));
  if (asked.out !== undefined) yield* writeEncodersPage(result, asked.out);
});

const PAGE_FILES = [REPORT_FILE, "data/encoders.csv", "charts/encoders.svg"];

/** Fails early, before any encoding. */
const checkOutputFolder = Effect.fnUntraced(function* (folder: string) {
  const { requirePageFolderFree: requireFreeFor } = yield* Effect.promise(
    () => import("../features/sweep/page-folder.ts"),
  );
  yield* attemptSync(() => requireFreeFor(PAGE_FILES, folder));
});

const writeEncodersPage = Effect.fnUntraced(function* (result: EncodersResult, folder: string) {
  const { buildEncoderReportFiles: encodersFiles } = yield* Effect.promise(
    () => import("../features/encoders/encoder-page.ts"),
  );
  const { writePageFiles: writePage } = yield* Effect.promise(() => import("../features/sweep/page-folder.ts"));
  yield* attempt(async () => writePage(folder, await encodersFiles(result)));
  yield* printToStderr(`The page is ${join(folder, REPORT_FILE)}.`);
});

function parseShare(typed: string): Effect.Effect<number, Failure> {
  const share = parseQuantity("fraction", normalizeDecimalCommas(typed));
  return share.ok && share.value >= 0 && share.value < 1
    ? Effect.succeed(share.value)
    : Effect.fail(wrongInput(`--may-miss ${JSON.stringify(typed)}: expected a share such as 5 %.`));
}

const loadQuestion = Effect.fnUntraced(function* (file: string | undefined, mayMiss: number) {
  if (file === undefined) {
    const own: EncoderBenchmarkOptions = {
      pairs: MESSAGE_PAIRS,
      source: "machine messages",
      labelledBy: "a language model",
      mayMiss,
    };
    return own;
  }
  const { pairs, unscored } = yield* attemptSync(() => readPairs(file), logFailure);
  if (unscored > 0)
    yield* printToStderr(
      `${count(unscored)} ${unscored === 1 ? "pair has" : "pairs have"} no score, and ${unscored === 1 ? "is" : "are"} left out.`,
    );
  const asked: EncoderBenchmarkOptions = { pairs, source: baseName(file), labelledBy: null, mayMiss };
  return asked;
});

/** Opens the encoders and encodes all texts. A default encoder whose packages are missing is skipped, unless a back end is selected. */
const openEncoders = Effect.fnUntraced(function* (
  { encoder: names, backend }: EncodersOptions,
  { pairs }: EncoderBenchmarkOptions,
) {
  const texts = [...new Set(pairs.flatMap(({ first, second }) => [first, second]))];
  const encoders: MeaningEncoder[] = [];
  for (const name of names.length > 0 ? new Set(names) : ENCODER_NAMES) {
    const encoder = attempt(async () => {
      const one = await openEncoder(name, { backend, onEncode: (texts) => announce(name, texts) });
      await one.vectorsOf(texts);
      return one;
    });
    const found = yield* names.length > 0 || backend !== undefined
      ? encoder
      : Effect.catch(encoder, ({ sentences }) =>
          Effect.as(printToStderr(`${name} is left out.`, ...sentences), undefined),
        );
    if (found !== undefined) encoders.push(found);
  }
  if (backend !== undefined && encoders.every((one) => one.backend === undefined))
    return yield* noNeuralEncoderError(backend);
  return encoders;
});

/** Announces a few seconds of encoding, which is cached for later calls. */
function announce(name: string, texts: number): void {
  Effect.runFork(
    printToStderr(`${name} encodes ${count(texts)} texts. Their vectors are cached in ${defaultCacheFolder()}.`),
  );
}
