/** Chooses the LoRa preset with the highest simulated PDR. */

import type { Arm, Study } from "../../study/study.ts";
import { joinList } from "../../views/protocols/metric-text.ts";
import { PERIODIC_ARM } from "./mesh-scenario.ts";
import {
  channelLoadMetric,
  compareArmsBySeed,
  deliveryRatioMetric,
  formatConsistency,
  formatSharePercent,
  MIN_RELEVANT_DIFFERENCE,
} from "./paired-comparison.ts";

const PRESET_PATH = "radio.preset";

export interface PresetChoice {
  /** `undefined` if no preset is known to work. */
  readonly name: string | undefined;
  readonly answer: string;
}

/** Returns an arm's preset; `undefined` if presets were not compared. */
export function armPreset({ circumstances, choices }: Arm): string | undefined {
  const preset = circumstances[PRESET_PATH] ?? choices[PRESET_PATH];
  return preset === undefined ? undefined : String(preset);
}

interface TriedPreset {
  readonly name: string;
  readonly arm: Arm;
  /** PDR. */
  readonly share: number;
}

/** Chooses the best preset; `undefined` if presets were not compared. */
export function choosePreset({ arms }: Study): PresetChoice | undefined {
  const tried = arms.filter((arm) => arm.protocol === PERIODIC_ARM && armPreset(arm) !== undefined);
  if (tried.length === 0) return undefined;
  const measured = tried.flatMap((arm): readonly TriedPreset[] => {
    const share = compareArmsBySeed(arm, arm, deliveryRatioMetric)?.one;
    return share === undefined ? [] : [{ arm, share, name: armPreset(arm)! }];
  });
  const [best, ...others] = measured.toSorted((a, b) => b.share - a.share);
  if (best === undefined)
    return { name: undefined, answer: "Not known: most nodes are out of reach with each, or there was no time." };
  const isAsGood = ({ arm, share }: TriedPreset) =>
    best.share - share < MIN_RELEVANT_DIFFERENCE ||
    compareArmsBySeed(best.arm, arm, deliveryRatioMetric)?.isEverLess !== false;
  const good = [best, ...others.filter(isAsGood)];
  const worse = others.filter((one) => !good.includes(one));
  const chosen = good.reduce((least, one) => (meanChannelLoad(one) < meanChannelLoad(least) ? one : least));
  const unmeasured = tried.filter((arm) => !measured.some((one) => one.arm === arm));
  const answer = good.length === 1 ? describeClearWinner(best, worse) : describeTie(chosen, good, worse);
  return { name: chosen.name, answer: `${answer}${describeUnmeasured(unmeasured)}` };
}

/** A failed arm means a partitioned mesh; the others ran out of time. */
function describeUnmeasured(arms: readonly Arm[]): string {
  const names = (hasFailed: boolean) =>
    joinList(arms.filter((arm) => (arm.hasFailed === true) === hasFailed).map((arm) => armPreset(arm)!));
  const [apart, untried] = [names(true), names(false)];
  return [
    apart === "" ? "" : ` With ${apart}, most nodes are out of reach.`,
    untried === "" ? "" : ` There was no time to try ${untried}.`,
  ].join("");
}

function meanChannelLoad({ arm }: TriedPreset): number {
  return compareArmsBySeed(arm, arm, channelLoadMetric)?.one ?? 1;
}

function describeClearWinner({ name, share, arm }: TriedPreset, worse: readonly TriedPreset[]): string {
  const more = worse.length === 0 ? "" : `, more than with ${formatPresets(worse)}`;
  const pairs = worse.map((other) => compareArmsBySeed(arm, other.arm, deliveryRatioMetric)!);
  const isSure = pairs.length > 0 && pairs.every(({ isMore }) => isMore === 1);
  const worlds = Math.min(...pairs.map(({ worlds }) => worlds));
  return `${name}: ${formatSharePercent(share)} of all readings arrive${more}${isSure ? formatConsistency(worlds) : ""}.`;
}

/** Among presets with a similar PDR, the one with the lowest channel load is chosen. */
function describeTie(chosen: TriedPreset, good: readonly TriedPreset[], worse: readonly TriedPreset[]): string {
  const alike = formatPresets(good.filter((one) => one !== chosen));
  const rest = worse.length === 0 ? "" : ` Fewer do with ${formatPresets(worse)}.`;
  return `${chosen.name}: ${formatSharePercent(chosen.share)} of all readings arrive, about as many as with ${alike}, and the channel is busy for least time (${formatSharePercent(meanChannelLoad(chosen))}).${rest}`;
}

/** "MediumFast (75 %) and ShortFast (54 %)". */
function formatPresets(presets: readonly TriedPreset[]): string {
  return joinList(presets.map(({ name, share }) => `${name} (${formatSharePercent(share)})`));
}
