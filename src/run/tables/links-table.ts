/** Tabulates the network's graph. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { sumBy } from "../../../models/base/sums.ts";
import type { World } from "../../../sim/world.ts";
import { EVENT_ROWS_MAX } from "./event-tables.ts";
import { TableBuilder } from "./table-builder.ts";
import type { Table } from "./table-schemas.ts";

/** Lists the usable links and those of the routes, ordered by sender; beyond the limit, only the latter. */
export function buildLinksTable({ medium, network, spec: { nodes } }: World): Table<"links"> {
  const table = new TableBuilder("links");
  const parents = nodes.map((_, node) => network.nextHopToGateway(node));
  const { neighbours } = medium.reachability().graph;
  const listsAll = sumBy(neighbours, ({ length }) => length) <= EVENT_ROWS_MAX;
  for (let from = 0; from < nodes.length; from++) {
    const usable = new Set(listsAll ? neighbours[from] : []);
    medium.eachReceiver(from, (to, link) => {
      const isRoute = parents[from] === to || parents[to] === from;
      if (isRoute || usable.has(to))
        table.push({ from: nodes[from].name, to: nodes[to].name, isRoute, rssiDbm: medium.receivedDbm(link) });
    });
  }
  return table.table();
}

/** Says so if the table is incomplete. */
export function diagnoseLinksTable({ medium, spec: { nodes } }: World): Diagnostic[] {
  // Finding the usable links is costly, and the receivers bound their number.
  if (sumBy([...nodes.keys()], (node) => medium.receiverCount(node)) <= EVENT_ROWS_MAX) return [];
  const count = sumBy(medium.reachability().graph.neighbours, ({ length }) => length);
  if (count <= EVENT_ROWS_MAX) return [];
  const text = `the table links has only the routes, since the ${count} usable links exceed its ${EVENT_ROWS_MAX} rows; the metrics cover all.`;
  return [diagnose("table-truncated", text, { values: { table: "links", count } })];
}
