/** Samples whose numeric value encodes a text, several quantities or a window of a signal. */
import type { Quantities } from "./quantities.ts";
import { type SignalWindows, stateOfValue } from "./signal-windows.ts";
import type { TextTable } from "./text-table.ts";

/** Decoders of sample values; all are absent for scalar readings. */
export interface SampleSymbols {
  readonly texts?: TextTable | undefined;
  readonly quantities?: Quantities | undefined;
  readonly signal?: SignalWindows | undefined;
}

/** Whether sample values are codes, not measurements. */
export function isSymbolic({ texts, quantities, signal }: SampleSymbols): boolean {
  return texts !== undefined || quantities !== undefined || signal !== undefined;
}

/** The symbols that a network's sensors share; none for single readings. A silent node's series lacks them. */
export function sharedSymbols(nodes: readonly { readonly sensor?: SampleSymbols | undefined }[]): SampleSymbols {
  return nodes.find(({ sensor }) => sensor !== undefined && isSymbolic(sensor))?.sensor ?? {};
}

/** Formats a sample value as text. */
export function formatSampleValue({ texts, quantities, signal }: SampleSymbols, value: number): string {
  if (signal !== undefined) return signal.states[stateOfValue(value)] ?? `window ${value}`;
  return texts?.textOf(value) ?? quantities?.format(value) ?? String(value);
}

/** Converts a sample value to the members of a JSON object. */
export function sampleValueToJson(
  { texts, quantities, signal }: SampleSymbols,
  value: number,
): { readonly [member: string]: unknown } {
  if (signal !== undefined) return value < 0 ? { state: signal.states[stateOfValue(value)] } : { window: value };
  if (texts !== undefined) return { text: texts.textOf(value) };
  if (quantities === undefined) return { value };
  const readings = quantities.readingsOf(value);
  return { values: Object.fromEntries(quantities.all.map(({ name }, i) => [name, readings[i]])) };
}
