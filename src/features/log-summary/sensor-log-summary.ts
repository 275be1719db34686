/** Summarises a scenario's sensor log (texts or several quantities) for `validate` and `run`. */

import { count, duration } from "../../../models/base/number-format.ts";
import { streamKey } from "../../../models/base/random.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { formatSampleValue } from "../../../models/base/symbolic-samples.ts";
import { quotedText } from "../../../models/base/text-table.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { baseName } from "../../../models/data/table/name-text.ts";
import type { FileTexts } from "../../run/site/file-texts.ts";
import { buildSensor } from "../../run/site/sensor.ts";
import type { Scenario } from "../../scenario/resolved.ts";

export interface MessageLogSummary {
  readonly file: string;
  readonly rows: number;
  readonly nodes: number;
  /** From the first row to the last. */
  readonly spanS: number;
  /** Number of distinct texts; `null` for numeric logs. */
  readonly texts: number | null;
  /** Rows marked as events; `null` without an event column. */
  readonly aboutEvents: number | null;
  /** The first row as text. */
  readonly first: string;
}

/** Summarises a log of texts or quantities; `undefined` if the sensor reads none. */
export function summariseMessageSensor(scenario: Scenario, text: FileTexts): MessageLogSummary | undefined {
  const { sensor } = scenario.settings;
  const { file } = sensor as { readonly file?: string };
  if (!["text", "quantities"].includes(sensor.kind) || file === undefined) return undefined;
  const { nodeNames = [""], durationUs = 0, ...built } = buildSensor(sensor, text);
  const series = nodeNames.map((name) => built.series(name, 0, streamKey("", "sensor"), 0, durationUs));
  const value = new Float64Array(1);
  series[0].read(0, 1, value, new Uint8Array(1));
  const eventCounts = series.map(({ count, subjects }) =>
    subjects === undefined ? undefined : Array.from({ length: count }, (_, k) => subjects.at(k)).filter(Boolean).length,
  );
  return {
    file: baseName(file),
    rows: sumBy(series, ({ count }) => count),
    nodes: nodeNames.length,
    spanS: series.reduce((us, own) => (own.count > 0 ? Math.max(us, own.timeUs(own.count - 1)) : us), 0) / US_PER_S,
    texts: built.texts?.texts.length ?? null,
    aboutEvents: eventCounts[0] === undefined ? null : sumBy(eventCounts, (count) => count!),
    first: formatSampleValue(built, value[0]),
  };
}

/** Formats the summary as one sentence. */
export function formatMessageSummary({
  file,
  rows,
  nodes,
  spanS,
  texts,
  aboutEvents,
  first,
}: MessageLogSummary): string {
  const nodesText = nodes === 1 ? "" : ` of ${count(nodes)} nodes`;
  const what =
    texts === null
      ? `rows${nodesText}`
      : `messages${nodesText} in ${count(texts)} ${texts === 1 ? "text" : "different texts"}`;
  const about = aboutEvents === null ? "" : `, ${count(aboutEvents)} of them about events`;
  return `${file}: ${count(rows)} ${what} over ${duration(spanS)}${about}; the first is ${quotedText(first)}.`;
}
