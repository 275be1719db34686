/** The conditions on which the sentences of the paper and its data page hold. */
import { SEARCH_SCATTER } from "../../study/conclusion/index.ts";
import { CONCLUSIONS, hasEligibleLeaders, ONLY_TSCH, testConclusion, WITHOUT_TSCH } from "./assumption-text.ts";
import type { Value } from "./contest.ts";
import { ASSUMPTION_NAMES, type Assumption, CC2420, CC2650_TSCH, OFFICE, OUTAGES } from "./definitions/assumptions.ts";
import { type CurveSite, LOAD_STUDIES, PRICES_UC } from "./definitions/curves.ts";
import { NEW_SITES, type NewSiteName } from "./definitions/predictions.ts";
import { SITES, type SiteName, type VariantName } from "./definitions/sites.ts";
import { requireStatements } from "./guards.ts";
import { P90_LATENCY } from "./latency-curve.ts";
import { PARTS, worthOf } from "./paper-tables.ts";
import {
  bestKnown,
  bestVariant,
  entryOf,
  filterGain,
  floodLead,
  groupOf,
  listMissedLimits,
  lockTimeS,
  ratioBetween,
  tabledLead,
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
  const gains = (part: string) => part === "Gossip, in a line" || part.startsWith("Phase locking");
  /** Whether a conclusion's ratio has a property under some assumptions, with both sides within the limits. */
  const holds = (
    conclusion: keyof typeof CONCLUSIONS,
    has: (ratio: Value) => boolean,
    assumptions = ASSUMPTION_NAMES,
  ) =>
    assumptions
      .map((assumption) => testConclusion(results, CONCLUSIONS[conclusion], assumption))
      .every((outcome) => typeof outcome !== "string" && has(outcome));
  const allBut = (assumption: Assumption) => ASSUMPTION_NAMES.filter((other) => other !== assumption);
  requireStatements(
    {
      "the full stack leads in one room": leads(leadOver("room", bestVariant(results.room, "full-stack"))),
      "on the wider field, only the flood meets the limits": Object.entries(
        groupOf(results["wide-field"]).protocols,
      ).every(([protocol, entry]) => (listMissedLimits(entry).length === 0) === (protocol === "flood")),
      "MQTT-SN on TSCH is too late there": listMissedLimits(entryOf(results["wide-field"], "mqtt-sn-tsch")).some(
        ({ metric }) => metric === P90_LATENCY,
      ),
      "in the table, Resonance leads among neighbours with one or two brokers, and at no other site": SITES.every(
        (site) =>
          ["flood", "full-stack"].every(
            (protocol) => leads(tabledLead(results, site, protocol)) === ["neighbours", "two-brokers"].includes(site),
          ),
      ),
      "a second broker shrinks that lead, with MQTT-SN on TSCH":
        tabledLead(results, "two-brokers", "flood") < tabledLead(results, "neighbours", "flood") &&
        bestKnown(results, "two-brokers", "mqtt-sn").isOnTsch,
      "under every assumption, each side has its best within the limits": Object.values(CONCLUSIONS).every(
        (conclusion) => hasEligibleLeaders(results, conclusion),
      ),
      "the filter ties with a deadband under every assumption": holds("The filter ties with a deadband", ({ mean }) =>
        ties(mean),
      ),
      "towards a gateway, gossip loses, except for a tie with the CC2420's rule":
        holds("Gossip loses towards a gateway", ({ mean }) => trails(mean), allBut(CC2420)) &&
        holds("Gossip loses towards a gateway", ({ mean }) => ties(mean), [CC2420]),
      "it ties with TSCH if the gateway has outages": ties((testConclusion(results, ONLY_TSCH, OUTAGES) as Value).mean),
      "it ties with the CC2650's TSCH": ties((testConclusion(results, ONLY_TSCH, CC2650_TSCH) as Value).mean),
      "without TSCH, it wins against a fixed guard and unlearnt phases": (
        ["Fixed guard", "No learnt phases"] as const
      ).every((assumption) => leads((testConclusion(results, WITHOUT_TSCH, assumption) as Value).low)),
      "among neighbours, gossip wins under every assumption, and alone meets the limits with outages":
        holds("Gossip wins among neighbours in a line", ({ low }) => leads(low), allBut(OUTAGES)) &&
        testConclusion(results, CONCLUSIONS["Gossip wins among neighbours in a line"], OUTAGES) === "MQTT-SN",
      "that lead is smallest in the office": holds(
        "Gossip wins among neighbours in a line",
        ({ mean }) =>
          mean >=
          (testConclusion(results, CONCLUSIONS["Gossip wins among neighbours in a line"], OFFICE) as Value).mean,
        allBut(OUTAGES),
      ),
      "phase locking gains, except against senders that learn the drift":
        holds("Phase locking gains there", ({ low }) => low > 1, allBut("Learnt drift")) &&
        holds("Phase locking gains there", ({ low }) => low < 1, ["Learnt drift"]),
      "the budget ranks MQTT-SN and the flood at the new sites": Object.entries(NEW_SITES).every(
        ([site, { protocols }]) =>
          protocols.flood.days > protocols["mqtt-sn"].days ===
          ratioBetween(results[site as NewSiteName], "flood", "mqtt-sn").mean > 1,
      ),
      "MQTT-SN leads to a gateway up to 5 s, and ties from 20 s":
        leadsAt("deep", [1, 2, 3, 5]).every(trails) && leadsAt("deep", [20, 30]).every(ties),
      "among neighbours, the flood leads up to 20 s": leadsAt("neighbours", [1, 2, 3, 5, 10, 20]).every(leads),
      "MQTT-SN has caught up at 30 s": leadsAt("neighbours", [30]).every(ties),
      "unicast comes within 15 % of the flood from 5 s": leadsAt("neighbours", [5, 10, 20, 30], ["unicast"]).every(
        (ratio) => Math.abs(1 / ratio - 1) < 0.15,
      ),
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
      "gossip in a line and phase locking add lifetime, and the other parts none": Object.entries(PARTS).every(
        ([part, comparison]) => {
          const { low, high } = worthOf(results, comparison);
          return gains(part) ? leads(low) : high < 1;
        },
      ),
      "gossip by unicast delivers fewer messages": pdrOf("unicast") < pdrOf("flood"),
      "MQTT-SN leads in the grid, but only on TSCH":
        trails(leadOver("grid", "flood")) && ratioBetween(results.grid, "flood", "mqtt-sn").mean > 1,
      "in the long tunnel, the full stack and the longer-lived MQTT-SN meet the limits":
        ["full-stack", "mqtt-sn"].every((protocol) => listMissedLimits(entryOf(long, protocol)).length === 0) &&
        ratioBetween(long, "mqtt-sn", "mqtt-sn-tsch").low > 1,
      "the full stack leads there, and keeps its locks":
        leads(leadOver("long-tunnel", "full-stack")) &&
        !["outside-guard", "startup-unfinished", "not-settled"].some((code) => long.warnings.includes(code)),
    },
    "paper.ts, readme-text.ts, assumption-text.ts, budget-text.ts, study-notes.ts and statements.ts",
  );
}
