/** Builds a study's arms from a plan and its results, independent of storage. */

import { type Arm, MEASURES, type Measures, type Parameters, type Study, type SweptValue } from "../study.ts";
import { unflattenMetrics } from "./flat-metrics.ts";

/**
 * Returns a function that reads one result's measures from numbers in these columns.
 * @param more further metrics to include
 */
export function createMeasuresReader(
  columns: readonly string[],
  more: readonly string[] = [],
): (numbers: ArrayLike<number>) => Measures {
  const isRequested = (metric: string) => MEASURES.includes(metric) || more.includes(metric);
  const wanted = columns.flatMap((name, index) => (isRequested(name.split(".")[0]!) ? [index] : []));
  const names = wanted.map((index) => columns[index]!);
  return (numbers) => unflattenMetrics(names, (index) => numbers[wanted[index]!] ?? Number.NaN) as unknown as Measures;
}

/** An arm in one cell. */
export interface PlacedArm {
  readonly arm: number;
  readonly protocol: string;
  /** The cell's swept values. */
  readonly parameters: () => Parameters;
}

/**
 * Returns the swept parameters that each arm depends on: those equal in all its cells. Protocols with identical settings share an arm; only
 * the first protocol's cells count.
 */
export function parametersByArm(cells: Iterable<PlacedArm>): ReadonlyMap<number, Parameters> {
  const found = new Map<number, { readonly protocol: string; readonly own: { [path: string]: SweptValue } }>();
  for (const { arm, protocol, parameters } of cells) {
    const known = found.get(arm);
    if (known !== undefined && known.protocol !== protocol) continue;
    const here = parameters();
    if (known === undefined) found.set(arm, { protocol, own: { ...here } });
    else for (const path of Object.keys(known.own)) if (known.own[path] !== here[path]) delete known.own[path];
  }
  return new Map([...found].map(([arm, { own }]) => [arm, own]));
}

/**
 * Returns a function that splits parameters into tuned parameters and factors.
 * @param isSwept filters out settings that are not part of an arm
 */
export function createParameterSplitter(
  { axes }: Pick<Study, "axes">,
  isSwept: (path: string) => boolean = () => true,
) {
  const chosen = new Set(axes.filter(({ isChoice }) => isChoice).flatMap(({ paths }) => paths));
  return (parameters: Parameters = {}): Pick<Arm, "choices" | "circumstances"> => {
    const own = Object.entries(parameters).filter(([path]) => isSwept(path));
    return {
      choices: Object.fromEntries(own.filter(([path]) => chosen.has(path))),
      circumstances: Object.fromEntries(own.filter(([path]) => !chosen.has(path))),
    };
  };
}
