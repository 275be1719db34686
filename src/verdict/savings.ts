/**
 * Attributes savings to single design differences, such as suppression, payload format or transport. Each compares two protocols on the
 * same seeds that, judging by kind and traffic, differ only in that respect.
 */
import { meanOf } from "../experiment/statistics/averages.ts";
import { isChoosing, partOfLast } from "../experiment/statistics/choosing.ts";
import { type Comparison, compare } from "../experiment/statistics/comparison.ts";
import { isFarMore } from "../experiment/statistics/far-more.ts";
import type { Arm, Measures, Study } from "../experiment/sweep/study.ts";
import { type ChoiceRule, isRunning } from "./choice.ts";
import { isWriter } from "./contest.ts";
import { ratiosOf } from "./finding.ts";
import { groupsOf } from "./groups.ts";
import { kindOf, MARGIN, needOf } from "./need.ts";
import {
  bestOf,
  DELIVERED_MIN,
  deliveredShare,
  failingOf,
  missedShare,
  type Service,
  serviceIn,
  Tally,
} from "./service.ts";
import { ERROR_MAX } from "./verdict.ts";

/** Message counts within this fraction imply the same suppression. */
const SAME_COUNT = 0.05;
/** Message sizes beyond this factor imply another format. */
const OTHER_FORM = 1.2;

export type Part = "silence" | "form" | "transport" | "vectors" | "route";

/** The effect of one design difference. */
export interface Attributed {
  readonly part: Part;
  /** The arms without and with it. */
  readonly from: Arm;
  readonly to: Arm;
  /** On ln(with / without). */
  readonly comparison: Comparison;
  /** Extra miss rate of `to`; 0 if both miss about equally, so that the comparison is fair. */
  readonly missedMore: number;
}

/** Traffic figures of a protocol's chosen arm. */
interface Member {
  readonly arm: Arm;
  readonly messages: number;
  /** Application bytes per transmission. */
  readonly bytes: number;
  /** Transmissions per message, including forwards. */
  readonly passes: number;
  readonly usesTcp: boolean;
}

/** Returns the effects, suppression first; none with several factor combinations or language models. */
export function attributionOf(study: Study): readonly Attributed[] {
  const honest = study.arms.filter(({ readsTruth }) => !readsTruth);
  if (groupsOf(honest).length !== 1 || honest.some(isWriter)) return [];
  const kind = kindOf(study);
  const positions = [...study.seeds.keys()];
  const byProtocol = [...Map.groupBy(honest, ({ protocol }) => protocol).values()];
  const hasSettings = byProtocol.some(({ length }) => length > 1);
  const judging = hasSettings ? positions.filter((position) => !isChoosing(position)) : positions;
  const choosing = hasSettings ? positions.filter(isChoosing) : [];
  const chosen = byProtocol.map((arms) =>
    arms.length === 1 ? arms : choicesOf(arms, honest, choosing, { kind, mayMiss: study.verdict?.mayMiss }),
  );
  const run = chosen.flatMap((choices) => choices.at(-1) ?? []);
  const services = new Map(run.map((arm) => [arm, serviceIn(arm, judging)]));
  const best = bestOf([...services.values()]);
  // Exclude arms that save by failing to deliver.
  const delivering = run.filter((arm) => deliveredShare(services.get(arm)!) >= DELIVERED_MIN * best.delivered);
  const members = delivering.flatMap((arm) => memberOf(arm, judging) ?? []);
  const partOf = ({ protocol }: Arm) =>
    partOfLast(chosen.find(([arm]) => arm?.protocol === protocol)!.map(({ id }) => id));
  const pairs = pairsIn(members);
  const found = pairs.map(([part, from, to]): Attributed => {
    const share = hasSettings ? partOf(from.arm) * partOf(to.arm) : 1;
    const rule = { alpha: (ERROR_MAX / pairs.length) * share, margin: MARGIN };
    const ratios = ratiosOf(to.arm, from.arm, judging, kind);
    const comparison = compare(ratios, rule);
    // An eliminated arm has few seeds, but they were enough to show which is cheaper.
    const isDropped = !(isRunning(from.arm) && isRunning(to.arm));
    const isFarLess = isDropped && isFarMore(ratios.map((ratio) => -ratio));
    return {
      part,
      from: from.arm,
      to: to.arm,
      comparison: isFarLess ? { ...comparison, outcome: "first" } : comparison,
      missedMore: missedMore(from.arm, to.arm, judging),
    };
  });
  // An open comparison with an eliminated arm can never be settled.
  const isTold = ({ from, to, comparison: { mean, outcome } }: Attributed) =>
    Number.isFinite(mean) && (outcome !== "open" || (isRunning(from) && isRunning(to)));
  return found.filter(isTold);
}

/** A protocol's best setting after each tuning seed: the cheapest that meets the target. */
function choicesOf(
  arms: readonly Arm[],
  all: readonly Arm[],
  choosing: readonly number[],
  { kind, mayMiss }: ChoiceRule,
): readonly Arm[] {
  const tallies = new Map(all.map((arm) => [arm, { needs: [] as number[], service: new Tally(arm) }]));
  return choosing.flatMap((position) => {
    if (all.some((arm) => isRunning(arm) && arm.worlds[position] === undefined)) return [];
    for (const [arm, tally] of tallies) {
      const world = arm.worlds[position];
      if (world === undefined) continue;
      tally.needs.push(needOf(world, kind));
      tally.service.add(world);
    }
    const best = bestOf([...tallies.values()].map(({ service }) => service));
    const able = arms.filter((arm) => failingOf(tallies.get(arm)!.service, best, mayMiss) === undefined);
    const order = (a: Arm, b: Arm) =>
      able.length > 0
        ? meanOf(tallies.get(a)!.needs) - meanOf(tallies.get(b)!.needs)
        : missedShare(tallies.get(a)!.service) - missedShare(tallies.get(b)!.service);
    return (able.length > 0 ? able : arms).toSorted(order).slice(0, 1);
  });
}

/** `undefined` if it sent nothing, or the results are too old. */
function memberOf(arm: Arm, judging: readonly number[]): Member | undefined {
  const worlds = judging.flatMap((position) => arm.worlds[position] ?? []);
  const sum = (of: (world: Measures) => number | undefined) => worlds.reduce((all, one) => all + (of(one) ?? 0), 0);
  const messages = sum(({ transmissions }) => transmissions);
  const bytes = sum(({ bytesByLayer }) => bytesByLayer?.application);
  if (messages === 0 || bytes === 0) return undefined;
  const passes = 1 + sum(({ forwards }) => forwards) / messages;
  const usesTcp = sum(({ bytesByLayer }) => bytesByLayer?.transport) > 0;
  return { arm, messages: messages / worlds.length, bytes: bytes / messages / passes, passes, usesTcp };
}

/** MQTT over LoRa does not use TCP. */
const isStream = ({ usesTcp }: Member): boolean => usesTcp;

type Pair = readonly [part: Part, from: Member, to: Member];

function pairsIn(members: readonly Member[]): readonly Pair[] {
  const of = (kind: string) => members.filter(({ arm }) => arm.kind === kind);
  const [mqtt, quietMqtt, sendAll, deadband, resonance] = [
    of("mqtt"),
    of("mqtt-deadband"),
    of("send-all"),
    of("deadband"),
    of("resonance"),
  ];
  const pair = (part: Part, found: readonly [Member, Member] | undefined): readonly Pair[] =>
    found === undefined ? [] : [[part, ...found]];
  return [
    ...pair("silence", closest(mqtt, quietMqtt, formDistance) ?? closest(sendAll, deadband, formDistance)),
    ...pair("form", shorter(mqtt) ?? shorter(quietMqtt)),
    ...pair(
      "transport",
      sameCount(quietMqtt.filter(isStream), deadband) ??
        sameCount(mqtt.filter(isStream), sendAll) ??
        sameCount([...quietMqtt, ...mqtt].filter(isStream), [...of("mqtt-sn"), ...of("coap")]),
    ),
    ...pair(
      "vectors",
      closest(deadband, resonance, (a, b) => ratio(a.passes, b.passes)),
    ),
    ...pair("route", otherRoute(resonance)),
  ];
}

type Distance = (a: Member, b: Member) => number;

function closest(
  some: readonly Member[],
  others: readonly Member[],
  distance: Distance,
): readonly [Member, Member] | undefined {
  const pairs = some.flatMap((a) => others.filter((b) => b !== a).map((b) => [a, b] as const));
  return pairs.toSorted((x, y) => distance(...x) - distance(...y))[0];
}

function sameCount(some: readonly Member[], others: readonly Member[]): readonly [Member, Member] | undefined {
  const found = closest(some, others, (a, b) => (hasSameCount(a, b) ? formDistance(a, b) : Number.POSITIVE_INFINITY));
  return found !== undefined && hasSameCount(...found) ? found : undefined;
}

/** The longest and shortest payload format of a protocol, at equal message counts. */
function shorter(same: readonly Member[]): readonly [Member, Member] | undefined {
  const [first, ...others] = same.toSorted((a, b) => b.bytes - a.bytes);
  const last = others.findLast((one) => hasSameCount(first!, one) && first!.bytes > OTHER_FORM * one.bytes);
  return last && [first!, last];
}

/** The arms of a protocol with the most and fewest forwards, at equal message counts. */
function otherRoute(same: readonly Member[]): readonly [Member, Member] | undefined {
  const [first, ...others] = same.toSorted((a, b) => b.passes - a.passes);
  const last = others.findLast((one) => hasSameCount(first!, one) && first!.passes > 2 * one.passes);
  return last && [first!, last];
}

function hasSameCount(a: Member, b: Member): boolean {
  return Math.abs(a.messages - b.messages) <= SAME_COUNT * Math.max(a.messages, b.messages);
}

function formDistance(a: Member, b: Member): number {
  return ratio(a.bytes, b.bytes);
}

function ratio(x: number, y: number): number {
  return Math.max(x, y) / Math.min(x, y);
}

/** Uses the reliability target's tolerance to decide what counts as equal. */
function missedMore(from: Arm, to: Arm, judging: readonly number[]): number {
  const [before, after] = [from, to].map((arm) => serviceIn(arm, judging)) as [Service, Service];
  const isAlike = [before, after].every((one) => failingOf(one, bestOf([before, after]), undefined) !== "missed");
  return isAlike ? 0 : missedShare(after) - missedShare(before);
}
