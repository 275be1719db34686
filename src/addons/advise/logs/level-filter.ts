/** What Resonance's filter makes of a threshold. Its encoder is derived from the scenario, and rounds each reading to a level. */

import type { ReadFile } from "../../../loader/input-files.ts";
import type { Request } from "../../../platform/node/command.ts";
import { type OpenedScenario, openScenarioText, readInputFile } from "../../../platform/node/scenario-file.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import type { ReadingFilter } from "./thresholds.ts";

/** A bare threshold would be a share of the encoder's range, so readings without a unit get this one. */
const UNNAMED_UNIT = "units";

/** Resonance's `threshold` for a change of the reading. */
export const levelThreshold = (delta: number, sensorUnit = UNNAMED_UNIT): string => `${delta} ${sensorUnit}`;

/** Gives Resonance's filter for each threshold; `undefined` for one that is too fine for its encoder. */
export function levelFilters(
  world: FreeSettings,
  sensorUnit: string | undefined,
  request: Request,
): (delta: number) => ReadingFilter | undefined {
  const files = new Map<string, ReturnType<ReadFile>>();
  const readOnce: ReadFile = (path, kind) => files.get(path) ?? files.set(path, readInputFile(path, kind)).get(path)!;
  return (delta) => {
    const protocols = { resonance: { threshold: levelThreshold(delta, sensorUnit), route: "tree" } };
    const opened = openScenarioText(JSON.stringify({ ...world, protocols }), request, readOnce);
    return opened.ok && !opened.scenario.vectors?.coarser.length ? filterOf(opened) : undefined;
  };
}

function filterOf({ scenario }: OpenedScenario): ReadingFilter {
  const { threshold, encoder } = scenario.settings.protocols.resonance as unknown as {
    readonly threshold: number;
    readonly encoder: { readonly range: readonly [number, number]; readonly dimensions: number };
  };
  const [low, high] = encoder.range;
  const step = (high - low) / (encoder.dimensions / 2);
  return { deadband: threshold * (high - low), quantize: (reading) => low + Math.round((reading - low) / step) * step };
}
