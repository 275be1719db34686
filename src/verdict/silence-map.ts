/** Maps the effect of report-by-exception on network lifetime over two swept settings. */
import type { Arm, Measures, SilencePair, Study, SweptAxis, Written } from "../experiment/sweep/study.ts";
import { kindOf, lifeYears, MARGIN, needOf } from "./need.ts";
import { bestOf, type Failing, failingOf, type MayMiss, serviceIn } from "./service.ts";
import { spreadOf } from "./spread.ts";

/** Lifetime is longer, equal within the margin, or shorter. */
export type Effect = "pays" | "same" | "costs";

export interface SilenceCell {
  /** Step indices on the two axes. */
  readonly across: number;
  readonly up: number;
  /** Median lifetime ratio of on-change to periodic reporting. Lifetimes are capped at the planning horizon. */
  readonly factor: number;
  readonly effect: Effect;
  /** Whether all seeds show this effect. */
  readonly isAgreed: boolean;
  readonly worlds: number;
  /** Median time to first node death. */
  readonly yearsWithAll: number;
  readonly yearsWithChanges: number;
  /** Set if either arm fails the reliability target, so that lifetime alone does not decide. */
  readonly failing?: { readonly isQuiet: boolean; readonly why: Failing };
}

export interface SilenceMap {
  readonly pair: SilencePair;
  /** The sampling interval if it is swept, otherwise the first axis. */
  readonly across: SweptAxis;
  readonly up: SweptAxis;
  readonly cells: readonly SilenceCell[];
}

const SAMPLING = "sensor.every";

/** Builds the map; `undefined` unless exactly two numeric settings are swept and two protocols differ only in suppression. */
export function silenceMapOf(study: Study): SilenceMap | undefined {
  const [pair] = study.silencePairs ?? [];
  const swept = study.axes.filter(({ steps }) => steps.length > 1);
  if (pair === undefined || swept.length !== 2 || !swept.every(isNumeric)) return undefined;
  if (kindOf(study) !== "firstBattery") return undefined;
  const [across, up] = swept.toSorted((a, b) => rankOf(a) - rankOf(b)) as [SweptAxis, SweptAxis];
  const mayMiss = study.verdict?.mayMiss;
  const cells = across.steps.flatMap(([x], i) =>
    up.steps.flatMap(([y], j) => {
      const at = (protocol: string) =>
        study.arms.find((arm) => arm.protocol === protocol && valueIn(arm, across) === x && valueIn(arm, up) === y);
      const [all, changes] = [at(pair.everyReading), at(pair.changes)];
      return all === undefined || changes === undefined ? [] : cellOf({ across: i, up: j }, { all, changes, mayMiss });
    }),
  );
  return cells.length === 0 ? undefined : { pair, across, up, cells };
}

const rankOf = ({ paths }: SweptAxis): number => (paths[0] === SAMPLING ? 0 : 1);

function valueIn({ choices, circumstances }: Arm, { paths }: SweptAxis): Written | undefined {
  return choices[paths[0]!] ?? circumstances[paths[0]!];
}

/** A single setting with numeric values, with or without a unit. */
function isNumeric({ paths, steps }: SweptAxis): boolean {
  return paths.length === 1 && steps.every(([value]) => /^-?[\d.]+(e-?\d+)?( \S+)?$/.test(String(value)));
}

interface Compared {
  readonly all: Arm;
  readonly changes: Arm;
  readonly mayMiss: MayMiss;
}

/** Empty if no seed has both arms. */
function cellOf(place: Pick<SilenceCell, "across" | "up">, compared: Compared): readonly SilenceCell[] {
  const { all, changes } = compared;
  const positions = all.worlds.flatMap((world, i) => (world && changes.worlds[i] ? [i] : []));
  if (positions.length === 0) return [];
  const of = (arm: Arm, value: (world: Measures) => number) => positions.map((i) => value(arm.worlds[i]!));
  const need = (world: Measures) => needOf(world, "firstBattery");
  const [before, after] = [of(all, need), of(changes, need)];
  const factors = before.map((one, i) => one / after[i]!);
  const years = (arm: Arm) => spreadOf(of(arm, (world) => lifeYears(world) ?? Number.POSITIVE_INFINITY))!.median;
  const factor = spreadOf(factors)!.median;
  const failing = failingAmong(compared, positions);
  return [
    {
      ...place,
      factor,
      effect: effectOf(factor),
      isAgreed: new Set(factors.map(effectOf)).size === 1,
      worlds: positions.length,
      yearsWithAll: years(all),
      yearsWithChanges: years(changes),
      ...(failing && { failing }),
    },
  ];
}

function effectOf(factor: number): Effect {
  if (1 / factor < 1 - MARGIN) return "pays";
  return factor < 1 - MARGIN ? "costs" : "same";
}

/** A failure of the periodic arm takes precedence: suppression is then more than a saving. */
function failingAmong({ all, changes, mayMiss }: Compared, positions: readonly number[]): SilenceCell["failing"] {
  const services = [all, changes].map((arm) => serviceIn(arm, positions));
  const best = bestOf(services);
  const [loud, quiet] = services.map((service) => failingOf(service, best, mayMiss));
  if (loud !== undefined) return { isQuiet: false, why: loud };
  return quiet === undefined ? undefined : { isQuiet: true, why: quiet };
}
