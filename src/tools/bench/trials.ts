/**
 * Measures `run --try` on drawn sites: how often a row with the same task helps, what the trials cost, and whether each row gives its
 * figures again when it is pasted.
 * Usage: npm run bench -- trials [--sites 100] [--draw NAME]
 * Prints one line of JSON per strained site to stderr, and the totals to stdout. 100 sites take about 2 minutes of CPU.
 */
import { isDeepStrictEqual } from "node:util";
import { medianOf } from "../../../models/base/median.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { simulation, toOpenedRun } from "../../features/simulation/index.ts";
import { findAffected, simulateTrials } from "../../features/trials/index.ts";
import { loadScenario, type Metrics, ScenarioError } from "../../index.ts";
import { SetupError } from "../../run/base/setup-error.ts";
import { runToEnd } from "../../run/base/slices.ts";
import { LIFETIME } from "../../run/metrics/registry.ts";
import { OUT_OF_RANGE_COLUMN } from "../../study/job.ts";
import { threadCpuSeconds } from "./measure.ts";
import { numberOf, optionsOf } from "./options.ts";
import { drawSite } from "./strained-sites.ts";

/** A row helps if this share of the missing deliveries returns, or if the lifetime grows by it. Our choice. */
const GAIN_MIN = 0.25;
/** A row that lowers the PDR by more than this does not help. Our choice. */
const HARM_MAX = 0.05;
/** These changes buy deliveries with receivers that never sleep, or with more gateways. */
const COSTLY = /=always-on$|^radio\.sleep=off$|^nodes\.gateways=/u;

const values = optionsOf({ sites: { type: "string", default: "100" }, draw: { type: "string", default: "fresh" } });
const wanted = numberOf("sites", values.sites, { least: 1, isWhole: true });

const pdrOf = (metrics: Metrics): number => metrics.settledDeliveryRatio ?? metrics.deliveryRatio ?? 0;

function helps(goal: string, before: Metrics, after: Metrics): boolean {
  const gain = pdrOf(after) - pdrOf(before);
  if (goal !== LIFETIME) return gain > 0 && gain >= GAIN_MIN * (1 - pdrOf(before));
  return gain >= -HARM_MAX && after.lifeDays!.firstDead >= (1 + GAIN_MIN) * before.lifeDays!.firstDead;
}

function timed<Result>(work: () => Result): readonly [Result, number] {
  const startS = threadCpuSeconds();
  return [work(), threadCpuSeconds() - startS];
}

/** A site with most of its nodes out of range is refused. */
function unlessRefused<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof SetupError) return undefined;
    throw error;
  }
}

/** Returns `undefined` for a site that is refused, or that leaves nothing to improve. */
function measureSite(index: number) {
  const { family, scenario } = drawSite(values.draw, index);
  const runWith = (set: readonly string[]) => {
    const opened = loadScenario(scenario, { set });
    const { result, kernelEvents } = runToEnd(simulation(toOpenedRun(opened.request, opened)));
    return { opened, result, kernelEvents };
  };
  const [written, runS] = timed(() => unlessRefused(() => runWith([])));
  if (written === undefined || findAffected(written.result).length === 0) return undefined;
  const { opened, result } = written;
  const requestWith = (set: readonly string[]) => ({ ...opened.request, set });
  const [[{ goals, rows }], trialsS] = timed(() => simulateTrials({ ...written, requestWith }));
  const finished = rows.filter(({ status }) => status === "finished");
  const helping = finished.filter(({ metrics }) => helps(goals[0], result.protocols.p.metrics, metrics!));
  const differing = finished.filter(({ set, digest, metrics }) => {
    const pasted = runWith(set).result.protocols.p;
    // A job adds this count to its metrics, whereas a run states it in a warning.
    const own = Object.fromEntries(Object.entries(metrics!).filter(([path]) => path !== OUT_OF_RANGE_COLUMN));
    return pasted.digest !== digest || !isDeepStrictEqual(pasted.metrics, own);
  });
  const labels = (some: typeof rows) => some.map(({ label }) => label);
  return {
    index,
    family,
    goal: goals[0],
    pdr: pdrOf(result.protocols.p.metrics),
    trials: rows.length,
    costRuns: trialsS / runS,
    helping: labels(helping.filter(({ isLighter }) => !isLighter)),
    stopped: labels(rows.filter(({ status }) => status === "stopped")),
    failed: labels(rows.filter(({ status }) => status === "failed")),
    differing: labels(differing),
  };
}

type Site = NonNullable<ReturnType<typeof measureSite>>;

function totalsOf(sites: readonly Site[]) {
  const sum = (count: (site: Site) => number): number => sumBy(sites, count);
  const costs = sites.map(({ costRuns }) => costRuns);
  return {
    sites: sites.length,
    helped: sum(({ helping }) => Number(helping.length > 0)),
    helpedWithoutCostly: sum(({ helping }) => Number(helping.some((label) => !COSTLY.test(label)))),
    medianTrials: medianOf(sites.map(({ trials }) => trials)),
    medianCostRuns: Number(medianOf(costs).toFixed(1)),
    highestCostRuns: Number(Math.max(...costs).toFixed(1)),
    rows: sum(({ trials }) => trials),
    stopped: sum(({ stopped }) => stopped.length),
    failed: sum(({ failed }) => failed.length),
    differing: sum(({ differing }) => differing.length),
  };
}

const sites: Site[] = [];
let drawn = 0;
while (sites.length < wanted) {
  const site = measureSite(drawn++);
  if (site === undefined) continue;
  sites.push(site);
  console.error(JSON.stringify(site));
}
for (const [family, some] of Map.groupBy(sites, (site) => site.family))
  console.log(JSON.stringify({ family, ...totalsOf(some) }));
console.log(JSON.stringify({ family: "all", drawn, ...totalsOf(sites) }));
