/** The settings that define which texts are repeats, for a filter with `delta: 0`. */

import { formatInUnit } from "../../../models/base/durations.ts";
import { describe, flag, quantity, type Values } from "../../../models/base/parameters.ts";
import { type ProtocolContext, ProtocolSettingError } from "../framework/protocol-model.ts";

/** The texts that a node remembers for `within`. Our choice: 4 KB of hashes and times, as much as its queue. */
export const RECENT_TEXTS_MAX = 256;

export const REPEAT_PARAMETERS = describe({
  numbers: flag({
    optional: true,
    doc: "For texts, with delta: 0: whether numbers are compared. false: a text that differs only in words with digits, such as 21, 0x1f or E218, is a repeat. Texts are sent whole. Default: true.",
  }),
  within: quantity("time", {
    optional: true,
    exclusiveMinimum: 0,
    doc: `For texts, with delta: 0: a text is a repeat for this long after its publication, even if others lie between, and is then published again. A node remembers ${RECENT_TEXTS_MAX} texts. Left out: only the last text published is a repeat, for any time.`,
  }),
});

export type RepeatSettings = Partial<Values<typeof REPEAT_PARAMETERS>>;

/** Which texts are repeats. */
export interface Repeats {
  /** Equal for texts that repeat each other. */
  keyOf(text: number): number;
  readonly withinUs: number | undefined;
}

/**
 * Resolves `numbers` and `within`; `undefined` if neither is set.
 * @throws ProtocolSettingError without texts, or without a filter
 */
export function resolveRepeats(
  { numbers, within, delta }: RepeatSettings & { readonly delta?: number | undefined },
  { texts }: ProtocolContext,
): Repeats | undefined {
  if (numbers === undefined && within === undefined) return undefined;
  const key = numbers === undefined ? "within" : "numbers";
  if (texts === undefined)
    throw new ProtocolSettingError(
      `${key} defines which texts are repeats, but the sensor produces no texts`,
      [key],
      "leave it out; delta filters readings, and reporting.apart limits their rate",
    );
  if (delta === undefined)
    throw new ProtocolSettingError(
      `${key} defines which texts are repeats, but without delta every text is published`,
      [key],
      "add delta: 0",
    );
  return { keyOf: numbers === false ? (text) => texts.templateOf(text) : (text) => text, withinUs: within };
}

/** Describes the filter of texts for the user. */
export function repeatNote({ numbers, within }: RepeatSettings): string {
  const hash = numbers === false ? "its hash, with numbers masked," : "its hash";
  if (within === undefined) return `A text is published when ${hash} differs from that of the last one published.`;
  const time = formatInUnit(within, 3, ["d", "h", "min", "s"]);
  return `A text is published unless ${hash} equals that of one published in the last ${time}; a node remembers ${RECENT_TEXTS_MAX}. An alarm that returns within that time is not reported again.`;
}
