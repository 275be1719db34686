/** The `expect` section: assertions on a run, or on most seeds of a sweep. `src/run/expect/` parses them. */
import { setting } from "../../models/base/parameters.ts";
import { isSettings } from "./shape.ts";

/** Our choice. */
const MAX_EXPECTATIONS = 1000;

export const expectSetting = setting({
  type: "list",
  doc: "Assertions on the results; if one fails, commands end with exit code 1: [missedAlarms < 1 %, battery life > 2 years].",
  of: {
    type: "text",
    doc: "A metric, a comparison and a value; protocols by name before a colon: `resonance: recovers within 5 min`. The value may name another protocol: `lazy: lifetime >= 0.98 * stock`.",
  },
  maximumLength: MAX_EXPECTATIONS,
  optional: true,
});

/**
 * Expands short forms: a single sentence becomes a list, and an unquoted `resonance: recovers within 5 min`, which YAML parses as a
 * mapping, becomes a sentence again.
 */
export function expandExpect(written: unknown): unknown {
  if (typeof written === "string") return [written];
  if (isSettings(written)) return toSentences(written) ?? written;
  if (!Array.isArray(written)) return written;
  return written.flatMap((item: unknown): unknown[] =>
    isSettings(item) ? [...(toSentences(item) ?? [item])] : [item],
  );
}

function toSentences(settings: { readonly [who: string]: unknown }): readonly string[] | undefined {
  const entries = Object.entries(settings);
  if (entries.length === 0 || entries.some(([, value]) => typeof value !== "string")) return undefined;
  return entries.map(([who, sentence]) => `${who}: ${sentence}`);
}
