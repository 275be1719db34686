/** Findings from the sweep of a mesh: the best LoRa preset, and the effect of other roles and reporting rates under it. */

import { sumBy } from "../../../../models/base/sums.ts";
import { compare, POLICIES, pairBySeed } from "../../../study/comparison-policies.ts";
import type { Arm, Measures, Study } from "../../../study/study.ts";
import { ARMS, SEEDS } from "./mesh-scenario.ts";

/** One configuration. Means and totals are over its seeds; a metric that was not measured is absent. */
export interface Configuration {
  /** The arm's id in the study. */
  readonly id: string;
  readonly protocol: string;
  readonly preset: string | undefined;
  readonly seeds: number;
  readonly pdr: number | undefined;
  readonly channelLoad: number | undefined;
  /** At the busiest node. */
  readonly peakChannelLoad: number | undefined;
  readonly lifetimeDays: number | undefined;
}

export interface PresetChoice {
  /** Among the presets with the best PDR, the one with the lowest channel load; absent if none has a result. */
  readonly chosen: Configuration | undefined;
  readonly tied: readonly Configuration[];
  readonly worse: readonly Configuration[];
  /** Presets with which most nodes are out of range. */
  readonly partitioned: readonly string[];
  /** Presets left out for lack of time. */
  readonly untried: readonly string[];
}

/** `uncertain`: a relevant difference that may be random. `congested`: the channel has no room for it. */
export type MeshOutcome = "better" | "worse" | "same" | "uncertain" | "congested";

/** A change against the mesh as it is, on the seeds that both have. */
export interface MeshEffect {
  readonly outcome: MeshOutcome;
  /** The metric that decided. */
  readonly by: "pdr" | "load" | "lifetime";
  readonly changed: Configuration;
  readonly baseline: Configuration;
}

export type Change = Exclude<keyof typeof ARMS, "baseline">;

export interface SweepFindings {
  /** False if the time ran out before every configuration had all its seeds. */
  readonly isSettled: boolean;
  /** Absent if presets were not compared. */
  readonly preset: PresetChoice | undefined;
  /** Those with results under the chosen preset. */
  readonly configurations: readonly Configuration[];
  readonly effects: { readonly [change in Change]: MeshEffect | undefined };
  /** Changes that were not compared with the baseline for lack of time. */
  readonly untried: readonly Change[];
  /** Few relays with another preset, if that beats both configurations of the chosen preset. */
  readonly fewRelaysElsewhere: Configuration | undefined;
  readonly validation?: Study["validation"];
}

/** Above this channel load, Meshtastic's firmware sends no telemetry (`isTxAllowedChannelUtil` in src/airtime.cpp). */
export const MAX_CHANNEL_LOAD = 0.25;

export function analyzeSweep({ arms: all, validation }: Pick<Study, "arms" | "validation">): SweepFindings {
  const preset = choosePreset(all);
  const arms = all.filter((arm) => presetOf(arm) === preset?.chosen?.preset);
  const find = (name: string) => arms.find(({ protocol }) => protocol === name);
  const baseline = find(ARMS.baseline);
  const effect = (name: string, evaluate: typeof pdrEffect) => {
    const changed = find(name);
    return changed && baseline && evaluate(changed, baseline);
  };
  const isBetter = (arm: Arm) =>
    [baseline, find(ARMS.fewRelays)].every((other) => other && pdrEffect(arm, other)?.outcome === "better");
  const isSettled = all.every((arm) => arm.hasFailed || summarize(arm).seeds >= SEEDS);
  const isUntried = (name: string) => {
    const changed = find(name);
    if (changed === undefined) return all.some((arm) => arm.protocol === name && !arm.hasFailed);
    return !changed.hasFailed && !baseline?.hasFailed && summarize(changed, baseline).seeds === 0;
  };
  const changes = Object.keys(ARMS).filter((change) => change !== "baseline") as Change[];
  return {
    isSettled,
    validation,
    untried: isSettled ? [] : changes.filter((change) => isUntried(ARMS[change])),
    preset,
    configurations: arms.map((arm) => summarize(arm)).filter(({ seeds }) => seeds > 0),
    effects: {
      router: effect(ARMS.router, pdrEffect),
      fewRelays: effect(ARMS.fewRelays, pdrEffect),
      hourly: effect(ARMS.hourly, pdrEffect),
      frequent: effect(ARMS.frequent, higherRateEffect),
      onChange: effect(ARMS.onChange, lifetimeEffect),
    },
    fewRelaysElsewhere: all
      .filter((arm) => arm.protocol === ARMS.fewRelays && isBetter(arm))
      .map((arm) => summarize(arm, baseline))
      .toSorted((a, b) => b.pdr! - a.pdr!)[0],
  };
}

function presetOf({ circumstances, choices }: Arm): string | undefined {
  return (circumstances["radio.preset"] ?? choices["radio.preset"])?.toString();
}

const MIN_RELEVANT_DIFFERENCE = POLICIES.meshDelivery.margin;

type Metric = (run: Measures) => number | undefined;
const bySeed = ({ worlds }: Arm, metric: Metric) => worlds.map((run) => run && metric(run));
const pdrMetric: Metric = ({ deliveryRatio }) => deliveryRatio ?? undefined;
const lifetimeMetric = ({ lifeDays }: Measures) => lifeDays?.firstDead;

/** @param paired only seeds that this arm also has count */
function summarize(arm: Arm, paired = arm): Configuration {
  const runs = arm.worlds.flatMap((run, seed) => (run === undefined || paired.worlds[seed] === undefined ? [] : [run]));
  const mean = (metric: Metric) => {
    const pairs = pairBySeed(bySeed(arm, metric), bySeed(paired, metric));
    return pairs.length === 0 ? undefined : sumBy(pairs, ([value]) => value) / pairs.length;
  };
  return {
    id: arm.id,
    protocol: arm.protocol,
    preset: presetOf(arm),
    seeds: runs.length,
    pdr: mean(pdrMetric),
    channelLoad: mean(({ channelLoad }) => channelLoad?.mean),
    peakChannelLoad: mean(({ channelLoad }) => channelLoad?.max),
    lifetimeDays: mean(lifetimeMetric),
  };
}

function choosePreset(all: readonly Arm[]): PresetChoice | undefined {
  const arms = all.filter((arm) => arm.protocol === ARMS.baseline && presetOf(arm) !== undefined);
  if (arms.length === 0) return undefined;
  const candidates = arms.map((arm) => ({ arm, result: summarize(arm) }));
  const ranked = candidates
    .filter(({ result }) => result.pdr !== undefined)
    .toSorted((a, b) => b.result.pdr! - a.result.pdr!);
  const [best] = ranked;
  const contenders = ranked.filter(({ arm, result }) => {
    const pairs = pairBySeed(bySeed(best.arm, pdrMetric), bySeed(arm, pdrMetric));
    const isNeverBetter = pairs.length > 0 && !pairs.some(([bestPdr, pdr]) => bestPdr < pdr);
    return best.result.pdr! - result.pdr! < MIN_RELEVANT_DIFFERENCE || !isNeverBetter;
  });
  const [chosen, ...tied] = contenders
    .map(({ result }) => result)
    .toSorted((a, b) => (a.channelLoad ?? 1) - (b.channelLoad ?? 1));
  const unmeasured = candidates.filter((candidate) => !ranked.includes(candidate)).map(({ arm }) => arm);
  return {
    chosen,
    tied,
    worse: ranked.filter((candidate) => !contenders.includes(candidate)).map(({ result }) => result),
    partitioned: unmeasured.filter(({ hasFailed }) => hasFailed).map((arm) => presetOf(arm)!),
    untried: unmeasured.filter(({ hasFailed }) => !hasFailed).map((arm) => presetOf(arm)!),
  };
}

function summarizePair(changed: Arm, baseline: Arm): Pick<MeshEffect, "changed" | "baseline"> {
  return { changed: summarize(changed, baseline), baseline: summarize(baseline, changed) };
}

function pdrEffect(changed: Arm, baseline: Arm): MeshEffect | undefined {
  const pair = summarizePair(changed, baseline);
  if (pair.changed.pdr === undefined) return undefined;
  const sign = compare(bySeed(changed, pdrMetric), bySeed(baseline, pdrMetric), POLICIES.meshDelivery);
  const isRelevant = Math.abs(pair.changed.pdr - pair.baseline.pdr!) >= MIN_RELEVANT_DIFFERENCE;
  const outcome = sign === 1 ? "better" : sign === -1 ? "worse" : isRelevant ? "uncertain" : "same";
  return { outcome, by: "pdr", ...pair };
}

/** `better` means that the mesh carries the further readings: its busiest node has room for them, and the PDR holds. */
function higherRateEffect(changed: Arm, baseline: Arm): MeshEffect | undefined {
  const effect = pdrEffect(changed, baseline);
  const peakLoad = effect?.changed.peakChannelLoad;
  if (effect === undefined || peakLoad === undefined) return undefined;
  if (peakLoad >= MAX_CHANNEL_LOAD) return { ...effect, outcome: "congested", by: "load" };
  return ["worse", "uncertain"].includes(effect.outcome) ? effect : { ...effect, outcome: "better", by: "load" };
}

function lifetimeEffect(changed: Arm, baseline: Arm): MeshEffect | undefined {
  const pair = summarizePair(changed, baseline);
  if (pair.changed.lifetimeDays === undefined) return undefined;
  const sign = compare(bySeed(changed, lifetimeMetric), bySeed(baseline, lifetimeMetric), POLICIES.meshLifetime);
  return { outcome: sign === 1 ? "better" : "same", by: "lifetime", ...pair };
}
