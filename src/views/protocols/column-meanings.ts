/** Explains the columns of a page's opening tables, for a reader without the manual. */

import type { Cell, Table } from "../../../reports/answer/answer.ts";
import { macModes } from "../../../sim/radio/ieee802154/modes/catalogue.ts";
import { DERIVED_METRICS } from "../../run/metrics/derived-metrics.ts";
import { metricColumn } from "../../run/metrics/metric-columns.ts";

const RMS_ERROR = "the RMS difference between the true values and those that the receivers hold";

/** By column ID. They stand for the reference's definitions, which rest on other metrics. */
const MEANINGS: { readonly [id: string]: string | undefined } = {
  "lifeDays.firstDead": "the time until the first battery is empty",
  meanCurrentA: "the mean current of the node whose battery is empty first",
  transmissions: "the messages that all nodes originated, without forwards and retries",
  updates: "the messages that carry a new reading, without heartbeats",
  bytesOnAir: "the bytes that all radios transmitted, with headers, forwards and retries",
  deliveryRatio: "the packet delivery ratio, or the share of the messages that reached their receivers",
  rmse: RMS_ERROR,
  nrmse: `${RMS_ERROR}, as a share of their range`,
  "latencyS.p90": "the time within which 90 % of the delivered messages arrived",
  missedAlarms: "the share of the events that a receiver did not detect",
  alarmDelayS: "the longest time from a node's last reading within the limit until a receiver is in alarm",
  messagesSaved: "the share of the samples that the filter withheld",
  sentShare: "the share of the samples that the filter sent",
  forwardsPerMessage: "how often other nodes relayed each message",
  rejectedFrames: "the frames that receivers rejected as damaged",
  listening: "how the radios of the battery-powered nodes wait for frames",
  cell: "the number of this combination of settings, which run --cell repeats",
};

const FILTER_MEANING = "filter: the smallest change of a reading that is sent.";

/** A line for each column that has a definition, and for each listening mode that the tables name. */
export function explainColumns(tables: readonly Table[]): readonly string[] {
  const lines = tables.flatMap(({ keyTitles = [], columns, groups }) => [
    ...(keyTitles.includes("filter") ? [FILTER_MEANING] : []),
    ...columns.flatMap(({ id = "", title }, at) => {
      const meaning = MEANINGS[id] ?? definitionOf(id);
      const modes = id === "listening" ? groups.flatMap(({ rows }) => rows.map(({ cells }) => cells[at])) : [];
      return meaning === undefined ? [] : [`${title}: ${meaning}.`, ...explainModes(modes)];
    }),
  ]);
  return [...new Set(lines)];
}

/** A metric's definition in the reference, without its Markdown. */
function definitionOf(path: string): string | undefined {
  const { doc } = DERIVED_METRICS.get(path) ?? metricColumn(path) ?? {};
  return doc?.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1").replaceAll("`", "");
}

function explainModes(cells: readonly Cell[]): readonly string[] {
  const named = cells.flatMap((cell) => (typeof cell === "string" ? cell.split(", ") : []));
  return Object.entries(macModes).flatMap(([kind, { summary }]) =>
    named.includes(kind) ? `${kind}: ${summary}.` : [],
  );
}
