/**
 * Turns a network server's JSON into rows, one per uplink and gateway. Follows integration.proto and gw.proto of ChirpStack 3 and 4,
 * messages.proto and metadata.proto of The Things Stack, and the page "JSON Schema" of Helium Console.
 */

import { type Diagnostic, diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { flatten, scanReadings } from "../../../../models/data/table/json-records.ts";
import { skippedNotes } from "../../../../models/data/table/skipped-rows.ts";
import { type Cells, COLUMNS, type LinkCells } from "../../../input/links/link-columns.ts";
import { warningAbout } from "../../../input/links/link-samples.ts";

/** Returns `undefined` if the text is no JSON. */
export function readServerEvents(text: string, file: string): (LinkCells & { diagnostics: Diagnostic[] }) | undefined {
  if (!/^[^\n,;]*\{|^\s*\[\s*\{/u.test(text.slice(0, 1000).replace(/^\s*#.*$/gmu, ""))) return undefined;
  const events = [...scanReadings([text], file)];
  const all = jsonRows(events).filter(({ cells }) => cells.counter);
  const used = new Set(all.map(({ event }) => event));
  const others = events.filter((_, event) => !used.has(event));
  const devicesWith = (test: (cells: Cells) => boolean) => all.flatMap(({ cells }) => (test(cells) ? cells.heard : []));
  // In ChirpStack 3 only gateways with GPS give a time. Sorting by it would tear a device's counter apart.
  const untimed = new Set(devicesWith(({ time }) => !time));
  const rows = all.map((row) => (untimed.has(row.cells.heard) ? { ...row, cells: { ...row.cells, time: "" } } : row));
  const partlyTimed = devicesWith(({ heard, time }) => time !== "" && untimed.has(heard));
  const hidden = devicesWith(({ receiver }) => receiver === "packetbroker");
  const merged = "Gateways that Packet Broker does not name count as one, which overstates the links of";
  const diagnostics = [
    ...skippedNotes("Events other than direct uplinks are left out", others).map((note) => diagnose("left-out", note)),
    ...warningAbout("assumed", merged, hidden),
    ...warningAbout("assumed", "Some uplinks have no time, so the file's order is used for", partlyTimed),
  ];
  return { rows, columns: new Map(), headings: [], diagnostics };
}

/** An element of the list of gateways. */
const RECEPTION = /(?:rx_?info|rx_metadata|hotspots)\.\d+\./iu;
/** The application's and the user's own fields, which may have any name; and the battery status, which has an older frame's counter. */
const OWN_FIELDS =
  /(?:^|\.)(?:object|decoded|normalized_payload|(?:tags|variables|attributes|labels|context|advanced|last_battery_percentage|rx_?[iI]nfo\.\d+\.metadata)\.)/u;
/** Fields that only uplinks of The Things Stack and ChirpStack 4 have. ChirpStack 3 lists gateways in joins too, but as `gatewayID`. */
const PROTOBUF_UPLINK = /(?:^|\.)(?:uplink_(?:message|normalized)\.|rxInfo\.\d+\.gatewayId$)/u;
/** Fields of events that have a counter but are no direct uplink: downlinks, their acknowledgements, and simulated or relayed uplinks. */
const OTHER_EVENT =
  /(?:^|\.)(?:downlink_(?:queued|sent|ack|nack|failed|queue_invalidated)[.=]|relay_?rx_?info\.|rx_metadata\.\d+\.relay\.|acknowledged=|simulated=true|type=join$)/iu;

function jsonRows(events: readonly { text: string; line: number }[]) {
  const messages = events.flatMap(({ text: object, line }, event) => {
    const fields = [...(flatten(object) ?? [])].filter(([path, value]) => value !== "null" && !OWN_FIELDS.test(path));
    if (fields.some(([path, value]) => OTHER_EVENT.test(`${path}=${value}`))) return [];
    const groups = Map.groupBy(fields, ([path]) => RECEPTION.exec(path)?.[0]);
    const [shared, ...own] = [undefined, ...[...groups.keys()].filter(Boolean)].map((key) => byKey(groups.get(key)));
    // Protobuf's JSON omits fields that are 0. A raw frame, however, may be a join.
    const omitsZeros =
      fields.some(([path]) => PROTOBUF_UPLINK.test(path)) && !fields.some(([path]) => /phy_?payload/iu.test(path));
    // Gateways' clocks differ, and a time stamp may be a mere counter: all rows take one time, if possible the message's.
    const time = firstOf([shared, ...own], [...COLUMNS.time, "nstime", "gwtime"]);
    const rows = (own.length > 0 ? own : [shared]).map((values) => {
      const cells = Object.fromEntries(
        Object.entries(COLUMNS).map(([name, keys]) => [name, firstOf([shared, values], keys)]),
      );
      cells.time = time;
      cells.receiver ||= values.get("name") ?? "";
      if (omitsZeros) cells.counter ||= "0";
      if (omitsZeros && cells.rssi && cells.sf) cells.snr ||= "0";
      return { event, line, cells: cells as Cells };
    });
    return { rows, listsGateways: own.length > 0 };
  });
  // ChirpStack 3 gives its txack and error events an fCnt too, but no list of gateways.
  const uplinks = messages.filter(({ listsGateways }) => listsGateways);
  return (uplinks.length > 0 ? uplinks : messages).flatMap(({ rows }) => rows);
}

/** Values by their last key; of equal keys the first counts. */
function byKey(fields: readonly [path: string, value: string][] = []): ReadonlyMap<string, string> {
  return new Map(fields.toReversed().map(([path, value]) => [path.replace(/^.*\.|_/gu, "").toLowerCase(), value]));
}

function firstOf(sources: readonly ReadonlyMap<string, string>[], keys: readonly (string | RegExp)[]): string {
  return sources.flatMap((values) => keys.flatMap((key) => values.get(key as string) || []))[0] ?? "";
}
