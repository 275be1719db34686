/** Every sentence of an answer and its reason. A decision picks a form, which only fills its slots with names and figures. */
import { capital } from "../../../models/base/text-format.ts";

/** The slots that forms can have. */
interface Slots {
  /** A protocol, or the swept values where there is only one; some forms take a list of them. */
  readonly name: string;
  readonly rival: string;
  /** A metric, and "lowest" or "highest". */
  readonly noun: string;
  readonly best: string;
  /** Figures with their units. */
  readonly value: string;
  readonly other: string;
  /** A ratio or a share, and its confidence interval. */
  readonly ratio: string;
  readonly interval: string;
  /** The name of a swept setting. */
  readonly setting: string;
  /** A figure with its metric: "a PDR of 91 %". */
  readonly figure: string;
  readonly condition: string;
}

type Of<Names extends keyof Slots> = Pick<Slots, Names>;
type Lead = Of<"name" | "value" | "ratio" | "rival" | "interval">;
export type Pair = Of<"name" | "best" | "noun" | "value" | "other" | "rival">;

export const FORMS = {
  // Several protocols.
  lastsLonger: (s: Lead) => `${s.name} lasts ${s.value}, ${s.ratio} longer than ${s.rival} (95 % CI ${s.interval}).`,
  lastsFarLonger: (s: Lead) =>
    `${s.name} lasts ${s.value}, ${s.ratio} times as long as ${s.rival} (95 % CI ${s.interval}).`,
  wins: (s: Pair) => `${s.name} has the ${s.best} ${s.noun}, ${s.value}, against ${s.other} for ${s.rival}.`,
  winsAlone: (s: Of<"name" | "figure">) => `Only ${s.name} meets the limits, with ${s.figure}.`,
  reachesAlone: (s: Of<"name" | "figure">) => `Only ${s.name} finishes within its runs, with ${s.figure}.`,
  lastAlike: (s: Of<"name" | "value" | "ratio">) => `${s.name} tie within ${s.ratio}, at ${s.value}.`,
  tie: (s: Of<"name" | "noun" | "value" | "ratio">) => `${s.name} tie within ${s.ratio} in ${s.noun}, at ${s.value}.`,
  loseAlike: (s: Of<"name" | "noun" | "value">) => `${s.name} tie in their losses, at a ${s.noun} of ${s.value}.`,
  tooClose: (s: Of<"name">) => `${s.name} are too close to call.`,
  scattered: (s: Of<"name">) => `The seeds vary too much to rank ${s.name}.`,
  oneSeed: (s: Pair) => `On this seed, the ${s.noun} is ${s.value} with ${s.name}, and ${s.other} with ${s.rival}.`,
  inDoubt: (s: Of<"name">) => `It is not certain whether ${s.name} meets the limits.`,
  betterInDoubt: (s: Of<"name" | "rival">) =>
    `${s.name} leads, but a better setting of ${s.rival} may meet the limits.`,
  cutShort: (s: Of<"rival">) => `No winner is named, because the budget cut the search for ${s.rival} short.`,
  unsettled: (s: Of<"name">) => `The result is undecided, because the figures of ${s.name} have not settled.`,
  laterUnknown: (s: Of<"name">) =>
    `The limits are undecided for ${s.name}, which reads its charge but was measured on full batteries.`,
  pending: () => "The results so far leave the answer open.",
  none: (s: Of<"setting" | "name" | "figure">) =>
    `No ${s.setting} meets the limits. Nearest: ${s.name}, with ${s.figure}.`,
  winners: (s: Of<"value" | "name">) => `Winners of the ${s.value} combinations: ${s.name}.`,
  leaders: (s: Of<"value" | "name">) => `Leaders of the ${s.value} combinations on this seed: ${s.name}.`,

  // Several protocols, of which only the limits are asked.
  holdsWith: (s: Of<"name">) => `The limits hold with ${s.name}.`,
  holdsOnAverageWith: (s: Of<"name">) => `With ${s.name}, the limits hold on average, but not for certain.`,
  misses: (s: Of<"name" | "figure">) => `${s.name} misses the limits, with ${s.figure}.`,
  failsWith: (s: Of<"name">) => `The limits do not hold with ${s.name}.`,
  othersInDoubt: () => "The limits may also hold in others.",

  // One protocol.
  holds: () => "The limits hold.",
  holdsOnAverage: () => "The limits hold on average, but not for certain.",
  holdsIn: (s: Of<"value" | "other">) => `The limits hold in ${s.value} of ${s.other} combinations.`,
  fails: (s: Of<"figure">) => `The limits do not hold, with ${s.figure}.`,
  lasts: (s: Of<"value">) => `The network lasts ${s.value}.`,
  measures: (s: Of<"noun" | "value">) => `The ${s.noun} is ${s.value}.`,
  chosen: (s: Of<"name" | "figure">) => `The sweep chose ${s.name}, with ${s.figure}.`,
  bestValue: (s: Pair) => `The ${s.noun} is ${s.best} with ${s.name}: ${s.value}, against ${s.other} with ${s.rival}.`,
  bestWithin: (s: Omit<Pair, "other" | "rival">) =>
    `Within the limits, the ${s.noun} is ${s.best} with ${s.name}: ${s.value}.`,

  // Along a swept number.
  bound: (s: Of<"best" | "setting" | "value">) => `${capital(s.best)} ${s.setting} within the limits: ${s.value}.`,
  window: (s: Of<"setting" | "value">) => `${capital(s.setting)} within the limits: ${s.value}.`,
  everyValue: (s: Of<"setting" | "value">) => `The limits hold with every ${s.setting} that was tried: ${s.value}.`,
  noCertainValue: (s: Of<"setting" | "value">) => `No ${s.setting} is certain to meet the limits, but ${s.value} may.`,
  heldInSeeds: (s: Of<"name" | "value" | "other">) =>
    `At ${s.name}, the limits held in ${s.value} of ${s.other} seeds.`,
  mayWork: (s: Of<"value">) => `The limits may also hold at ${s.value}.`,
  failed: (s: Of<"value">) => `The runs failed at ${s.value}, so nothing is known there.`,
  notTried: (s: Of<"value" | "other">) => `No value between ${s.value} and ${s.other} was tried.`,
  lastsLongerUpTo: (s: Pair) => `${s.name} lasts longer up to ${s.value}, and ${s.rival} from ${s.other}.`,
  winsUpTo: (s: Pair) => `${s.name} wins in ${s.noun} up to ${s.value}, and ${s.rival} from ${s.other}.`,
  leads: (s: Of<"name" | "noun">) => `${s.name} wins in ${s.noun}.`,
  share: (s: Of<"name">) => `${s.name} tie.`,
  nearLimit: () => "A leading protocol is too near a limit to name a winner.",
  noLeader: () => "No protocol meets the limits.",

  // What would settle it.
  moreSeeds: (s: Of<"value">) => `Try --seeds ${s.value}.`,
  moreSearchSeeds: (s: Of<"value">) => `Write tune.seeds: ${s.value}.`,
  largerBudget: (s: Of<"value">) => `To continue it, add --set tune.budget=${s.value}.`,
  severalSeeds: () => "One seed proves nothing: try sweep --seeds 5.",
  longerWarmUp: (s: Of<"value" | "other">) =>
    `Write warmup: ${s.value} and duration: ${s.other}, and move the timed events with the warm-up.`,
  longerRun: (s: Of<"value">) => `The runs have too few messages to tell. Write ${s.value}.`,
  shorterRun: () => "Only some subscribers were evaluated. Shorten the run, or limit a mean or a share above zero.",
  batteryOutlasts: () => "A battery outlasts the run even without sun. Limit the lifetime, not the downtime.",
  smallerBattery: () => "To test the limits, write a battery so small that it runs out near the end of the run.",
  smallerCapacity: (s: Of<"value">) =>
    `To test the limits as the charge falls, write battery: { kind: linear, capacity: ${s.value} }.`,
  unfinished: () => "The sweep has not finished. The same command resumes it in this folder.",

  // Nothing to rank.
  noResults: () => "There are no simulation results yet.",
  noObjective: () =>
    "Without a workload there is no default objective. Name one, as in verdict: { by: min recorded.NAME.mean }.",
  notObserved: (s: Of<"noun">) => `Not every run lasted until its ${s.noun} was observed, so nothing is ranked.`,
  notMeasured: (s: Of<"noun">) => `No run has measured the ${s.noun}. Choose another metric in verdict.by.`,
  alarmsUntested: () =>
    "The limit on the alarm delay was not tested, since no alarm occurred, or none met a fault. For an alarm on a level, write a time under audience.testAlarms.at.",
  noRival: (s: Of<"name">) => `Only ${s.name} has results, so nothing is ranked.`,
  noLifetime: () => "The lifetime is zero, because a cell cannot supply its node's peak current.",
  noneReaches: (s: Of<"noun">) =>
    `Every row has a run that ends before its ${s.noun} is reached, so nothing is ranked.`,

  // Reasons.
  diesFirst: (s: Of<"name" | "noun" | "ratio">) => `${s.name} dies first. ${s.noun} takes ${s.ratio} of its energy.`,
  emptiesFirst: (s: Of<"name" | "noun" | "ratio">) =>
    `${s.name} has the first battery to run out. ${s.noun} takes ${s.ratio} of its energy.`,
  shelfLife: (s: Of<"noun" | "ratio">) =>
    `The shelf life sets the lifetime. ${s.noun} takes ${s.ratio} of the busiest node's energy.`,
  networkLoad: (s: Of<"noun" | "ratio">) => `${s.noun} takes ${s.ratio} of the network's energy.`,
  limitDecides: (s: Of<"noun">) => `The limit on ${s.noun} decides.`,
  limitsDecide: (s: Of<"noun">) => `The limits on ${s.noun} decide.`,
  conditionDecides: (s: Of<"condition" | "figure" | "value">) =>
    `The condition "${s.condition}" decides, with ${s.figure} at ${s.value}.`,
} as const;

/** Begins the answer of a search that assumed the listening mode. */
export const ASSUMED_MODE = "With low-power listening,";

/** Puts the rows that a line is about before it: "line: …". */
export function atPlace(places: readonly string[], line: string): string {
  const place = places.filter(Boolean).join(", ");
  return place === "" ? line : `${place}: ${line}`;
}

/** An answer that would need more lines counts the outcomes instead, and they become a column of the table. Our choice. */
export const MAX_ANSWER_LINES = 4;
