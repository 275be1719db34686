/** The text on the assumptions behind the README's conclusions: its section of the paper, and its results on the data page. */
import type { Value } from "./contest.ts";
import { ASSUMPTION_NAMES, type Assumption, type AssumptionStudy } from "./definitions/assumptions.ts";
import { listAll, ratio, table, whole } from "./format.ts";
import { nameOf, ratioBetween } from "./standings.ts";
import type { Results } from "./summary.ts";

interface Conclusion {
  readonly study: AssumptionStudy;
  /** The keys of the protocols whose lifetimes are divided. */
  readonly pair: readonly [string, string];
}

export const CONCLUSIONS = {
  "The filter ties with a deadband": { study: "start-assumptions", pair: ["resonance-tree", "mqtt-sn"] },
  "Gossip loses towards a gateway": { study: "start-assumptions", pair: ["resonance-full", "mqtt-sn"] },
  "Gossip wins among neighbours in a line": { study: "neighbours-assumptions", pair: ["flood", "mqtt-sn"] },
  "Phase locking gains there": { study: "neighbours-assumptions", pair: ["flood", "unicast"] },
} as const satisfies { readonly [conclusion: string]: Conclusion };

/** A conclusion's ratio of lifetimes under an assumption, and its protocols that miss a limit there. */
export function testConclusion(
  results: Results,
  { study, pair }: Conclusion,
  assumption: Assumption,
): { readonly ratio: Value; readonly failing: readonly string[] } {
  const cell = results[study].cells.find((cell) => cell.assumption === assumption)!;
  return {
    ratio: ratioBetween(cell, ...pair),
    failing: pair.filter((name) => !cell.protocols.find(({ protocol }) => protocol === name)!.meetsLimits),
  };
}

/** The paper's section. */
export function renderAssumptions(results: Results): string {
  const rows = Object.entries(CONCLUSIONS).map(([label, conclusion]) => [
    `${label}: ${conclusion.pair.map(nameOf).join(" ÷ ")}`,
    ...ASSUMPTION_NAMES.map((assumption) => {
      const { ratio: value, failing } = testConclusion(results, conclusion, assumption);
      return failing.length === 0 ? ratio(value) : `no setting of ${listAll(failing.map(nameOf))} meets the limits`;
    }),
  ]);
  return `## What the conclusions rest on

**The rule for clock drift reverses two conclusions.** If unicast senders keep a fixed guard time, as ContikiMAC's do, they meet the limits only by strobing whole intervals, and gossip wins towards a gateway. TSCH has no such rule, so its lead in the tunnel stands. If senders learn the drift, as the phase lock does, the lock is a loss.
Each column changes [one assumption](models/radios.md#rules-in-which-stacks-differ) of low-power listening or the links, with [check intervals chosen for it](findings-data.md#assumptions). The first two rows are on the site of \`npm start\`.

${table(["Conclusion, and ratio of lifetimes", ...ASSUMPTION_NAMES], rows)}`;
}

/** The data page's table of one study. */
export function assumptionTable(results: Results, study: AssumptionStudy): string {
  const rows = results[study].cells.flatMap(({ assumption, protocols }) =>
    protocols.map(({ protocol, intervalMs, days, latencyS, meetsLimits }, i) => [
      i === 0 ? assumption : "",
      nameOf(protocol) + (meetsLimits ? "" : " †"),
      whole(intervalMs),
      whole(days.mean),
      latencyS.toFixed(2),
    ]),
  );
  return table(["Assumption", "Protocol", "Check interval, ms", "Lifetime, days", "p90 latency, s"], rows);
}
