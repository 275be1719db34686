/** The headline along one setting: the values at which the limits hold, those at which each protocol wins, and the range of the objective. */

import { wholePercent } from "../../../reports/number-format.ts";
import { LIFETIME, MEAN_CURRENT } from "../../run/metrics/registry.ts";
import {
  type Decision,
  estimateQuantity,
  type FactorPoint,
  type FactorSeries,
  findFactorSeries,
  findNeededMultiple,
  findSafeEnds,
  findSettingSeries,
  hasBoundary,
  hasRivals,
  hasStatedLimits,
  leadersKey,
  mergeProtocols,
  STUDY_ALPHA,
  splitStretches,
  writtenLimits,
} from "../../study/conclusion/index.ts";
import { lengthText } from "../../study/settling.ts";
import { hasFind } from "../../study/study.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { valueText } from "../protocols/metric-column.ts";
import { capital, joinList } from "../protocols/metric-text.ts";
import { SettingNames } from "../study/setting-names.ts";
import { limitFigure, lowPdrText, objectiveText, reasonClause, shelfLifeClause, valueClause } from "./entry-text.ts";

/** An ordinary sweep with more combinations of other factors than this is summarised instead. Our choice. */
const MAX_SERIES = 4;

const COUNTED: { readonly [path: string]: string | undefined } = { "nodes.count": "node", "nodes.gateways": "gateway" };

/** Returns no sentence if the study is of another kind. */
export function factorHeadline(decision: Decision): readonly string[] {
  const { study } = decision;
  const all = findFactorSeries(decision);
  const merged = mergeProtocols(all);
  const isFind = hasFind(study);
  if (all.length === 0 || (merged.length > MAX_SERIES && !isFind)) return [];
  const wording = new SeriesWording(decision, all);
  const unmet = all.filter(({ points }) => points.some(({ status }) => status !== "met"));
  const ending = [wording.duration(), isFind ? wording.evidence(merged) : undefined].flatMap((one) => one ?? []);
  if (hasRivals(decision)) {
    if (!isFind && !all.some((series) => series.isNumeric && hasBoundary(series))) return [];
    const leaders = toSentences(merged.map((one) => wording.leaders(one)));
    return [...leaders, ...toSentences(unmet.map((one) => wording.limits(one))), ...ending];
  }
  const limits = toSentences(all.map((one) => wording.limits(one)));
  if (!hasStatedLimits(study)) return [wording.objective() ?? [], unmet.length > 0 ? limits : []].flat();
  const figures = toSentences(all.flatMap((one) => wording.safeEnds(one)));
  const isObjectiveAsked = study.verdict?.isByDefault !== true || (figures.length === 0 && !isFind);
  return [limits, figures, (isObjectiveAsked && wording.objective()) || [], ending].flat();
}

/** For a single protocol whose only swept setting is a tuned number: the values at which the limits hold. */
export function settingHeadline(decision: Decision): readonly string[] {
  const all = findSettingSeries(decision).filter((series) => findSafeEnds(series).length > 0);
  return toSentences(all.map((series) => new SeriesWording(decision, all).limits(series)));
}

/** Joins the statements of a few series, and gives each of many its own sentence. A protocol's name keeps its case. */
function toSentences(statements: readonly string[]): readonly string[] {
  const joined = statements.length > MAX_SERIES ? statements : [statements.join("; ")].filter(Boolean);
  return joined.map((text) => `${text.replace(/^(at|the|no|with) /u, capital)}.`);
}

class SeriesWording {
  readonly #decision: Decision;
  readonly #all: readonly FactorSeries[];
  readonly #names: ArmNames;
  readonly #settings: SettingNames;
  readonly #protocol: string;

  constructor(decision: Decision, all: readonly FactorSeries[]) {
    this.#decision = decision;
    this.#all = all;
    this.#names = new ArmNames(decision.study);
    this.#settings = new SettingNames(decision.study);
    this.#protocol = this.#nameOf(all[0].protocol);
  }

  /** "The limits hold with 4 or more gateways; with 2 gateways, LoRaWAN has PDR 88 %." */
  limits(series: FactorSeries): string {
    const { question } = this.#decision.rule;
    const { met = [], borderline = [] } = Object.groupBy(series.points, ({ status }) => status);
    const [name, isRival] = [this.#nameOf(series.protocol), hasRivals(this.#decision)];
    const [goal, isMet] = question.limits.length > 0 ? ["the limits", "hold"] : ["the reliability target", "is met"];
    const [claim, subject] = isRival ? [`${name} meets ${goal}`, "it"] : [`${goal} ${isMet}`, name];
    const none = `${borderline.length > 0 ? "for certain " : ""}with no value that was tried`;
    // With other factors, only the table has room for the figures that miss.
    const misses = Object.keys(series.others).length > 0 && met.length > 0 ? [] : nearestMisses(series);
    const lossy = !isRival && met.find(({ entry }) => lowPdrText(entry, question.objective));
    return this.#statement(series, [
      `${claim} ${met.length > 0 ? `with ${this.#values(series, met, true)}` : none}`,
      borderline.length > 0 && `the result is borderline with ${this.#values(series, borderline)}`,
      ...misses.map((one) => `with ${this.#values(series, [one])}, ${subject} ${reasonClause(one.entry)}`),
      misses.some((one) => skipsCounts(series, one)) && "the numbers in between were not tried",
      lossy && `with ${this.#values(series, [lossy])}, ${subject} has ${lowPdrText(lossy.entry, question.objective)}`,
    ]);
  }

  /** "A lasts longest with up to 20 nodes; A and B tie with 25 nodes; B lasts longest with 30 or more nodes." */
  leaders(series: FactorSeries): string {
    const { question, method } = this.#decision.rule;
    const { metric, isMoreBetter } = question.objective;
    const clauses = splitStretches(series.points, leadersKey).map((some) => {
      const { leaders } = some[0];
      const [names, where] = [
        joinList(leaders.map((one) => this.#nameOf(one))),
        `with ${this.#values(series, some, true)}`,
      ];
      if (leaders.length === 0) return `no protocol is eligible ${where}`;
      const entries = some.flatMap(({ group }) => group.entries);
      if (leaders.length > 1) {
        const isTie = some.every(({ group }) => group.leaders.length === leaders.length);
        const leading = entries.filter(({ arm }) => leaders.includes(arm.protocol));
        return `${names} ${isTie ? "tie" : "are too close to rank"} ${where}${shelfLifeClause(leading, question.objective)}`;
      }
      if (method === "none") return `${names} leads on this seed ${where}`;
      if (some.some(({ group }) => group.outcome !== "winner")) return `${names} leads so far ${where}`;
      // A protocol that misses a limit may last longer than the winner.
      const isLongest = metric === LIFETIME && isMoreBetter && entries.every(({ state }) => state === "counts");
      return `${names} ${isLongest ? "lasts longest" : "wins"} ${where}`;
    });
    return this.#statement(series, clauses);
  }

  /** For the first and the last value at a boundary, its limited metrics, and the current that an engineer would measure. */
  safeEnds(series: FactorSeries): readonly string[] {
    const ends = series.isNumeric ? findSafeEnds(series) : [];
    return ends
      .filter((point) => point === ends[0] || point === ends.at(-1))
      .map((point) => {
        const { entry } = point;
        const limits = writtenLimits(entry);
        const current = estimateQuantity(entry.quoted, { metric: MEAN_CURRENT }, this.#decision.rule.method);
        const isNew = current !== undefined && limits.every(({ decidedBy }) => decidedBy !== MEAN_CURRENT);
        const draw = isNew ? `, and the first node to die draws ${valueText(MEAN_CURRENT, current.mean)}` : "";
        const figures = joinList([...new Set(limits.map((limit) => limitFigure(entry, limit)))]);
        return this.#statement(series, [
          `with ${this.#values(series, [point])}, ${this.#protocol} has ${figures}${draw}`,
        ]);
      });
  }

  /** Names the duration that would settle the borderline values which have too few messages. */
  duration(): string | undefined {
    const { durationS, warmupS = 0, search, axes } = this.#decision.study;
    const multiples = this.#all
      .flatMap(({ points }) => points.filter(({ status }) => status === "borderline"))
      .flatMap(({ entry }) => entry.limits.flatMap((limit) => findNeededMultiple(entry.quoted, limit) ?? []));
    if (multiples.length === 0) return undefined;
    const multiple = Math.max(...multiples);
    const isFixed = search === undefined && axes.every(({ paths }) => !paths.includes("duration"));
    const remedy = isFixed
      ? `write duration: ${lengthText(Math.ceil(warmupS + multiple * (durationS - warmupS)))}`
      : `measure ${multiple} times as long`;
    return `Too few messages leave the PDR in doubt; ${remedy}.`;
  }

  /** States what `find` has tried, since the answer claims nothing beyond that. */
  evidence(merged: readonly FactorSeries[]): string {
    const { study, isUnconfirmed } = this.#decision;
    const [{ path }] = merged;
    const { steps } = study.axes.find(({ isBisected }) => isBisected)!;
    const [from, to] = [steps[0], steps.at(-1)!].map(([value]) => this.#settings.value(path, value));
    const tried = `The sweep tried ${steps.length} values from ${from} to ${to}`;
    if (!study.isFindFinished || isUnconfirmed)
      return `${tried}, and has not finished; a sweep resumes it in this folder.`;
    const seeds = study.added ? "each again on fresh seeds" : "on one seed, which confirms nothing";
    const failed = study.failures.length > 0 ? "; some runs failed and are left out" : "";
    return `${tried}, ${seeds}${this.#all.some(hasBoundary) ? "" : ", and saw no boundary"}${failed}${this.#doubt()}.`;
  }

  /** What more seeds would add to the answer of `find`. */
  #doubt(): string {
    const { study, rule } = this.#decision;
    const runs = 2 * study.seeds.length;
    const statuses = new Set(this.#all.flatMap(({ points }) => points.map(({ status }) => status)));
    // Runs that all give zero have an interval without width, so the exact binomial bound takes its place.
    if (
      study.added &&
      statuses.has("met") &&
      rule.question.limits.some(({ value, comparison }) => value === 0 && !comparison.startsWith(">"))
    )
      return `; a limit of zero that held in ${runs} runs may still fail in up to ${wholePercent(1 - STUDY_ALPHA ** (1 / runs))} of others, so leave a reserve or raise --seeds`;
    return statuses.has("borderline") ? `; --seeds ${runs} would narrow the borderline range` : "";
  }

  #nameOf(protocol: string): string {
    return this.#names.name({ protocol, settings: {} });
  }

  /** Joins clauses after the other factors. */
  #statement({ others }: FactorSeries, clauses: readonly (string | false | undefined)[]): string {
    const where = Object.keys(others).length > 0 ? `at ${this.#names.factors(others)}, ` : "";
    return where + clauses.filter(Boolean).join("; ");
  }

  /** The highest and the lowest objective of the values that meet the stated limits, or else of the borderline ones. */
  objective(): string | undefined {
    const { study, rule } = this.#decision;
    const { objective } = rule.question;
    const known = this.#all.flatMap((series) =>
      series.points.flatMap((one) => (one.entry.value ? { ...one, series } : [])),
    );
    const { met, borderline = [] } = Object.groupBy(known, ({ status }) => status);
    const points = hasStatedLimits(study) ? (met ?? borderline) : known;
    if (points.length === 0) return undefined;
    const sorted = points.toSorted((a, b) => a.entry.value!.mean - b.entry.value!.mean);
    const [first, last = first] = points.filter((one) => one === sorted[0] || one === sorted.at(-1));
    const place = (point: typeof first) =>
      [this.#values(point.series, [point]), this.#names.factors(point.series.others)].filter(Boolean).join(" at ");
    const start = valueClause(this.#protocol, first.entry, objective);
    const failed = points.some(({ entry }) => entry.arm.hasFailed) ? ", but some runs failed and are left out" : "";
    const [from, to] = [first, last].map(({ entry }) => objectiveText(entry, objective));
    if (first === last) return `${start} with ${place(first)}${failed}.`;
    if (from === to)
      return `${start} with ${hasStatedLimits(study) ? `each value that ${met ? "meets the limits" : "is borderline"}` : "every value that was tried"}${failed}.`;
    const between = points.length > 2 ? "; the others lie in between" : "";
    return `${start} with ${place(first)}, and ${to} with ${place(last)}${points.length === known.length ? between : ""}${failed}.`;
  }

  /** "2 and 8 gateways", "loss 1 % to 5 %". @param isBound whether a range that reaches one end of the sweep is open: "4 or more" */
  #values(series: FactorSeries, some: readonly FactorPoint[], isBound = false): string {
    const { path, isNumeric, points } = series;
    if (some.some(({ together }) => Object.keys(together).length > 0)) {
      const steps = some.map(
        (one) => `${this.#values(series, [{ ...one, together: {} }])} (${this.#settings.list(one.together)})`,
      );
      const isRange =
        isNumeric && some.length > 2 && points.indexOf(some.at(-1)!) - points.indexOf(some[0]) + 1 === some.length;
      return isRange ? `${steps[0]} to ${steps.at(-1)}` : joinList(steps);
    }
    if (!isNumeric) return joinList(some.map(({ value }) => this.#settings.list({ [path]: value })));
    const members = new Set(some.map(({ value }) => value));
    const stretches = splitStretches(points, ({ value }) => members.has(value)).filter(([{ value }]) =>
      members.has(value),
    );
    const parts = stretches.flatMap((stretch) => {
      const texts = stretch.map(({ value }) => this.#settings.value(path, value));
      const isOpen = isBound && stretch.length > 1 && stretch.length < points.length;
      if (isOpen && stretch[0] === points[0]) return `up to ${texts.at(-1)}`;
      if (isOpen && stretch.at(-1) === points.at(-1)) return `${texts[0]} or more`;
      return stretch.length > 2 ? `${texts[0]} to ${texts.at(-1)}` : texts;
    });
    const text = joinList(parts);
    const noun = COUNTED[path];
    return noun === undefined ? `${this.#settings.name(path)} ${text}` : `${text} ${noun}${text === "1" ? "" : "s"}`;
  }
}

/** Whether the sweep leaves out numbers of nodes or gateways between a rejected one and its accepted neighbour. */
function skipsCounts({ path, points }: FactorSeries, missed: FactorPoint): boolean {
  const at = points.indexOf(missed);
  const accepted = [points[at - 1], points[at + 1]].filter((one) => one?.status === "met");
  return path in COUNTED && accepted.some(({ value }) => Math.abs(Number(value) - Number(missed.value)) > 1);
}

/** The rejected values beside an accepted one, or else the one whose means come nearest to the limits. */
export function nearestMisses({ points, isNumeric }: FactorSeries): readonly FactorPoint[] {
  const isAccepted = (at: number) => (points[at]?.status ?? "missed") !== "missed";
  const excess = ({ entry }: FactorPoint) =>
    Math.max(
      0,
      ...entry.limits.map(({ isMetByMean, estimate, limit }) =>
        isMetByMean ? 0 : Math.abs(((estimate?.mean ?? Infinity) - limit.value) / (limit.value || 1)) || 0,
      ),
    );
  const beside = points.filter((_, at) => !isAccepted(at) && (isAccepted(at - 1) || isAccepted(at + 1)));
  // A range has two ends, whose causes may differ.
  if (beside.length > 0) return [...new Set([beside[0], beside.at(isNumeric ? -1 : 0)!])];
  return points
    .filter((_, at) => !isAccepted(at))
    .sort((a, b) => excess(a) - excess(b))
    .slice(0, 1);
}
