/** Builds a sensor from its settings. It is independent of the seed, so successive runs can share it. */

import type { Sensor } from "../../../models/sensor/sensor.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { FileTexts } from "./file-texts.ts";
import { withSetupErrors } from "./setup-error.ts";

/** One-entry cache, by the JSON of the settings: parsing a long log takes longer than simulating a protocol on it. */
let cached: { readonly settings: string; readonly texts: Map<string, string>; readonly sensor: Sensor } | undefined;

/**
 * Builds the sensor, or reuses the last one.
 * @throws SetupError for invalid settings or files
 */
export function buildSensor(settings: Settings["sensor"], text: FileTexts): Sensor {
  const key = JSON.stringify(settings);
  if (cached?.settings === key) {
    const { texts: before, sensor } = cached;
    const texts = new Map([...before.keys()].map((path) => [path, text(path)]));
    if ([...before].every(([path, content]) => texts.get(path) === content)) {
      cached = { settings: key, texts, sensor }; // release the older texts, so that no log is in memory twice
      return sensor;
    }
  }
  const texts = new Map<string, string>();
  const readAndCache = (path: string) => {
    const content = text(path);
    texts.set(path, content);
    return content;
  };
  let isLong = false;
  const long = (path: string) => {
    const pieces = text.long?.(path);
    isLong ||= pieces !== undefined;
    return pieces;
  };
  const sensor = withSetupErrors(["sensor"], () =>
    builtInCatalogues.sensors[settings.kind].build(settings as never, { text: readAndCache, long }),
  );
  if (texts.size > 0 && !isLong) cached = { settings: key, texts, sensor };
  return sensor;
}
