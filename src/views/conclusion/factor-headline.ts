/** The headline of a single protocol along a factor: the values at which the limits hold, and the range of the objective. */

import {
  type Decision,
  type FactorPoint,
  type FactorSeries,
  findFactorSeries,
  hasStatedLimits,
} from "../../study/conclusion/index.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { capital, joinList } from "../protocols/metric-text.ts";
import { SettingNames } from "../study/setting-names.ts";
import { lowPdrText, objectiveText, reasonClause, valueClause } from "./entry-text.ts";

/** More series than this would make the sentence too long. Our choice. */
const MAX_SERIES = 4;

const COUNTED: { readonly [path: string]: string | undefined } = { "nodes.count": "node", "nodes.gateways": "gateway" };

/** At most two sentences; none if the study is of another kind. */
export function factorHeadline(decision: Decision): readonly string[] {
  const all = findFactorSeries(decision);
  if (all.length === 0 || all.length > MAX_SERIES) return [];
  const wording = new SeriesWording(decision, all);
  const hasMisses = all.some(({ points }) => points.some(({ status }) => status !== "met"));
  const sentences = hasStatedLimits(decision.study)
    ? [wording.limits("the limits hold"), wording.objective()]
    : [wording.objective(), hasMisses && wording.limits("the reliability target is met")];
  return sentences.filter((one) => typeof one === "string");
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
    this.#protocol = this.#names.name({ protocol: decision.study.arms[0].protocol, settings: {} });
  }

  /** "The limits hold with 4 or more gateways; with 2 gateways, LoRaWAN has PDR 88 %." */
  limits(claim: string): string {
    const clauses = this.#all.flatMap((series) => {
      const { met = [], borderline = [] } = Object.groupBy(series.points, ({ status }) => status);
      const where = this.#all.length > 1 ? `at ${this.#names.factors(series.others)}, ` : "";
      const none = `${borderline.length > 0 ? "for certain " : ""}with no value that was tried`;
      const missed = this.#all.length > 1 ? undefined : nearestMiss(series);
      const { objective } = this.#decision.rule.question;
      const lossy = met.find(({ entry }) => lowPdrText(entry, objective));
      return [
        `${where}${claim} ${met.length > 0 ? `with ${this.#values(series, met, true)}` : none}`,
        borderline.length > 0 && `the result is borderline with ${this.#values(series, borderline)}`,
        missed && `with ${this.#values(series, [missed])}, ${this.#protocol} ${reasonClause(missed.entry)}`,
        missed && skipsCounts(series, missed) && "the numbers in between were not tried",
        lossy && `with ${this.#values(series, [lossy])}, ${this.#protocol} has ${lowPdrText(lossy.entry, objective)}`,
      ].filter(Boolean);
    });
    return `${capital(clauses.join("; "))}.`;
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
    const texts = some.map(({ value }) => this.#settings.value(path, value));
    const [from, to] = [some[0], some.at(-1)!].map((one) => points.indexOf(one));
    const isRange = some.length > 1 && to - from + 1 === some.length;
    const isOpen = isBound && isRange && some.length < points.length;
    let text = isRange && some.length > 2 ? `${texts[0]} to ${texts.at(-1)}` : joinList(texts);
    if (isOpen && from === 0) text = `up to ${texts.at(-1)}`;
    if (isOpen && to === points.length - 1) text = `${texts[0]} or more`;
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

/** A rejected value beside an accepted one, or else the one whose means come nearest to the limits. */
function nearestMiss({ points }: FactorSeries): FactorPoint | undefined {
  const isAccepted = (at: number) => (points[at]?.status ?? "missed") !== "missed";
  const excess = ({ entry }: FactorPoint) =>
    Math.max(
      0,
      ...entry.limits.map(({ isMetByMean, estimate, limit }) =>
        isMetByMean ? 0 : Math.abs(((estimate?.mean ?? Infinity) - limit.value) / (limit.value || 1)) || 0,
      ),
    );
  return (
    points.find((_, at) => !isAccepted(at) && (isAccepted(at - 1) || isAccepted(at + 1))) ??
    points.filter((_, at) => !isAccepted(at)).sort((a, b) => excess(a) - excess(b))[0]
  );
}
