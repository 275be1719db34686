/** Selects the scenario settings that the what-if panel offers, with their steps. */

import { US_PER_DAY } from "../../../../../models/base/units.ts";
import { createMedium } from "../../../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../../../sim/world-spec.ts";
import { build } from "../../../../run/setup/build.ts";
import { isWithin, overriddenPaths } from "../../../../scenario/network-overrides.ts";
import { refusingOutOfRange, type Scenario } from "../../../../scenario/resolved.ts";
import { isInference } from "../../../../study/candidates.ts";
import type { AdjustableSetting, AdjustableSettings, RunSpec } from "../messages.ts";
import {
  batterySetting,
  hasRelays,
  listeningSetting,
  localNetworkSetting,
  lossSetting,
  nodeCountSetting,
  presetSetting,
  relayPowerSetting,
  type Sleepers,
} from "./movable/network-settings.ts";
import type { ReadableSettings } from "./movable/setting-steps.ts";
import { thresholdSetting } from "./movable/threshold-setting.ts";
import { openRunSpec, setupErrorToRefusal } from "./open-spec.ts";
import { listVaryingSections } from "./repeat-comparison.ts";
import { dutyCycleMode } from "./site-layout.ts";

/** Larger worlds are not built for inspection, since a link may carry any size. Our choice. */
const MAX_NODES = 1000;
const MAX_DURATION_US = 31 * US_PER_DAY;

type Nodes = WorldSpec["nodes"];
/** Whether the scenario accepts these overrides. */
type IsValid = (set: readonly string[]) => boolean;

/**
 * Lists the settings that can affect the result, most influential first.
 * @throws {Refusal} if the scenario is invalid or its world cannot be built
 */
export function listAdjustableSettings(spec: RunSpec): AdjustableSettings {
  const opened = openRunSpec(spec);
  const { scenario } = opened.opened;
  const { settings } = scenario;
  const nodes = settings.nodes.count ?? null;
  const durationUs = settings.duration ?? null;
  const isLarge = (nodes ?? 0) > MAX_NODES || (durationUs ?? 0) > MAX_DURATION_US;
  return {
    title: settings.title,
    settings: isLarge ? settingsFromText(scenario) : settingsFromWorld(spec, opened),
    omitted: [...listVaryingSections(scenario), ...(scenario.tune === undefined ? [] : ["tune"])],
    inherited: inheritedOverrides(scenario),
    nodes,
    durationUs,
  };
}

function inheritedOverrides({ derived }: Scenario): readonly string[] {
  return derived.flatMap(({ path, value }) => (path === "warmup" ? `warmup=${value}` : []));
}

/** Drops a setting that would not reach all protocols and nodes, since some have their own value. */
function unlessOverridden(setting: AdjustableSetting | undefined, scenario: Scenario): AdjustableSetting | undefined {
  const { protocols, nodes } = scenario.settings;
  const overridden = [
    ...Object.keys(protocols).flatMap((name) => overriddenPaths(scenario, name)),
    ...(nodes.groups?.some(({ battery }) => battery !== undefined) ? ["battery"] : []),
  ];
  const paths = setting?.steps.flatMap(({ set }) => set.map((assignment) => assignment.split("=")[0])) ?? [];
  return paths.some((path) => overridden.some((own) => isWithin(path, own))) ? undefined : setting;
}

function settingsFromText(scenario: Scenario): readonly AdjustableSetting[] {
  const { readable } = scenario;
  return [
    listeningSetting(scenario, { leaves: true, relays: true }),
    thresholdSetting(scenario),
    unlessOverridden(batterySetting(readable), scenario),
    lossSetting(readable),
  ].flatMap((setting) => setting ?? []);
}

function settingsFromWorld(spec: RunSpec, opened: ReturnType<typeof openRunSpec>): readonly AdjustableSetting[] {
  const { scenario, text } = opened.opened;
  let world: WorldSpec;
  try {
    world = build(scenario, text).world;
  } catch (error) {
    throw setupErrorToRefusal(error, opened);
  }
  const current = settingsByKind(scenario, world, (set) => tryBuildWorld(spec, set) !== undefined);
  const relays = unlessOverridden(relayPowerSetting(scenario.readable), scenario);
  if (relays === undefined) return current.flatMap((setting) => setting ?? []);
  const switched = relays.steps[1 - relays.own].set;
  const other = tryBuildWorld(spec, switched);
  if (other === undefined || !relayPowerMatters((relays.own === 1 ? world : other.world).nodes))
    return current.flatMap((setting) => setting ?? []);
  const alternative = settingsByKind(
    other,
    other.world,
    (set) => tryBuildWorld(spec, [...switched, ...set]) !== undefined,
  );
  return mergeByRelayPower(current, alternative, relays);
}

/**
 * False if all nodes reach a gateway directly or none has a battery.
 * @param nodes with mains-powered relays
 */
function relayPowerMatters(nodes: Nodes): boolean {
  return hasRelays(nodes) && nodes.some(({ battery }) => battery !== undefined);
}

function findSleepers({ nodes, medium }: WorldSpec): Sleepers {
  const built = createMedium(medium);
  const areLeaves = nodes.flatMap(({ battery, isLeaf }, node) =>
    battery === undefined ? [] : [isLeaf === true || dutyCycleMode(built, node) === "asleep"],
  );
  return { leaves: areLeaves.includes(true), relays: areLeaves.includes(false) };
}

/** For language models, batteries and sensors are irrelevant. */
function isInferenceOnly({ protocols }: ReadableSettings): boolean {
  return Object.values(protocols as { readonly [name: string]: { readonly kind: string } }).every(isInference);
}

/** One slot per kind of setting, most influential first. */
function settingsByKind(scenario: Scenario, world: WorldSpec, isValid: IsValid) {
  const { readable } = scenario;
  if (isInferenceOnly(readable)) return [localNetworkSetting(readable), lossSetting(readable)];
  return [
    listeningSetting(scenario, findSleepers(world)),
    thresholdSetting(scenario),
    keepValidSteps(unlessOverridden(presetSetting(readable), scenario), isValid),
    unlessOverridden(batterySetting(readable), scenario),
    keepValidSteps(nodeCountSetting(readable), isValid),
    lossSetting(readable),
  ];
}

/** For numeric settings only the adjacent steps are tested; each stands for all steps on its side. */
function keepValidSteps(setting: AdjustableSetting | undefined, isValid: IsValid): AdjustableSetting | undefined {
  if (setting === undefined) return undefined;
  const { steps, own, isOrdered } = setting;
  const isNeighbourValid = [own - 1, own + 1].map((next) => steps[next] === undefined || isValid(steps[next].set));
  const validSteps = steps.filter((step, i) => {
    if (i === own) return true;
    return isOrdered ? isNeighbourValid[i < own ? 0 : 1] : isValid(step.set);
  });
  return validSteps.length < 2 ? undefined : { ...setting, steps: validSteps, own: validSteps.indexOf(steps[own]) };
}

/** Builds the world with further overrides; `undefined` on any error. */
function tryBuildWorld(spec: RunSpec, set: readonly string[]): (Scenario & { readonly world: WorldSpec }) | undefined {
  try {
    const { scenario, text } = openRunSpec({ ...spec, set: [...(spec.set ?? []), ...set] }).opened;
    return { ...scenario, world: build(refusingOutOfRange(scenario), text).world };
  } catch {
    return undefined;
  }
}

/** Merges the settings for both kinds of relay power. Those that differ depend on the relay switch. */
function mergeByRelayPower(
  current: readonly (AdjustableSetting | undefined)[],
  alternative: readonly (AdjustableSetting | undefined)[],
  relays: AdjustableSetting,
): readonly AdjustableSetting[] {
  const isSame = (i: number) => JSON.stringify(current[i]) === JSON.stringify(alternative[i]);
  const relayIndex = isSame(0)
    ? Number(current[0] !== undefined)
    : [current[0], alternative[0]].filter((setting) => setting !== undefined).length;
  const onlyAtStep = (some: AdjustableSetting | undefined, step: number) =>
    some === undefined ? [] : [{ ...some, onlyWith: { setting: relayIndex, step } }];
  const all = current.flatMap((setting, i) =>
    isSame(i) ? (setting ?? []) : [...onlyAtStep(setting, relays.own), ...onlyAtStep(alternative[i], 1 - relays.own)],
  );
  return all.toSpliced(relayIndex, 0, relays);
}
