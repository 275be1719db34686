/** The conditions on which the sentences of the paper and the README hold. */
import { type GroupSummary, listEligible } from "./conclusion-summary.ts";
import { TIE_FACTOR } from "./contest.ts";
import { cellsOf, ROW_NAMES, ROWS } from "./definitions/map.ts";
import { requireStatements } from "./guards.ts";
import { downtimeRatio, filterGain, findRival, groupOf, isFlood, leadOver, meetsLimits } from "./standings.ts";
import type { Results } from "./summary.ts";

const daysOf = ({ protocols }: GroupSummary, protocol: string): number => protocols[protocol].objective!.mean;
const isLevel = (a: number, b: number): boolean => Math.max(a / b, b / a) <= TIE_FACTOR;

/** The days from the first tenth of the deaths to the last, as a share of the latter. */
function spreadOfDeaths({ near }: Results, protocol: string): number {
  const { days, mean } = near.livingNodes.find((one) => one.protocol === protocol)!;
  const [first, last] = [0.9, 0.1].map((share) => days[mean.findIndex((alive) => alive <= share)]);
  return 1 - first / last;
}

/** @throws if the results contradict a sentence */
export function checkStatements(results: Results): void {
  const [near, deep, subscribers, moving, grenoble] = ROW_NAMES.map((row) => groupOf(results[row]));
  const onChannel26 = groupOf(results["grenoble-channel"]).protocols;
  const [nearByHand, subscribersByHand] = [results["near-by-hand"], results["subscribers-by-hand"]];
  const large = groupOf(results.large);
  const isVaried = (row: (typeof ROW_NAMES)[number]) =>
    cellsOf(row).every((cell) => {
      const group = groupOf(results[cell]);
      const rival = findRival(group);
      const contenders: readonly string[] = ROWS[row].contenders;
      return [listEligible(group)[0], rival ?? []].flat().every((name) => contenders.includes(name));
    });
  const statements = {
    "the attempts to overturn a cell include its best protocol and its rival": ROW_NAMES.every(isVaried),
    "version 0.8.0 decided the map": ROW_NAMES.flatMap(cellsOf).every((cell) => results.versions[cell] === "0.8.0"),
    "near a gateway, MQTT-SN leads": [near, subscribers].every(({ leaders }) => leaders.includes("mqtt-sn")),
    "only floods serve moving nodes": listEligible(moving).length > 0 && listEligible(moving).every(isFlood),
    "along a tunnel, a flood leads narrowly": isFlood(deep.leaders[0]) && leadOver(deep, "mqtt-sn").mean < 1.17,
    "depth matters more": daysOf(near, "mqtt-sn") > 2 * daysOf(deep, "mqtt-sn"),
    "the tree ties with MQTT-SN": [near, deep].every((one) => isLevel(daysOf(one, "tree"), daysOf(one, "mqtt-sn"))),
    "the full stack at best ties with the plain flood": [near, deep, subscribers, moving].every(
      (group) => daysOf(group, "full-stack") < TIE_FACTOR * daysOf(group, "flood"),
    ),
    "on the best channel, low-power listening meets the limits": meetsLimits(grenoble.protocols["mqtt-sn"]),
    "on channel 26, only TSCH meets the limits": Object.entries(onChannel26).every(
      ([protocol, entry]) => meetsLimits(entry) === (protocol === "mqtt-sn-tsch"),
    ),
    "1 % of downtime takes most of the lead":
      downtimeRatio(results, "1 h", 30).mean - 1 < (leadOver(near, "full-stack").mean - 1) / 2,
    "the default DIS interval reverses it": downtimeRatio(results, "30 s", 30).high < 1,
    "5 min does as well as an hour": isLevel(
      downtimeRatio(results, "5 min", 30).mean,
      downtimeRatio(results, "1 h", 30).mean,
    ),
    "a filter pays if samples are frequent":
      filterGain(results, "mqtt-sn", 1).low > 2 && filterGain(results, "mqtt-sn", 60).high < 1.2,
    "the semantic filter gains no more": results.filtering.points.every(
      ({ everyS, gain }) => gain.mean < TIE_FACTOR * filterGain(results, "mqtt-sn", everyS).mean,
    ),
    "flooding nodes die together": 2 * spreadOfDeaths(results, "full-stack") < spreadOfDeaths(results, "mqtt-sn"),
    "MQTT-SN is first on the large network, and both meet the limits":
      listEligible(large).join() === "mqtt-sn,full-stack",
    "the tuner beats the hand for MQTT and MQTT-SN": [nearByHand, subscribersByHand].every(
      ({ gains }) => gains.mqtt.mean > 1 && gains["mqtt-sn"].mean > 1,
    ),
    "the tuned flood loses to the old one, which meets the limits":
      subscribersByHand.gains.flood.high < 1 && meetsLimits(groupOf(subscribersByHand).protocols["flood-by-hand"]),
    "near a gateway, the old full stack lasts longer, at too high an error":
      nearByHand.gains["full-stack"].high < 1 && !meetsLimits(groupOf(nearByHand).protocols["full-stack-by-hand"]),
    "on the large network, the full stack lasts half as long": isLevel(
      2 * daysOf(large, "full-stack"),
      daysOf(near, "full-stack"),
    ),
    "most of its nodes need no relay, whose check interval would delay them":
      large.protocols["mqtt-sn"].limits.find(({ metric }) => metric === "latencyS.p90")!.mean! < 0.1,
    "a failed relay can reverse the lead": listEligible(groupOf(results["near-relay"]))[0] === "full-stack",
    "the old settings change one winner":
      groupOf(subscribersByHand).outcome === "undecided" &&
      listEligible(groupOf(subscribersByHand)).slice(0, 2).includes("flood-by-hand") &&
      groupOf(nearByHand).outcome === "tie" &&
      groupOf(nearByHand).leaders.every((name) => !isFlood(name.replace("-by-hand", ""))),
  };
  requireStatements(statements, "paper.ts and pages.ts");
}
