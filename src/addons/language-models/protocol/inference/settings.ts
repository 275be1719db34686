/** Settings of `inference`: model, machines, partition and transfer format. */
import { choice, describe, integer, quantity, real, type Values } from "../../../../../models/base/parameters.ts";
import { PRECISIONS } from "../latent/quantisation.ts";
import { languageModels } from "./model-catalogue.ts";
import { FORMATS } from "./state-message-size.ts";

const OTHER_BITS = { type: "number", exclusiveMinimum: 0, maximum: 64, optional: true } as const;

const CUSTOM_SHAPE = describe({
  layers: integer({ doc: "Number of transformer layers.", minimum: 1, maximum: 10_000 }),
  width: integer({ doc: "Hidden state dimension.", minimum: 1, maximum: 1_000_000 }),
  queryWidth: integer({ doc: "Query dimension. Default: the width.", minimum: 1, optional: true }),
  keyWidth: integer({ doc: "Key dimension: KV heads times head size.", minimum: 1 }),
  keyHeads: integer({ doc: "KV heads; tensor parallelism divides them among machines.", minimum: 1 }),
  hidden: integer({ doc: "Hidden units of the feed-forward network, or of one expert.", minimum: 1 }),
  experts: {
    type: "group",
    doc: "Mixture of experts: total and active experts per layer. Default: dense (one).",
    optional: true,
    members: {
      all: { type: "number", doc: "Experts of a layer; where layers differ, their mean.", minimum: 1 },
      active: integer({ doc: "Active experts per token.", minimum: 1 }),
    },
  },
  vocabulary: integer({ doc: "Vocabulary size.", minimum: 1 }),
  tables: integer({
    doc: "Embedding tables: 1 if input and output are tied. Default: 2.",
    minimum: 1,
    maximum: 2,
    optional: true,
  }),
  weightBits: real({
    doc: "Bits per weight, including scales.",
    exclusiveMinimum: 0,
    maximum: 64,
    default: 4.5,
    source: "ggml, Q4_0: 4 bits, and a scale of 16 bits for each 32 weights",
  }),
  expertBits: { ...OTHER_BITS, doc: "Bits per expert weight. Default: weightBits." },
  outputBits: { ...OTHER_BITS, doc: "Bits per embedding table weight. Default: weightBits." },
});

export const inferenceSettings = describe({
  model: {
    type: "one-of",
    doc: "The language model: a name, or its shape.",
    options: [
      choice(Object.keys(languageModels) as (keyof typeof languageModels)[], { doc: "A built-in model." }),
      { type: "group", doc: "A custom model, with figures from its configuration.", members: CUSTOM_SHAPE },
    ],
    default: "llama-3-8b",
    source: "own choice: the size used by most published clusters",
  },
  split: choice(["one-machine", "pipeline", "tensor"], {
    doc: "one-machine: the first computes everything. pipeline: each computes some layers, one machine after the other. tensor: all compute a slice of every layer and all-reduce the results.",
    default: "pipeline",
    source: "ryssroad/resonant.layer-chan.tun: pipeline inference, layers 1 to 12 here, 13 to 24 there",
  }),
  machines: {
    type: "list",
    of: { type: "text", names: "node", doc: "A node's name." },
    doc: "Participating machines. The first issues prompts and emits tokens; the last pipeline stage also computes the output. Default: all nodes, in a pipeline the fastest last.",
    minimumLength: 1,
    optional: true,
  },
  layers: {
    type: "list",
    of: integer({ doc: "Layers of a machine.", minimum: 1 }),
    doc: "Layers per pipeline stage. Default: with one user, fill the fastest machine's memory and give each other at least one; with several, balance the stage times.",
    optional: true,
  },
  users: integer({
    doc: "Concurrent conversations; each sends a new prompt as soon as it is answered.",
    minimum: 1,
    maximum: 10_000,
    default: 1,
    source: "own choice: a personal cluster",
  }),
  batch: integer({
    doc: "Batch size in users; weights are read once per batch.",
    minimum: 1,
    maximum: 10_000,
    default: 1,
    source: "own choice: no batches, as exo and distributed-llama",
  }),
  prompt: integer({
    doc: "Prompt length in tokens.",
    minimum: 1,
    maximum: 10_000_000,
    default: 100,
    source: "own choice: a few sentences",
  }),
  answer: integer({
    doc: "Answer length in tokens.",
    minimum: 1,
    maximum: 10_000_000,
    default: 100,
    source: "own choice: a few sentences",
  }),
  states: choice([...PRECISIONS, "sparse"], {
    doc: "Precision of transmitted hidden states: 16 bits an element, or 8 or 4 with a scale for each 32; sparse: the largest elements alone, with their indices, which damages real states far more than q4.",
    default: "f16",
    source: "ryssroad/resonant.layer-chan.tun: Think frames are F16",
  }),
  kept: quantity("fraction", {
    doc: "Fraction of elements sent for sparse states.",
    minimum: 0,
    maximum: 1,
    default: "10 %",
    source: "own choice: 0.6 bytes an element, slightly more than Q4",
  }),
  format: choice([...FORMATS], {
    doc: "Wire format of hidden states. v-frame: one published V-Frame per token; tensor: raw values; json: JSON in an HTTP request.",
    default: "v-frame",
    source: "ryssroad/resonant.layer-chan.tun; the baselines are our own",
  }),
  handling: quantity("time", {
    doc: "Software overhead per pipeline handover, excluding network and compute time.",
    minimum: 0,
    default: "1.8 ms",
    source: "fitted to four published pipelines of exo (exo-explore/exo, pull 1781)",
  }),
  sums: {
    type: "group",
    doc: "All-reduce settings for tensor parallelism.",
    members: {
      perLayer: integer({
        doc: "All-reduces per layer.",
        minimum: 1,
        maximum: 16,
        default: 2,
        source:
          "M. Shoeybi et al., Megatron-LM, arXiv 1909.08053: one after attention, one after the feed-forward network",
      }),
      through: choice(["all", "first"], {
        doc: "all: each sends its part to all others, and computes a part of the output. first: to the first machine, which sends the sum back, and computes the output alone.",
        default: "all",
        source: "b4rtaz/distributed-llama from 0.12 on",
      }),
    },
  },
});

export type InferenceSettings = Values<typeof inferenceSettings>;
