/** Claims about vectors, their alignment, and hardware for them. */

import { streamKey } from "../../../../../models/base/random.ts";
import type { WeightFormat } from "../../../../../models/base/work.ts";
import { MINI_LM, transformerWeights } from "../../../../../models/encoder/sentence/transformer-cost.ts";
import { anchor } from "../../../../../sim/protocol/resonance/alignment/embedding-space.ts";
import { applyAlignment, procrustes } from "../../../../../sim/protocol/resonance/alignment/procrustes.ts";
import { randomRotation, rotateVector } from "../../../../../sim/protocol/resonance/alignment/rotation.ts";
import { packings } from "../../../../../sim/protocol/resonance/vector/packings.ts";
import { availableProcessors, decisionEnergyJ, miniLmWork } from "../../../../features/break-even/compute.ts";
import { builtInScenario } from "../../../../loader/load.ts";
import { buildBoard } from "../../../../run/site/board.ts";
import type { Chapter, Claim } from "../claim.ts";
import { arithmetic, simulation } from "../trials.ts";
import { SOURCES } from "./published-sources.ts";
import { roundingTrials } from "./rounded-model.ts";
import { recognisedPercent } from "./two-encoders.ts";

const NODE =
  "{ title: A node, seed: any, duration: 1 s, nodes: { count: 1, board: nrf52840 }, topology: line, sensor: { kind: vibration }, protocols: { send-all: } }";
const A_MINUTE_US = 60e6;

/** Energy of one text on the board's own processor with 8-bit weights, divided by that on the accelerator with ternary ones. */
function ternaryAdvantage(accelerator: string): number {
  const { nodes } = builtInScenario(NODE).settings;
  const board = buildBoard(nodes);
  const energyJ = (name: string, weights: WeightFormat) => {
    const { processor } = availableProcessors(board, nodes.accelerator).find((processor) => processor.name === name)!;
    return decisionEnergyJ(miniLmWork(weights), processor, board.supplyV, A_MINUTE_US) ?? Number.NaN;
  };
  return energyJ("cpu", "int8") / energyJ(accelerator, "ternary");
}

const DIMENSIONS = 384;
const ANCHORS = 1000;

/** The residual cosine distance between a vector and its rotated copy, after estimating the rotation from 1,000 anchors. */
function distanceAligned(): number {
  const rotation = randomRotation(streamKey("claims", "encoder"), DIMENSIONS);
  const key = streamKey("claims", "node");
  const plain = (row: number) => Float32Array.from(anchor(key, row, DIMENSIONS));
  const turned = (row: number) => Float32Array.from(rotateVector(plain(row), rotation));
  const pointSet = (row: (row: number) => Float32Array) => {
    const values = new Float64Array(ANCHORS * DIMENSIONS);
    for (let i = 0; i < ANCHORS; i++) values.set(row(i), i * DIMENSIONS);
    return { count: ANCHORS, dimensions: DIMENSIONS, values };
  };
  const alignment = procrustes(pointSet(turned), pointSet(plain));
  const anchors = plain(ANCHORS);
  const other = Float32Array.from(applyAlignment(alignment, turned(ANCHORS)));
  const dot = (a: Float32Array, b: Float32Array) => a.reduce((sum, value, i) => sum + value * b[i], 0);
  // Rounding can push the cosine of equal vectors above 1.
  return Math.max(0, 1 - dot(anchors, other) / Math.sqrt(dot(anchors, anchors) * dot(other, other)));
}

const bytesOf = (name: keyof typeof packings, dimensions = DIMENSIONS): number =>
  packings[name].byteLength(dimensions, dimensions);

/** Weights of all-MiniLM-L6-v2, words and positions included (config.json: 30,522 and 512), as float32. */
function miniLmMegabytes(): number {
  const weights = transformerWeights(MINI_LM) + (30_522 + 512) * MINI_LM.width;
  return (4 * weights) / 1e6;
}

const alignmentAndPacking: readonly Claim[] = [
  {
    number: 17,
    says: "Alignment leaves an error of 10⁻⁷, or less than 10⁻⁵.",
    source: SOURCES.demo,
    conditions: "one encoder's vectors, turned; 1,000 anchors, 384 dimensions, float32",
    trials: [
      {
        what: "cosine distance after alignment",
        unit: "",
        claimed: { is: "at most", printed: "0.0000001" },
        cases: [arithmetic("one space is a turned copy of the other", distanceAligned)],
      },
    ],
  },
  {
    number: 18,
    says: "Models of different makers understand each other after alignment by shared random vectors.",
    source: SOURCES.resonance,
    conditions: "none; the program that goes with it turns the vectors of one model",
    standIn: "three independently trained encoders and two text encoders, not models of different makers",
    trials: [
      {
        what: "accuracy between three trained encoders, of which each reaches 96 % alone",
        unit: "%",
        within: [0, 100],
        claimed: { is: "at least", printed: "90", isReading: true },
        cases: (
          [
            ["the anchors are 1,000 random vectors", "vectors"],
            ["they are 1,000 random inputs", "noise"],
            ["they are 64 recorded windows", "recordings"],
            ["nothing is aligned", "none"],
          ] as const
        ).map(([when, name]) =>
          simulation(when, [{ file: "studies/anchors.yaml" }], (protocols) => 100 * protocols[name].accuracy!, {
            isBeside: name !== "vectors",
          }),
        ),
      },
      {
        what: "texts that are recognised after alignment",
        unit: "%",
        within: [0, 100],
        claimed: { is: "at least", printed: "95", isReading: true },
        cases: (
          [
            ["one model's space is a turned copy of the other's", "a turned copy"],
            ["one goes by sentences, and the other by letters", "letters"],
          ] as const
        ).map(([when, other]) => ({ when, by: "measurement", find: () => recognisedPercent(other) })),
      },
    ],
    remark:
      "A random vector is no input to a model, so it says nothing about that model's space. A text is recognised if it is nearest to itself. `npm run findings -- vector-anchors word-anchors` tests E5 and MPNet against MiniLM: random vectors do not align them either, but random words do.",
  },
  {
    number: 19,
    says: "A vector takes 1,536 bytes, and 96 as trits, 16 times less.",
    source: SOURCES.reference,
    conditions: "384 dimensions",
    trials: [
      {
        what: "bytes of a vector as trits",
        unit: "",
        claimed: { is: "at most", printed: "96" },
        cases: [
          arithmetic("a trit takes two bits", () => bytesOf("ternary2")),
          arithmetic("a byte holds five trits", () => bytesOf("trit5")),
        ],
      },
      {
        what: "bytes of a vector as float32",
        unit: "",
        claimed: { is: "about", printed: "1536" },
        cases: [arithmetic("each component takes four bytes", () => bytesOf("float32"))],
      },
    ],
  },
  {
    number: 20,
    says: "Binary vectors of 10,000 dimensions take 128 bytes.",
    source: SOURCES.earlyReference,
    conditions: "none",
    later: "Versions from 2 December 2025 on leave the dimensions out.",
    trials: [
      {
        what: "bytes of a binary vector",
        unit: "",
        claimed: { is: "at most", printed: "128" },
        cases: [10_000, 1024].map((dimensions) =>
          arithmetic(`it has ${dimensions.toLocaleString("en")} dimensions`, () => bytesOf("binary", dimensions), {
            isBeside: dimensions !== 10_000,
          }),
        ),
      },
    ],
  },
];

const hardware: readonly Claim[] = [
  {
    number: 21,
    says: "Ternary weights reduce memory bandwidth by 16 to 32 times.",
    source: SOURCES.earlyReference,
    conditions: "none",
    later: "Versions from 2 December 2025 on leave this out.",
    trials: [
      {
        what: "bytes of weights before, as a multiple of those after",
        unit: "×",
        claimed: { is: "at least", printed: "16" },
        cases: [
          arithmetic("weights had 32 bits, and have two", () => bytesOf("float32") / bytesOf("ternary2")),
          arithmetic("weights had 32 bits, and five share a byte", () => bytesOf("float32") / bytesOf("trit5")),
          arithmetic("weights had 16 bits, and have two", () => bytesOf("f16") / bytesOf("ternary2")),
        ],
      },
    ],
    remark: "Thirty-two times less than 32 bits is one bit, which tells two values apart, and not three.",
  },
  {
    number: 22,
    says: "Ternary computing is 10 to 100 times better, on the right hardware.",
    source: SOURCES.resonance,
    conditions: "“BitNet works. Waiting for ternary hardware.”",
    standIn: "MiniLM with its weights rounded to ternary, not a model that was trained with them",
    trials: [
      {
        what: "energy that a microcontroller needs to encode a text, as a multiple of what ternary hardware needs",
        unit: "×",
        claimed: { is: "at least", printed: "10" },
        cases: [
          arithmetic("the chip is TeLLMe, on programmable logic", () => ternaryAdvantage("tellme")),
          arithmetic("the chip is Slim-Llama, of 2025", () => ternaryAdvantage("slim-llama")),
          arithmetic("memristors hold the weights, in a chip that nobody sells yet", () =>
            ternaryAdvantage("memristor"),
          ),
        ],
      },
      ...roundingTrials,
    ],
    remark:
      "The text has twelve word pieces, and one text comes each minute. The microcontroller runs 8-bit weights. The energies are per text, and not at equal quality; `encoders --pairs` measures the quality on other texts. The memristor chip is hypothetical, after laboratory chips; its power, as Slim-Llama's, is that of the circuit alone.",
  },
  {
    number: 23,
    says: "A node needs less than 100 mW.",
    source: SOURCES.earlyReference,
    conditions: "memristors, 90 nm, event sensors",
    later: "Versions from 2 December 2025 on leave this out.",
    standIn: "an nRF52840 without memristors or event sensors",
    trials: [
      {
        what: "mean power of a node with an nRF52840, without memristors",
        unit: "mW",
        claimed: { is: "at most", printed: "100" },
        cases: ["always-on", "{ kind: lpl, interval: 125 ms, afterCorruptCopy: listen }"].map((listening) =>
          simulation(
            listening === "always-on" ? "its receiver is always on" : "its receiver is on every 125 ms",
            [
              {
                file: "alignment.yaml",
                set: [
                  `radio.listening=${listening}`,
                  "duration=1 h",
                  "warmup=0 s",
                  "show=null",
                  "protocols={ resonance: { threshold: 0.1, route: tree, vector: trit5 } }",
                ],
              },
            ],
            ({ resonance }) => (1000 * resonance.energyJ) / resonance.aliveS,
          ),
        ),
      },
    ],
  },
  {
    number: 24,
    says: "A node costs 5 to 10 dollars.",
    source: SOURCES.earlyReference,
    conditions: "memristors, 90 nm, event sensors",
    later: "Versions from 2 December 2025 on leave this out.",
    untried: {
      because: "cannot be tested here",
      reason: "What a chip that nobody makes would cost cannot be reckoned.",
    },
  },
  {
    number: 25,
    says: "2 GB of memory and no GPU suffice for the encoder, which has 80 MB.",
    source: SOURCES.earlyReference,
    conditions: "all-MiniLM-L6-v2 on a PC",
    later: "Versions from 2 December 2025 on leave this out.",
    standIn: "the weights alone, not a running program",
    trials: [
      {
        what: "size of the encoder's weights",
        unit: "MB",
        claimed: { is: "about", printed: "80" },
        cases: [arithmetic("each takes four bytes", miniLmMegabytes)],
      },
      {
        what: "memory that weights take",
        unit: "MB",
        claimed: { is: "at most", printed: "2000" },
        cases: [arithmetic("nothing else is counted", miniLmMegabytes)],
      },
    ],
    remark: "What Python and its libraries take is not counted.",
  },
  {
    number: 26,
    says: "Noise becomes a feature, by stochastic computing.",
    source: SOURCES.earlyReference,
    conditions: "none",
    later: "Versions from 2 December 2025 on leave this out.",
    untried: {
      because: "cannot be tested here",
      reason: "Stochastic computing is not modelled, and no figure is given.",
    },
  },
];

export const vectors: Chapter = {
  title: "Vectors, alignment and hardware",
  claims: [...alignmentAndPacking, ...hardware],
};
