/** The settings that a decision chose, and the caveats on that choice. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { cellOverrides } from "../../loader/sweep/cells.ts";
import { describeTunedSetting } from "../../loader/sweep/classify-axis.ts";
import {
  chosenSettings,
  type Decision,
  type DecisionEntry,
  findRangeEnds,
  isEligible,
} from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { type Arm, parametersOf } from "../../study/study.ts";
import { choiceText } from "../../views/conclusion/result-text.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { valueText } from "../../views/protocols/metric-column.ts";

/** The chosen settings as overrides, for each combination of factors; none if there was no choice. */
export function bestSettingLines(decision: Decision): readonly string[] {
  const names = new ArmNames(decision.study);
  const lines = decision.groups.flatMap(({ factors, entries }) =>
    (decision.rule.comparesSettings ? entries.slice(0, 1) : entries).flatMap((entry) => {
      const settings = cellOverrides(chosenSettings(entry)).join(", ");
      return settings === ""
        ? []
        : `${[names.settings(factors), names.protocol(entry.arm.protocol)].filter(Boolean).join(", ")}: ${settings}`;
    }),
  );
  return lines.length === 0 ? [] : [...lines, choiceText(decision)];
}

/** Whether a setting allows values beyond an arm's. Only the bounds of plain numbers are checked. */
function canExtend({ kind, choices }: Arm, path: string, direction: "above" | "below", radio?: string): boolean {
  const described = describeTunedSetting(path, kind, radio);
  const forms: readonly (typeof described)[] = described?.type === "one-of" ? described.options : [described];
  const parameter = forms.find((form) => form?.type === "number" || form?.type === "integer");
  if (parameter?.type !== "number" && parameter?.type !== "integer") return true;
  return Number(choices[path]) !== (direction === "above" ? parameter.maximum : parameter.minimum);
}

/** The swept ranges at whose end a protocol's best setting lies. */
export function rangeNotes({ study, rule, groups }: Decision): readonly string[] {
  if (!rule.question.hasObjective) return [];
  const names = new ArmNames(study);
  const ends = groups.flatMap((group) =>
    (rule.comparesSettings ? group.entries.slice(0, 1) : group.entries).flatMap((entry) =>
      findRangeEnds(entry, group, study)
        .filter(({ path, direction }) => canExtend(entry.simulated, path, direction, study.radio))
        .map(({ path, direction }) => ({
          isEligible: isEligible(entry),
          range: `${path} ${direction} ${entry.simulated.choices[path]}`,
          name: names.protocol(entry.arm.protocol),
        })),
    ),
  );
  return Array.from(
    Map.groupBy(ends, ({ range }) => range),
    ([range, some]) => {
      const merit = some.some((end) => end.isEligible) ? "is best" : "comes nearest to the limits";
      return `Extend ${range}: that end of the range ${merit} for ${joinList([...new Set(some.map(({ name }) => name))])}.`;
    },
  );
}

/** Warns of interpolation that may move a figure by more than this factor. */
const INTERPOLATION_FACTOR = 1.1;

/** Warns if the neighbours of an interpolated setting, between which its true objective lies, are far apart. */
export function interpolationWarnings({ study, rule, groups }: Decision): Diagnostic[] {
  const {
    objective,
    limits: [limit],
  } = rule.question;
  if (!limit?.isMatched || limit.comparison === "=" || limit.metric === objective.metric) return [];
  const meanOfArm = (arm: Arm) => Math.abs(estimateMetric(arm, objective, "none")?.mean ?? Number.NaN);
  const slackOf = ({ arm }: DecisionEntry) => {
    const ends = (arm.match?.between ?? []).map((neighbour) => meanOfArm(neighbour) / meanOfArm(arm) || 1);
    return { arm, up: Math.max(1, ...ends), down: 1 / Math.min(1, ...ends) };
  };
  const risks = groups.flatMap(({ entries }) => {
    const slacks = entries.filter(isEligible).map(slackOf);
    const [first] = slacks;
    return slacks.map((slack) => ({
      arm: (slack.up * slack.down > first.up * first.down ? slack : first).arm,
      factor: slack === first ? Math.max(slack.up, slack.down) : Math.max(slack.up * first.down, slack.down * first.up),
    }));
  });
  const [worst] = risks.filter(({ factor }) => factor > INTERPOLATION_FACTOR).sort((a, b) => b.factor - a.factor);
  if (worst === undefined) return [];
  const { between, setting } = worst.arm.match!;
  const ends = between!.map(
    (arm) => `${valueText(objective.metric, meanOfArm(arm), study)} at ${parametersOf(arm)[setting!.path]}`,
  );
  const name = new ArmNames(study).protocol(worst.arm.protocol);
  return [
    diagnose(
      "coarse-interpolation",
      `Interpolation could move the result by over ${formatShare(INTERPOLATION_FACTOR - 1)}: ${name} lies between ${joinList(ends)}. To simulate it, add to the scenario: verdict: { require: [${limit.text}] }`,
      { path: "verdict.require", values: { factor: worst.factor, limit: limit.text } },
    ),
  ];
}
