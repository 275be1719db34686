/** Explains the columns of a page's opening tables, for a reader without the manual. */

import type { Cell, Table } from "../../../reports/answer/answer.ts";
import { definitionOf } from "../../run/metrics/metric-columns.ts";

const RMS_ERROR = "the RMS difference between the true values and those that the receivers hold";

/** By column ID. They stand for the reference's definitions, which rest on other metrics. */
const MEANINGS: { readonly [id: string]: string | undefined } = {
  "lifeDays.firstDead": "the time until the first battery is empty, or reaches its shelf life",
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
  encodingS: "the time to turn one sample into a vector",
  alignedShare: "the share of the living nodes whose encoder is aligned at the end",
  alignTimeS: "the time until 95 % of the living nodes were aligned",
  "alignmentError.mean": "the mean cosine distance between an aligned vector and the true one",
  lockedShare: "the share of the living nodes that are phase-locked at the end",
  lockTimeS: "the time until 95 % of the living nodes were locked",
  listening: "how the radios of the battery-powered nodes wait for frames",
  cell: "the number of this combination of settings, which run --cell repeats",
};

const FILTER_MEANING = "filter: how much a reading, or its vector, must change to be sent.";

/** The listening modes whose names do not explain them. */
const MODES = {
  lpl: "low-power listening, in which a radio checks the channel at intervals, and senders repeat a frame until then",
  "sleepy-leaf": "the node sleeps, and polls its parent for frames",
  csl: "coordinated sampled listening, in which the node wakes at times that its parent knows",
  tsch: "time-slotted channel hopping, in which radios wake only in scheduled slots",
};

/** A line for each column that has a definition, and for each listening mode that the tables name. */
export function explainColumns(tables: readonly Table[]): readonly string[] {
  const lines = tables.flatMap(({ keyTitles = [], columns, groups }) => [
    ...(keyTitles.includes("filter") ? [FILTER_MEANING] : []),
    ...columns.flatMap(({ id = "", title }, at) => {
      const meaning = MEANINGS[id] ?? withoutMarkdown(definitionOf(id));
      const modes = id === "listening" ? groups.flatMap(({ rows }) => rows.map(({ cells }) => cells[at])) : [];
      return meaning === undefined ? [] : [`${title}: ${meaning}.`, ...explainModes(modes)];
    }),
  ]);
  return [...new Set(lines)];
}

function withoutMarkdown(text: string | undefined): string | undefined {
  return text?.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1").replaceAll("`", "");
}

function explainModes(cells: readonly Cell[]): readonly string[] {
  const named = cells.flatMap((cell) => (typeof cell === "string" ? cell.split(", ") : []));
  return Object.entries(MODES).flatMap(([kind, meaning]) => (named.includes(kind) ? `${kind}: ${meaning}.` : []));
}
