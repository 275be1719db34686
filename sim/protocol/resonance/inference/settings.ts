/** Settings of `inference`: model, machines, partition and transfer format. */
import { describe, type Values } from "../../../../models/base/parameters.ts";
import { PRECISIONS } from "../latent/quantisation.ts";
import { languageModels } from "./model-catalogue.ts";
import { FORMATS } from "./state-message-size.ts";

const OTHER_BITS = { type: "number", exclusiveMinimum: 0, maximum: 64, optional: true } as const;

const CUSTOM_SHAPE = describe({
  layers: { type: "integer", doc: "Layers, one behind the other.", minimum: 1, maximum: 10_000 },
  width: { type: "integer", doc: "Elements of a hidden state.", minimum: 1, maximum: 1_000_000 },
  queryWidth: { type: "integer", doc: "Elements of a query. Left out: the width.", minimum: 1, optional: true },
  keyWidth: { type: "integer", doc: "Elements of a token's key: heads of keys times their width.", minimum: 1 },
  keyHeads: { type: "integer", doc: "Heads of keys, which tensor parallelism shares out.", minimum: 1 },
  hidden: { type: "integer", doc: "Hidden units of the feed-forward network, or of one expert.", minimum: 1 },
  experts: {
    type: "group",
    doc: "Feed-forward networks of a layer, and how many of them a token uses. Left out: one.",
    optional: true,
    members: {
      all: { type: "number", doc: "Experts of a layer; where layers differ, their mean.", minimum: 1 },
      active: { type: "integer", doc: "Those that a token uses.", minimum: 1 },
    },
  },
  vocabulary: { type: "integer", doc: "Tokens that there are.", minimum: 1 },
  tables: {
    type: "integer",
    doc: "Matrices for tokens: one where the output is also the table of input tokens. Left out: 2.",
    minimum: 1,
    maximum: 2,
    optional: true,
  },
  weightBits: {
    type: "number",
    doc: "Bits in which a weight is kept, scales included.",
    exclusiveMinimum: 0,
    maximum: 64,
    default: 4.5,
    source: "ggml, Q4_0: 4 bits, and a scale of 16 bits for each 32 weights",
  },
  expertBits: { ...OTHER_BITS, doc: "The same for weights of experts. Left out: as all." },
  outputBits: { ...OTHER_BITS, doc: "The same for the matrices for tokens. Left out: as all." },
});

export const inferenceSettings = describe({
  model: {
    type: "one-of",
    doc: "The language model: a name, or its shape.",
    options: [
      {
        type: "choice",
        doc: "One that many run.",
        options: Object.keys(languageModels) as (keyof typeof languageModels)[],
      },
      { type: "group", doc: "One's own: its configuration has these figures.", members: CUSTOM_SHAPE },
    ],
    default: "llama-3-8b",
    source: "own choice: of this size most published clusters are",
  },
  split: {
    type: "choice",
    doc: "one-machine: the first computes everything. pipeline: each computes some layers, one machine after the other. tensor: all compute a part of every layer, and add up their parts.",
    options: ["one-machine", "pipeline", "tensor"],
    default: "pipeline",
    source: "ryssroad/resonant.layer-chan.tun: pipeline inference, layers 1 to 12 here, 13 to 24 there",
  },
  machines: {
    type: "list",
    of: { type: "text", names: "node", doc: "A node's name." },
    doc: "The machines that take part. The first asks and writes; the last of a pipeline also computes the output. Left out: all nodes, the fastest of a pipeline last.",
    minimumLength: 1,
    optional: true,
  },
  layers: {
    type: "list",
    of: { type: "integer", doc: "Layers of a machine.", minimum: 1 },
    doc: "Of a pipeline, how many layers each machine has. Left out: for one user, the fastest as many as its memory holds, and each other at least one; for several users, so that all take as long.",
    optional: true,
  },
  users: {
    type: "integer",
    doc: "Conversations at a time. Each asks again as soon as it is answered.",
    minimum: 1,
    maximum: 10_000,
    default: 1,
    source: "own choice: one's own cluster",
  },
  batch: {
    type: "integer",
    doc: "Users whose tokens are computed together, so that weights are read once for all of them.",
    minimum: 1,
    maximum: 10_000,
    default: 1,
    source: "own choice: no batches, as exo and distributed-llama",
  },
  prompt: {
    type: "integer",
    doc: "Tokens of a question.",
    minimum: 1,
    maximum: 10_000_000,
    default: 100,
    source: "own choice: a few sentences",
  },
  answer: {
    type: "integer",
    doc: "Tokens of an answer.",
    minimum: 1,
    maximum: 10_000_000,
    default: 100,
    source: "own choice: a few sentences",
  },
  states: {
    type: "choice",
    doc: "Precision of transmitted hidden states: 16 bits an element, 8, 4 with a scale for each 32; sparse: the largest elements alone, with their indices.",
    options: [...PRECISIONS, "sparse"],
    default: "f16",
    source: "ryssroad/resonant.layer-chan.tun: Think frames are F16",
  },
  kept: {
    type: "quantity",
    dimension: "fraction",
    doc: "Of sparse states, the share of elements that travel.",
    minimum: 0,
    maximum: 1,
    default: "10 %",
    source: "own choice: 0.6 bytes an element, about as Q4",
  },
  format: {
    type: "choice",
    doc: "What states travel in: v-frame: a published frame for each token's state; tensor: bare numbers; json: a document in a request of HTTP.",
    options: [...FORMATS],
    default: "v-frame",
    source: "ryssroad/resonant.layer-chan.tun; its rivals are own choice",
  },
  handling: {
    type: "quantity",
    dimension: "time",
    doc: "Of a pipeline, what a program takes for each state that it hands on, beside network and arithmetic.",
    minimum: 0,
    default: "1.8 ms",
    source: "fitted to four published pipelines of exo (exo-explore/exo, pull 1781)",
  },
  sums: {
    type: "group",
    doc: "Of tensor parallelism, how machines add up their parts.",
    members: {
      perLayer: {
        type: "integer",
        doc: "Sums of a layer.",
        minimum: 1,
        maximum: 16,
        default: 2,
        source:
          "M. Shoeybi et al., Megatron-LM, arXiv 1909.08053: one behind attention, one behind the feed-forward network",
      },
      through: {
        type: "choice",
        doc: "all: each sends its part to all others, and computes a part of the output. first: to the first machine, which sends the sum back, and computes the output alone.",
        options: ["all", "first"],
        default: "all",
        source: "b4rtaz/distributed-llama from 0.12 on",
      },
    },
  },
});

export type InferenceSettings = Values<typeof inferenceSettings>;
