/** The units of a scenario's readings, as results and studies store them. */

import type { Scenario } from "./resolved.ts";

export function unitsOf({ sensorUnit, settings: { otherSensors } }: Scenario): {
  readonly sensorUnit: string | null;
  readonly otherUnits?: { readonly [name: string]: string };
} {
  const otherUnits = otherSensors && Object.fromEntries(otherSensors.map(({ name, unit = "" }) => [name, unit]));
  return { sensorUnit: sensorUnit ?? null, ...(otherUnits && { otherUnits }) };
}
