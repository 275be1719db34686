/** Language-model token rate, latency and energy. */
import type { MetricDeclarations } from "../declaration.ts";
import type { RunTotals } from "../seen-run.ts";

const US_PER_S = 1e6;

export const INFERENCE_METRICS = {
  tokensPerS: {
    type: "number",
    isOptional: true,
    doc: "tokens per second during generation, of all users together; the wait for a machine that was lost counts; `null` without a language model, as the next",
    of: ({ record, world }) => record.answers.tokensPerS(world.kernel.nowUs),
    rows: [{ label: "tokens per second", as: "number" }],
  },
  firstTokenS: {
    type: "quantiles",
    unit: "s",
    isOptional: true,
    doc: "from a question to the first token of its answer",
    of: ({ record }) => record.answers.firstTokenS.quantiles(),
    rows: [
      { at: "p50", label: "first token median", as: "time" },
      { at: "max", label: "first token max", as: "time" },
    ],
  },
  answerS: {
    type: "number",
    unit: "s",
    isOptional: true,
    doc: "from a question to the last token of its answer, also where the run ends before; `null` where no answer gets beyond its first token",
    of: ({ record, world }) => record.answers.wholeS(world.kernel.nowUs),
    rows: [{ label: "whole answer", as: "time" }],
  },
  tokenJ: {
    type: "number",
    unit: "J",
    isOptional: true,
    doc: "energy of all machines that computed, idle power included, for each token written",
    of: ({ record, computingJ }) => (record.answers.tokens === 0 ? null : computingJ / record.answers.tokens),
  },
  answerTokenJ: {
    type: "number",
    unit: "J",
    isOptional: true,
    doc: "the same for each token of a whole answer, its share of the question included, wherever the run ends; `null` where no answer gets beyond its first token",
    of: ({ record, computingJ, world }) => {
      const { nowUs } = world.kernel;
      const wholeS = record.answers.wholeTokenS(nowUs);
      return wholeS === null ? null : (computingJ * wholeS * US_PER_S) / (nowUs - (world.spec.warmupUs ?? 0));
    },
    rows: [{ label: "energy per token", as: "energy" }],
  },
} as const satisfies MetricDeclarations<RunTotals>;
