/** Speed and energy of accelerators for ternary weights. */

import { workDurationUs } from "../../../../../models/accelerator/processor.ts";
import { BITS_PER_BYTE, US_PER_MS, US_PER_S } from "../../../../../models/base/units.ts";
import { cited, once, type PublishedModel, type PublishedRow } from "../../published.ts";
import { processorNamed, SUPPLY_V } from "./in-catalogue.ts";

/** TerEffic and TeLLMe pack five ternary weights into a byte. */
const PACKED_BITS = 1.6;

const slimLlama = once(() => processorNamed("slim-llama"));
const tereffic = once(() => processorNamed("tereffic"));
const tellme = once(() => processorNamed("tellme"));
const jetson = once(() => processorNamed("jetson-orin-nano"));

/** The model is already loaded. */
const PRELOADED = { keptBytes: Number.POSITIVE_INFINITY, loadBytesPerS: Number.POSITIVE_INFINITY };

/** One token of a model with the given billions of weights, each used in one multiply-accumulate. */
const tokenOf = (billions: number, bits: number) => ({
  operations: 2e9 * billions,
  bytes: (1e9 * billions * bits) / BITS_PER_BYTE,
});

/** Time per token in µs, excluding the wake-up, which a stream of tokens pays only once. */
const streamedUs = (processor: ReturnType<typeof slimLlama>, billions: number, bits: number): number =>
  workDurationUs(tokenOf(billions, bits), { ...processor, wakeUs: 0 });

const SLIM_LLAMA = "KAIST, Slim-Llama, ISSCC 2025: 489 ms a token for three billion weights at 200 MHz, 82.07 mW";
const TEREFFIC = "C. Yin et al., TerEffic, arXiv 2502.16473v2, 2025, abstract";
const TELLME = "Y. Qiao et al., TeLLMe v2, arXiv 2510.15926, 2025, abstract";
const rate = (source: string) => cited(source, "tokens/s");

const BITS_UNKNOWN =
  "the publication does not say in how many bits ternary weights cross the memory bus; two would explain its time";

const slimLlamaRows = [2, 1.5].flatMap((bits): readonly PublishedRow[] => {
  const us = () => workDurationUs(tokenOf(3, bits), slimLlama());
  const row = `Slim-Llama: 3B, ${bits} bits a weight`;
  const millijoules = () => (us() / US_PER_MS) * slimLlama().activeA * SUPPLY_V;
  return [
    cited(SLIM_LLAMA, "ms/token")(row, "489", "measured", () => us() / US_PER_MS, BITS_UNKNOWN),
    cited(SLIM_LLAMA, "mJ/token")(`${row}, energy (core only)`, "40.1", "measured", millijoules, BITS_UNKNOWN),
  ];
});

/** U280's high-bandwidth memory, from which TerEffic takes the weights of larger models (its data sheet: 460 GB/s). */
const HBM_BYTES_PER_S = 460e9;

export const accelerators: PublishedModel = {
  name: "accelerators",
  title: "Accelerators: circuits for ternary weights, and a small GPU",
  about:
    "A wake-up, and then whichever of arithmetic and memory is slower, with the figures that scenarios get. Slim-Llama's are from its data sheet; TerEffic's and TeLLMe's speed at writing was set by the rows marked as fitted.",
  rows: [
    ...slimLlamaRows,
    rate(TEREFFIC)(
      "TerEffic: 370M on the chip",
      "16300",
      "fitted",
      () => US_PER_S / streamedUs(tereffic(), 0.37, PACKED_BITS),
    ),
    {
      row: "TerEffic: 2.7B from high-bandwidth memory",
      published: "727",
      unit: "tokens/s",
      source: TEREFFIC,
      kind: "measured",
      ours: () => US_PER_S / streamedUs({ ...tereffic(), bytesPerS: HBM_BYTES_PER_S }, 2.7, PACKED_BITS),
      reason: "no memory sustains the rate of its data sheet: this one reached 85 % of it",
    },
    rate(TELLME)("TeLLMe: 0.73B", "25", "fitted", () => US_PER_S / streamedUs(tellme(), 0.73, PACKED_BITS)),
    ...[
      { tokens: 64, published: "0.45" },
      { tokens: 128, published: "0.96" },
    ].map(({ tokens, published }): PublishedRow => {
      const { operations, bytes } = tokenOf(0.73, PACKED_BITS);
      return {
        row: `TeLLMe: reading a prompt of ${tokens} tokens`,
        published,
        unit: "s",
        source: TELLME,
        kind: "measured",
        // The weights are taken from memory once for all tokens of a prompt.
        ours: () =>
          workDurationUs(
            { operations, bytes, modelBytes: bytes },
            { ...tellme(), wakeUs: 0, models: PRELOADED },
            tokens,
          ) / US_PER_S,
      };
    }),
    {
      row: "Jetson Orin Nano: 370M, 16 bits",
      published: "84.9",
      unit: "tokens/s",
      source: `${TEREFFIC}: TerEffic's 16,300 tokens/s are 192 times as many`,
      kind: "measured",
      ours: () => US_PER_S / streamedUs(jetson(), 0.37, 16),
    },
  ],
};
