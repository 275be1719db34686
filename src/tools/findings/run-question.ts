/** Tunes, confirms or varies a question, one protocol at a time. The summary is saved after each. */
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { codeIdentity } from "../../bundle/code-identity.ts";
import { type SweepOptions, sweep } from "../../features/sweep/run-sweep.ts";
import type { StudyRequest } from "../../features/sweep/study-plan.ts";
import { LIFETIME } from "../../run/metrics/registry.ts";
import { meanOf } from "../../run/statistics/averages.ts";
import { checkLimit, poseQuestion, qualifyingSettings, rankArms } from "../../study/conclusion/index.ts";
import { valuesBySeed } from "../../study/estimate.ts";
import { parametersOf, type Study } from "../../study/study.ts";
import { read, root } from "../project.ts";
import { LOOSE_LATENCY, type Mode, type QuestionDefinition, TIGHT_LATENCY, type Variation } from "./definition.ts";
import { hashTuning, planMeasurement, planRow, type RowPlan, replaceLimit } from "./question-plan.ts";
import {
  type Choice,
  choiceFor,
  type Measurement,
  type ProtocolSummary,
  questionPath,
  readQuestion,
} from "./question-summary.ts";
import { findCauses } from "./staleness.ts";
import { cpuTimeS, currentProvenance, longest, writeSummary } from "./summary.ts";

export interface QuestionOptions extends Pick<SweepOptions, "workers" | "threads"> {
  readonly mode: Mode;
  /** Default: all rows and protocols. */
  readonly rows?: readonly string[] | undefined;
  readonly only?: readonly string[] | undefined;
  /** Keeps the stored results that are up to date. */
  readonly isStaleOnly?: boolean | undefined;
}

/** One protocol in one row. */
interface Task {
  readonly name: string;
  readonly rowName: string;
  readonly protocol: string;
  readonly file: string;
  readonly plan: RowPlan;
  readonly options: QuestionOptions;
}

const METRICS = [
  LIFETIME,
  "lifeDays.median",
  "deliveryRatio",
  "latencyS.p50",
  "transmissions",
  "forwards",
  "overallNrmse",
  "accuracy",
];

/** Simulates what `out/findings/NAME/ROW` lacks, and updates the question's summary. */
export async function runQuestion(name: string, question: QuestionDefinition, options: QuestionOptions): Promise<void> {
  const file = join(root, question.file);
  for (const [rowName, row] of Object.entries(question.rows)) {
    if (options.rows?.includes(rowName) === false) continue;
    const plan = planRow(question, row, read(question.file));
    for (const protocol of plan.protocols.filter((one) => options.only?.includes(one) ?? true))
      await runTask({ name, rowName, protocol, file, plan, options });
  }
}

async function runTask(task: Task): Promise<void> {
  const { plan, protocol, options } = task;
  if (options.mode !== "vary") {
    if (options.mode === "tune" && plan.row.settingsOf !== undefined) return;
    const sinceS = options.mode === "tune" ? await tune(task) : cpuTimeS();
    return save(task, { confirmed: await measure(task, "confirmed", {}, stored(task).confirmed, sinceS) });
  }
  for (const [label, variation] of Object.entries(plan.row.variations ?? {})) {
    if (variation.only?.includes(protocol) === false) continue;
    const measured = await measure(task, label, variation, stored(task).varied?.[label], cpuTimeS());
    save(task, { varied: { ...stored(task).varied, [label]: measured } });
  }
}

const stored = ({ name, rowName, protocol, plan }: Task, row = rowName) =>
  readQuestion(name, plan.question).rows[row]?.[protocol] ?? {};

/** Rereads the summary first, since another process may be running another row. */
function save({ name, rowName, protocol, plan }: Task, change: ProtocolSummary): void {
  const summary = readQuestion(name, plan.question);
  const row = summary.rows[rowName] ?? {};
  summary.rows[rowName] = { ...row, [protocol]: { ...row[protocol], ...change } };
  writeSummary(questionPath(name), summary);
}

async function simulate(
  task: Task,
  scenario: Pick<StudyRequest, "text" | "set">,
  more: SweepOptions = {},
): Promise<Study> {
  const { name, rowName, protocol, file, plan, options } = task;
  const folder = join(root, "out/findings", name, rowName);
  mkdirSync(folder, { recursive: true });
  const request = { ...scenario, file, only: [protocol], seed: undefined, seeds: undefined, simulatesOutOfRange: true };
  const { study, counts } = await sweep(request, folder, await codeIdentity(), {
    ...options,
    ...more,
    extraMetrics: plan.question.metrics?.map((path) => path.split(".")[0]),
    onFailure: console.error,
  });
  assert.equal(counts.failed, 0, `${counts.failed} simulations of ${name}, ${rowName}, ${protocol} failed.`);
  return study;
}

/** Ranks one protocol's settings as a sweep does, but under any limits. */
function choose(study: Study, require: readonly string[]) {
  const arms = [...study.arms, ...(study.added?.refined ?? [])];
  const question = poseQuestion({ arms, verdict: { ...study.verdict!, require } });
  const ranked = rankArms(arms, question);
  const [{ arm, failure }] = [...qualifyingSettings(ranked), ...ranked];
  return {
    question,
    ranked,
    choice: { settings: parametersOf(arm), qualifies: failure === undefined } satisfies Choice,
  };
}

/** @returns the CPU time at which the sweep went on to fresh seeds, whose runs the confirmation reuses */
async function tune(task: Task): Promise<number> {
  const { plan, protocol, options } = task;
  const variations = Object.values(plan.question.rows).flatMap(({ variations = {} }) => Object.values(variations));
  const otherLimits = variations.flatMap(({ limit }) => limit ?? []);
  const [hash, earlier, startS] = [hashTuning(plan, protocol), stored(task).tuning, cpuTimeS()];
  if (options.isStaleOnly && earlier?.hash === hash && otherLimits.every((limit) => limit in earlier.byLimit))
    return startS;

  let endS = startS;
  const onProgress: SweepOptions["onProgress"] = ({ phase }) => {
    if (phase !== "confirming") endS = cpuTimeS();
  };
  const study = await simulate(task, { set: plan.row.set ?? [] }, { addsRuns: true, onProgress });
  const limits = study.verdict?.require ?? [];
  const { question, ranked, choice: chosen } = choose(study, limits);
  for (const { arm, cost } of ranked) {
    const checked = question.limits.map((limit) => checkLimit(arm, limit, "student"));
    const values = checked.map(({ estimate, status }) => `${estimate?.mean.toPrecision(3)} ${status}`);
    console.error(
      `  ${Math.abs(cost).toPrecision(4)}; ${values.join(", ")}; ${Object.values(parametersOf(arm)).join(", ")}`,
    );
  }
  const byLimit = [TIGHT_LATENCY, LOOSE_LATENCY, ...otherLimits].flatMap((limit) => {
    const replaced = replaceLimit(limits, limit);
    return replaced === undefined ? [] : [[limit, choose(study, replaced).choice]];
  });
  const cpuS = longest(endS - startS, earlier);
  save(task, {
    tuning: {
      hash,
      cpuS,
      seeds: study.seeds.length,
      tried: ranked.length,
      chosen,
      byLimit: Object.fromEntries(byLimit),
    },
  });
  console.log(
    `${task.name}, ${task.rowName}, ${protocol}: chose ${JSON.stringify(chosen.settings)} of ${ranked.length} (${cpuS} CPU s).`,
  );
  return endS;
}

async function measure(
  task: Task,
  label: string,
  variation: Variation,
  earlier: Measurement | undefined,
  sinceS: number,
): Promise<Measurement> {
  const { name, rowName, protocol, plan, options } = task;
  const { tuning } = stored(task, plan.row.settingsOf);
  const choice = choiceFor(tuning, variation);
  assert.ok(
    choice,
    `No settings are stored for ${rowName}, ${protocol} (${label}). Run: npm run findings -- ${name} --tune`,
  );
  const { text, hash, parts } = planMeasurement(plan, protocol, choice.settings, variation);
  if (options.isStaleOnly && earlier !== undefined && findCauses(earlier.provenance, hash, parts).length === 0)
    return earlier;

  const study = await simulate(task, { text, set: [] });
  const {
    arms: [arm],
    nodes,
    warmupS = 0,
    durationS,
    diagnostics = [],
  } = study;
  const limits = poseQuestion(study).limits.map((limit) => {
    const { estimate, status, isMetByMean } = checkLimit(arm, limit, "student");
    return { text: limit.text, metric: limit.metric, mean: estimate?.mean ?? null, status, isMetByMean };
  });
  const bySeed = Object.fromEntries(
    [...METRICS, ...(plan.question.metrics ?? [])]
      .map((metric) => [metric, valuesBySeed(arm, metric).map((value) => value ?? null)] as const)
      .filter(([, values]) => values.some((value) => value !== null)),
  );
  const warnings = [...new Set(diagnostics.flatMap(({ level, code }) => (level === "note" ? [] : code)))];
  const cpuS = longest(cpuTimeS() - sinceS, earlier);
  const facts = [
    `${meanOf((bySeed[LIFETIME] ?? []).map(Number)).toPrecision(4)} days`,
    ...limits.map(({ metric, mean, status }) => `${metric} ${mean?.toPrecision(3)} ${status}`),
    ...warnings,
  ];
  console.log(`${name}, ${rowName}, ${protocol}, ${label}: ${facts.join(", ")} (${cpuS} CPU s).`);
  return { provenance: currentProvenance(hash), cpuS, nodes, warmupS, durationS, limits, warnings, bySeed };
}
