/** State of the what-if panel, and its conversion to scenario overrides. */
import { formatCountOf } from "../../../../../models/base/number-format.ts";
import { joinList } from "../../../../../models/base/text-format.ts";
import { WHAT_IF_SEEDS_MAX } from "../../../../../reports/page/embedded-simulator.ts";
import type { AdjustableSetting, AdjustableSettings, FaultEntry, RunSpec, SiteNode } from "../messages.ts";

/** A scenario with the user's changes. */
export interface WhatIfState {
  readonly asked: RunSpec;
  readonly adjustable: AdjustableSettings;
  /** Step index for each setting. */
  readonly stepIndices: readonly number[];
  /** Node positions, if moved. */
  readonly placed?: readonly NodePosition[];
  /** Other `--set` overrides from a shared link, such as node positions. */
  readonly brought?: readonly string[];
  /** The `faults` setting as JSON, if changed. */
  readonly faults?: string;
  /** The scenario's original `faults`, if known. */
  readonly ownFaults?: string;
}

/** In metres. */
export type NodePosition = Pick<SiteNode, "role" | "x" | "y" | "z" | "floorHeightM">;

/** Returns the state without changes. */
export function baselineState(spec: RunSpec, adjustable: AdjustableSettings): WhatIfState {
  return { asked: spec, adjustable, stepIndices: adjustable.settings.map(({ own }) => own) };
}

/** Removes the what-if overrides from a spec. */
export function baselineSpec({ moved = 0, ...spec }: RunSpec): RunSpec {
  return moved === 0 ? spec : { ...spec, set: spec.set!.slice(0, -moved) };
}

export function haveSameOverrides(a: RunSpec, b: RunSpec): boolean {
  return `${a.set ?? []}` === `${b.set ?? []}`;
}

/**
 * Rebuilds the state from a spec's what-if overrides.
 * @param baseline the state without changes
 */
export function restoreState(baseline: WhatIfState, { set = [], moved = 0 }: RunSpec): WhatIfState {
  const unmatched = new Set(moved === 0 ? [] : set.slice(-moved));
  const { settings, inherited } = baseline.adjustable;
  const stepIndices = settings.map(({ steps, own }) => {
    const step = steps.findIndex((step) => step.set.length > 0 && step.set.every((change) => unmatched.has(change)));
    for (const change of steps[step]?.set ?? []) unmatched.delete(change);
    return step < 0 ? own : step;
  });
  const faults = [...unmatched].findLast((override) => override.startsWith(FAULTS_PREFIX));
  const brought = [...unmatched].filter((override) => override !== faults && !inherited.includes(override));
  return {
    ...baseline,
    stepIndices,
    ...(brought.length > 0 && { brought }),
    ...(faults !== undefined && { faults: faults.slice(FAULTS_PREFIX.length) }),
  };
}

/** Sets a setting to a step. Changing the node count resets positions and faults. */
export function withStep(state: WhatIfState, setting: number, step: number): WhatIfState {
  const changesNodeCount = state.adjustable.settings[setting].steps.some(({ set }) =>
    set.some((override) => override.startsWith("nodes.count=")),
  );
  const { placed: _placed, brought: _brought, faults: _faults, ...reset } = state;
  return { ...(changesNodeCount ? reset : state), stepIndices: state.stepIndices.with(setting, step) };
}

/** Sets the node positions, including any added gateways. */
export function withPositions(
  { brought: _replaced, ...state }: WhatIfState,
  placed: readonly NodePosition[],
): WhatIfState {
  return { ...state, placed };
}

/**
 * Sets the faults.
 * @param before the previous faults
 */
export function withFaults(
  { faults: old, ownFaults, ...state }: WhatIfState,
  faults: readonly FaultEntry[],
  before: readonly FaultEntry[],
): WhatIfState {
  const own = old === undefined ? JSON.stringify(before) : ownFaults;
  const now = JSON.stringify(faults);
  return { ...state, ...(own !== undefined && { ownFaults: own }), ...(now !== own && { faults: now }) };
}

/** Whether a setting applies: battery relays have a listening interval, sleepy leaves a poll interval. */
export function isSettingVisible({ adjustable, stepIndices }: WhatIfState, setting: number): boolean {
  const { onlyWith } = adjustable.settings[setting];
  return onlyWith === undefined || stepIndices[onlyWith.setting] === onlyWith.step;
}

export interface WhatIfChange {
  /** Start of the sentence: "listening", "battery". */
  readonly doing: string;
  readonly label: string;
  /** The previous value, unless the label implies it. */
  readonly before?: string;
}

/** Lists the differences from the scenario. */
export function listChanges(state: WhatIfState): readonly WhatIfChange[] {
  const moved = activeSteps(state).flatMap(({ setting: { name, doing = name, steps, own }, step }) =>
    step === own ? [] : [{ doing, label: steps[step].label, before: steps[own].label }],
  );
  const { placed, brought = [], faults } = state;
  const isPlaced = placed !== undefined || brought.some((override) => override.startsWith(PLACEMENT_PREFIX));
  const others = brought.filter((override) => !/^nodes\.(?:count|gateways|placement)=/.test(override));
  const faultText =
    faults === "[]"
      ? { doing: "without", label: "faults" }
      : { doing: "with", label: "faults injected in the animation" };
  return [
    ...moved,
    ...(isPlaced ? [{ doing: "nodes", label: "as placed on the map" }] : []),
    ...(faults === undefined ? [] : [faultText]),
    ...(others.length > 0 ? [{ doing: "with", label: others.join(", ") }] : []),
  ];
}

/** Returns the spec to simulate. */
export function toRunSpec(state: WhatIfState): RunSpec {
  const steps = activeSteps(state).flatMap(({ setting, step }) => setting.steps[step].set);
  const set = [...steps, ...siteOverrides(state)];
  if (set.length === 0) return state.asked;
  return { ...state.asked, set: [...(state.asked.set ?? []), ...set], moved: set.length };
}

/** As many seeds as the README's sweeps have. Our choice. */
const USUAL_SEEDS = 5;

/** The number of seeds to simulate. It is fixed beforehand, so that Student's intervals hold. */
export function countSeeds({ seeds = 1 }: RunSpec): number {
  return seeds > 1 ? Math.min(seeds, WHAT_IF_SEEDS_MAX) : USUAL_SEEDS;
}

/** Why the baseline's figures may differ from those of the report, advice or file that it came from; "" if they do not. */
export function describeOrigin({ asked: spec, adjustable: { omitted } }: WhatIfState): string {
  const { unlike = [], seeds = countSeeds(spec) } = spec;
  const otherSeeds =
    seeds === countSeeds(spec) ? [] : `The report has ${formatCountOf(seeds, "seed")}, so its figures differ.`;
  const sections = joinList(omitted.map((section) => `“${section}”`));
  const notRun = omitted.length === 0 ? [] : `A page does not run the scenario’s ${sections}; a terminal does.`;
  return [unlike, otherSeeds, notRun].flat().join(" ");
}

const PLACEMENT_PREFIX = "nodes.placement=";
const FAULTS_PREFIX = "faults=";
/** Centimetres are precise enough and keep the scenario short. */
const CM_PER_M = 100;

/** The changes made in the animation. They are compared with the baseline over the same measured time. */
function siteOverrides(state: WhatIfState): readonly string[] {
  const changes = [...positionOverrides(state), ...faultOverrides(state)];
  return changes.length === 0 ? [] : [...state.adjustable.inherited, ...changes];
}

/** Overrides for the dragged layout, shifted to start at (0, 0). */
function positionOverrides({ placed, adjustable, brought = [] }: WhatIfState): readonly string[] {
  if (placed === undefined) return brought;
  const left = Math.min(...placed.map(({ x }) => x));
  const low = Math.min(...placed.map(({ y }) => y));
  const formatMetres = (metres: number) => `${Math.round(metres * CM_PER_M) / CM_PER_M}m`;
  // Heights are rounded less, since that could change a node's floor.
  const formatHeight = (z: number | undefined) => (z === undefined ? "" : `,${Number(z.toFixed(6))}m`);
  const listOf = (some: readonly NodePosition[]) =>
    `[${some.map(({ x, y, z }) => `[${formatMetres(x - left)},${formatMetres(y - low)}${formatHeight(z)}]`).join(",")}]`;
  const gateways = placed.filter(({ role }) => role === "gateway");
  const nodes = placed.filter(({ role }) => role !== "gateway");
  return [
    // The count came from a file that is no longer read.
    ...(adjustable.nodes === null ? [`nodes.count=${nodes.length}`] : []),
    `nodes.gateways=${gateways.length}`,
    ...(placed[0].floorHeightM === undefined ? [] : [`channel.pathLoss.floorHeight=${placed[0].floorHeightM}m`]),
    `${PLACEMENT_PREFIX}{kind: points,nodes: ${listOf(nodes)},gateways: ${listOf(gateways)}}`,
  ];
}

function faultOverrides({ faults, placed = [] }: WhatIfState): readonly string[] {
  if (faults === undefined) return [];
  // With several gateways, "gateway" is named "gateway-1".
  const isOneOfSeveral = placed.filter(({ role }) => role === "gateway").length > 1;
  return [FAULTS_PREFIX + (isOneOfSeveral ? faults.replaceAll('"gateway"', '"gateway-1"') : faults)];
}

/** Settings that others depend on come first. */
function activeSteps(state: WhatIfState): readonly { readonly setting: AdjustableSetting; readonly step: number }[] {
  const { settings } = state.adjustable;
  const controlling = new Set(settings.map(({ onlyWith }) => onlyWith?.setting));
  const all = settings.map((setting, i) => ({ setting, step: state.stepIndices[i], i }));
  return all
    .filter(({ i }) => isSettingVisible(state, i))
    .toSorted((a, b) => +controlling.has(b.i) - +controlling.has(a.i));
}
