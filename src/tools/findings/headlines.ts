/** The comparisons that the paper reports, each with its variations. */
import assert from "node:assert/strict";
import { type Contest, compare, type Entrants, entrantsOf } from "./standings.ts";
import { QUESTIONS } from "./studies.ts";
import type { Results } from "./summary.ts";

/** The names of the questions' rows in the paper, in its order. */
export const CONDITIONS = {
  "mains/hall": "Mains relays",
  "battery/50": "50 battery nodes",
  "battery/300": "300 battery nodes",
  "battery/2000": "2,000 battery nodes",
  "all-subscribe/all": "All subscribe",
  "failure/intact": "No gateway fails",
  "failure/spare": "One of two gateways fails",
  "failure/both": "Both gateways fail",
  "failure/partition": "A temporary partition",
  "mobility/none": "None move",
  "mobility/some-slow": "20 % move at 1 m/s",
  "mobility/some-fast": "20 % move at 10 m/s",
  "mobility/all-slow": "All move at 1 m/s",
  "mobility/all-fast": "All move at 10 m/s",
};
/** "question/row". */
export type Condition = keyof typeof CONDITIONS;

/** The conditions of some questions. */
export const conditionsOf = (...questions: readonly string[]) =>
  Object.keys(CONDITIONS).filter((condition) => questions.includes(condition.split("/")[0])) as Condition[];

const PROTOCOL_NAMES: { readonly [protocol: string]: string } = {
  mqtt: "MQTT",
  "mqtt-sn": "MQTT-SN",
  "mqtt-sn-free": "MQTT-SN, free routes",
  "mqtt-periodic": "periodic MQTT",
  "mqtt-sn-periodic": "periodic MQTT-SN",
  flood: "plain flood",
};

/** A protocol's name in the paper. That of `resonance` depends on the parts that it runs with. */
export function nameOf(condition: Condition, protocol: string): string {
  if (protocol !== "resonance") return PROTOCOL_NAMES[protocol] ?? protocol;
  return condition.startsWith("mobility/") ? "gossip" : "full stack";
}

/** The protocols that ran under a condition, or under one of its variations. */
export function entrantsAt({ questions }: Results, condition: Condition, variation?: string): Entrants {
  const [name, row] = condition.split("/");
  return entrantsOf(QUESTIONS[name], questions[name], row, variation);
}

export interface Headline extends Contest {
  readonly condition: Condition;
  /** Against the rival with free routes, and the plain flood, where they ran. */
  readonly free: Contest | undefined;
  readonly flood: Contest | undefined;
  readonly variations: readonly (Contest & { readonly label: string })[];
}

function contestAmong(entrants: Entrants, own: string, names: readonly string[]): Contest | undefined {
  const rivals = names.flatMap((name) => entrants[name] ?? []);
  return own in entrants && rivals.length > 0 ? compare(entrants[own], rivals) : undefined;
}

function buildHeadline(results: Results, condition: Condition, own: string, rivals: readonly string[]): Headline {
  const [name, row] = condition.split("/");
  const entrants = entrantsAt(results, condition);
  return {
    condition,
    ...contestAmong(entrants, own, rivals)!,
    free: contestAmong(entrants, own, ["mqtt-sn-free"]),
    flood: own !== "resonance" ? undefined : contestAmong(entrants, own, ["flood"]),
    variations: Object.keys(QUESTIONS[name].rows[row].variations ?? {}).flatMap((label) => {
      const contest = contestAmong(entrantsAt(results, condition, label), own, rivals);
      return contest === undefined ? [] : { label, ...contest };
    }),
  };
}

/** All headlines, by the table that shows them. */
export function listHeadlines(results: Results) {
  const build = (conditions: readonly Condition[], own = "resonance") =>
    conditions.map((condition) => buildHeadline(results, condition, own, ["mqtt", "mqtt-sn"]));
  return {
    tree: build(conditionsOf("mains", "battery"), "tree"),
    fullStack: build(conditionsOf("battery")),
    subscribers: build(["all-subscribe/all", "failure/spare"]),
    flood: build(["all-subscribe/all"], "flood"),
    moving: build(conditionsOf("mobility")),
  };
}

export type Headlines = ReturnType<typeof listHeadlines>;

/** The variations that the prose quotes. */
export const DEFAULT_RPL = "Contiki-NG's default RPL timers";
export const FAILED_RELAY = "a failed relay";
export const LISTENING_LEAVES = "a failed relay and leaves that listen";
export const WIDE_FIELD = "a field of 350 m";
export const TIGHT_LIMIT = "a latency limit of 1 s";

/** @throws if the headline has no such variation */
export function variationOf({ condition, variations }: Headline, label: string): Contest {
  const variation = variations.find((one) => one.label === label);
  assert.ok(variation, `${condition} was not varied with ${label}.`);
  return variation;
}
