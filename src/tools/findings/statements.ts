/** The conditions on which the sentences of the paper and its data page hold. */
import { SEARCH_SCATTER } from "../../study/conclusion/index.ts";
import { errorOf, isHit, listBudgetCells } from "./budget-cells.ts";
import { type CurveSite, LATENCY_LIMITS_S, LOAD_STUDIES, PRICES_UC } from "./definitions/curves.ts";
import { NEW_SITES, type NewSiteName } from "./definitions/predictions.ts";
import { SITES, type SiteName, type VariantName } from "./definitions/sites.ts";
import { requireStatements } from "./guards.ts";
import { PARTS, worthOf } from "./paper-tables.ts";
import {
  bestVariant,
  entryOf,
  filterGain,
  floodLead,
  groupOf,
  listMissedLimits,
  lockTimeS,
  ratioBetween,
} from "./standings.ts";
import type { Results } from "./summary.ts";

const leads = (ratio: number): boolean => ratio > 1 + SEARCH_SCATTER;
const trails = (ratio: number): boolean => leads(1 / ratio);
const ties = (ratio: number): boolean => !leads(ratio) && !trails(ratio);

/** @throws with the statements that the results contradict */
export function checkStatements(results: Results): void {
  const { published, neighbours, "long-tunnel": long } = results;
  const leadsAt = (site: CurveSite, limitsS: readonly number[], rivals?: readonly string[]) =>
    PRICES_UC.flatMap((priceUc) => limitsS.map((limitS) => floodLead(results, site, limitS, priceUc, rivals)));
  const leadOver = (site: SiteName | VariantName, protocol: string) =>
    ratioBetween(results[site], protocol, bestVariant(results[site], "mqtt-sn")).mean;
  const pdrOf = (protocol: string) =>
    entryOf(neighbours, protocol).limits.find(({ metric }) => metric === "deliveryRatio")!.mean!;
  const { "Gossip, in a line": gossip, ...otherParts } = PARTS;
  requireStatements(
    {
      "the full stack leads in one room": leads(leadOver("room", bestVariant(results.room, "full-stack"))),
      "on the wider field, only the flood meets the limits": ["flood", "mqtt-sn"].every(
        (protocol) =>
          listMissedLimits(entryOf(results["wide-field"], protocol)).length > 0 === (protocol === "mqtt-sn"),
      ),
      "the flood ties among moving nodes, and with two brokers":
        ties(leadOver("moving", "flood")) && ties(leadOver("two-brokers", "flood")),
      "in the table, Resonance leads only among neighbours with a far broker": SITES.every((site) =>
        ["flood", "full-stack"].every((protocol) => leads(leadOver(site, protocol)) === (site === "neighbours")),
      ),
      "the budget underrates only the machines' MQTT-SN": listBudgetCells(results).every(
        (cell) => isHit(cell) || errorOf(cell) > 0 || (cell.site === "machines" && cell.protocol === "mqtt-sn"),
      ),
      "the budget ranks MQTT-SN and the flood at the new sites": Object.entries(NEW_SITES).every(
        ([site, { protocols }]) =>
          protocols.flood.days > protocols["mqtt-sn"].days ===
          ratioBetween(results[site as NewSiteName], "flood", "mqtt-sn").mean > 1,
      ),
      "MQTT-SN leads to a gateway at every limit": leadsAt("deep", LATENCY_LIMITS_S).every(trails),
      "up to 3 s, it needs TSCH for that": !leadsAt("deep", [1, 2, 3], ["mqtt-sn"]).some(trails),
      "among neighbours, the flood leads up to 5 s": leadsAt("neighbours", [1, 2, 3, 5]).every(leads),
      "it is still ahead at 10 s": leadsAt("neighbours", [10]).every((ratio) => ratio > 1),
      "the flood beats unicast only at 1 s":
        leadsAt("neighbours", [1], ["unicast"]).every(leads) &&
        !leadsAt("neighbours", [2, 3, 5, 10, 20, 30], ["unicast"]).some(leads),
      "it trails from 20 s": leadsAt("neighbours", [20, 30]).every(trails),
      "the filter gains at every rate, within the limits": LOAD_STUDIES.every((load) =>
        results[load].points.every(({ gain, meetsLimits }) => meetsLimits && gain.low > 1),
      ),
      "a sensor lowers the gain, and time awake raises it": results.filtering.points.every(
        ({ everyS, priceUc, gain }) =>
          filterGain(results, "filtering-sensor", everyS, priceUc).mean < gain.mean &&
          filterGain(results, "filtering-awake", everyS, priceUc).mean > gain.mean,
      ),
      "no filter misses a published anomaly": Object.values(groupOf(published).protocols).every(({ limits }) =>
        limits.some(({ metric, mean }) => metric === "missedAlarms" && mean === 0),
      ),
      "the semantic filter ties with a deadband": ties(ratioBetween(published, "resonance", "mqtt-sn").mean),
      "phase locking ties with FTSP within the limits, and locks sooner":
        ties(ratioBetween(results.synchronisation, "flood", "ftsp-flood").mean) &&
        Object.values(groupOf(results.synchronisation).protocols).every(
          (protocol) => listMissedLimits(protocol).length === 0,
        ) &&
        lockTimeS(results.synchronisation, "flood") < lockTimeS(results.synchronisation, "ftsp-flood"),
      "gossip adds lifetime, and the other parts none":
        leads(worthOf(results, gossip).low) &&
        Object.values(otherParts).every((part) => !leads(worthOf(results, part).mean)),
      "gossip by unicast delivers fewer messages": pdrOf("unicast") < pdrOf("flood"),
      "MQTT-SN leads in the grid": trails(leadOver("grid", "flood")),
      "in the long tunnel, all meet the limits, and the full stack leads and keeps its locks":
        Object.values(groupOf(long).protocols).every((entry) => listMissedLimits(entry).length === 0) &&
        leads(leadOver("long-tunnel", "full-stack")) &&
        !["outside-guard", "startup-unfinished", "not-settled"].some((code) => long.warnings.includes(code)),
    },
    "paper.ts, budget-text.ts, study-notes.ts and statements.ts",
  );
}
