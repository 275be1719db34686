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

/** Other names, by the name above. */
const ALIASES: { readonly [name: string]: readonly string[] } = {
  f32: ["fp32"],
  f16: ["fp16", "bf16", "16bit", "16", "original", "none"],
  f8: ["fp8"],
  q8: ["int8", "8bit", "8", "q8-0", "q80"],
  q6: ["q6-k", "6bit", "6"],
  q5: ["q5-k-m", "5bit", "5"],
  "q4-k-m": ["q4-k"],
  q4: ["int4", "4bit", "4", "q4-0", "q40", "awq", "gptq", "nf4"],
  q3: ["q3-k-m", "3bit", "3"],
  q2: ["q2-k", "2bit", "2"],
};

/** Bits per weight; `undefined` for an unknown name. */
function findWeightBits(name: string): number | undefined {
  const lowerCase = name.trim().toLowerCase();
  const key = lowerCase.replaceAll("_", "-").replace(/[-\s]?bits?$/u, "bit");
  return Object.entries(BITS_PER_WEIGHT).find(([known]) => known === key || ALIASES[known]?.includes(key))?.[1];
}

/**
 * Bits per weight.
 * @throws {ClusterError} for an unknown name
 */
export function parseWeightBits(name: string): number {
  const bits = findWeightBits(name);
  if (bits !== undefined) return bits;
  const names = Object.keys(BITS_PER_WEIGHT).join(", ");
  throw new ClusterError(`--quantization ${JSON.stringify(name)}: expected one of ${names}.`);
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
