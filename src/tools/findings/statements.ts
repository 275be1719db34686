/** What the sentences of the paper and the README assert, as conditions on the results. */
import { LIFETIME, TIE_FACTOR, type Value } from "./contest.ts";
import { isTie, requireStatements, type Statements } from "./guards.ts";
import {
  DEFAULT_RPL,
  entrantsAt,
  FAILED_RELAY,
  LISTENING_LEAVES,
  listHeadlines,
  TIGHT_LIMIT,
  variationOf,
  WIDE_FIELD,
} from "./headlines.ts";
import { type Contest, compare, divide, isEligible, meanValue, type Winner } from "./standings.ts";
import type { Results } from "./summary.ts";

const endIn = (winner: Winner, ...contests: Contest[]) => contests.every((one) => one.winner === winner);
const neverWins = (...contests: Contest[]) => contests.every(({ winner }) => winner !== "own");
/** What the prose calls "hardly changes". */
const isNear = ({ mean }: Value) => Math.abs(mean - 1) < 0.15;

function aboutNetworks(results: Results): Statements {
  const headlines = listHeadlines(results);
  const {
    tree,
    fullStack,
    subscribers,
    flood: [flood],
    moving: [standing, ...moving],
  } = headlines;
  const all = entrantsAt(results, "all-subscribe/all");
  const [, , largest] = fullStack;
  const [, , allSlow, allFast] = moving;
  const wide = variationOf(allSlow, WIDE_FIELD);
  const [hall, noGateway] = [entrantsAt(results, "mains/hall"), entrantsAt(results, "failure/both")];
  return {
    "filtering saves energy": divide(hall.tree, hall["mqtt-sn-periodic"]).low > TIE_FACTOR,
    "a deadband saves as much": endIn("tie", tree[0]) && isTie(divide(hall.tree, hall.mqtt)) && neverWins(...tree),
    "the full stack loses to MQTT-SN":
      endIn("rival", ...fullStack.slice(0, 2)) && fullStack.every(({ rival }) => rival.protocol === "mqtt-sn"),
    "on 2,000 nodes it is behind in every seed, but undecided":
      endIn("undecided", largest) &&
      largest.own.bySeed[LIFETIME].every((days, seed) => days! < largest.rival.bySeed[LIFETIME][seed]!),
    "it wins against default timers": endIn("own", ...fullStack.map((one) => variationOf(one, DEFAULT_RPL))),
    "a failed relay leaves the row open": endIn("undecided", variationOf(fullStack[0], FAILED_RELAY)),
    "vectors add nothing on a scalar": fullStack.every(
      ({ flood }) => flood!.ratio.low < TIE_FACTOR && neverWins(flood!),
    ),
    "parents have many children": fullStack.slice(1).every(({ rival }) => rival.warnings.includes("children")),
    "a plain flood wins where all subscribe": endIn("own", flood),
    "its undecided variations show a similar lead": flood.variations.every(
      ({ winner, ratio }) => winner !== "undecided" || Math.abs(ratio.mean - flood.ratio.mean) < 0.1,
    ),
    "it has no candidate for 1 s": !variationOf(flood, TIGHT_LIMIT).own.qualifies,
    "the full stack beats MQTT over TCP there": endIn("own", compare(all.resonance, [all.mqtt])),
    "no side leads where all subscribe": endIn("undecided", ...subscribers),
    "gossip wins there within a second": endIn("own", variationOf(subscribers[0], TIGHT_LIMIT)),
    "vectors cost lifetime there": endIn("rival", subscribers[0].flood!),
    "a spare gateway saves MQTT": isEligible(subscribers[1].rival),
    "only gossip works without a gateway":
      meanValue(noGateway.mqtt, "deliveryRatio") === 0 && isEligible(noGateway.resonance),
    "MQTT-SN wins whether or not nodes move": [standing, ...moving].every(
      ({ winner, rival }) => winner === "rival" && rival.protocol === "mqtt-sn",
    ),
    "only gossip meets the limits on a wider field":
      isEligible(wide.own) && !isEligible(wide.rival) && wide.ratio.high < 1,
    "neither leads after a failure if leaves listen": endIn("undecided", variationOf(fullStack[0], LISTENING_LEAVES)),
    "the rival wins by the median node": [subscribers[0], flood].every(
      ({ own, rival }) => divide(rival, own, "lifeDays.median").low > TIE_FACTOR,
    ),
    "a doubled warm-up keeps each winner but the flood, and adds none": Object.values(headlines)
      .flat()
      .every((one) => {
        const { winner } = variationOf(one, "a doubled warm-up");
        return one === flood
          ? winner === "undecided"
          : winner === one.winner || (one.winner === "undecided" && winner === "tie");
      }),
    "the fastest row holds in town only through MQTT":
      variationOf(allFast, "the urban environment").rival.protocol === "mqtt",
    "movement narrows the rival's lead": moving.every(({ ratio }) => ratio.mean > standing.ratio.mean),
    "movement hardly changes gossip's cost": moving.every(({ own }) => isNear(divide(own, standing.own))),
  };
}

/** @throws with the statements that the results contradict */
export function checkStatements(results: Results): void {
  requireStatements(aboutNetworks(results), "paper.ts, pages.ts and statements.ts");
}
