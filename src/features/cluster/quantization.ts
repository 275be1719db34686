/** Parses `--quantization q4` into bits per weight, including scale factors. */
import { ClusterError } from "./name-matching.ts";

/**
 * Averages over a whole file, since some matrices have more precision than the name implies. Source: ggml-org/llama.cpp,
 * tools/quantize/README.md, for Llama 3.1 8B; q4, q8 and mxfp4: a block of 32 weights with its scale.
 */
const BITS_PER_WEIGHT: { readonly [name: string]: number } = {
  f32: 32,
  f16: 16,
  q8: 8.5,
  f8: 8,
  q6: 6.56,
  q5: 5.7,
  "q5-k-s": 5.57,
  "q4-k-m": 4.89,
  "q4-k-s": 4.67,
  "iq4-xs": 4.46,
  q4: 4.5,
  mxfp4: 4.25,
  q3: 4,
  "q3-k-s": 3.64,
  q2: 3.16,
};

const ALIASES: { readonly [name: string]: string } = {
  ...{ fp32: "f32", fp16: "f16", bf16: "f16", "16bit": "f16", "16": "f16", original: "f16", none: "f16" },
  ...{ fp8: "f8", int8: "q8", "8bit": "q8", "8": "q8", "q8-0": "q8", q80: "q8" },
  ...{ "q6-k": "q6", "6bit": "q6", "6": "q6", "q5-k-m": "q5", "5bit": "q5", "5": "q5" },
  ...{
    int4: "q4",
    "4bit": "q4",
    "4": "q4",
    "q4-0": "q4",
    q40: "q4",
    awq: "q4",
    gptq: "q4",
    nf4: "q4",
    "q4-k": "q4-k-m",
  },
  ...{ "q3-k-m": "q3", "3bit": "q3", "3": "q3", "q2-k": "q2", "2bit": "q2", "2": "q2" },
};

const normalizeName = (name: string) =>
  name
    .trim()
    .toLowerCase()
    .replaceAll("_", "-")
    .replace(/[-\s]?bits?$/u, "bit");

/** Bits per weight; `undefined` for an unknown name. */
function findWeightBits(name: string): number | undefined {
  const canonical = ALIASES[normalizeName(name)] ?? normalizeName(name);
  return Object.hasOwn(BITS_PER_WEIGHT, canonical) ? BITS_PER_WEIGHT[canonical] : undefined;
}

/**
 * Bits per weight.
 * @throws {ClusterError} for an unknown name
 */
export function parseWeightBits(name: string): number {
  const bits = findWeightBits(name);
  if (bits !== undefined) return bits;
  throw new ClusterError(
    `--quantization ${JSON.stringify(name)}: expected one of ${Object.keys(BITS_PER_WEIGHT).join(", ")}.`,
  );
}

/** Splits a quantization suffix off a model name: "llama3:8b-q4_K_M", "Llama-3-8B-4bit". */
export function splitQuantization(name: string): { readonly name: string; readonly quantization?: string } {
  const match = /[-_:. ]((?:i?q[2-8](?:[-_]\w+)*)|b?f(?:p)?(?:8|16|32)|int[48]|mxfp4|awq|gptq|[2-8][- ]?bits?)$/iu.exec(
    name,
  );
  const [, quantization] = match ?? [];
  if (quantization === undefined || findWeightBits(quantization) === undefined) return { name };
  return { name: name.slice(0, match!.index), quantization };
}
