/** The text on the assumptions behind the README's conclusions: its section of the paper, and its results on the data page. */
import type { Value } from "./contest.ts";
import {
  ASSUMPTION_NAMES,
  type Assumption,
  type AssumptionStudy,
  CC2650,
  OUTAGE_DAYS,
  OUTAGES,
} from "./definitions/assumptions.ts";
import { ratio, table, times, whole } from "./format.ts";
import { nameOf, ratioBetween } from "./standings.ts";
import type { Results } from "./summary.ts";

/** One side of a ratio: the longest-lived of some protocols within the limits. */
interface Side {
  readonly name: string;
  readonly protocols: readonly string[];
}

interface Conclusion {
  readonly site: "start" | "neighbours";
  readonly own: Side;
  readonly rival: Side;
}

const FULL_STACK = { name: "full stack", protocols: ["resonance-full"] };
const FLOOD = { name: "flood", protocols: ["flood"] };
const START_MQTT_SN = { name: "MQTT-SN", protocols: ["mqtt-sn", "mqtt-sn-lpl"] };

export const CONCLUSIONS = {
  "The filter ties with a deadband": {
    site: "start",
    own: { name: "filter", protocols: ["resonance", "resonance-lpl"] },
    rival: START_MQTT_SN,
  },
  "Gossip loses towards a gateway": { site: "start", own: FULL_STACK, rival: START_MQTT_SN },
  "Gossip wins among neighbours in a line": {
    site: "neighbours",
    own: FLOOD,
    rival: { name: "MQTT-SN", protocols: ["mqtt-sn", "mqtt-sn-tsch"] },
  },
  "Phase locking gains there": {
    site: "neighbours",
    own: FLOOD,
    rival: { name: "gossip without a lock", protocols: ["unicast", "unlocked-flood"] },
  },
} as const satisfies { readonly [conclusion: string]: Conclusion };

/** The second conclusion for a stack that has only low-power listening. */
export const WITHOUT_TSCH: Conclusion = {
  site: "start",
  own: FULL_STACK,
  rival: { name: "MQTT-SN", protocols: ["mqtt-sn-lpl"] },
};

/** The same for a stack that has only TSCH. */
export const ONLY_TSCH: Conclusion = { ...WITHOUT_TSCH, rival: { name: "MQTT-SN", protocols: ["mqtt-sn"] } };

const cellsAt = (results: Results, site: Conclusion["site"]) => [
  ...results[`${site}-assumptions`].cells,
  ...results[`${site}-cc2650`].cells,
];

/** A conclusion's ratio of lifetimes under an assumption, or the name of a side that meets no limits there. */
export function testConclusion(
  results: Results,
  { site, own, rival }: Conclusion,
  assumption: Assumption,
): Value | string {
  const cell = cellsAt(results, site).find((cell) => cell.assumption === assumption)!;
  const eligible = cell.protocols.filter(({ meetsLimits }) => meetsLimits).sort((a, b) => b.days.mean - a.days.mean);
  const [best, bestRival] = [own, rival].map((side) =>
    eligible.find(({ protocol }) => side.protocols.includes(protocol)),
  );
  if (best === undefined) return own.name;
  return bestRival ? ratioBetween(cell, best.protocol, bestRival.protocol) : rival.name;
}

/** Whether each ratio is between the sides' longest-lived protocols. If one misses the limits narrowly, it would flatter the other side. */
export function hasEligibleLeaders(results: Results, { site, own, rival }: Conclusion): boolean {
  return cellsAt(results, site).every(({ protocols }) =>
    [own, rival].every((side) => {
      const members = protocols.filter(({ protocol }) => side.protocols.includes(protocol));
      const [longest] = members.toSorted((a, b) => b.days.mean - a.days.mean);
      return longest.meetsLimits || !members.some(({ meetsLimits }) => meetsLimits);
    }),
  );
}

/** The paper's section. */
export function renderAssumptions(results: Results): string {
  const conclusions = Object.entries(CONCLUSIONS);
  const heads = conclusions.map(([label, { own, rival }]) => `${label}: ${own.name} ÷ ${rival.name}`);
  const rows = ASSUMPTION_NAMES.map((assumption) => [
    assumption,
    ...conclusions.map(([, conclusion]) => {
      const outcome = testConclusion(results, conclusion, assumption);
      return typeof outcome === "string" ? `${outcome} misses a limit` : ratio(outcome);
    }),
  ]);
  const gatewayLead = (assumption: Assumption) =>
    times({
      mean: 1 / (testConclusion(results, CONCLUSIONS["Gossip loses towards a gateway"], assumption) as Value).mean,
    });
  return `## What the conclusions rest on

Real stacks differ in some [rules of low-power listening](models/radios.md#rules-in-which-stacks-differ), links can be lossier or more uneven than ours, and a network must also start and survive outages. Each row of the table changes such an assumption, and gives each side [the best settings and mode](findings-data.md#assumptions) that we found for it. The figures are ratios of lifetimes. The sections above match the row "No wait before a retry", since real stacks offer that rule and it helps MQTT-SN. The first two columns are for the site of \`npm start\`, which has an accelerometer, and free routes except in the cold start. A cold start has no routes and no synchronisation at first, and is measured after the warm-up. The gateway's outages come at random times, once a day on average, and those runs measure ${OUTAGE_DAYS} days.

${table(["Assumption", ...heads], rows)}

**The first and third conclusions hold under every assumption, and gossip never wins towards a gateway.** It ties there on lossy links with the CC2420's rule. The gain of phase locking vanishes if unicast senders learn how their neighbours' clocks drift, by a rule of our own.

- **Towards a gateway, MQTT-SN's lead depends on its choice of listening mode.** If it has only TSCH and the gateway is off once a day, its nodes scan for the network, and the full stack ties with it, at a ratio of ${ratio(testConclusion(results, ONLY_TSCH, OUTAGES) as Value)}. If it has only low-power listening, the full stack outlasts it where senders keep a fixed guard time or learn no phases, as ContikiMAC's do.
- **That lead also depends on the port of each MAC.** A [real CC2650](../src/tools/validation/README.md#real-nodes) keeps its radio on for longer in each check and cell. With both of its times, MQTT-SN lasts ${gatewayLead(CC2650)} as long as the full stack, against ${gatewayLead("Defaults")} with the defaults. With its TSCH alone, MQTT-SN on TSCH no longer outlasts the full stack, and keeps a lead by changing to low-power listening. Both rows keep the defaults' settings, and charge the extra time at the full receive current, which overstates it.
- **In an office's fading channel, all four conclusions hold.** Links fade in every row, but this one has the whole [environment](models/channel.md#environments) \`office\`, with 7 dB of shadowing instead of none at the first site and 3 dB in the line. The flood's lead among neighbours is smallest there: it needs a higher hop limit, while MQTT-SN's nodes can wake less often.
- **Among neighbours, MQTT-SN needs its broker for every message.** With the daily outage, none of the settings that we tried met the limits.`;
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
