/** Implementation of `resonance encoders`: measures the encoders and prints the result. */
import { join } from "node:path";
import * as Effect from "effect/Effect";
import type { Backend } from "../../models/encoder/text/backend.ts";
import type { MeaningEncoder } from "../../models/encoder/text/text-encoder.ts";
import { encodersInShort } from "../../reports/encoders/in-short.ts";
import { count } from "../../reports/number.ts";
import type { EncodersResult } from "../experiment/meaning/result.ts";
import { REPORT_FILE } from "../experiment/store/layout.ts";
import { baseName } from "../files/recording/windows-file.ts";
import { withPoints } from "../library/draft/amounts.ts";
import { measureEncoders, type Question } from "../library/encoder/measure-encoders.ts";
import { MESSAGE_PAIRS } from "../library/encoder/message-pairs.ts";
import { ENCODER_NAMES, openEncoder } from "../library/encoder/open-encoder.ts";
import { readPairs } from "../library/encoder/pairs-file.ts";
import { cacheFolder } from "../library/encoder/vector-cache.ts";
import { parseQuantity } from "../scenario/quantity.ts";
import { attempt, type Failure, tried, withoutNeuralEncoder, wrongInput } from "./failure.ts";
import { logFailure } from "./inspected.ts";
import { complain, jsonText, print, shown } from "./terminal.ts";

export interface Asked {
  readonly pairs: string | undefined;
  readonly encoder: readonly string[];
  readonly backend: Backend | undefined;
  readonly mayMiss: string | undefined;
  readonly observer: boolean;
  readonly out: string | undefined;
  readonly json: boolean;
}

const MAY_MISS = "5 %";

export const encodersMeasured = Effect.fnUntraced(function* (asked: Asked) {
  const mayMiss = yield* shareOf(asked.mayMiss ?? MAY_MISS);
  if (asked.out !== undefined) yield* freeFolder(asked.out);
  const question = { ...(yield* questionOf(asked.pairs, mayMiss)), isObserved: asked.observer };
  const encoders = yield* opened(asked, question);
  const result = yield* attempt(() => measureEncoders(encoders, question));
  if (asked.json) yield* print(jsonText(result));
  else yield* print(encodersInShort(result, yield* shown));
  if (asked.out !== undefined) yield* writePageOf(result, asked.out);
});

const PAGE_FILES = [REPORT_FILE, "data/encoders.csv", "charts/encoders.svg"];

/** Fails early, before any encoding. */
const freeFolder = Effect.fnUntraced(function* (folder: string) {
  const { requireFreeFor } = yield* Effect.promise(() => import("../library/sweep/page-folder.ts"));
  yield* tried(() => requireFreeFor(PAGE_FILES, folder));
});

const writePageOf = Effect.fnUntraced(function* (result: EncodersResult, folder: string) {
  const { encodersFiles } = yield* Effect.promise(() => import("../../reports/encoders/page.ts"));
  const { writePage } = yield* Effect.promise(() => import("../library/sweep/page-folder.ts"));
  yield* attempt(async () => writePage(folder, await encodersFiles(result)));
  yield* complain(`The page is ${join(folder, REPORT_FILE)}.`);
});

function shareOf(typed: string): Effect.Effect<number, Failure> {
  const share = parseQuantity("fraction", withPoints(typed));
  return share.ok && share.value >= 0 && share.value < 1
    ? Effect.succeed(share.value)
    : Effect.fail(wrongInput(`--may-miss ${JSON.stringify(typed)}: expected a share such as 5 %.`));
}

const questionOf = Effect.fnUntraced(function* (file: string | undefined, mayMiss: number) {
  if (file === undefined) {
    const own: Question = {
      pairs: MESSAGE_PAIRS,
      source: "machine messages",
      labelledBy: "a language model",
      mayMiss,
    };
    return own;
  }
  const { pairs, unscored } = yield* tried(() => readPairs(file), logFailure);
  if (unscored > 0)
    yield* complain(
      `${count(unscored)} ${unscored === 1 ? "pair has" : "pairs have"} no score, and ${unscored === 1 ? "is" : "are"} left out.`,
    );
  const asked: Question = { pairs, source: baseName(file), labelledBy: null, mayMiss };
  return asked;
});

/** Opens the encoders and encodes all texts. A default encoder whose packages are missing is skipped, unless a back end is selected. */
const opened = Effect.fnUntraced(function* ({ encoder: names, backend }: Asked, { pairs }: Question) {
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
      : Effect.catch(encoder, ({ sentences }) => Effect.as(complain(`${name} is left out.`, ...sentences), undefined));
    if (found !== undefined) encoders.push(found);
  }
  if (backend !== undefined && encoders.every((one) => one.backend === undefined))
    return yield* withoutNeuralEncoder(backend);
  return encoders;
});

/** Announces a few seconds of encoding, which is cached for later calls. */
function announce(name: string, texts: number): void {
  Effect.runFork(complain(`${name} encodes ${count(texts)} texts. Their vectors are cached in ${cacheFolder()}.`));
}
