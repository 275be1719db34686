/** The objective's values as marks of the answer's figure, in the unit and with the footnotes of the summary table. */
import { columnTitle } from "../../../reports/answer/cell-text.ts";
import type { BarMark } from "../../../reports/figure/bar-spec.ts";
import type { CurveMark } from "../../../reports/figure/vega-specs.ts";
import {
  checkLimit,
  type Decision,
  type DecisionEntry,
  type GroupDecision,
  hasChoice,
  hasRivals,
  isEligible,
} from "../../study/conclusion/index.ts";
import { type Estimate, estimateMetric, isAtCap } from "../../study/estimate.ts";
import type { Arm } from "../../study/study.ts";
import { footingOf } from "../../study/versus/footing.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { remarkOn } from "../../views/protocols/metric-column.ts";
import { type ScaledColumn, studyColumn } from "../answer/index.ts";
import { lineColours } from "./plot.ts";
import { BORDERLINE, INELIGIBLE, markField, marksKey, remarksNote } from "./point-marks.ts";

interface ObjectiveMark extends Omit<BarMark, "label" | "heading">, Pick<CurveMark, "isChosen"> {
  readonly protocol: string;
  readonly seedSet?: NonNullable<Estimate["seedSet"]>;
}

/** An estimate in an axis's unit: NaN if it is unknown, and without an unbounded interval. */
export function scaleEstimate(
  estimate: Estimate | undefined,
  perBase: number,
): Pick<BarMark, "mean" | "low" | "high"> & { readonly remark?: string } {
  const { mean = Number.NaN, interval } = estimate ?? {};
  const isBounded = interval !== undefined && !isAtCap(estimate!) && Number.isFinite(interval.high - interval.low);
  return {
    mean: mean * perBase,
    ...(isBounded && { low: interval.low * perBase, high: interval.high * perBase }),
    ...remarkOn(estimate),
  };
}

export class AnswerMarks {
  readonly names: ArmNames;
  /** The settings that the summary lists besides the chosen ones, as it does for a single protocol. */
  readonly otherSettings: readonly Arm[];
  readonly #decision: Decision;
  readonly #column: ScaledColumn;

  constructor(decision: Decision) {
    const { study, groups, rule } = decision;
    const { objective } = rule.question;
    this.#decision = decision;
    this.names = new ArmNames(study);
    this.otherSettings = !hasRivals(decision) && hasChoice(decision) ? study.arms : [];
    const listed = [...groups.flatMap(({ entries }) => entries.map(({ quoted }) => quoted)), ...this.otherSettings];
    const means = listed.flatMap((arm) => estimateMetric(arm, objective, "none")?.mean ?? []);
    this.#column = {
      ...studyColumn(study, objective.metric, means),
      ...(objective.title && { title: objective.title }),
    };
  }

  /** The mark of a contender. */
  ofEntry(entry: DecisionEntry): ObjectiveMark {
    return this.#mark(entry.quoted, !isEligible(entry) ? INELIGIBLE : entry.target.failure ? BORDERLINE : "");
  }

  /** The mark of a simulated setting. @param shownMetric one whose limit the figure draws, so that it needs no footnote */
  ofSetting(arm: Arm, shownMetric?: string): ObjectiveMark {
    const { question, method } = this.#decision.rule;
    const limits = question.limits.filter(({ metric }) => metric !== shownMetric);
    return this.#mark(
      arm,
      limits.some((limit) => checkLimit(arm, limit, method).status === "missed") ? INELIGIBLE : "",
    );
  }

  /** @param judged the mark that it gets if a question was asked */
  #mark(arm: Arm, judged: string): ObjectiveMark {
    const { question, method } = this.#decision.rule;
    const status = this.#decision.isAsked ? judged : "";
    const { protocol, hasFailed, seedSet } = arm;
    return {
      panel: "",
      protocol,
      ...(seedSet && { seedSet }),
      line: this.names.protocol(protocol),
      ...scaleEstimate(estimateMetric(arm, question.objective, method), this.#column.perBase),
      ...markField(status, hasFailed),
      isFaded: status === INELIGIBLE,
    };
  }

  /** The marks with their lines, colours, axis title and note. */
  frame<M extends ObjectiveMark>(marks: readonly M[], remark = "") {
    const { study, rule, groups } = this.#decision;
    const countLinks = ({ entries }: GroupDecision): number =>
      new Set(entries.flatMap(({ simulated }) => footingOf(study, simulated).link ?? [])).size;
    const reading = [
      rule.question.hasObjective && `${rule.question.objective.isMoreBetter ? "More" : "Less"} is better`,
      marks.some(({ low }) => low !== undefined) && "95 % intervals",
    ].filter(Boolean);
    const hasSymbols = marks.some((mark) => "x" in mark);
    const { fresh = [] } = Object.groupBy(marks, ({ seedSet = "all" }) => seedSet);
    const notes = [
      reading.length > 0 && `${reading.join("; ")}.`,
      marksKey(marks, hasSymbols),
      fresh.length > 0 &&
        fresh.length < marks.length &&
        "The chosen settings are from fresh seeds, and the others from the seeds that chose them.",
      hasSymbols && remarksNote(marks),
      !rule.comparesSettings && groups.some((group) => countLinks(group) > 1) && "The protocols use different links.",
      remark,
    ];
    return {
      panels: [""],
      marks,
      lines: [...new Set(marks.map(({ line }) => line))],
      colours: lineColours(study, marks),
      yTitle: columnTitle(this.#column),
      note: notes.filter(Boolean).join(" "),
    };
  }
}
