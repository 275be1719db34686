/** Loss models available to a scenario, by kind. */

import { defineModel, describe, quantity } from "../base/parameters.ts";
import { uniformAt } from "../base/random.ts";
import { gilbertElliott } from "./gilbert-elliott.ts";
import type { LossModel } from "./loss-model.ts";

/**
 * Creates a model of independent frame losses.
 * @param rate loss probability, in [0, 1]
 */
export function createBernoulli(rate: number): LossModel {
  return {
    meanLoss: rate,
    frameRate: rate,
    isLost: (link, startUs, repeat) => uniformAt(link.frame, startUs, repeat) < rate,
  };
}

/** The catalogue entry `bernoulli`. */
export const bernoulli = defineModel({
  summary: "Each frame is lost with the same probability, independently of all others.",
  source: "own definition (Bernoulli trials)",
  parameters: describe({
    rate: quantity("fraction", { minimum: 0, maximum: 1, doc: "Probability that a frame is lost." }),
  }),
  build: ({ rate }) => createBernoulli(rate),
});

const lossless: LossModel = { meanLoss: 0, isLost: () => false };

/** The catalogue entry `none`. */
export const none = defineModel({
  summary: "No frame is lost on a link.",
  source: "own definition",
  parameters: describe({}),
  build: () => lossless,
});

export const lossCatalogue = { none, bernoulli, "gilbert-elliott": gilbertElliott };
