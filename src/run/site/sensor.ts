/** Builds a sensor from its settings. It is independent of the seed, so successive runs can share it. */

import type { Sensor } from "../../../models/sensor/sensor.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { withSetupErrors } from "../base/setup-error.ts";
import type { FileTexts } from "./file-texts.ts";

/**
 * The last sensor at each path of a scenario, with the JSON of its settings and the content of its files: parsing a long log takes longer than
 * simulating a protocol on it, and models cache their results by signal.
 */
const cache = new Map<string, { readonly settings: string; readonly contents: Contents; readonly sensor: Sensor }>();

/** Each file's text, or its hash if it is too long for a string; `undefined` if that is not known. */
type Contents = Map<string, string | undefined>;

/**
 * Builds the sensor, or reuses the last one at its path.
 * @param at the path of its settings
 * @param first see `SensorContext`. `settings` must hold all of it that matters, for the cache.
 * @throws SetupError for invalid settings or files
 */
export function buildSensor(
  settings: Settings["sensor"],
  text: FileTexts,
  at: readonly (string | number)[] = ["sensor"],
  first?: Sensor,
): Sensor {
  const key = JSON.stringify(settings);
  const contents: Contents = new Map();
  const read = (path: string) => {
    const content = text(path);
    contents.set(path, content);
    return content;
  };
  const long = (path: string) => {
    const pieces = text.long?.(path);
    if (pieces !== undefined) contents.set(path, pieces.sha256);
    return pieces;
  };
  const cached = cache.get(at.join());
  if (cached?.settings === key) {
    const { contents: before, sensor } = cached;
    for (const path of before.keys()) long(path) ?? read(path);
    if ([...before].every(([path, content]) => content !== undefined && contents.get(path) === content)) {
      cache.set(at.join(), { settings: key, contents, sensor }); // release the older texts, so that no log is in memory twice
      return sensor;
    }
  }
  const sensor = withSetupErrors(at, () =>
    builtInCatalogues.sensors[settings.kind].build(settings as never, { text: read, long, first }),
  );
  if (contents.size > 0 || sensor.signal !== undefined) cache.set(at.join(), { settings: key, contents, sensor });
  return sensor;
}
