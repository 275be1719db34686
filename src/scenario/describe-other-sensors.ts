/** The `otherSensors` section: what a node measures besides its first quantity. */

import { describe, quantity, setting, type VariantCatalogue, variant } from "../../models/base/parameters.ts";
import { episodesParameters } from "../../models/sensor/episode-sensor.ts";
import { builtInCatalogues } from "./built-in-catalogues.ts";
import { withSharedSettings } from "./catalogues.ts";
import { alarmSetting } from "./describe-audience.ts";
import { drawsSetting } from "./describe-nodes.ts";

/** Our choice: with the first one, more than a weather station has, and their floats still fit one IEEE 802.15.4 frame. */
export const OTHER_SENSORS_MAX = 15;

/** The times of the samples are those of `sensor`. */
const { noise, cycle, episode } = episodesParameters;
const generated = describe({
  baseline: quantity("sensor", { doc: "Its usual value.", example: "0" }),
  noise,
  cycle,
  episode: { ...episode, optional: true, doc: `${episode.doc} Left out: there are none.` },
});

/** The kind `csv`, in a build that reads logs. Its file, its times and its nodes are those of `sensor`. */
function describeColumn({ csv }: Partial<VariantCatalogue>): object {
  if (csv === undefined) return {};
  const { format, farReadings } = csv.parameters;
  const parameters = describe({
    value: {
      type: "text",
      doc: "Its column. An empty cell holds the last reading, and the first reading also holds before its row.",
    },
    format: { ...format, doc: "How its column is read. Left out: the format that sensor states, or else detected." },
    farReadings,
  });
  return { csv: { summary: "A further column of the sensor's log", parameters } };
}

const KINDS = {
  episodes: { summary: "Generated readings, as for a sensor of this kind", parameters: generated },
  ...describeColumn(builtInCatalogues.sensors),
};

const SHARED = describe({
  name: { type: "text", doc: "Its name in messages and results, of letters, digits, _ and -." },
  unit: { type: "text", optional: true, doc: "The unit of its readings. Left out: that of its other settings." },
  deadband: quantity("sensor", {
    doc: "A larger change passes the filter of every protocol that has one.",
    exclusiveMinimum: 0,
  }),
  alarm: alarmSetting,
  draws: { ...drawsSetting, doc: "Its loads, which add to those of nodes.draws: [bme280]. Left out: nothing." },
});

export const otherSensorsSetting = setting({
  type: "list",
  doc: "What the nodes measure besides sensor. All are read together, and every message carries all readings.",
  optional: true,
  hasOwnUnits: true,
  maximumLength: OTHER_SENSORS_MAX,
  of: variant(withSharedSettings(KINDS, SHARED), {
    doc: "A quantity, with its deadband and its alarm. Its kind is csv if it names a column under value.",
    default: "episodes",
  }),
});
