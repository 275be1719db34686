/** What a comparison shows of a signal's states: recall, confusion, the commonest state, and the limits of a held-out trial. */
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShareFigure } from "../../../models/base/number-format.ts";
import { meanOf, sumOf } from "../../../models/base/sums.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { quotedList } from "../../../models/data/table/name-text.ts";
import type { Table } from "../../../reports/answer/answer.ts";
import { confusionKey } from "../../run/truth/state-tally.ts";
import { type Decision, hasChoice, isEligible } from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { type Arm, completedRuns } from "../../study/study.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { valueText } from "../../views/protocols/metric-column.ts";
import { type ComparisonContext, metricTable } from "./tables.ts";

const BASELINE = "commonestStateShare";
const meanMetric = (arm: Arm, metric: string) => estimateMetric(arm, metric, "none")?.mean;

/** The true states in these arms' runs; none in results that lack the metric. */
function statesOf(arms: readonly Arm[]): string[] {
  return [...new Set(arms.flatMap(completedRuns).flatMap(({ recall }) => Object.keys(recall ?? {})))].sort();
}

/** The recall of every setting, and the confusion matrices of the chosen ones. */
export function stateTables(context: ComparisonContext, decision: Decision): readonly Table[] {
  const states = statesOf(context.study.arms);
  if (states.length === 0) return [];
  const metrics = [
    "accuracy",
    ...states.map((state) => `recall.${state}`),
    "accuracyOverGroups.low",
    "accuracyOverGroups.high",
    "messagesPerNodeHour",
  ];
  const notes = [
    ...baselineNotes(context.study.arms),
    "The group CI is the 95 % interval of the mean accuracy over all groups like the held-out ones.",
  ];
  // Intervals over seeds, which share their recordings, would suggest a precision that the group CI denies.
  const ofMeans = { ...context, comparison: { ...context.comparison, method: "none" as const } };
  return [
    ...metricTable(ofMeans, metrics, { id: "recall", caption: "Recall of each state", notes, isDetail: true }),
    confusionTable(decision, states, context.names),
  ];
}

function confusionTable({ groups }: Decision, states: readonly string[], names: ArmNames): Table {
  const chosen = groups.flatMap(({ factors, entries }) =>
    entries.map(({ arm, quoted, simulated }) => ({
      heading: [names.settings(factors), names.label({ protocol: arm.protocol, settings: simulated.choices })],
      // Interpolated shares would not add up.
      runs: completedRuns(arm.match?.between ? simulated : quoted),
    })),
  );
  // A state may be estimated without ever being true.
  const pairs = new Set(chosen.flatMap(({ runs }) => runs.flatMap(({ confusion }) => Object.keys(confusion ?? {}))));
  const prefixes = states.map((state) => confusionKey(state, ""));
  const estimated = [...pairs].map((pair) =>
    pair.slice(prefixes.findLast((prefix) => pair.startsWith(prefix))?.length),
  );
  const estimates = [...new Set([...states, ...estimated.sort()])];
  const matrices = chosen.map(({ heading, runs }) => ({
    heading: heading.filter(Boolean).join(", "),
    rows: states.flatMap((state) => {
      const shares = estimates.map((estimate) =>
        sumOf(runs.map((run) => run.confusion?.[confusionKey(state, estimate)] ?? 0)),
      );
      const total = sumOf(shares);
      return total === 0 ? [] : { label: state, cells: shares.map((share) => formatShareFigure(share / total, 1)) };
    }),
  }));
  const isInterpolated = groups.some(({ entries }) => entries.some(({ arm }) => arm.match?.between));
  return {
    id: "confusion",
    caption: "Confusion matrices",
    labelTitle: "True state",
    columns: estimates.map((state) => ({ title: state || "no estimate", unit: "%" })),
    groups: matrices.filter(({ rows }) => rows.length > 0),
    notes: [
      "Each row splits the time in a true state by the subscribers' estimate.",
      ...(isInterpolated ? ["An interpolated setting is shown by its simulated neighbour."] : []),
    ],
    isDetail: true,
  };
}

/** States the accuracy of a constant answer; nothing without states. */
export function baselineNotes(arms: readonly Arm[]): string[] {
  const byFactors = Map.groupBy(arms, ({ circumstances }) => JSON.stringify(circumstances));
  const shares = [...byFactors.values()]
    .map((some) => meanOf(some.flatMap((arm) => meanMetric(arm, BASELINE) ?? [])))
    .filter(Number.isFinite);
  if (shares.length === 0) return [];
  const ends = new Set([Math.min(...shares), Math.max(...shares)].map((share) => valueText(BASELINE, share)));
  return [`Always answering the commonest state gives ${[...ends].join(" to ")}.`];
}

/** Every method that sends on change depends on this rate, which recordings of separate trials do not reveal. */
function changeRateNotes(arms: readonly Arm[]): string[] {
  const rates = arms
    .flatMap(completedRuns)
    .flatMap(({ accuracy, trueEvents, messagesPerNodeHour, transmissions }) =>
      typeof accuracy === "number" && trueEvents && messagesPerNodeHour
        ? (trueEvents * messagesPerNodeHour) / transmissions
        : [],
    );
  if (rates.length === 0) return [];
  return [
    `The replayed state changes ${valueText("messagesPerNodeHour", meanOf(rates))} times per node-hour; lifetimes depend on that.`,
  ];
}

/** The notes below the summary: the rate of changes, and the first row's interval over groups. */
export function stateNotes({ groups }: Decision, names: ArmNames): string[] {
  const arms = groups.flatMap(({ entries }) => entries.map(({ quoted }) => quoted));
  const [low, high] = ["low", "high"].map((end) => arms[0] && meanMetric(arms[0], `accuracyOverGroups.${end}`));
  if (groups.length > 1) return [];
  const notes = changeRateNotes(arms);
  if (low === undefined || high === undefined) return notes;
  const name = names.protocol(arms[0].protocol);
  const range = `${Math.floor(100 * low)} to ${Math.ceil(100 * high)} %`;
  return [...notes, `Over groups, the accuracy of ${name} is ${range} (95 % CI).`];
}

/** Appends to a text on intervals what those of a held-out trial leave out. */
export function withHeldOutCaveats(text: string, decision: Decision): string {
  const { arms, seeds } = decision.study;
  if (arms.every((arm) => meanMetric(arm, "accuracy") === undefined)) return text;
  return [
    text,
    ...(hasChoice(decision) ? ["Thresholds were chosen on the held-out recordings."] : []),
    ...(seeds.length > 1 ? ["Intervals over seeds do not cover other recordings."] : []),
  ].join(" ");
}

/** Warns where accuracy flatters a protocol. */
export function stateWarnings(decision: Decision): Diagnostic[] {
  return [...baselineWarnings(decision), ...unrecognisedStateWarnings(decision)];
}

/** Below this recall, a state counts as not recognised. Our choice. */
const MIN_RECALL = 0.05;

function unrecognisedStateWarnings({ study, groups }: Decision): Diagnostic[] {
  const leaders = groups.flatMap(({ entries }) => entries.slice(0, 1).filter(isEligible)).map(({ quoted }) => quoted);
  return [...Map.groupBy(leaders, ({ protocol }) => protocol)].flatMap(([protocol, arms]) => {
    const states = statesOf(arms).filter((state) =>
      arms.some((arm) => (meanMetric(arm, `recall.${state}`) ?? 1) < MIN_RECALL),
    );
    if (states.length === 0) return [];
    const name = new ArmNames(study).protocol(protocol);
    const text = `${name} almost never recognises ${quotedList(states)}. If that matters, limit the lowest recall in verdict.require.`;
    return diagnose("state-not-recognised", text, { values: { protocol, states } });
  });
}

/** Warns of protocols that a constant answer would match. Those that are not eligible matter only if none is. */
function baselineWarnings({ study, groups }: Decision): Diagnostic[] {
  const useless = groups
    .flatMap(({ entries }) => (entries.some(isEligible) ? entries.filter(isEligible) : entries))
    .filter(({ quoted }) => (meanMetric(quoted, "accuracy") ?? 1) <= (meanMetric(quoted, BASELINE) ?? -1));
  if (useless.length === 0) return [];
  const protocols = [...new Set(useless.map(({ arm }) => arm.protocol))];
  const names = new ArmNames(study);
  const list = joinList(protocols.map((protocol) => names.protocol(protocol)));
  const text = `Always answering the commonest state is at least as accurate as ${list}${groups.length > 1 ? ", in some rows" : ""}.`;
  return [diagnose("no-better-than-commonest", text, { values: { protocols } })];
}
