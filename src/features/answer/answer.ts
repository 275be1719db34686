/** Builds the answer of a run or sweep: comparison table, conclusion, caveats and warnings. */

import { diagnose, diagnosticLines } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type Answer, type Section, section, showDiagnostics, type Table } from "../../../reports/answer/answer.ts";
import { countRunMisses } from "../../run/metrics/miss-count.ts";
import { LATENCY } from "../../run/metrics/registry.ts";
import type { RunResult } from "../../run/result/result.ts";
import { hasFaultEvents } from "../../run/site/drawn-fault.ts";
import { compareStudy, type StudyComparison } from "../../study/comparison.ts";
import {
  chooseCostMetric,
  concludeStudy,
  type Decision,
  hasStatedLimits,
  ignoresBatteries,
  withPooledSeeds,
} from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { compareMatched } from "../../study/matched-comparison.ts";
import { aggregateLoggedAlarms } from "../../study/missed-alarms.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import { hasTraffic, ownerOf, type Study } from "../../study/study.ts";
import { alarmLines } from "../../views/conclusion/alarm-lines.ts";
import { alarmSentences } from "../../views/conclusion/alarm-text.ts";
import { conditionWarnings, limitSections, relayWarnings } from "../../views/conclusion/condition-text.ts";
import { causesSentence, referenceSentence } from "../../views/conclusion/explanation.ts";
import { writeHeadline } from "../../views/conclusion/headline.ts";
import { type GroupRun, loadName, writeReason } from "../../views/conclusion/reason.ts";
import { writeQuestion } from "../../views/conclusion/target-text.ts";
import { DERIVED_TITLE, derivedLines } from "../../views/derived-text.ts";
import { ArmNames, armNames } from "../../views/protocols/arm-names.ts";
import { encoderTables } from "../../views/run/encoder-tables.ts";
import { expectationLines } from "../../views/run/expectation-text.ts";
import { formatRunNotes } from "../../views/run/run-notes.ts";
import { unequalFilterWarnings } from "../../views/summary/filters.ts";
import { mixedLinkWarnings } from "../../views/summary/site-table.ts";
import { textTables } from "../text-table.ts";
import { withAllDiagnostics } from "./answer-diagnostics.ts";
import { interpolationWarnings } from "./chosen-settings.ts";
import { groupTables } from "./group-table.ts";
import { type MatchedContext, matchedContext, matchedTable, unreachedWarnings } from "./matched-answer.ts";
import { metricsTable } from "./metrics-table.ts";
import { misreadSections } from "./misread-lists.ts";
import { stateTables, stateWarnings, withHeldOutCaveats } from "./state-tables.ts";
import { choosingNotes, methodText, siteFacts, uninformedWarnings } from "./study-text.ts";
import { withSummary } from "./summary.ts";
import { type ComparisonContext, comparisonTable, explainingTables, referenceTables } from "./tables.ts";

/** Most logged alarms listed. */
const ALARMS_MAX = 6;

/** The comparison of a run or sweep, as `--format` prints it. */
export function comparisonAnswer(
  study: Study,
  decision = concludeStudy(study),
  comparison = compareStudy(study),
): Answer {
  const answer = withAllDiagnostics(bareComparison(study, decision, comparison), study, decision);
  return { ...answer, sections: [...answer.sections, ...notesSection("diagnostic-notes", answer, study)] };
}

/** An answer's notes as a section of details. */
export function notesSection(id: string, { diagnostics = [] }: Answer, study: Study): readonly Section[] {
  const names = new ArmNames(study);
  const titled = diagnostics.map((diagnostic) => ({
    ...diagnostic,
    protocol: diagnostic.protocol && names.protocol(diagnostic.protocol),
  }));
  return section(id, "Notes", diagnosticLines(titled, "note"), true);
}

/** The part of the answer that runs and sweeps share. {@link withAllDiagnostics} must complete it. */
export function bareComparison(study: Study, decision: Decision, comparison: StudyComparison, run?: GroupRun): Answer {
  const context: ComparisonContext = {
    study: withPooledSeeds(study),
    comparison,
    names: new ArmNames(study),
    entries: decision.groups.flatMap(({ entries }) => entries),
  };
  const { groups, columns } = comparison;
  const equalError = decision.matching && compareMatched(study, decision.matching);
  const atEqualError = equalError && matchedContext(study, equalError);
  const best = decision.groups.length === 1 ? decision.groups[0].entries.at(0)?.quoted : undefined;
  const alarms = alarmLines(aggregateLoggedAlarms(best ?? {}), ALARMS_MAX, study.clock);
  const simulated = new Set(study.arms.map(({ protocol }) => protocol));
  const unknown = (study.references ?? []).map(({ protocol }) => protocol).filter((name) => !simulated.has(name));
  const hasRatios = groups.some(({ pairs }) => pairs.length > 0);
  const alarmCounts = groups.length === 0 ? [] : alarmSentences(decision);
  // The steps of the attribution are those of the summary, on its seeds.
  const withSeeds = (table: Table): Table =>
    table.id === "attribution" ? table : { ...table, notes: [...choosingNotes(context.study.arms), ...table.notes] };
  const details = (): Table[] => [
    ...[...mainTables(context, atEqualError), ...referenceTables(context), ...explainingTables(context, decision)].map(
      withSeeds,
    ),
    ...stateTables(context, decision),
  ];
  return {
    title: study.title,
    facts: siteFacts(study),
    question: decision.isAsked ? writeQuestion(decision) : undefined,
    ...(groups.length === 0 ? { tables: [] } : withSummary(decision, comparison, details(), run?.result)),
    headline: [
      decision.isAsked || groups.length === 0 ? writeHeadline(decision) : [],
      decision.isAsked ? alarmCounts : [],
      referenceSentence(study) ?? [],
    ].flat(),
    // Without a question, the alarms answer nothing, and a page must not open with them.
    reason: [...(decision.isAsked ? [] : alarmCounts), ...writeReason(decision, run)],
    ...(!decision.isAsked &&
      groups.length > 0 && {
        implied: {
          question: writeQuestion(decision),
          headline: [...writeHeadline(decision), ...alarmCounts],
          reason: writeReason({ ...decision, isAsked: true }, run),
          sections: [],
        },
      }),
    method:
      withHeldOutCaveats(methodText(decision.rule.method, columns, hasRatios), decision) +
      (columns.includes(LATENCY) && !hasStatedLimits(study) ? " A latency without a percentile is the median." : ""),
    sections: [
      ...limitSections(decision),
      ...misreadSections(context),
      ...section("causes", "From MQTT to Resonance", [causesSentence(decision) ?? []].flat(), true),
      ...section("alarms", `Alarms in the log, with ${best && context.names.protocol(best.protocol)}`, alarms, true),
    ],
    figures: [],
    ...showDiagnostics([
      ...unequalFilterWarnings(study),
      ...uninformedWarnings(study),
      ...mixedLinkWarnings(study),
      ...interpolationWarnings(decision),
      ...stateWarnings(decision),
      ...conditionWarnings(decision),
      ...relayWarnings(decision),
      ...(equalError ? unreachedWarnings(study, equalError.matched).swept : []),
      ...(study.hasExampleAlarms === true
        ? [
            diagnose("example-alarms", "The alarm limits are examples: set your own in audience.alarm.", {
              path: "audience.alarm",
            }),
          ]
        : []),
      ...(study.show ?? [])
        .filter((metric) => groups.length > 0 && study.arms.every((arm) => !estimateMetric(arm, metric, "none")))
        .map((metric) =>
          diagnose(
            "metric-not-shown",
            `No run has measured ${metric}. Check that the scenario has what this metric describes, or remove it from show.`,
            { path: "show", values: { metric } },
          ),
        ),
      ...unknown.map((name) =>
        diagnose(
          "reference-not-shown",
          `The reference values for ${name} are not shown, because no such protocol was run.`,
        ),
      ),
    ]),
    next: [],
    validation: study.validation?.text,
  };
}

/** The table at equal error, if there is one, comes first; the best settings of two curves are then no pair. */
function mainTables(context: ComparisonContext, atEqualError: MatchedContext | undefined): readonly Table[] {
  if (atEqualError === undefined) return [comparisonTable(context)];
  const { study, comparison } = context;
  const isTied = study.axes.some(({ paths }) => paths.length > 1 && paths.some((path) => ownerOf(path) !== undefined));
  const groups = comparison.groups.map((group) => ({ ...group, pairs: isTied ? group.pairs : [] }));
  const simulated = comparisonTable({ ...context, comparison: { ...comparison, groups } });
  return [matchedTable(study, atEqualError, comparison), { ...simulated, caption: "All simulated settings" }];
}

/** The answer of one run. */
export function runAnswer(result: RunResult): Answer {
  const study = runAsStudy(result);
  const decision = concludeStudy(study);
  const [run] = decision.groups.map((group) => ({ group, result }));
  const answer = withAllDiagnostics(bareComparison(study, decision, compareStudy(study), run), study, decision, true);
  return {
    ...answer,
    tables: [
      ...answer.tables,
      ...groupTables(result),
      ...encoderTables(result),
      ...runTextTables(result, study),
      metricsTable(result),
    ],
    sections: [
      ...(ignoresBatteries(study)
        ? []
        : [
            ...section("batteries", "Batteries", [...firstBatteries(result, study), ...peripheralNotes(result)], true),
            ...section("energy", "Energy", dominantStates(result), true),
          ]),
      ...section("caveats", "Caveats", runCaveats(result), true),
      ...notesSection("notes", answer, study),
      ...section("faults", "Faults", result.happened ?? [], !hasFaultEvents(result.faults)),
      ...section("expectations", "Expectations", expectationLines(result)),
      ...answer.sections,
    ],
  };
}

/** The answer of one run with the notes on its settings, its digests and its assumptions, which a page shows elsewhere. */
export function printedRunAnswer(result: RunResult): Answer {
  const answer = runAnswer(result);
  const digests = Object.entries(result.protocols).map(([name, { digest }]) => `${name}: ${digest}`);
  return {
    ...answer,
    sections: [
      ...answer.sections,
      ...section("settings", "Settings", formatRunNotes(result), true),
      ...section("derived", DERIVED_TITLE, derivedLines(result.derived), true),
      ...section("digests", `Digests (resonance-sim ${result.version}, the same on every machine)`, digests, true),
      ...section("assumptions", "Assumptions", result.assumptions, true),
    ],
  };
}

/** The texts follow the summary if all are listed; an excerpt is a detail. */
function runTextTables(result: RunResult, study: Study): readonly Table[] {
  const nameOf = armNames(study);
  const protocols = study.arms.map((arm) => ({ name: nameOf(arm), texts: result.protocols[arm.protocol]?.texts }));
  const isExcerpt = protocols.some(({ texts }) => texts && texts.count > texts.first.length);
  return textTables(protocols).map((table) =>
    isExcerpt ? { ...table, isDetail: true } : { ...table, followsSummary: "always" },
  );
}

const ROLE_LABELS = { relays: "a relay", leaves: "a leaf" } as const;

/** Names the node whose battery empties first. */
function firstBatteries({ protocols }: RunResult, study: Study): readonly string[] {
  const rows = new ArmNames(study);
  const entries = Object.entries(protocols).flatMap(([name, { firstBattery: first }]) =>
    first === undefined || first.isAtShelfLife
      ? []
      : [{ name, node: first.among === undefined ? first.node : ROLE_LABELS[first.among] }],
  );
  return [...Map.groupBy(entries, ({ node }) => node)].map(([node, group]) => {
    const names = group.map(({ name }) => rows.protocol(name));
    const where = names.length === Object.keys(protocols).length ? "" : ` with ${joinList(names)}`;
    return `The battery of ${node} runs out first${where}.`;
  });
}

/** Sensors and other parts are mentioned from this share of the energy on. Our choice. */
const PERIPHERAL_SHARE_MIN = 0.2;

function peripheralNotes({ protocols }: RunResult): readonly string[] {
  const shares = Object.values(protocols).flatMap(({ metrics: { energyByStateJ, energyJ } }) =>
    energyByStateJ.parts === undefined || energyJ === 0 ? [] : [energyByStateJ.parts / energyJ],
  );
  if (!(Math.max(...shares) >= PERIPHERAL_SHARE_MIN)) return [];
  const range = shareRange(shares);
  return [`Sensors and other parts (nodes.draws) take ${range} of the energy, which no protocol can save.`];
}

function shareRange(shares: readonly number[]): string {
  return [...new Set([Math.min(...shares), Math.max(...shares)].map((share) => formatShare(share)))].join(" to ");
}

const STATES = ["sleep", "cpu", "transmit", "receive", "idleListening"] as const;

/** The states that take at least half of a protocol's energy. */
function dominantStates(result: RunResult): readonly string[] {
  const { protocols } = result;
  const armNames = new ArmNames(runAsStudy(result));
  const dominant = STATES.flatMap((state) =>
    Object.entries(protocols).map(([name, result]) => ({
      name: armNames.protocol(name),
      load: loadName(state, result),
      share: result.metrics.energyByStateJ[state] / result.metrics.energyJ,
    })),
  ).filter(({ share }) => share >= 0.5 && share <= 1);
  return Array.from(
    Map.groupBy(dominant, ({ load }) => load),
    ([load, group]) => {
      const range = shareRange(group.map(({ share }) => share));
      return `${load} takes ${range} of the network's energy (without self-discharge) with ${joinList(group.map(({ name }) => name))}.`;
    },
  );
}

/** Explains empty or misleadingly good cells of the table. */
function runCaveats(result: RunResult): readonly string[] {
  const kind = chooseCostMetric(runAsStudy(result));
  if (kind === "tokenTime") return [];
  const all = Object.values(result.protocols).map(({ metrics }) => metrics);
  const why = all.some(({ events, anomalousWindows }) => events === 0 || anomalousWindows === 0)
    ? "no alarm occurred: set a longer duration, or check the alarm's limits"
    : "the scenario defines none (audience.alarm, or labelled windows)";
  return [
    all.every((metrics) => countRunMisses(metrics) === null && !hasTraffic(metrics)) &&
      `Missed alarms are not known, because ${why}.`,
    kind === "bytes" && "No radio was simulated, so energy and lifetime are not compared.",
  ].filter((sentence) => sentence !== false);
}
