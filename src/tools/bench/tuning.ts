/**
 * Measures the search of `tune`: its processor time, and how near it comes to the best known lifetime.
 * Usage: npm run bench -- tuning [--only SITE] [--searches 2] [--fresh 12] [--large] [--out FOLDER]
 * Each site is searched with several seeds. All choices, and the site's stored settings, then run on common fresh seeds. `--large` adds a
 * search with five times the seeds and budget. `--out` keeps the runs, and resumes.
 * The last four sites are searched once without and once with `also: usual` instead, and both choices run on held-out sites.
 * Prints one line of JSON per site.
 */

import { mkdirSync, mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { sumOf } from "../../../models/base/sums.ts";
import { codeIdentity } from "../../bundle/code-identity.ts";
import { sweep } from "../../features/sweep/run-sweep.ts";
import { planStudy } from "../../features/sweep/study-plan.ts";
import { tuneStudy } from "../../features/sweep/tune/index.ts";
import { ThreadPool } from "../../platform/node/thread-pool.ts";
import { TUNE_COUNTS } from "../../scenario/sweep/describe-sweep.ts";
import { checkLimit, concludeStudy, decideWithin, poseQuestion } from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import type { Study } from "../../study/study.ts";
import { root } from "../project.ts";
import { cpuSeconds } from "./measure.ts";
import { choiceOf, numberOf, optionsOf } from "./options.ts";
import { measureHeldOut } from "./tuning-sites/held-out.ts";

const HELD_OUT = ["short-tunnel", "small-hall", "yard", "aisle"];
const SITES = [
  "hall",
  "tunnel",
  "cell",
  "conveyor",
  "meadow",
  "paper",
  "tsch",
  "wifi",
  "bluetooth",
  "moving",
  "roaming",
  "near",
  "labels",
  "direct",
  "wander",
  "orchard",
  "stairwell",
  ...HELD_OUT,
];
const LARGE_FACTOR = 5;

const values = optionsOf({
  only: { type: "string", multiple: true, default: [...SITES] },
  searches: { type: "string", default: "2" },
  fresh: { type: "string", default: "12" },
  large: { type: "boolean", default: false },
  out: { type: "string" },
});
const sites = values.only.map((text) => choiceOf("only", text, SITES));
const searchCount = numberOf("searches", values.searches, { least: 1, isWhole: true });
const freshSeeds = numberOf("fresh", values.fresh, { least: 2, isWhole: true });

const fileOf = (name: string): string => join(root, "src/tools/bench/tuning-sites", `${name}.yaml`);
const stored = parse(readFileSync(fileOf("stored-settings"), "utf8"));
const code = await codeIdentity();

async function timed<T>(work: () => Promise<T>): Promise<readonly [T, number]> {
  const startS = cpuSeconds();
  return [await work(), Math.round(cpuSeconds() - startS)];
}

/** Returns the plan of the tuned scenario, and the summaries of its searches. */
async function search(site: string, folder: string, seed: string, set: readonly string[] = []) {
  const threads = new ThreadPool();
  try {
    const plan = planStudy({ file: fileOf(site), seed, set, seeds: undefined });
    const tuned = await tuneStudy(plan, folder, code, { threads });
    const { searches } = tuned!.amendHeader(plan.header(plan.seeds, code, undefined)).search!;
    return { plan: planStudy(tuned!.request), searches };
  } finally {
    await threads.end();
  }
}

/** Lets the conclusion decide between each two searches of one protocol. Any winner among them is a false one. */
function countFalseWinners(study: Study) {
  const arms = study.arms.filter(({ protocol }) => protocol.includes("--search-"));
  const pairs = [...Map.groupBy(arms, ({ protocol }) => protocol.split("--")[0]).values()].flatMap((own) =>
    own.flatMap((first, at) => own.slice(at + 1).map((second) => [first, second])),
  );
  const decision = concludeStudy(study);
  const winners = (searched: ReadonlySet<string>): number =>
    pairs.filter(
      (pair) => decideWithin({ ...decision, rule: { ...decision.rule, searched } }, pair).outcome === "winner",
    ).length;
  return {
    pairs: pairs.length,
    falseWinners: winners(new Set(arms.map(({ protocol }) => protocol))),
    falseWinnersAtFivePercent: winners(new Set()),
  };
}

async function measureSite(site: string, folder: string) {
  const names = Array.from({ length: searchCount }, (_, i) => `search-${i + 1}`);
  const searchS: number[] = [];
  const runs: number[] = [];
  const scenarios = [];
  for (const name of names) {
    const [{ plan, searches }, cpuS] = await timed(() => search(site, join(folder, name), `${site}/${name}`));
    scenarios.push({ name, scenario: plan.opened.scenario });
    searchS.push(cpuS);
    runs.push(sumOf(searches.map((search) => search.runs)));
  }
  if (values.large) {
    const set = (["seeds", "budget"] as const).map((key) => `tune.${key}=${LARGE_FACTOR * TUNE_COUNTS[key].default}`);
    const { plan } = await search(site, join(folder, "large"), `${site}/large`, set);
    scenarios.push({ name: "large", scenario: plan.opened.scenario });
  }

  const entries = [
    ...scenarios.map(({ name, scenario }) => [name, scenario.written.protocols]),
    ["stored", stored[site] ?? {}],
  ];
  const protocols = entries.flatMap(([name, own]) =>
    Object.entries<object>(own).map(([protocol, entry]) => [`${protocol}--${name}`, { kind: protocol, ...entry }]),
  );
  const longest = scenarios.reduce((a, b) => (b.scenario.settings.duration! > a.scenario.settings.duration! ? b : a));
  const text = stringify({ ...longest.scenario.written, protocols: Object.fromEntries(protocols) });
  const request = {
    file: fileOf(site),
    text,
    seed: `${site}/fresh`,
    set: [],
    seeds: freshSeeds,
  };
  const { study } = await sweep(request, join(folder, "fresh"), code);
  const { objective, limits } = poseQuestion(study);
  const results = study.arms.map((arm) => ({
    name: arm.protocol,
    days: Math.round(estimateMetric(arm, objective, "none")!.mean),
    missed: limits.filter((limit) => !checkLimit(arm, limit, "none").isMetByMean).map((limit) => limit.text),
  }));
  const byProtocol = Map.groupBy(results, ({ name }) => name.split("--")[0]);
  const shares = [...byProtocol].map(([protocol, own]) => {
    const bestDays = Math.max(0, ...own.flatMap(({ days, missed }) => (missed.length === 0 ? days : [])));
    const rows = own.map(({ name, days, missed }) => [
      name.split("--")[1],
      { days, percent: Math.round((100 * days) / bestDays), ...(missed.length > 0 && { missed }) },
    ]);
    return [protocol, Object.fromEntries(rows)];
  });
  return { site, searchS, runs, ...countFalseWinners(study), ...Object.fromEntries(shares) };
}

async function measureConditions(site: string, folder: string) {
  const measure = async (set: readonly string[]) => {
    const { plan, searches } = await search(site, folder, `${site}/search-1`, set);
    return measureHeldOut(plan, site, freshSeeds).map((result, at) => ({
      ...result,
      runs: searches[at].runs,
      unmet: searches[at].unmetConditions,
    }));
  };
  return { site, without: await measure([]), withUsual: await measure(["verdict.also=usual"]) };
}

using temporary = mkdtempDisposableSync(join(tmpdir(), "resonance-tuning-"));
const out = values.out ?? temporary.path;
mkdirSync(out, { recursive: true });
for (const site of sites) {
  const measure = HELD_OUT.includes(site) ? measureConditions : measureSite;
  console.log(JSON.stringify(await measure(site, join(out, site))));
}
