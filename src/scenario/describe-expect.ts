/** `expect`: what has to come out of a run, or of most worlds of a sweep. `src/experiment/expect/` reads the sentences. */
import { setting } from "../../sim/base/parameters.ts";
import { isSettings } from "./shape.ts";

/** Longest list: own choice, far more than anyone reads. */
const EXPECTATIONS_MAX = 1000;

export const describedExpect = setting({
  type: "list",
  doc: "Assertions on the results; if one fails, commands end with exit code 1: [missedAlarms < 1 %, battery life > 2 years].",
  of: {
    type: "text",
    doc: "A metric, a comparison and a value; protocols by name before a colon: `resonance: recovers within 5 min`.",
  },
  maximumLength: EXPECTATIONS_MAX,
  optional: true,
});

/**
 * The long form of what is expected: a single sentence is a list of one, and `resonance: recovers within 5 min` without quotes, which
 * YAML takes for a setting, is a sentence again. Everything else comes back as it is.
 */
export function writtenOutExpect(written: unknown): unknown {
  if (typeof written === "string") return [written];
  if (isSettings(written)) return sentencesIn(written) ?? written;
  if (!Array.isArray(written)) return written;
  return written.flatMap((one: unknown): unknown[] => (isSettings(one) ? [...(sentencesIn(one) ?? [one])] : [one]));
}

function sentencesIn(settings: { readonly [who: string]: unknown }): readonly string[] | undefined {
  const entries = Object.entries(settings);
  if (entries.length === 0 || entries.some(([, one]) => typeof one !== "string")) return undefined;
  return entries.map(([who, one]) => `${who}: ${one}`);
}
