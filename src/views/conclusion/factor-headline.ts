/** Picks the forms of an answer along one number: the values at which the limits hold, and those at which each protocol wins. */

import { joinList } from "../../../models/base/text-format.ts";
import {
  classifyLeaders,
  countSeedsWithin,
  type Decision,
  type FactorPoint,
  type FactorSeries,
  findBorderlineRemedy,
  findFactorSeries,
  findNearestMisses,
  findSafeEnds,
  findSettingSeries,
  findSizingSeries,
  hasBoundary,
  hasRivals,
  isEligible,
  isLongestLife,
  leadersKey,
  mergeProtocols,
  splitStretches,
  statusOf,
} from "../../study/conclusion/index.ts";
import { hasFind, type SweptValue } from "../../study/study.ts";
import { splitUnit } from "../../study/swept-values.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { SettingNames } from "../study/setting-names.ts";
import { atPlace, FORMS, MAX_ANSWER_LINES } from "./answer-forms.ts";
import { barringFigure, objectiveSlots, spanText } from "./entry-text.ts";
import { withObjections } from "./ranking-caveat.ts";
import { remedyLine } from "./remedy-text.ts";

/** The answer mentions untried values beside a boundary from this share of it on, which is twice the precision of `find`. */
const GAP_SHARE = 0.1;

/** Returns no line if the study is of another kind. */
export function factorHeadline(decision: Decision): readonly string[] {
  const isFind = hasFind(decision.study);
  const all = findFactorSeries(decision).filter(({ isNumeric }) => isNumeric);
  const merged = mergeProtocols(all);
  if (merged.length > MAX_ANSWER_LINES && !isFind) return [];
  if (!hasRivals(decision)) return limitLines(findSizingSeries(decision), decision);
  if (decision.rule.asksOnlyLimits) return all.length > MAX_ANSWER_LINES ? [] : limitLines(all, decision);
  const leaders = merged.flatMap((series) => leaderLines(series, decision));
  if (!isFind && (!all.some(hasBoundary) || leaders.length > MAX_ANSWER_LINES)) return [];
  const unmet = all.filter(({ points }) => points.some(({ status }) => status !== "met"));
  const caveat = decision.rule.method === "none" && all.length > 0 ? [FORMS.severalSeeds()] : [];
  return [...leaders, ...limitLines(isFind ? unmet : [], decision), ...caveat];
}

/**
 * For a single protocol whose only swept setting is a tuned number: the values at which the limits hold. They must include the value that the
 * sweep chose, so there is no line if that holds only on average.
 */
export function settingHeadline(decision: Decision): readonly string[] {
  const chosen = decision.groups[0]?.entries.at(0);
  if (chosen && isEligible(chosen) && statusOf(chosen) !== "met") return [];
  return limitLines(
    findSettingSeries(decision).filter((series) => findSafeEnds(series).length > 0),
    decision,
  );
}

/** Whether the decision at a point leaves open that an entry becomes eligible. */
const mayQualify = ({ group, entry }: Pick<FactorPoint, "group" | "entry">): boolean =>
  entry.state === "doubt" && group.outcome !== "none";

/** Only certain misses show that no value meets the limits, so the others then count as borderline. */
function withDoubts(series: FactorSeries): FactorSeries {
  if (series.points.some(({ status }) => status === "met")) return series;
  const points = series.points.map(
    (point): FactorPoint =>
      point.status === "missed" && mayQualify(point) ? { ...point, status: "borderline" } : point,
  );
  return { ...series, points };
}

/** For each series its boundary, and then what is in doubt. */
function limitLines(all: readonly FactorSeries[], decision: Decision): readonly string[] {
  const names = new ArmNames(decision.study);
  const settings = new SettingNames(decision.study);
  return all.map(withDoubts).flatMap((series) => {
    const places = [names.values(series.others), hasRivals(decision) ? names.protocol(series.protocol) : ""];
    const failed = valuesWith("failed", series, settings);
    const hasResults = series.points.some(({ status }) => status !== "failed");
    const lines = [
      hasResults ? boundaryLine(series, decision, settings) : "",
      seedsLine(series, decision, settings),
      doubtLine(series, decision, settings),
      failed && FORMS.failed({ value: failed }),
    ];
    return lines.filter(Boolean).map((line) => atPlace(places, line));
  });
}

/** The stretches of a series that have a status: "700 to 950 ms"; "" if there are none. */
function valuesWith(status: FactorPoint["status"], { path, points }: FactorSeries, settings: SettingNames): string {
  const stretches = splitStretches(points, (point) => point.status).filter(([first]) => first.status === status);
  return joinList(
    stretches.map((some) => spanText(settings.value(path, some[0].value), settings.value(path, some.at(-1)!.value))),
  );
}

function boundaryLine(series: FactorSeries, { rule }: Decision, settings: SettingNames): string {
  const { path, points } = series;
  const setting = settings.name(path);
  const { met = [], borderline } = Object.groupBy(points, ({ status }) => status);
  if (met.length === 0 && borderline)
    return FORMS.noCertainValue({ setting, value: valuesWith("borderline", series, settings) });
  if (met.length === 0) {
    const [{ value, entry }] = findNearestMisses(series);
    return FORMS.none({
      setting,
      name: settings.value(path, value),
      figure: barringFigure(entry, rule.question.objective),
    });
  }
  const value = valuesWith("met", series, settings);
  if (met.length === points.length) return FORMS.everyValue({ setting, value });
  if (splitStretches(points, ({ status }) => status === "met").length > 2) return FORMS.window({ setting, value });
  const [end] = findSafeEnds(series);
  const [least, most] = superlativesOf(end.value);
  return FORMS.bound({ best: met[0] === points[0] ? most : least, setting, value: settings.value(path, end.value) });
}

/** In how many seeds each quoted value met the stated limits; "" unless single seeds judge it. */
function seedsLine(series: FactorSeries, { rule }: Decision, settings: SettingNames): string {
  const { limits } = rule.question;
  if (!rule.countsSeeds || rule.method === "none" || limits.length === 0) return "";
  const sentences = findSafeEnds(series).map(({ value, entry }) => {
    const { hits, of } = countSeedsWithin(entry.quoted, limits);
    return FORMS.heldInSeeds({ name: settings.value(series.path, value), value: String(hits), other: String(of) });
  });
  return sentences.join(" ");
}

function superlativesOf(value: SweptValue): readonly [least: string, most: string] {
  const { unit = "" } = splitUnit(value) ?? {};
  if (/^([µum]?s|min|h|d)$/u.test(unit)) return ["shortest", "longest"];
  return /^(dB|%|°)/u.test(unit) ? ["lowest", "highest"] : ["smallest", "largest"];
}

/** The borderline values with their remedy, or else the gaps beside a boundary; "" if there are neither. */
function doubtLine(series: FactorSeries, { study }: Decision, settings: SettingNames): string {
  const { path, points } = series;
  const { met, borderline } = Object.groupBy(points, ({ status }) => status);
  if (borderline !== undefined) {
    const entries = borderline.map(({ entry }) => entry);
    const remedy = remedyLine(findBorderlineRemedy(entries, study));
    return met ? `${FORMS.mayWork({ value: valuesWith("borderline", series, settings) })} ${remedy}` : remedy;
  }
  const gaps = points.slice(1).flatMap((high, at) => {
    const low = points[at];
    const width = high.place - low.place;
    const isNext = Number.isInteger(low.value) && width === 1;
    if (low.status === high.status || isNext || width <= GAP_SHARE * Math.abs(high.place)) return [];
    return FORMS.notTried({ value: settings.value(path, low.value), other: settings.value(path, high.value) });
  });
  return gaps.join(" ");
}

/** One line for a break-even of two protocols; otherwise one for each stretch with the same leaders. */
function leaderLines({ path, others, points }: FactorSeries, { study, rule }: Decision): readonly string[] {
  const { objective } = rule.question;
  const names = new ArmNames(study);
  const settings = new SettingNames(study);
  const place = names.values(others);
  const placeOf = ({ value }: FactorPoint): string => settings.phrase(path, value);
  const nameOf = ({ leaders }: FactorPoint): string => joinList(leaders.map((leader) => names.protocol(leader)));
  const ranking = (line: string, some: readonly FactorPoint[]): string =>
    withObjections(
      line,
      some.map(({ group }) => group),
      study,
    );
  const isInDoubt = ({ leaders, group }: FactorPoint): boolean =>
    group.outcome === "undecided" &&
    group.entries.some((entry) => leaders.includes(entry.arm.protocol) && statusOf(entry) !== "met");
  const isOpen = ({ leaders, group }: FactorPoint): boolean =>
    leaders.length === 0 && group.entries.some((entry) => mayQualify({ group, entry }));
  const isWon = (point: FactorPoint): boolean =>
    point.leaders.length === 1 && !isInDoubt(point) && (point.group.outcome === "winner" || rule.method === "none");
  const stretches = splitStretches(
    points,
    (point) =>
      (point.group.isByBudget && point.group.contender!.arm.protocol) ||
      isInDoubt(point) ||
      `${leadersKey(point)} ${isWon(point)} ${isOpen(point)} ${point.group.contender?.isLaterQualityUnknown}`,
  );
  const last = stretches[0].at(-1)!;
  const next = stretches.at(-1)![0];
  const isOpenBetween = stretches.slice(1, -1).every(([point]) => point.leaders.length > 1 || isInDoubt(point));
  if (isWon(last) && isWon(next) && nameOf(last) !== nameOf(next) && isOpenBetween) {
    // A protocol that misses a limit may last longer than the winner.
    const isByLife = isLongestLife(objective) && points.every(({ group }) => group.entries.every(isEligible));
    const slots = {
      ...objectiveSlots(objective),
      name: nameOf(last),
      rival: nameOf(next),
      value: placeOf(last),
      other: placeOf(next),
    };
    return [atPlace([place], ranking(isByLife ? FORMS.lastsLongerUpTo(slots) : FORMS.winsUpTo(slots), points))];
  }
  const lineOf = (some: readonly FactorPoint[]): string => {
    const [{ leaders }] = some;
    const slots = { ...objectiveSlots(objective), name: nameOf(some[0]) };
    const { contender, isByBudget } = some[0].group;
    if (isByBudget) return FORMS.cutShort({ rival: names.protocol(contender!.arm.protocol) });
    if (contender?.isLaterQualityUnknown) return FORMS.laterUnknown({ name: names.protocol(contender.arm.protocol) });
    if (leaders.length === 0) return isOpen(some[0]) ? FORMS.nearLimit() : FORMS.noLeader();
    if (isInDoubt(some[0])) return FORMS.nearLimit();
    if (leaders.length === 1) return isWon(some[0]) ? ranking(FORMS.leads(slots), some) : FORMS.pending();
    return some.every(({ group }) => group.leaders.length === leaders.length)
      ? ranking(FORMS.share(slots), some)
      : FORMS[classifyLeaders(some)](slots);
  };
  return stretches.map((some) => atPlace([place, spanText(placeOf(some[0]), placeOf(some.at(-1)!))], lineOf(some)));
}
