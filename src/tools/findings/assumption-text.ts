/** The text on the assumptions behind the README's conclusions: its section of the paper, and its results on the data page. */
import type { Value } from "./contest.ts";
import { ASSUMPTION_NAMES, type Assumption, type AssumptionStudy } from "./definitions/assumptions.ts";
import { ratio, table, times, whole } from "./format.ts";
import { nameOf, ratioBetween } from "./standings.ts";
import type { Results } from "./summary.ts";

interface Conclusion {
  readonly study: AssumptionStudy;
  readonly protocol: string;
  /** The longest-lived of these within the limits is the rival. */
  readonly rivals: readonly string[];
  readonly rival: string;
}

export const CONCLUSIONS = {
  "The filter ties with a deadband": {
    study: "start-assumptions",
    protocol: "resonance-tree",
    rivals: ["mqtt-sn"],
    rival: "MQTT-SN",
  },
  "Gossip loses towards a gateway": {
    study: "start-assumptions",
    protocol: "resonance-full",
    rivals: ["mqtt-sn"],
    rival: "MQTT-SN",
  },
  "Gossip wins among neighbours in a line": {
    study: "neighbours-assumptions",
    protocol: "flood",
    rivals: ["mqtt-sn", "mqtt-sn-tsch"],
    rival: "the better MQTT-SN",
  },
  "Phase locking gains there": {
    study: "neighbours-assumptions",
    protocol: "flood",
    rivals: ["unicast", "unlocked-flood"],
    rival: "the better gossip without a lock",
  },
} as const satisfies { readonly [conclusion: string]: Conclusion };

/** What MQTT-SN on TSCH gains over the first example's full stack. */
export const TSCH_LEAD: Conclusion = {
  study: "start-assumptions",
  protocol: "mqtt-sn-tsch",
  rivals: ["resonance-full"],
  rival: "the full stack",
};

/** A conclusion's ratio of lifetimes under an assumption, or the name of a side that meets no limits there. */
export function testConclusion(
  results: Results,
  { study, protocol, rivals, rival }: Conclusion,
  assumption: Assumption,
): Value | string {
  const cell = results[study].cells.find((cell) => cell.assumption === assumption)!;
  const eligible = cell.protocols.filter(({ meetsLimits }) => meetsLimits).sort((a, b) => b.days.mean - a.days.mean);
  if (!eligible.some((entry) => entry.protocol === protocol)) return nameOf(protocol);
  const best = eligible.find((entry) => rivals.includes(entry.protocol));
  return best ? ratioBetween(cell, protocol, best.protocol) : rival;
}

/** The paper's section. */
export function renderAssumptions(results: Results): string {
  const rows = Object.entries(CONCLUSIONS).map(([label, conclusion]) => [
    `${label}: ${nameOf(conclusion.protocol)} ÷ ${conclusion.rival}`,
    ...ASSUMPTION_NAMES.map((assumption) => {
      const outcome = testConclusion(results, conclusion, assumption);
      return typeof outcome === "string" ? `${outcome} misses a limit` : ratio(outcome);
    }),
  ]);
  return `## What the conclusions rest on

**The rule for clock drift decides two conclusions.** If unicast senders keep a fixed guard time, as ContikiMAC's do, gossip is slightly ahead towards a gateway. If they learn the drift, by a rule of our own, phase locking gains nothing.
Each column changes [one assumption](models/radios.md#rules-in-which-stacks-differ), with [settings chosen for it](findings-data.md#assumptions). The first two rows are for \`npm start\`, which has free routes, an accelerometer, and low-power listening throughout. On TSCH, which has no such rule, its MQTT-SN lasts ${times(testConclusion(results, TSCH_LEAD, "Defaults") as Value)} as long as the full stack.

${table(["Conclusion, and ratio of lifetimes", ...ASSUMPTION_NAMES], rows)}`;
}

/** The data page's table of one study. */
export function assumptionTable(results: Results, study: AssumptionStudy): string {
  const rows = results[study].cells.flatMap(({ assumption, protocols }) =>
    protocols.map(({ protocol, waking, days, latencyS, error, meetsLimits }, i) => [
      i === 0 ? assumption : "",
      nameOf(protocol) + (meetsLimits ? "" : " †"),
      String(waking),
      whole(days.mean),
      error.toFixed(3),
      latencyS.toFixed(2),
    ]),
  );
  return table(
    ["Assumption", "Protocol", "Check interval, or slotframe", "Lifetime, days", "error", "p90 latency, s"],
    rows,
  );
}
