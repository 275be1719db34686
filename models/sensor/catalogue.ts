/** Sensor models available to a scenario. To add one, write its file and list it here. */
import { csv } from "./csv/csv.ts";
import { episodes } from "./episodes.ts";
import { none } from "./none.ts";
import { publishedVibration } from "./published-vibration.ts";
import { quantities } from "./quantities/quantities.ts";
import { text } from "./text/text.ts";
import { vibration } from "./vibration.ts";

export const sensors = {
  vibration,
  "published-vibration": publishedVibration,
  episodes,
  csv,
  text,
  quantities,
  none,
} as const;
