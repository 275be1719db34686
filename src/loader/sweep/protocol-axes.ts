/** Which axes of a sweep each protocol depends on, so that the axes of different protocols are never crossed. */
import { readOverrides } from "../../scenario/overrides.ts";
import { isSettings } from "../../scenario/shape.ts";
import type { Parameters, SweptAxis, SweptValue } from "../../scenario/sweep/axis.ts";
import { formatAssignment } from "../../scenario/sweep/format-value.ts";
import { type Exclusion, pathsIn } from "./exclusion.ts";

/** Indices of axes, ascending. It is stored with a plan. */
export interface ProtocolAxes {
  /** The axes on which every protocol can depend. */
  readonly shared: readonly number[];
  /** Each protocol that has axes of its own, with those and the shared ones. */
  readonly byProtocol: readonly (readonly [protocol: string, axes: readonly number[]])[];
}

/** Assigns the axes. `together` and `except` can tie one to several protocols. */
export function assignAxes(axes: readonly SweptAxis[], except: readonly Exclusion[]): ProtocolAxes {
  const owners = axes.map(findOwners);
  const shared = [...axes.keys()].filter((axis) => owners[axis] === undefined);
  const tied = except.map((exclusion) =>
    pathsIn(exclusion).map((path) => axes.findIndex(({ paths }) => paths.includes(path))),
  );
  const byProtocol = [...new Set(owners.flatMap((names) => names ?? []))].map((protocol) => {
    const isOwn = (axis: number) => owners[axis]?.includes(protocol) ?? false;
    const isTied = (axis: number) => tied.some((some) => some.includes(axis) && some.some(isOwn));
    return [protocol, [...axes.keys()].filter((axis) => shared.includes(axis) || isOwn(axis) || isTied(axis))] as const;
  });
  return { shared, byProtocol };
}

/** The groups of axes whose combinations give all distinct runs. */
export function axisGroups({ shared, byProtocol }: ProtocolAxes): readonly (readonly number[])[] {
  return byProtocol.length === 0 ? [shared] : byProtocol.map(([, axes]) => axes);
}

/** The axes on which a protocol can depend. */
export function axesOf({ shared, byProtocol }: ProtocolAxes, protocol: string): readonly number[] {
  return byProtocol.find(([name]) => name === protocol)?.[1] ?? shared;
}

/** A cell's values without those of the axes that are not among `kept`. */
export function restrictToAxes(
  parameters: Parameters,
  axes: readonly SweptAxis[],
  kept: readonly number[],
): Parameters {
  const others = axes.flatMap(({ paths }, axis) => (kept.includes(axis) ? [] : paths));
  return Object.fromEntries(Object.entries(parameters).filter(([path]) => !others.includes(path)));
}

/** The protocols whose settings an axis varies; `undefined` if it can affect all. */
function findOwners({ paths, steps }: SweptAxis): readonly string[] | undefined {
  const owners: string[] = [];
  for (const [column, path] of paths.entries()) {
    const [section, name, key] = path.split(/[.[]/u);
    if (section !== "protocols" || name === undefined) return undefined;
    // The radio's defaults follow from the kinds of all protocols.
    if (key === "kind") return undefined;
    if (key === undefined && new Set(steps.map((step) => kindIn(path, step[column]))).size > 1) return undefined;
    owners.push(name);
  }
  return owners;
}

/** The kind in a protocol's whole entry: `undefined` if its name gives it, and `null` if the value removes the protocol. */
function kindIn(path: string, value: SweptValue): unknown {
  const entry = readOverrides([formatAssignment(path, value)], undefined).overrides[0]?.value;
  return isSettings(entry) ? entry.kind : entry;
}
