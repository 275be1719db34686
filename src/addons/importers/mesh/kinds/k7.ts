/** Reads K7 link traces from IEEE 802.15.4 testbeds (K. Brun-Laguna et al.): a JSON line followed by a table. */

import { isChannel } from "../../../../../models/base/channel-numbers.ts";
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { sumBy } from "../../../../../models/base/sums.ts";
import type { MeasuredLink } from "../../../../../models/data/site/mesh.ts";
import { tryParseJson } from "../../../../../models/data/table/json-records.ts";
import { dropRepeatedRows } from "../../../../../models/data/table/repeated-rows.ts";
import { SKIP_REASONS, skippedNotes } from "../../../../../models/data/table/skipped-rows.ts";
import { anyTimeReader } from "../../../../../models/data/table/time-format.ts";
import { directedLinks, type JsonObject, type MeshFormat } from "../mesh-format.ts";

const COLUMNS = /^datetime,src,dst,channels?,mean_rssi,pdr\b/u;
/** Below the JSON and the header. */
const FIRST_LINE = 3;

export const k7: MeshFormat = {
  name: "a K7 trace of links",
  matches: ({ text }) => text.startsWith("{") && COLUMNS.test(secondLine(text)),
  read({ text }) {
    const { rows, sent, frameBytes, isUnicast, notes, repeats } = readK7(text);
    // The mean PDR over all channels and times equals the PDR with channel hopping.
    const links = Array.from(Map.groupBy(rows, linkKey).values(), (own): MeasuredLink => {
      const { receiver, heard } = own[0];
      const pdr = sumBy(own, ({ ratio }) => ratio) / (isUnicast ? own.length : sent.get(heard)!);
      return {
        where: `${heard} to ${receiver}`,
        receiver,
        heard,
        quality: { kind: "loss", value: 1 - pdr },
        levelDbm: meanRssiDbm(own),
      };
    });
    const names = new Set(links.flatMap(({ receiver, heard }) => [receiver, heard]));
    const frames = frameBytes === undefined ? "" : ` of ${frameBytes}-byte frames`;
    const channelLinks = linksByChannel(rows, links, isUnicast);
    const scope = channelLinks.length > 0 ? "times, on the channel in use" : "times and channels";
    return {
      nodes: Array.from(names, (name) => ({ name, where: `node ${name}` })),
      links: [...directedLinks(links), ...channelLinks],
      frameBytes,
      linkNotes: [
        ...notes,
        ...repeats,
        `Each link has its mean loss${frames} over all ${scope}${isUnicast ? "" : "; a burst without a row counts as lost"}.`,
      ],
    };
  },
};

type Rows = Readonly<ReturnType<typeof parseRow>>;

const linkKey = ({ receiver, heard }: Pick<MeasuredLink, "receiver" | "heard">): string => `${receiver},${heard}`;

/** The mean RSSI of the frames that arrived. An empty cell or a zero is no measurement. */
function meanRssiDbm(bursts: Rows): number | undefined {
  const heard = bursts.filter(({ ratio, rssiDbm }) => ratio > 0 && rssiDbm < 0);
  if (heard.length === 0) return undefined;
  const weight = sumBy(heard, ({ ratio }) => ratio);
  return sumBy(heard, ({ ratio, rssiDbm }) => ratio * rssiDbm) / weight;
}

/** Each working link's mean loss on each channel of the trace. */
function linksByChannel(rows: Rows, links: readonly MeasuredLink[], isUnicast: boolean): MeasuredLink[] {
  const working = links.filter(({ quality }) => quality.value < 1);
  return [...Map.groupBy(rows, ({ channel }) => Number(channel))].flatMap(([channel, own]) => {
    if (!isChannel(channel)) return [];
    const byLink = Map.groupBy(own, linkKey);
    const bySender = Map.groupBy(own, ({ heard }) => heard);
    const sent = new Map(Array.from(bySender, ([name, bursts]) => [name, countBursts(bursts, 1)]));
    return working.flatMap((link): MeasuredLink[] => {
      const bursts = byLink.get(linkKey(link));
      if (bursts === undefined && isUnicast) return [];
      const sum = bursts?.reduce((total, { ratio }) => total + ratio, 0);
      const pdr = sum === undefined ? 0 : sum / (isUnicast ? bursts!.length : sent.get(link.heard)!);
      return [{ ...link, channel, quality: { kind: "loss", value: 1 - pdr }, levelDbm: meanRssiDbm(bursts ?? []) }];
    });
  });
}

/** Reads a trace's rows, and the number of bursts that each transmitter sent. */
export function readK7(text: string) {
  const [first, , ...lines] = text.split(/\r\n|\r|\n/u);
  const parsed = lines.map(parseRow);
  const { rows, notes: repeats } = dropRepeatedRows(parsed.flat(), (row) => [
    row.timeUs,
    linkKey(row),
    [lines[row.line - FIRST_LINE].slice(row.cells[0].length)],
  ]);
  const short = lines.flatMap((line, at) =>
    parsed[at].length === 0 && /^\s*[^\s#]/u.test(line) ? { line: at + FIRST_LINE } : [],
  );
  const notes = skippedNotes(SKIP_REASONS.incomplete, short);
  const channels = new Set(rows.map(({ channel }) => channel)).size;
  const bySender = Map.groupBy(rows, ({ heard }) => heard);
  const sent = new Map(Array.from(bySender, ([name, own]) => [name, countBursts(own, channels)]));
  const header = (tryParseJson(first) ?? {}) as JsonObject;
  const length = Number(header.tx_length);
  // SmartMesh's neighbour reports count unicasts on the links in use: a missing row was not measured.
  const isUnicast = header.type === "SOL_TYPE_DUST_NOTIF_HRNEIGHBORS";
  const frameBytes = Number.isInteger(length) && length > 0 ? length : undefined;
  return { header, rows, sent, isUnicast, frameBytes, notes, repeats };
}

const readTime = anyTimeReader(false);

/** Parses one burst at one receiver. `cells` stay unparsed, since only calibration needs them. */
function parseRow(line: string, index: number) {
  // Newer traces have a list of channels, which may hold commas.
  const row = line.replace(/"?\[([^\]]*)\]"?/u, (_, list: string) => (/^\d+$/u.test(list) ? list : "all"));
  const [time, heard, receiver, channel, rssi, pdr, frames = ""] = row.split(",");
  if (pdr === undefined) return [];
  const ratio = Number(pdr);
  if (pdr === "" || !(ratio >= 0 && ratio <= 1)) throw pdrError(line);
  const timeUs = readTime(time);
  return [
    {
      line: index + FIRST_LINE,
      timeUs,
      heard,
      receiver,
      channel,
      ratio,
      rssiDbm: Number(rssi),
      cells: [time, rssi, frames] as const,
    },
  ];
}

/**
 * The bursts of one transmitter. A receiver that heard nothing has no row, so the best receiver on each channel gives the count. A channel
 * without any row counts like the one with the fewest bursts.
 */
function countBursts(rows: Rows, channels: number): number {
  const counts = Array.from(Map.groupBy(rows, ({ channel }) => channel).values(), (own) =>
    [...Map.groupBy(own, ({ receiver }) => receiver).values()].reduce((max, { length }) => Math.max(max, length), 0),
  );
  return counts.reduce((a, b) => a + b) + (channels - counts.length) * counts.reduce((a, b) => Math.min(a, b));
}

function secondLine(text: string): string {
  const start = text.indexOf("\n") + 1;
  return text.slice(start, start + 200);
}

function pdrError(row: string): SettingError {
  return new SettingError({
    path: "path",
    found: `the row ${JSON.stringify(row.slice(0, 80))}`,
    expected: "a frame delivery ratio from 0 to 1 in the pdr column",
  });
}
