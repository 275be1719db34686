/** Which settings differ between two scenarios, and which of them a run can take up on its way. */
import { findCustomKind, redefinesAccelerator } from "../../scenario/own-kinds.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError } from "../build/setup-error.ts";

/**
 * Protocol settings that can change on a running node, because nothing in flight or negotiated depends on them. This excludes vector
 * packing, hop limits, the keep-alive sent in CONNECT, and the sizes of buffers that may be full.
 */
export const FORKABLE_SETTINGS = [
  "threshold",
  "delta",
  "filter.scope",
  "jitter",
  "qos",
  "decimals",
  "queueMessages",
  "inflightMessages",
  "responseTimeout",
  "reconnectMin",
  "reconnectMax",
] as const;

export type SettingPath = readonly string[];

/** What a fork changes. */
export interface ForkChanges {
  readonly seed: boolean;
  readonly sensor: boolean;
  /** Names of the protocols whose settings change. */
  readonly protocols: readonly string[];
}

/**
 * Compares the settings before and after a fork.
 * @param readable the new settings in scenario-file form, for messages
 * @throws SetupError for the first setting that cannot change mid-run
 */
export function changesBetween(before: Settings, after: Settings, readable: unknown = after): ForkChanges {
  const paths = differingPaths(before, after).filter(([first]) => first !== "title");
  for (const path of paths) if (!canChange(path, after)) throw unchangeableError(path, readable);
  return {
    seed: paths.some(([first]) => first === "seed"),
    sensor: paths.some(([first]) => first === "sensor"),
    protocols: [...new Set(paths.flatMap(([first, name]) => (first === "protocols" ? [name] : [])))],
  };
}

/** Paths of the leaf settings that differ, in the order of `before`. */
export function differingPaths(before: unknown, after: unknown, path: SettingPath = []): SettingPath[] {
  if (!isGroup(before) || !isGroup(after)) return Object.is(before, after) ? [] : [path];
  const names = new Set([...Object.keys(before), ...Object.keys(after)]);
  return [...names].flatMap((name) => differingPaths(before[name], after[name], [...path, name]));
}

function canChange([first, name, ...inner]: SettingPath, { protocols }: Settings): boolean {
  if (first === "protocols") {
    // Nodes of user-defined protocols are recreated with the new settings.
    const own = findCustomKind("protocol", protocols[name]?.kind);
    if (inner[0] === "accelerator") return redefinesAccelerator(own?.model);
    const isOwn = inner.length > 0 && own !== undefined;
    return isOwn ? !["kind", "from", "encoder"].includes(inner[0]) : FORKABLE_SETTINGS.some((one) => one === inner.join("."));
  }
  return first === "seed" || first === "sensor";
}

function unchangeableError(path: SettingPath, readable: unknown): SetupError {
  const value = path.reduce<unknown>((at, name) => (isGroup(at) ? at[name] : undefined), readable);
  const nothing = value === undefined || value === null;
  return new SetupError(
    path,
    nothing ? "nothing" : isGroup(value) ? "other settings" : String(value),
    "the value with which the run began",
    `a fork may change the seed, the sensor, and of its protocols ${FORKABLE_SETTINGS.join(", ")}`,
  );
}

function isGroup(value: unknown): value is { readonly [name: string]: unknown } {
  return typeof value === "object" && value !== null;
}
