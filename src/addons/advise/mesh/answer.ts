/** Presents the findings about a mesh: as `Answer`s, as JSON, and for the report page. */

import { join } from "node:path";
import { count, formatCountOf, formatShare } from "../../../../models/base/number-format.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { formatNameList, joinList } from "../../../../models/base/text-format.ts";
import { type Answer, createAnswer, type Section, section, simpleTable } from "../../../../reports/answer/answer.ts";
import { sweepAgain } from "../../../features/sweep/sweep-again.ts";
import { DAYS_PER_YEAR } from "../../../study/conclusion/index.ts";
import { SCENARIO_FILE } from "../../../study/store/study-files.ts";
import { formatSeeds } from "../../../views/protocols/metric-text.ts";
import { formatYears } from "../../../views/protocols/primary-metric.ts";
import type { QuestionAndAnswer, StudyAdvice } from "../../../views/study/advice.ts";
import type { MeshAnalysis } from "./index.ts";
import { ARMS } from "./mesh-scenario.ts";
import {
  type Change,
  type Configuration,
  MAX_CHANNEL_LOAD,
  type MeshEffect,
  type PresetChoice,
  type SweepFindings,
} from "./simulation-findings.ts";
import type { TopologyFindings } from "./topology-findings.ts";
import { criticalText, formatMeshAssumptions, MAX_NAMES, topologyQuestions, whyNotSimulated } from "./topology-text.ts";

export interface MeshFindings extends SweepFindings {
  /** The topology under the chosen preset, if its single points of failure differ. */
  readonly presetTopology: TopologyFindings | undefined;
  /** From one run of the baseline, lowest PDR first. */
  readonly nodes: readonly { readonly node: string; readonly pdr: number }[];
  readonly solar: readonly QuestionAndAnswer[];
}

export const ANSWERS_FILE = "answers.txt";
/** A node with a lower PDR is named. Our choice. */
const LOW_PDR = 0.7;

/**
 * The answers from the graph.
 * @param withLinks the command to run once links are measured
 */
export function topologyAnswer(analysis: MeshAnalysis, withLinks: string): Answer {
  const { title, plan, topology } = analysis;
  const isGuessed = plan.why === "own" || plan.why === "middle";
  return createAnswer({
    title,
    method: `${formatMeshAssumptions(analysis)}${isGuessed ? " --gateway selects another gateway." : ""}`,
    sections: topologyQuestions(analysis).map(toSection),
    next: topology === undefined ? [{ purpose: "With measured links", command: withLinks }] : [],
  });
}

/**
 * The answers from simulation, to be printed after those from the graph.
 * @param findings `undefined` if the mesh cannot be simulated
 * @param longerCommand the command that repeats the question with more time
 */
export function simulationAnswer(
  analysis: MeshAnalysis,
  findings: MeshFindings | undefined,
  folder: string,
  program: string,
  longerCommand: string,
): Answer {
  const figures = [{ title: "All answers, with all names", path: join(folder, ANSWERS_FILE) }];
  if (findings === undefined) return createAnswer({ headline: [whyNotSimulated(analysis)], figures });
  const rows = findings.configurations.map((configuration) => {
    const cells = [percent(configuration.pdr), percent(configuration.channelLoad)];
    return [describe(configuration, analysis), ...cells, count(configuration.seeds)] as const;
  });
  const head = ["configuration", "PDR", "channel load", "seeds"] as const;
  const unanswered = unansweredQuestions(analysis, findings);
  const report = shellCommand(program, "report", folder);
  return createAnswer({
    title: "Simulation",
    tables: rows.length === 0 ? [] : [simpleTable("configurations", head, rows)],
    headline: [headline(analysis, findings) ?? `No configuration has a result.${preliminaryNote(findings)}`],
    method: findings.solar.length === 0 ? "" : "--battery selects another battery.",
    sections: [
      ...simulationQuestions(analysis, findings).map(toSection),
      ...section("unanswered", "Not answered within the time limit", unanswered),
    ],
    figures,
    next: [
      ...(findings.isSettled ? [] : [{ purpose: "For a final answer", command: longerCommand }]),
      { purpose: "For a report", command: report },
      { purpose: "For a report that embeds the input files and can simulate", command: `${report} --with-log` },
      sweepAgain(program, folder),
    ],
    validation: findings.validation?.text,
  });
}

/** All answers without abridged lists, for {@link ANSWERS_FILE}. */
export function fullAnswer(analysis: MeshAnalysis, findings: MeshFindings | undefined): Answer {
  const sections = allQuestions(analysis, findings, Number.POSITIVE_INFINITY).map(toSection);
  return createAnswer({ title: analysis.title, method: formatMeshAssumptions(analysis), sections });
}

/** What `--json` prints. `null` means not known or not simulated. */
export function meshJson(analysis: MeshAnalysis, findings: MeshFindings | undefined, folder: string) {
  const { plan, basis, topology = null, router = null } = analysis;
  const { solar: _, isSettled = true, ...simulation } = findings ?? {};
  return {
    headline: findings === undefined ? whyNotSimulated(analysis) : (headline(analysis, findings) ?? null),
    answer: { isSettled }, // as in the advice on a log
    unanswered: findings === undefined ? [] : unansweredQuestions(analysis, findings),
    assumed: formatMeshAssumptions(analysis),
    system: plan.system,
    gateways: plan.gateways,
    linkBasis: basis,
    topology,
    router,
    simulation: findings === undefined ? null : simulation,
    asked: allQuestions(analysis, findings, Number.POSITIVE_INFINITY),
    scenario: findings === undefined ? null : join(folder, SCENARIO_FILE),
  };
}

/** The top of the report page; `undefined` if there are no results. */
export function meshPageAdvice(analysis: MeshAnalysis, findings: MeshFindings): StudyAdvice | undefined {
  const text = headline(analysis, findings);
  if (text === undefined) return undefined;
  const arms = findings.configurations.map((configuration) => ({
    id: configuration.id,
    settings: describe(configuration, analysis),
    worlds: configuration.seeds,
  }));
  const questions = allQuestions(analysis, findings, MAX_NAMES);
  return { headline: text, asked: questions, sentences: [formatMeshAssumptions(analysis)], confidence: [], arms };
}

function toSection({ question, answer, lines = [] }: QuestionAndAnswer, i: number): Section {
  return { id: `question-${i + 1}`, title: question, lines: [answer, ...lines] };
}

const percent = (share: number | undefined) => (share === undefined ? "not known" : formatShare(share));
const lowPdrNodes = ({ nodes }: MeshFindings) => nodes.filter(({ pdr }) => pdr < LOW_PDR);

function headline({ plan, topology, router }: MeshAnalysis, findings: MeshFindings): string | undefined {
  const baseline = findings.configurations.find(({ protocol }) => protocol === ARMS.baseline);
  if (baseline === undefined) return undefined;
  const { outcome, changed } = findings.effects.router ?? {};
  const weak = lowPdrNodes(findings).length;
  const unlinked = topology === undefined ? 0 : countUnlinked(plan.mesh);
  return [
    baseline.preset === undefined ? "The" : `With the preset ${baseline.preset}, the`,
    ` PDR is ${percent(baseline.pdr)}`,
    outcome === "better" ? `, or ${percent(changed!.pdr)} if ${router} is a ROUTER.` : ".",
    weak === 0 ? "" : ` It is below ${percent(LOW_PDR)} for ${formatCountOf(weak, "node")}.`,
    unlinked === 0 ? "" : ` This leaves out ${formatCountOf(unlinked, "node")} without a usable link.`,
    topology === undefined ? " This is based on links estimated without terrain or buildings." : "",
    baseline.seeds === 1 ? " Only one seed was simulated: others may differ." : "",
    preliminaryNote(findings),
  ].join("");
}

/** Nodes without a link are not simulated. */
function countUnlinked({ nodes, links }: MeshAnalysis["plan"]["mesh"]): number {
  const linked = new Set(links.flatMap(({ receiver, heard }) => [receiver, heard]));
  return linked.size === 0 ? 0 : nodes.filter(({ name }) => !linked.has(name)).length;
}

function preliminaryNote({ isSettled }: MeshFindings): string {
  return isSettled ? "" : " Time ran out, so this answer is preliminary.";
}

const PRESET_QUESTION = "Which preset?";
const LOW_PDR_QUESTION = `Which nodes have a PDR below ${percent(LOW_PDR)}?`;

function changeQuestions({ router }: MeshAnalysis): { readonly [change in Change]: string } {
  const lessOften = "Does reporting less often help?";
  return {
    router: `Does it help if ${router} is a ROUTER?`,
    fewRelays: "Does it help if only the suggested relays forward?",
    hourly: lessOften,
    onChange: lessOften,
    frequent: "Can the mesh carry more frequent readings?",
  };
}

/** The questions that have no answer because the time ran out. */
function unansweredQuestions(analysis: MeshAnalysis, findings: MeshFindings): readonly string[] {
  const { preset, untried } = findings;
  const titles = changeQuestions(analysis);
  const answered = simulationQuestions(analysis, findings).map(({ question }) => question);
  const isPresetOpen = preset !== undefined && preset.chosen === undefined && preset.untried.length > 0;
  const open = untried.map((change) => titles[change]).filter((question) => !answered.includes(question));
  const lacksNodes = !findings.isSettled && findings.nodes.length === 0;
  return [...(isPresetOpen ? [PRESET_QUESTION] : []), ...new Set(open), ...(lacksNodes ? [LOW_PDR_QUESTION] : [])];
}

function describe({ protocol }: Configuration, { plan, router }: MeshAnalysis): string {
  const descriptions: { readonly [protocol: string]: string } = {
    [ARMS.baseline]: plan.system === "thread" ? "every reading" : "a reading every 15 min",
    [ARMS.frequent]: "a reading every 5 min",
    [ARMS.hourly]: "a reading every hour",
    [ARMS.onChange]: "send-on-delta",
    [ARMS.fewRelays]: "a reading every 15 min; few nodes relay",
    [ARMS.router]: `a reading every 15 min; ${router} is a ROUTER`,
  };
  return descriptions[protocol] ?? "";
}

function allQuestions(analysis: MeshAnalysis, findings: MeshFindings | undefined, maxNames: number) {
  const simulated = findings ? simulationQuestions(analysis, findings, maxNames) : [];
  return [...topologyQuestions(analysis, maxNames), ...simulated];
}

/** The questions that have results. */
function simulationQuestions(
  analysis: MeshAnalysis,
  findings: MeshFindings,
  maxNames = MAX_NAMES,
): QuestionAndAnswer[] {
  const { preset, effects, fewRelaysElsewhere: elsewhere, presetTopology, solar } = findings;
  const { router, fewRelays, hourly, frequent, onChange } = effects;
  const isMeshtastic = analysis.plan.system === "meshtastic";
  const titles = changeQuestions(analysis);
  const weak = lowPdrNodes(findings).map(({ node, pdr }) => `${node} ${percent(pdr)}`);
  const routerClause = router?.outcome === "better" && "a ROUTER never sleeps, so it needs permanent power";
  const elsewhereClause = elsewhere && `it does help with ${elsewhere.preset}, at a PDR of ${percent(elsewhere.pdr)}`;
  const questions = {
    [PRESET_QUESTION]: preset && presetText(preset),
    [titles.router]: router && effectText(router, "with it", [routerClause]),
    [titles.fewRelays]: fewRelays && effectText(fewRelays, "with few relays", [elsewhereClause]),
    [titles.hourly]: hourly
      ? effectText(hourly, "with hourly readings", [clause(hourly, "load")])
      : onChange && effectText(onChange, "with send-on-delta"),
    [titles.frequent]:
      frequent &&
      effectText(frequent, "with a reading every 5 min", [
        clause(frequent, frequent.by === "load" ? "pdr" : "load"),
        `the load at the busiest node is ${percent(frequent.changed.peakChannelLoad)}`,
        isMeshtastic && `Meshtastic withholds telemetry at ${percent(MAX_CHANNEL_LOAD)} or more`,
      ]),
    [`Which nodes are single points of failure with ${preset?.chosen?.preset}?`]:
      presetTopology && criticalText(presetTopology, maxNames),
    [LOW_PDR_QUESTION]: weak.length > 0 && `In one run: ${formatNameList(weak, maxNames)}.`,
  };
  const answered = Object.entries(questions).flatMap(([question, answer]) => (answer ? [{ question, answer }] : []));
  return [...answered, ...solar];
}

function presetText({ chosen, tied, worse, partitioned, untried }: PresetChoice): string {
  const list = (some: readonly Configuration[]) =>
    joinList(some.map(({ preset, pdr }) => `${preset} (${percent(pdr)})`));
  return [
    chosen ? `${chosen.preset}, with a PDR of ${percent(chosen.pdr)}.` : "Not known.",
    tied.length > 0 && `It ties with ${list(tied)}, and has the lowest channel load (${percent(chosen?.channelLoad)}).`,
    worse.length > 0 && `The PDR is lower with ${list(worse)}.`,
    partitioned.length > 0 && `With ${joinList(partitioned)}, most nodes are out of reach.`,
    untried.length > 0 && `There was no time to try ${joinList(untried)}.`,
    chosen && `The following results are for ${chosen.preset}.`,
  ]
    .filter(Boolean)
    .join(" ");
}

const OUTCOME_TEXTS: { readonly [outcome in MeshEffect["outcome"]]: string } = {
  better: "Yes",
  worse: "No",
  same: "Hardly",
  uncertain: "Perhaps, but the difference may be random",
  congested: "Only in a mesh with less traffic",
};

/** The outcome, the metric that decided it, and further clauses. */
function effectText(effect: MeshEffect, condition: string, extraClauses: (string | false | undefined)[] = []): string {
  const { outcome, by, changed } = effect;
  const isUnanimous = by !== "load" && (outcome === "better" || outcome === "worse");
  const seeds =
    changed.seeds === 1 ? ", with a single seed: others may differ" : `, in each of ${formatSeeds(changed.seeds)}`;
  const main = `${condition} ${clause(effect, by)}${isUnanimous ? seeds : ""}`;
  return `${OUTCOME_TEXTS[outcome]}: ${[main, ...extraClauses].filter(Boolean).join("; ")}.`;
}

function clause({ changed, baseline }: MeshEffect, metric: MeshEffect["by"]): string {
  const both = (format: (configuration: Configuration) => string) => {
    const after = format(changed);
    const before = format(baseline);
    return after === before ? `still ${after}` : `${after} instead of ${before}`;
  };
  if (metric === "pdr") return `the PDR is ${both(({ pdr }) => percent(pdr))}`;
  if (metric === "load") return `the channel load is ${both(({ channelLoad }) => percent(channelLoad))}`;
  return `the network lifetime is ${both(({ lifetimeDays }) => formatYears(lifetimeDays! / DAYS_PER_YEAR))}`;
}
