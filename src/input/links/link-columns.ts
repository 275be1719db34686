/** The columns of link tables and of logs of single frames. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import { ALIASES } from "../../../models/data/site/link-table.ts";
import { type NamedTable, namedColumns } from "../../../models/data/site/named-columns.ts";
import { warningAbout } from "./link-samples.ts";

/** A mean, or one of a series: `mean_snr_db`, `rssi_avg`, `pdr_channel26`. Not `rssi_std` or `pdr_min`. */
const qualified = (name: string) =>
  new RegExp(`^(?:mean|avg|median)?${name}(?:dbm?)?(?:mean|avg|median|(?:ch|channel|day)?\\d+)?$`, "u");

/** Headings and JSON keys, in order of preference. Our collection. */
export const COLUMNS = {
  ...ALIASES,
  heard: ["deviceid", "deveui", "device", "devicename", "devaddr", "node"],
  receiver: ["forwardergatewayid", "forwardergatewayeui", "gatewayid", "gateway", "gweui", "gatewayeui"],
  counter: ["fcnt", "fcntup", "framecounter", "counter", "seq", "seqno", "seqnum", "sequencenumber"],
  time: ["receivedat", "reportedat", "publishedat", "datetime", "time", "timestamp", "date", "rxtime"],
  date: ["date", "datum"],
  snr: [...ALIASES.snr, "lorasnr", "lsnr", qualified("snr")],
  rssi: [...ALIASES.rssi, "channelrssi", qualified("rssi")],
  delivered: [...ALIASES.delivered, qualified("p[dr]r")],
  sent: ["sent", "framessent", "txcount", "frames"],
  received: ["received", "rxcount"],
  sf: ["spreadingfactor", "sf"],
  rate: ["spreading", "datr", "datarate", "dr"],
  bandwidth: ["bandwidth", "bw", "bandwidthkhz", "bandwidthhz", "bwkhz"],
  frequency: ["frequency", "freq", "frequencymhz", "frequencyhz"],
  power: ["txpower", "txpowerdbm", "powerdbm", "transmitpower"],
  distance: [/^dist(?:ance)?(?:k?m|met(?:er|re)s|ft|feet)?$/u],
};
export type Column = keyof typeof COLUMNS;
export type Cells = { readonly [column in Column]: string };

/** A table, or a server's events as one. */
export interface LinkCells extends Pick<NamedTable<Column>, "columns" | "headings"> {
  readonly rows: readonly { readonly line: number; readonly cells: Cells; readonly record?: readonly string[] }[];
}

/** {@link COLUMNS} for this table: `node` is the receiver if another column names the sender. */
export function columnsOf(text: string) {
  const namesSender = namedColumns(text, ALIASES).has("heard");
  const receivers = ALIASES.receiver.filter((name) => namesSender || !`${name}`.startsWith("node"));
  return {
    ...COLUMNS,
    heard: [...ALIASES.heard, ...COLUMNS.heard, "nodeid", "nodename"],
    receiver: namesSender ? [...receivers, ...COLUMNS.receiver] : [...COLUMNS.receiver, ...receivers],
  };
}

/** Whether a table's receivers are gateways, by their heading. */
export const namesGateways = ({ columns }: NamedTable<Column>): boolean =>
  /gateway|gw/iu.test(columns.get("receiver") ?? "");

/** Names the columns that are unknown, or known but not among `used`. */
export function unusedColumns(
  { headings, columns }: Pick<NamedTable<Column>, "headings" | "columns">,
  used: readonly Column[],
): Diagnostic[] {
  const read = new Set([...columns].flatMap(([column, heading]) => (used.includes(column) ? heading : [])));
  const unused = headings.filter((heading) => heading.trim() !== "" && !read.has(heading));
  return warningAbout("unused-columns", "Columns that are not used", unused, 30);
}
