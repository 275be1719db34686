/** Warns if a user's RPL objective leaves nodes without a parent. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { ETX_UNIT, PATH_COST_MAX, RANK_INCREASE_MAX } from "../../../sim/net/rpl/parent-candidates.ts";
import type { World } from "../../../sim/world.ts";
import { formatFigure } from "../text/text-format.ts";

/** Diagnoses one protocol's run. */
export function diagnoseObjective({ spec, network, ledger, rplCounters }: World): Diagnostic[] {
  const objective = spec.rpl?.objective.moduleName;
  if (objective === undefined || rplCounters === undefined) return [];
  const refusals = [...rplCounters.refusals]
    .filter(([node]) => ledger.isUp(node) && network.nextHopToGateway(node) === undefined)
    .sort(([a], [b]) => a - b);
  if (refusals.length === 0) return [];
  const nodes = refusals.map(([node]) => spec.nodes[node].name);
  // The refusal nearest to a gateway is the one that cuts off the others.
  const [first, { rank, cost }] = refusals.reduce((a, b) => (b[1].rank < a[1].rank ? b : a));
  const rankMax = PATH_COST_MAX / ETX_UNIT;
  const [costText, remedy] = Number.isFinite(cost)
    ? [formatFigure(cost), `Divide a cost in Contiki's units by ${ETX_UNIT}`]
    : ["Infinity", "Return Infinity only for an unusable candidate"];
  const text = `the objective ${objective} left ${formatNameList(nodes, 5)} without a parent at the end of the run: at ${spec.nodes[first].name}, a candidate of rank ${formatFigure(rank)} cost ${costText}. Costs are in ETX, so a perfect link costs 1. A rank is limited to ${rankMax}, and to ${RANK_INCREASE_MAX / ETX_UNIT} above the node's lowest. ${remedy}.`;
  const values = { objective, nodes, rank, ...(Number.isFinite(cost) && { cost }), rankMax };
  return [diagnose("objective-refuses", text, { path: "rpl.objective", values })];
}
