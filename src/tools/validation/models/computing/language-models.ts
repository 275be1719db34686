/** Token rates of language models, whose weights are read once per token: the memory-bound side of the roofline model. */
import { type Processor, workDurationUs } from "../../../../../models/accelerator/processor.ts";
import { BITS_PER_BYTE, US_PER_S } from "../../../../../models/base/units.ts";
import { once, type PublishedModel, type PublishedRow } from "../../published.ts";

/** A language model and its measured speed. */
interface Weights {
  readonly billions: number;
  readonly bits: number;
  /** Tokens per second. */
  readonly published: string;
  readonly row: string;
}

const bytesOf = ({ billions, bits }: Weights): number => (billions * 1e9 * bits) / BITS_PER_BYTE;
/**
 * Each layer adds a fixed start-up time per token. Larger models have both more and wider layers, so the
 * number of layers grows roughly with the square root of the number of weights.
 */
const layersOf = ({ billions }: Weights): number => Math.sqrt(billions);

/** A machine's constants: the start-up time per layer and the memory bandwidth. */
interface Constants {
  readonly layerS: number;
  readonly bytesPerS: number;
}

/** Fits the constants to the published rates by least squares on the relative error of the time per token, which is linear in them. */
function fitted(all: readonly Weights[]): Constants {
  let aa = 0;
  let ab = 0;
  let bb = 0;
  let a = 0;
  let b = 0;
  for (const weights of all) {
    const rate = Number(weights.published);
    const perLayer = rate * layersOf(weights);
    const perByte = rate * bytesOf(weights);
    aa += perLayer * perLayer;
    ab += perLayer * perByte;
    bb += perByte * perByte;
    a += perLayer;
    b += perByte;
  }
  const determinant = aa * bb - ab * ab;
  return { layerS: Math.max(0, (a * bb - b * ab) / determinant), bytesPerS: determinant / (b * aa - a * ab) };
}

/** Tokens per second by the roofline model, with the layers' start-up time counted as wake-up time. */
function tokensPerS(weights: Weights, { layerS, bytesPerS }: Constants): number {
  const wakeUs = Math.round(layerS * layersOf(weights) * US_PER_S);
  const processor: Processor = { wakeUs, bytesPerS, operationsPerS: Number.POSITIVE_INFINITY, activeA: 0, sleepA: 0 };
  return US_PER_S / workDurationUs({ operations: 0, bytes: bytesOf(weights) }, processor);
}

/** Every second model, starting with the first, is used to fit the machine's constants; the others are predicted. */
const settingOf = (all: readonly Weights[]): readonly Weights[] => all.filter((_, i) => i % 2 === 0);

function machine(name: string, source: string, all: readonly Weights[]): readonly PublishedRow[] {
  const setting = settingOf(all);
  const constants = once(() => fitted(setting));
  return all.map((weights) => ({
    row: `${name}: ${weights.row}`,
    published: weights.published,
    unit: "tokens/s",
    source,
    kind: setting.includes(weights) ? "fitted" : "measured",
    ours: () => tokensPerS(weights, constants()),
    reason: "models of one size differ in the number and width of their layers, of which the source says nothing",
  }));
}

const TMAC = "microsoft/T-MAC, docs/profiling_data.md, 2024 (T-MAC on all threads)";
/** BitNet-3B (3.32 billion weights), and Llama-2-7B (6.74 billion) with four bits a weight and with two. */
const edge = (bitnet: string, llama4: string, llama2: string): readonly Weights[] => [
  { row: "3B, 2 bits", billions: 3.32, bits: 2, published: bitnet },
  { row: "7B, 2 bits", billions: 6.74, bits: 2, published: llama2 },
  { row: "7B, 4 bits", billions: 6.74, bits: 4, published: llama4 },
];

const BITNET = "J. Wang et al., 1-bit AI infra, arXiv 2410.16144, 2024, and microsoft/BitNet, README, figures";
const SIZES = [0.125, 0.35, 0.7, 1, 1.5, 2.5, 3.8, 7, 13, 30, 70, 100];
/** Models of increasing size, up to the largest that fits in the machine's memory. */
const growing = (what: string, bits: number, published: readonly string[]): readonly Weights[] =>
  published.map((rate, i) => ({ row: `${SIZES[i]}B, ${what}`, billions: SIZES[i], bits, published: rate }));

const M2_FLOATS = ["434.40", "185.56", "114.47", "85.60", "60.95", "39.73", "28.31", "15.61", "8.79", "3.78", "1.71"];
const M2_TERNARY = [
  ...["593.43", "281.51", "194.38", "169.45", "119.24", "96.21", "84.77", "52.36", "33.78", "17.07", "8.67", "6.58"],
];
const I7_FLOATS = ["164.04", "56.67", "30.73", "22.31", "15.02", "11.07", "5.85", "3.30", "1.78"];
const I7_TERNARY = [
  ...["389.08", "172.95", "119.08", "86.50", "67.12", "46.33", "30.51", "18.75", "10.99", "5.10", "2.44", "1.70"],
];

interface Energy {
  readonly all: readonly Weights[];
  readonly billions: number;
  /** J per token. */
  readonly published: string;
}

/** Energy as the modelled time multiplied by a constant power, which is fitted to the first row. */
function energies(name: string, source: string, rows: readonly Energy[]): readonly PublishedRow[] {
  const secondsOf = ({ all, billions }: Energy) =>
    1 / tokensPerS(all.find((weights) => weights.billions === billions)!, fitted(settingOf(all)));
  const powerW = once(() => Number(rows[0].published) / secondsOf(rows[0]));
  return rows.map((row, i) => ({
    row: `${name}: ${row.all.find(({ billions }) => billions === row.billions)!.row}, energy (package)`,
    published: row.published,
    unit: "J/token",
    source,
    kind: i === 0 ? "fitted" : "measured",
    ours: () => powerW() * secondsOf(row),
    reason: "a processor with many cores draws more the more of them have work; the model has one power",
  }));
}

const M2 = { floats: growing("16 bits", 16, M2_FLOATS), ternary: growing("ternary", 2, M2_TERNARY) };
const I7 = { floats: growing("16 bits", 16, I7_FLOATS), ternary: growing("ternary", 2, I7_TERNARY) };

export const languageModels: PublishedModel = {
  name: "language-models",
  title: "Processors: language models bound by memory",
  about:
    "Each token takes all weights from memory once, and time to begin each layer. Every machine has two constants for that. Every second of its rows, beginning with the first, has set them; the others are predicted. Energies rest on one power a machine.",
  rows: [
    ...machine("M2 Ultra", BITNET, M2.floats),
    ...machine("M2 Ultra", BITNET, M2.ternary),
    ...machine("i7-13700H", BITNET, I7.floats),
    ...machine("i7-13700H", BITNET, I7.ternary),
    ...energies("i7-13700H", BITNET, [
      { all: I7.floats, billions: 0.7, published: "1.367" },
      { all: I7.ternary, billions: 0.7, published: "0.384" },
      { all: I7.floats, billions: 7, published: "11.305" },
      { all: I7.ternary, billions: 7, published: "2.017" },
      { all: I7.ternary, billions: 70, published: "17.33" },
    ]),
    ...energies("M2 Ultra", BITNET, [
      { all: M2.floats, billions: 0.7, published: "0.314" },
      { all: M2.ternary, billions: 0.7, published: "0.140" },
      { all: M2.floats, billions: 70, published: "28.02" },
      { all: M2.ternary, billions: 70, published: "8.42" },
    ]),
    ...machine("M2 Ultra with T-MAC", TMAC, edge("54.46", "35.65", "51.01")),
    ...machine("Jetson AGX Orin", TMAC, edge("26.02", "8.09", "15.62")),
    ...machine("Raspberry Pi 5", TMAC, edge("11.09", "3.35", "5.92")),
    ...machine("Surface Book 3", TMAC, edge("28.60", "9.34", "16.82")),
  ],
};
