/** What somebody has moved, and what is to be simulated for it. */
import type { Asked, FaultEntry, MovableSetting, SettingsShown, ShownNode } from "../messages.ts";

/** A scenario with the steps to which its settings are moved. */
export interface State {
  readonly asked: Asked;
  readonly shown: SettingsShown;
  /** A step for each setting. */
  readonly chosen: readonly number[];
  /** Left out: nodes stand where the scenario puts them. */
  readonly placed?: readonly Placed[];
  /** Further changes that a link brought, as after `--set`: such as where somebody else has put nodes. */
  readonly brought?: readonly string[];
  /** What goes wrong, as `faults` of a scenario; left out: what the scenario says. */
  readonly faults?: string;
  /** What it says itself, where that is known. */
  readonly ownFaults?: string;
}

/** Where a node was put, m. */
export type Placed = Pick<ShownNode, "role" | "x" | "y">;

/** The scenario as it is. */
export function asItIs(asked: Asked, shown: SettingsShown): State {
  return { asked, shown, chosen: shown.settings.map(({ own }) => own) };
}

/** The scenario before somebody moved its settings. */
export function unmoved({ moved = 0, ...asked }: Asked): Asked {
  return moved === 0 ? asked : { ...asked, set: asked.set!.slice(0, -moved) };
}

/** The scenario as it is, with its settings where somebody has moved them. @param own as it is */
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

/** Places and faults are for the nodes that there were: of another number, they are as the scenario has them. */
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

/** With nodes where somebody has put them, and gateways that somebody has added. */
export function withPlaces({ brought: _replaced, ...state }: State, placed: readonly Placed[]): State {
  return { ...state, placed };
}

/** With other faults. @param before what went wrong until now */
export function withFaults(
  { faults: old, ownFaults, ...state }: State,
  faults: readonly FaultEntry[],
  before: readonly FaultEntry[],
): State {
  const own = old === undefined ? JSON.stringify(before) : ownFaults;
  const now = JSON.stringify(faults);
  return { ...state, ...(own !== undefined && { ownFaults: own }), ...(now !== own && { faults: now }) };
}

/** Whether a setting is there: relays on batteries have a listening interval, sleeping sensors a poll interval. */
export function isThere({ shown, chosen }: State, setting: number): boolean {
  const { onlyWith } = shown.settings[setting]!;
  return onlyWith === undefined || chosen[onlyWith.setting] === onlyWith.step;
}

export interface Change {
  /** Begins a sentence about it: "listening", "battery". */
  readonly doing: string;
  readonly label: string;
  /** Left out: that is said by the label. */
  readonly before?: string;
  /** Of what breaks: whether all of it is over after a while. Left out: it is a setting. */
  readonly isPassing?: boolean;
}

/** What differs from the scenario. */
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

/** Whether faults were only added, and each of them strikes once and is over after a while. */
function isPassing({ faults = "[]", ownFaults = "[]" }: State): boolean {
  const entriesIn = (text: string) => JSON.parse(text) as readonly FaultEntry[];
  const own = new Set(entriesIn(ownFaults).map((entry) => JSON.stringify(entry)));
  const added = entriesIn(faults).filter((entry) => !own.delete(JSON.stringify(entry)));
  return own.size === 0 && added.every((entry) => entry.for !== undefined && entry.at !== undefined);
}

/** What is to be simulated. */
export function askedIn(state: State): Asked {
  const steps = stepsIn(state).flatMap(({ setting, step }) => setting.steps[step]!.set);
  const set = [...steps, ...placesSet(state), ...faultsSet(state)];
  if (set.length === 0) return state.asked;
  return { ...state.asked, set: [...(state.asked.set ?? []), ...set], moved: set.length };
}

/** What gives the same digests in a terminal. */
export function commandIn(state: State): string {
  const typed = stepsIn(state).map(({ setting, step }) => setting.steps[step]!.typed);
  // What a link brought may be anything: in quotes, shells leave it alone.
  const placed = [...placesSet(state), ...faultsSet(state)].map((one) => ` --set '${one.replaceAll("'", "'\\''")}'`);
  return [state.shown.command, ...typed, ...placed].join("");
}

const PLACEMENT = "nodes.placement=";
const FAULTS = "faults=";
/** Centimetres are as exact as anybody puts up a node, and keep the command short. */
const CM = 100;

/** Lengths have no sign: the field is moved so that its corner is at 0 m, 0 m. */
function placesSet({ placed, shown, brought = [] }: State): readonly string[] {
  if (placed === undefined) return brought;
  const [left, low] = [Math.min(...placed.map(({ x }) => x)), Math.min(...placed.map(({ y }) => y))];
  const written = (metres: number) => `${Math.round(metres * CM) / CM}m`;
  const listOf = (some: readonly Placed[]) =>
    `[${some.map(({ x, y }) => `[${written(x - left)},${written(y - low)}]`).join(",")}]`;
  const gateways = placed.filter(({ role }) => role === "gateway");
  const nodes = placed.filter(({ role }) => role !== "gateway");
  return [
    // Else a file says how many there are, which is no longer read.
    ...(shown.nodes === null ? [`nodes.count=${nodes.length}`] : []),
    `nodes.gateways=${gateways.length}`,
    `${PLACEMENT}{kind: points,nodes: ${listOf(nodes)},gateways: ${listOf(gateways)}}`,
  ];
}

function faultsSet({ faults, placed = [] }: State): readonly string[] {
  if (faults === undefined) return [];
  // Once there is another, the only gateway has a number.
  const isOneOfSeveral = placed.filter(({ role }) => role === "gateway").length > 1;
  return [FAULTS + (isOneOfSeveral ? faults.replaceAll('"gateway"', '"gateway-1"') : faults)];
}

/** Those first on which others depend. */
function stepsIn(state: State): readonly { readonly setting: MovableSetting; readonly step: number }[] {
  const { settings } = state.shown;
  const deciding = new Set(settings.map(({ onlyWith }) => onlyWith?.setting));
  const all = settings.map((setting, i) => ({ setting, step: state.chosen[i]!, i }));
  return all.filter(({ i }) => isThere(state, i)).toSorted((a, b) => +deciding.has(b.i) - +deciding.has(a.i));
}
