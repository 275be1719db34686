/** Asks for the noise and the jumps of a generated signal. Their constants are those of a vibration at the constant baseline. */

import { vibrationParameters } from "../../../models/sensor/vibration.ts";
import type { Site } from "../site.ts";

const EXAMPLE_NOISE = 0.1;
const EXAMPLE_JUMPS = [2, 5];

export function askSignals(site: Site): void {
  for (const { path, settings } of site.sensors) {
    const { kind, baseline } = settings;
    const jump = kind === "episodes" ? ["episode", "magnitude"] : kind === "vibration" ? ["spike"] : undefined;
    if (jump === undefined || baseline === Number(vibrationParameters.baseline.default)) continue;
    const examples = [
      [[...path, "noise"], site.reading(EXAMPLE_NOISE)],
      [[...path, ...jump], EXAMPLE_JUMPS.map((size) => site.reading(size))],
    ] as const;
    const values = examples.filter(([at]) => site.isOpen(at));
    if (values.length === 0) continue;
    const text = "How large are the noise of the readings, and their jumps? They decide what a filter saves.";
    site.ask({ path: values[0][0], text, answers: [{ values, comment: "an example; write your own values" }] });
  }
}
