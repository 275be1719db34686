/** The conditions on which the sentences of the paper hold. */
import type { GroupSummary } from "./conclusion-summary.ts";
import { TIE_FACTOR } from "./contest.ts";
import { byHand, PUBLISHED_PROTOCOLS } from "./definitions/follow-ups.ts";
import { COLUMNS, ROWS } from "./definitions/map.ts";
import { isTie, requireStatements } from "./guards.ts";
import { HEADLINE_SITES } from "./headlines.ts";
import { PARTS, worthOf } from "./parts-table.ts";
import { entryOf, filterGain, groupOf, meetsLimits, ratioBetween } from "./standings.ts";
import type { Results } from "./summary.ts";
import { MESSAGES, type TunedSummary } from "./tuned-summary.ts";

const daysOf = ({ protocols }: GroupSummary, protocol: string): number => protocols[protocol].objective!.mean;
const isLevel = (a: number, b: number): boolean => Math.max(a / b, b / a) <= TIE_FACTOR;
const isFalling = (values: readonly number[]): boolean => values.slice(1).every((value, at) => value < values[at]);

const settingOf = (study: TunedSummary, protocol: string, path: string) =>
  entryOf(study, protocol).settings[`protocols.${protocol}.${path}`];

const outcomesWith = ({ conditions }: TunedSummary, condition: string) =>
  conditions.find(({ name }) => name === condition)!.outcomes;
const missedWith = (study: TunedSummary, condition: string, protocol: string) =>
  outcomesWith(study, condition).find((one) => one.protocol === protocol)!.missed;
const isDelivery = ({ metric }: { readonly metric: string }): boolean => metric === "deliveryRatio";

/** The days from the first death to the last tenth of the nodes, as a share of the latter. */
function spreadOfDeaths({ life }: Results, protocol: string): number {
  const { days, mean } = life.livingNodes.find((one) => one.protocol === protocol)!;
  return 1 - daysOf(groupOf(life), protocol) / days[mean.findIndex((alive) => alive <= 0.1)];
}

/** @throws if the results contradict a sentence */
export function checkStatements(results: Results): void {
  const { published, near, deep, neighbours, machines, campus, sizes, outages } = results;
  const small = ROWS.filter((site) => site !== "campus").map((site) => results[site]);
  const filters = PUBLISHED_PROTOCOLS.slice(1).map((protocol) => entryOf(published, protocol));
  const weak = ROWS.flatMap((site) => outcomesWith(results[site], "weak links"));
  const fixedRoutes = results["outages-fixed-routes"].groups.map((group) => daysOf(group, "mqtt-sn"));
  const movingByHand = entryOf(results["moving-by-hand"], byHand("mqtt-sn"));
  const nearByHand = groupOf(results["near-by-hand"]);
  const statements = {
    "the three filters send the same messages": filters.every(({ metrics }) =>
      isLevel(metrics[MESSAGES]!.mean, filters[0].metrics[MESSAGES]!.mean),
    ),
    "they miss no anomaly": filters.every(({ limits }) =>
      limits.some(({ metric, mean }) => metric === "missedAlarms" && mean === 0),
    ),
    "the search gave the flood and the full stack phase locking": small.every((study) =>
      ["flood", "full-stack"].every((protocol) => settingOf(study, protocol, "radio.listening.phase") === "steered"),
    ),
    "among neighbours, the flood does as well as the full stack":
      ratioBetween(neighbours, "flood", "full-stack").low > 1 / TIE_FACTOR,
    "near a gateway, the full stack can match the flood":
      meetsLimits(nearByHand.protocols[byHand("full-stack")]) &&
      isLevel(daysOf(nearByHand, byHand("full-stack")), daysOf(groupOf(near), "flood")),
    "among moving nodes, MQTT-SN can match the flood":
      meetsLimits(movingByHand) && movingByHand.objective!.mean > daysOf(groupOf(results.moving), "flood") / TIE_FACTOR,
    "the misses are narrow": ROWS.every((site) =>
      COLUMNS.every((protocol) => !entryOf(results[site], protocol)?.limits.some(({ status }) => status === "missed")),
    ),
    "among neighbours with weak links, MQTT-SN is late and floods lose messages":
      missedWith(neighbours, "weak links", "mqtt-sn").every(({ metric }) => metric === "latencyS.p90") &&
      COLUMNS.slice(2).every((protocol) => missedWith(neighbours, "weak links", protocol).some(isDelivery)),
    "near a gateway, the full stack and TSCH survive weak links":
      ["full-stack", "mqtt-sn-tsch"].every((protocol) => missedWith(near, "weak links", protocol).length === 0) &&
      missedWith(near, "weak links", "mqtt-sn").length > 0,
    "along the tunnel, floods and TSCH survive a failed relay":
      [...COLUMNS.slice(2), "mqtt-sn-tsch"].every(
        (protocol) => missedWith(deep, "a failed relay", protocol).length === 0,
      ) && missedWith(deep, "a failed relay", "mqtt-sn").some((one) => isDelivery(one) && one.value! < 0.5),
    "most settings miss a limit with weak links":
      2 * weak.filter(({ status }) => status === "missed").length > weak.length,
    "so do the headlines' leaders": HEADLINE_SITES.every((site) =>
      outcomesWith(results[site], "weak links").every(({ status }) => status === "missed"),
    ),
    "the unlocked flood trails MQTT-SN": small.every(
      (study) => ratioBetween(study, "unlocked-flood", "mqtt-sn").mean < 1,
    ),
    "the semantic filter ties with a deadband": [near, deep].every((study) =>
      isTie(ratioBetween(study, "tree", "mqtt-sn")),
    ),
    "three parts gain nothing": [PARTS["Semantic filter"], PARTS.Alignment, PARTS["V-Frames"]].every(
      (part) => worthOf(results, part).mean < TIE_FACTOR,
    ),
    "alignment costs little": worthOf(results, PARTS.Alignment).mean > 0.9,
    "almost all nodes of the campus report directly": campus.hops! < 1.05,
    "the order is the same at all sizes": [...sizes.groups, groupOf(campus)].every((group) =>
      isFalling(["mqtt-sn", "mqtt", "full-stack"].map((protocol) => daysOf(group, protocol))),
    ),
    "many outages cost more": isFalling(outages.groups.map((group) => daysOf(group, "mqtt-sn"))),
    "daily outages leave no clear lead": outages.groups.at(-1)!.outcome !== "winner",
    "fixed routes avoid most of that cost": fixedRoutes.at(-1)! > 0.9 * fixedRoutes[0],
    "flooding nodes die together": 2 * spreadOfDeaths(results, "flood") < spreadOfDeaths(results, "mqtt-sn"),
    "a filter pays if samples are frequent":
      filterGain(results, "mqtt-sn", 1).low > 2 * filterGain(results, "mqtt-sn", 60).high,
    "the machines' protocols chose labels": COLUMNS.slice(0, -1).every((protocol) =>
      String(settingOf(machines, protocol, "of")).endsWith("label"),
    ),
    "leaves sleep at three sites": [near, deep, campus].every((study) =>
      ["mqtt", "mqtt-sn"].every((protocol) => settingOf(study, protocol, "radio.leaves.kind") === "sleepy-leaf"),
    ),
  };
  requireStatements(statements, "paper.ts and statements.ts");
}
