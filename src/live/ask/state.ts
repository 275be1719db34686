/** State of the what-if panel, and its conversion to scenario overrides. */
import type { Asked, FaultEntry, MovableSetting, SettingsShown, ShownNode } from "../messages.ts";

/** A scenario with the user's changes. */
export interface State {
  readonly asked: Asked;
  readonly shown: SettingsShown;
  /** Step index for each setting. */
  readonly chosen: readonly number[];
  /** Node positions, if moved. */
  readonly placed?: readonly Placed[];
  /** Other `--set` overrides from a shared link, such as node positions. */
  readonly brought?: readonly string[];
  /** The `faults` setting as JSON, if changed. */
  readonly faults?: string;
  /** The scenario's original `faults`, if known. */
  readonly ownFaults?: string;
}

/** In metres. */
export type Placed = Pick<ShownNode, "role" | "x" | "y">;

/** Returns the state without changes. */
export function asItIs(asked: Asked, shown: SettingsShown): State {
  return { asked, shown, chosen: shown.settings.map(({ own }) => own) };
}

/** Removes the what-if overrides from a spec. */
export function unmoved({ moved = 0, ...asked }: Asked): Asked {
  return moved === 0 ? asked : { ...asked, set: asked.set!.slice(0, -moved) };
}

/**
 * Rebuilds the state from a spec's what-if overrides.
 * @param own the baseline state
 */
export function restored(own: State, { set = [], moved = 0 }: Asked): State {
  const left = new Set(moved === 0 ? [] : set.slice(-moved));
  const { settings } = own.shown;
  const chosen = settings.map(({ steps, own: before }) => {
    const step = steps.findIndex((one) => one.set.length > 0 && one.set.every((change) => left.has(change)));
    for (const change of steps[step]?.set ?? []) left.delete(change);
    return step < 0 ? before : step;
  });
  const faults = [...left].findLast((one) => one.startsWith(FAULTS));
  const brought = [...left].filter((one) => one !== faults);
  return {
    ...own,
    chosen,
    ...(brought.length > 0 && { brought }),
    ...(faults !== undefined && { faults: faults.slice(FAULTS.length) }),
  };
}

/** Sets a setting to a step. Changing the node count resets positions and faults. */
export function moved({ placed, brought, faults, ...state }: State, setting: number, step: number): State {
  const decidesNumber = state.shown.settings[setting]!.steps.some(({ set }) =>
    set.some((one) => one.startsWith("nodes.count=")),
  );
  return {
    ...state,
    chosen: state.chosen.with(setting, step),
    ...(placed !== undefined && !decidesNumber && { placed }),
    ...(brought !== undefined && !decidesNumber && { brought }),
    ...(faults !== undefined && !decidesNumber && { faults }),
  };
}

/** Sets the node positions, including any added gateways. */
export function withPlaces({ brought: _replaced, ...state }: State, placed: readonly Placed[]): State {
  return { ...state, placed };
}

/**
 * Sets the faults.
 * @param before the previous faults
 */
export function withFaults(
  { faults: old, ownFaults, ...state }: State,
  faults: readonly FaultEntry[],
  before: readonly FaultEntry[],
): State {
  const own = old === undefined ? JSON.stringify(before) : ownFaults;
  const now = JSON.stringify(faults);
  return { ...state, ...(own !== undefined && { ownFaults: own }), ...(now !== own && { faults: now }) };
}

/** Whether a setting applies: battery relays have a listening interval, sleepy leaves a poll interval. */
export function isThere({ shown, chosen }: State, setting: number): boolean {
  const { onlyWith } = shown.settings[setting]!;
  return onlyWith === undefined || chosen[onlyWith.setting] === onlyWith.step;
}

export interface Change {
  /** Start of the sentence: "listening", "battery". */
  readonly doing: string;
  readonly label: string;
  /** The previous value, unless the label implies it. */
  readonly before?: string;
  /** For faults only: whether they are all temporary. */
  readonly isPassing?: boolean;
}

/** Lists the differences from the scenario. */
export function changesIn(state: State): readonly Change[] {
  const moved = stepsIn(state).flatMap(({ setting: { name, doing = name, steps, own }, step }) =>
    step === own ? [] : [{ doing, label: steps[step]!.label, before: steps[own]!.label }],
  );
  const { placed, brought = [], faults } = state;
  const isPlaced = placed !== undefined || brought.some((one) => one.startsWith(PLACEMENT));
  const others = brought.filter((one) => !/^nodes\.(?:count|gateways|placement)=/.test(one));
  return [
    ...moved,
    ...(isPlaced ? [{ doing: "nodes", label: "as put on the map" }] : []),
    ...(faults === undefined
      ? []
      : [
          {
            ...(faults === "[]"
              ? { doing: "without", label: "faults" }
              : { doing: "with", label: "what is broken in the animation" }),
            isPassing: isPassing(state),
          },
        ]),
    ...(others.length > 0 ? [{ doing: "with", label: others.join(", ") }] : []),
  ];
}

/** Whether faults were only added, each one-off and temporary. */
function isPassing({ faults = "[]", ownFaults = "[]" }: State): boolean {
  const entriesIn = (text: string) => JSON.parse(text) as readonly FaultEntry[];
  const own = new Set(entriesIn(ownFaults).map((entry) => JSON.stringify(entry)));
  const added = entriesIn(faults).filter((entry) => !own.delete(JSON.stringify(entry)));
  return own.size === 0 && added.every((entry) => entry.for !== undefined && entry.at !== undefined);
}

/** Returns the spec to simulate. */
export function askedIn(state: State): Asked {
  const steps = stepsIn(state).flatMap(({ setting, step }) => setting.steps[step]!.set);
  const set = [...steps, ...placesSet(state), ...faultsSet(state)];
  if (set.length === 0) return state.asked;
  return { ...state.asked, set: [...(state.asked.set ?? []), ...set], moved: set.length };
}

/** Returns the shell command that gives the same digests. */
export function commandIn(state: State): string {
  const typed = stepsIn(state).map(({ setting, step }) => setting.steps[step]!.typed);
  // Overrides from a link are untrusted, so quote them.
  const placed = [...placesSet(state), ...faultsSet(state)].map((one) => ` --set '${one.replaceAll("'", "'\\''")}'`);
  return [state.shown.command, ...typed, ...placed].join("");
}

const PLACEMENT = "nodes.placement=";
const FAULTS = "faults=";
/** Centimetres are precise enough and keep the command short. */
const CM = 100;

/** Lengths cannot be negative, so the layout is shifted to start at (0, 0). */
function placesSet({ placed, shown, brought = [] }: State): readonly string[] {
  if (placed === undefined) return brought;
  const [left, low] = [Math.min(...placed.map(({ x }) => x)), Math.min(...placed.map(({ y }) => y))];
  const written = (metres: number) => `${Math.round(metres * CM) / CM}m`;
  const listOf = (some: readonly Placed[]) =>
    `[${some.map(({ x, y }) => `[${written(x - left)},${written(y - low)}]`).join(",")}]`;
  const gateways = placed.filter(({ role }) => role === "gateway");
  const nodes = placed.filter(({ role }) => role !== "gateway");
  return [
    // The count came from a file that is no longer read.
    ...(shown.nodes === null ? [`nodes.count=${nodes.length}`] : []),
    `nodes.gateways=${gateways.length}`,
    `${PLACEMENT}{kind: points,nodes: ${listOf(nodes)},gateways: ${listOf(gateways)}}`,
  ];
}

function faultsSet({ faults, placed = [] }: State): readonly string[] {
  if (faults === undefined) return [];
  // With several gateways, "gateway" is named "gateway-1".
  const isOneOfSeveral = placed.filter(({ role }) => role === "gateway").length > 1;
  return [FAULTS + (isOneOfSeveral ? faults.replaceAll('"gateway"', '"gateway-1"') : faults)];
}

/** Settings that others depend on come first. */
function stepsIn(state: State): readonly { readonly setting: MovableSetting; readonly step: number }[] {
  const { settings } = state.shown;
  const deciding = new Set(settings.map(({ onlyWith }) => onlyWith?.setting));
  const all = settings.map((setting, i) => ({ setting, step: state.chosen[i]!, i }));
  return all.filter(({ i }) => isThere(state, i)).toSorted((a, b) => +deciding.has(b.i) - +deciding.has(a.i));
}
