/** Samples whose numeric value encodes a text or several quantities. */
import type { PackedQuantities } from "./packed-quantities.ts";
import type { TextTable } from "./text-table.ts";

/** Decoders of sample values; both are absent for scalar readings. */
export interface SampleSymbols {
  readonly texts?: TextTable | undefined;
  readonly quantities?: PackedQuantities | undefined;
}

/** Whether sample values are codes, not measurements. */
export function isSymbolic({ texts, quantities }: SampleSymbols): boolean {
  return texts !== undefined || quantities !== undefined;
}

/** Formats a sample value as text. */
export function formatSampleValue({ texts, quantities }: SampleSymbols, value: number): string {
  return texts?.textOf(value) ?? quantities?.format(value) ?? String(value);
}

/** Converts a sample value to the members of a JSON object. */
export function sampleValueToJson(
  { texts, quantities }: SampleSymbols,
  value: number,
): { readonly [member: string]: unknown } {
  if (texts !== undefined) return { text: texts.textOf(value) };
  if (quantities === undefined) return { value };
  const readings = quantities.readingsOf(value);
  return { values: Object.fromEntries(quantities.all.map(({ name }, i) => [name, readings[i]])) };
}
