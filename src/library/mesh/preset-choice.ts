/** Chooses the LoRa preset with the highest simulated PDR. */
import { listWords } from "../../../reports/protocols/words.ts";
import type { Arm, Study } from "../../experiment/sweep/study.ts";
import { busy, compared, delivered, shareWords, sure, WORTH } from "./compared.ts";
import { CLOCK } from "./draft-mesh.ts";

const PRESET = "radio.preset";

export interface PresetChoice {
  /** `undefined` if no preset is known to work. */
  readonly name: string | undefined;
  readonly answer: string;
}

/** Returns an arm's preset; `undefined` if presets were not compared. */
export function presetOf({ circumstances, choices }: Arm): string | undefined {
  const preset = circumstances[PRESET] ?? choices[PRESET];
  return preset === undefined ? undefined : String(preset);
}

interface TriedPreset {
  readonly name: string;
  readonly arm: Arm;
  /** PDR. */
  readonly share: number;
}

/** Chooses the best preset; `undefined` if presets were not compared. */
export function presetChoice({ arms }: Study): PresetChoice | undefined {
  const tried = arms.filter((arm) => arm.protocol === CLOCK && presetOf(arm) !== undefined);
  if (tried.length === 0) return undefined;
  const known = tried.flatMap((arm): readonly TriedPreset[] => {
    const share = compared(arm, arm, delivered)?.one;
    return share === undefined ? [] : [{ arm, share, name: presetOf(arm)! }];
  });
  const [best, ...others] = known.toSorted((a, b) => b.share - a.share);
  if (best === undefined)
    return { name: undefined, answer: "Not known: most nodes are out of reach with each, or there was no time." };
  const isAsGood = ({ arm, share }: TriedPreset) =>
    best.share - share < WORTH || compared(best.arm, arm, delivered)?.isEverLess !== false;
  const good = [best, ...others.filter(isAsGood)];
  const worse = others.filter((one) => !good.includes(one));
  const chosen = good.reduce((least, one) => (loadOf(one) < loadOf(least) ? one : least));
  const unknown = tried.filter((arm) => !known.some((one) => one.arm === arm));
  const answer = good.length === 1 ? clearly(best, worse) : amongGood(chosen, good, worse);
  return { name: chosen.name, answer: `${answer}${unknownWords(unknown)}` };
}

/** A failed arm means a partitioned mesh; the others ran out of time. */
function unknownWords(arms: readonly Arm[]): string {
  const names = (hasFailed: boolean) =>
    listWords(arms.filter((arm) => (arm.hasFailed === true) === hasFailed).map((arm) => presetOf(arm)!));
  const [apart, untried] = [names(true), names(false)];
  return [
    apart === "" ? "" : ` With ${apart}, most nodes are out of reach.`,
    untried === "" ? "" : ` There was no time to try ${untried}.`,
  ].join("");
}

function loadOf({ arm }: TriedPreset): number {
  return compared(arm, arm, busy)?.one ?? 1;
}

function clearly({ name, share, arm }: TriedPreset, worse: readonly TriedPreset[]): string {
  const more = worse.length === 0 ? "" : `, more than with ${presetsWords(worse)}`;
  const pairs = worse.map((other) => compared(arm, other.arm, delivered)!);
  const isSure = pairs.length > 0 && pairs.every(({ isMore }) => isMore === 1);
  const worlds = Math.min(...pairs.map(({ worlds }) => worlds));
  return `${name}: ${shareWords(share)} of all readings arrive${more}${isSure ? sure(worlds) : ""}.`;
}

/** Among presets with a similar PDR, the one with the lowest channel load is chosen. */
function amongGood(chosen: TriedPreset, good: readonly TriedPreset[], worse: readonly TriedPreset[]): string {
  const alike = presetsWords(good.filter((one) => one !== chosen));
  const rest = worse.length === 0 ? "" : ` Fewer do with ${presetsWords(worse)}.`;
  return `${chosen.name}: ${shareWords(chosen.share)} of all readings arrive, about as many as with ${alike}, and the channel is busy for least time (${shareWords(loadOf(chosen))}).${rest}`;
}

/** "MediumFast (75 %) and ShortFast (54 %)". */
function presetsWords(presets: readonly TriedPreset[]): string {
  return listWords(presets.map(({ name, share }) => `${name} (${shareWords(share)})`));
}
