/** Bounds the time that MiniLM needs for a log of messages, without downloading its vocabulary. */
import { boardProcessor, workDurationUs } from "../../../../models/accelerator/processor.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import type { Board } from "../../../../models/board/board.ts";
import { DEFAULT_WEIGHTS, networkWork } from "../../../../models/encoder/model-cost.ts";
import {
  MINI_LM,
  transformerOperations,
  transformerWeights,
} from "../../../../models/encoder/sentence/transformer-cost.ts";
import { MAX_NEURAL_TEXTS } from "../../../../models/encoder/text-kinds.ts";
import type { DetectedTextLog } from "../../importers/api.ts";

/** From sentence-transformers/all-MiniLM-L6-v2, sentence_bert_config.json. */
const TOKENS_MAX = 256;
/** The opening and the closing token, and one for the comparison of vectors, which costs far less. */
const ADDED_TOKENS = 3;

/** A token has at least one byte, and no space. */
function mostTokens(text: string): number {
  return Math.min(TOKENS_MAX, Buffer.byteLength(text) - text.split(" ").length + 1) + ADDED_TOKENS;
}

/** Upper bounds on a board's time for a log, each for the node where it is greatest. */
export interface MinilmLoad {
  /** The time to encode all of a node's messages. */
  readonly totalS: number;
  /** The longest time from a message's timestamp to the end of its encoding. */
  readonly waitS: number;
}

/** A node encodes its messages one at a time, in order. */
function longestWaitUs(timesUs: Iterable<number>, encodingUs: number): number {
  let doneUs = 0;
  let longestUs = 0;
  for (const us of timesUs) {
    doneUs = Math.max(doneUs, us) + encodingUs;
    longestUs = Math.max(longestUs, doneUs - us);
  }
  return longestUs;
}

/**
 * Bounds MiniLM's load on a board. Each message costs the mean of the distinct texts, as in a run.
 * @returns `undefined` if the log has too many texts for a neural encoder
 */
export function boundMinilmLoad({ texts, recordings }: DetectedTextLog, board: Board): MinilmLoad | undefined {
  if (texts.length > MAX_NEURAL_TEXTS) return undefined;
  const operations = sumBy(texts, (text) => transformerOperations(MINI_LM, mostTokens(text)));
  const work = networkWork(operations / texts.length, transformerWeights(MINI_LM), DEFAULT_WEIGHTS);
  const encodingUs = workDurationUs(work, boardProcessor(board));
  const messages = recordings.nodes.reduce((most, { timesUs }) => Math.max(most, timesUs.length), 0);
  const waitUs = recordings.nodes.reduce((most, { timesUs }) => Math.max(most, longestWaitUs(timesUs, encodingUs)), 0);
  return { totalS: (messages * encodingUs) / US_PER_S, waitS: waitUs / US_PER_S };
}
