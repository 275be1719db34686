/** Asks for the noise and the jumps of a generated signal. Their constants are those of a vibration at the constant baseline. */

import { vibrationParameters } from "../../../models/sensor/vibration.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { Site } from "../site.ts";

const EXAMPLE_NOISE = 0.1;
const EXAMPLE_JUMPS = [2, 5];

export function askSignals(site: Site): void {
  const sensors = [
    ...site.sensors.map((sensor) => ({ ...sensor, unit: site.unit })),
    ...site.otherSensors.map((other) => ({ ...other, unit: other.settings.unit })),
  ];
  for (const { path, settings, unit } of sensors) {
    const { kind, baseline } = settings;
    const reading = (value: number) => printQuantity("sensor", value, unit);
    const jump = kind === "episodes" ? ["episode", "magnitude"] : kind === "vibration" ? ["spike"] : undefined;
    if (jump === undefined || (path[0] !== "otherSensors" && baseline === Number(vibrationParameters.baseline.default)))
      continue;
    const examples = [
      [[...path, "noise"], reading(EXAMPLE_NOISE)],
      [[...path, ...jump], EXAMPLE_JUMPS.map(reading)],
    ] as const;
    const isSteady = kind === "episodes" && site.isOpen([...path, "episode"]);
    const values = examples.slice(0, isSteady ? 1 : 2).filter(([at]) => site.isOpen(at));
    if (values.length === 0) continue;
    const text = "How large are the noise of the readings, and their jumps? They decide what a filter saves.";
    site.ask({ path: values[0][0], text, answers: [{ values, comment: "an example; write your own values" }] });
  }
}
