/** The view model of a study's page: summaries, factor groups, charts and their data. */
import type { FaultsTold } from "../../src/experiment/common-faults/told.ts";
import type { Study } from "../../src/experiment/sweep/study.ts";
import { comparable } from "../../src/verdict/comparable.ts";
import { isWriter } from "../../src/verdict/contest.ts";
import { expectationsOf, type StudyExpectation } from "../../src/verdict/expectations.ts";
import { attributionOf } from "../../src/verdict/savings.ts";
import type { Verdict } from "../../src/verdict/verdict.ts";
import type { Answer } from "../answer/answer.ts";
import { studyExpectationLines } from "../expectations.ts";
import { count, duration } from "../number.ts";
import { type Gauge, gaugeOf } from "../protocols/gauge.ts";
import { seedsWords } from "../protocols/words.ts";
import { type Saving, savingsOf } from "../verdict/savings.ts";
import { worded } from "../verdict/worded.ts";
import { advisedSite, type StudyAdvice, type StudyAnswer } from "./advice.ts";
import { armsData, SETTINGS_FILE } from "./arms-data.ts";
import { costChart } from "./cost-bars.ts";
import type { CsvTable } from "./csv.ts";
import type { StudyChart } from "./data-figure.ts";
import { drawnOf } from "./drawn.ts";
import type { Explorer } from "./explorer.ts";
import type { FlipView } from "./flip/section.ts";
import { flipViewOf } from "./flip/view.ts";
import { mapChart } from "./map.ts";
import { ratioChart } from "./ratio-line.ts";
import { SettingWords } from "./settings.ts";
import { type SilenceView, silenceViewOf } from "./silence/view.ts";
import { SILENCE_CONFIDENCE } from "./silence/words.ts";
import { type Site, sitesOf } from "./sites.ts";
import { placesData, placesOf } from "./where.ts";

export interface StudyView {
  readonly study: Study;
  readonly answer: StudyAnswer;
  /** The page's opening; absent if it presents advice instead. */
  readonly comparison?: Answer;
  /** Figures of any metric against any parameter; left out where there are no results. */
  readonly explorer?: Explorer | undefined;
  /** A row for each protocol and setting. */
  readonly settings: CsvTable;
  /** Sentences on the method and its limits. */
  readonly confidence: readonly string[];
  readonly gauge: Gauge;
  readonly sites: readonly Site[];
  /** In page order. */
  readonly charts: readonly StudyChart[];
  /** The saving from each difference between protocols. */
  readonly savings: readonly Saving[];
  /** The gain from report by exception, if the study measures it. */
  readonly silence: SilenceView | undefined;
  /** The outcomes of the scenario's expectations, and a sentence on each. */
  readonly expectations: readonly StudyExpectation[];
  readonly expected: readonly string[];
  /** The sensitivity analysis, if requested. */
  readonly flip: FlipView | undefined;
  /** The effects of injected faults, if simulated. */
  readonly broken: FaultsTold | undefined;
}

/**
 * Builds the view model.
 * @param advice a recommendation to present as the answer; the study must be restricted to its arms
 */
export function viewOf(whole: Study, verdict: Verdict, advice?: StudyAdvice): StudyView {
  const study = comparable(whole);
  const gauge = gaugeOf(study);
  const words = new SettingWords(study);
  const all = sitesOf(study, verdict, gauge);
  const sites = advice === undefined ? all : all.map((site) => advisedSite(site, advice));
  const said = worded(study, verdict);
  const savings = advice === undefined ? attributionOf(study) : [];
  const silence = advice === undefined ? silenceViewOf(study, words) : undefined;
  const answer = advice ?? { headline: said.headline, sentences: [] };
  const { drawn, leftOut } = drawnOf(sites);
  const settings = armsData(study, sites);
  const costs = { chart: costChart(drawn, gauge), file: SETTINGS_FILE, table: settings, leftOut };
  const places = placesOf(study, verdict, words);
  const where = {
    chart: mapChart(places) ?? ratioChart(places),
    file: "circumstances.csv",
    table: placesData(study, places),
    leftOut: [],
  };
  const others = silence === undefined ? [costs, where] : [costs];
  const charts = others.flatMap(({ chart, ...data }) => (chart === undefined ? [] : [{ chart, ...data }]));
  const { confidence } = advice ?? said;
  const expectations = expectationsOf(whole);
  const flip = advice === undefined ? flipViewOf(study, verdict) : undefined;
  return {
    study,
    answer,
    confidence: silence === undefined ? confidence : [SILENCE_CONFIDENCE],
    gauge,
    sites,
    settings,
    charts: silence === undefined ? charts : [silence.chart, ...charts],
    savings: savingsOf(study, savings),
    silence,
    expectations,
    expected: studyExpectationLines(expectations, words),
    flip,
    broken: advice?.broken,
  };
}

/** Seeds, size, duration and version of a study. Omits swept values, and the single seed of language models. */
export function factsOf({ seeds, nodes, durationS, warmupS, version, axes, arms }: Study): readonly string[] {
  const isVaried = (what: RegExp) =>
    axes.some(({ paths, steps }) => steps.length > 1 && paths.some((path) => what.test(path)));
  const isSingle = seeds.length === 1;
  return [
    ...(isSingle && arms.every(isWriter) ? [] : [seedsWords(seeds.length)]),
    ...(isVaried(/^(nodes|topology)\b/) ? [] : [`${count(nodes)} ${nodes === 1 ? "node" : "nodes"}`]),
    ...(isVaried(/^duration$/) ? [] : [`${duration(durationS)}${isSingle ? "" : " each"}`]),
    ...(warmupS === undefined || isVaried(/^warmup$/) ? [] : [`warm-up ${duration(warmupS)}`]),
    `resonance-sim ${version}`,
  ];
}
