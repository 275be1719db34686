/** Detects a difference such as `delta: 10 %` that was probably meant as a relative one. */
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import type { Sensor } from "../../../models/sensor/sensor.ts";
import type { Scenario } from "../../scenario/resolved.ts";

/** Warns if only differences are written in %, and no log states the unit. A log in another unit has a warning of its own. */
export function percentWarnings({ percentDifference }: Scenario, sensors: readonly Sensor[]): Diagnostic[] {
  const sensor = sensors.find(({ statesUnit }) => !statesUnit);
  if (percentDifference === undefined || sensor === undefined) return [];
  const { path, value } = percentDifference;
  const remedy = isSymbolic(sensor)
    ? "Write a plain number, such as 0.1 for a tenth."
    : "Write it in the sensor's unit. If that is %, say so in the column's heading, in encoder.range or in an alarm limit.";
  const text = `${path} is absolute: ${value} % acts as a difference of ${value}, and not as a share of the last value. ${remedy}`;
  return [diagnose("percent-as-unit", text, { path, values: { value } })];
}
