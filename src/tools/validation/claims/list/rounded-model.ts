/** The quality of MiniLM's filter with float and with ternary weights, on the shipped pairs of messages. */

import { formatShare } from "../../../../../models/base/number-format.ts";
import type { EncoderResult } from "../../../../addons/text/encoders/encoder-results.ts";
import { measureEncoders } from "../../../../addons/text/encoders/measure-encoders.ts";
import { MESSAGE_PAIRS } from "../../../../addons/text/encoders/message-pairs.ts";
import { hasDifferentMeaning } from "../../../../addons/text/encoders/text-pair.ts";
import { openEncoder } from "../../../../addons/text/neural/open-encoder.ts";
import { PUBLISHED_THRESHOLD } from "../../../../addons/text/threshold-check.ts";
import { wilsonInterval } from "../../../../run/statistics/wilson-interval.ts";
import type { Case, Found, Trial } from "../claim.ts";

const MAY_MISS = 0.05;
const MODELS = { minilm: "MiniLM has its float weights", "minilm:ternary": "they are rounded to ternary" };

async function measure(name: string): Promise<EncoderResult> {
  const options = {
    pairs: MESSAGE_PAIRS,
    source: "machine messages",
    labelledBy: "a language model",
    mayMiss: MAY_MISS,
  } as const;
  const { encoders } = await measureEncoders([await openEncoder(name)], options);
  return encoders.find(({ packing }) => packing === "float32")!;
}

function casesOf(shareOf: (result: EncoderResult) => Found): readonly Case[] {
  return Object.entries(MODELS).map(([name, when]) => ({
    when,
    by: "measurement",
    command: `npx resonance encoders --encoder ${name}`,
    async find() {
      const { value, low, high } = shareOf(await measure(name));
      const over = `${MESSAGE_PAIRS.length} model-written, model-labelled pairs`;
      return { value: 100 * value, low: 100 * low, high: 100 * high, over };
    },
  }));
}

function missedAsPublished({ curve }: EncoderResult): Found {
  const value = curve.find(({ threshold }) => threshold === PUBLISHED_THRESHOLD)!.changesMissed;
  const changes = MESSAGE_PAIRS.filter(hasDifferentMeaning).length;
  return { value, ...wilsonInterval([{ hits: Math.round(value * changes), of: changes }])! };
}

/** No figure is claimed for the quality, so these trials decide nothing. */
export const roundingTrials: readonly Trial[] = [
  {
    what: `changes of meaning that are missed at θ = ${PUBLISHED_THRESHOLD}`,
    unit: "%",
    cases: casesOf(missedAsPublished),
  },
  {
    what: `paraphrases that are sent at each model's own θ, fitted to miss at most ${formatShare(MAY_MISS)} of these changes`,
    unit: "%",
    cases: casesOf(({ wanted }) => ({ value: wanted.repeatsSent, ...wanted.repeatsSentInterval })),
  },
];
