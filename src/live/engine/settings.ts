/** Selects the scenario settings that the what-if panel offers, with their steps. */
import { mediumOf } from "../../../sim/radio/media.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { build } from "../../experiment/build/build.ts";
import { commandOf } from "../../library/command.ts";
import { isWriter } from "../../verdict/contest.ts";
import type { Asked, MovableSetting, SettingsShown } from "../messages.ts";
import { inWords, openAsked, requestOf } from "./asked.ts";
import { batteryOf, countOf, listeningOf, lossOf, networkOf, presetOf, type Sleepers } from "./movable/others.ts";
import { hasRelays, relaysOf } from "./movable/relays.ts";
import { reportsOf } from "./movable/reports.ts";
import type { Readable } from "./movable/step.ts";
import { listeningOf as waitingOf } from "./site.ts";

/** Larger worlds are not built for inspection, since a link may carry any size. Our choice. */
const MOST_NODES = 1000;
const LONGEST_US = 31 * 86_400_000_000;

type Nodes = WorldSpec["nodes"];
/** Whether the scenario accepts these overrides. */
type IsBorne = (set: readonly string[]) => boolean;

/**
 * Lists the settings that can affect the result, most influential first.
 * @throws {Refusal} if the scenario is invalid or its world cannot be built
 */
export function settingsShown(asked: Asked): SettingsShown {
  const opened = openAsked(asked);
  const { settings } = opened.opened.scenario;
  const nodes = settings.nodes.count ?? null;
  const durationUs = settings.duration ?? null;
  const isLarge = (nodes ?? 0) > MOST_NODES || (durationUs ?? 0) > LONGEST_US;
  return {
    title: settings.title,
    settings: isLarge ? withoutWorld(opened.opened.scenario) : withWorld(asked, opened),
    command: `npx ${commandOf(requestOf(asked))}`,
    nodes,
    durationUs,
  };
}

interface Described {
  readonly readable: Readable;
  readonly sensorUnit: string | undefined;
}

function withoutWorld({ readable, sensorUnit }: Described): readonly MovableSetting[] {
  return [
    listeningOf(readable, { leaves: true, relays: true }),
    reportsOf(readable, sensorUnit),
    batteryOf(readable),
    lossOf(readable),
  ].flatMap((one) => one ?? []);
}

function withWorld(asked: Asked, opened: ReturnType<typeof openAsked>): readonly MovableSetting[] {
  const { scenario, text } = opened.opened;
  let world: WorldSpec;
  try {
    world = build(scenario, text).world;
  } catch (error) {
    throw inWords(error, opened);
  }
  const own = kindsOf(scenario, world, (set) => worldWith(asked, set) !== undefined);
  const relays = relaysOf(scenario.readable);
  if (relays === undefined) return own.flatMap((one) => one ?? []);
  const switched = relays.steps[1 - relays.own]!.set;
  const other = worldWith(asked, switched);
  if (other === undefined || !mattersIn((relays.own === 1 ? world : other.world).nodes))
    return own.flatMap((one) => one ?? []);
  const others = kindsOf(other, other.world, (set) => worldWith(asked, [...switched, ...set]) !== undefined);
  return eitherOf(own, others, relays);
}

/**
 * False if all nodes reach a gateway directly or none has a battery.
 * @param nodes with mains-powered relays
 */
function mattersIn(nodes: Nodes): boolean {
  return hasRelays(nodes) && nodes.some(({ battery }) => battery !== undefined);
}

function sleepersIn({ nodes, medium }: WorldSpec): Sleepers {
  const built = mediumOf(medium);
  const areLeaves = nodes.flatMap(({ battery, isLeaf }, node) =>
    battery === undefined ? [] : [isLeaf === true || waitingOf(built, node) === "asleep"],
  );
  return { leaves: areLeaves.includes(true), relays: areLeaves.includes(false) };
}

/** For language models, batteries and sensors are irrelevant. */
function isOfWriters({ protocols }: Readable): boolean {
  return Object.values(protocols as { readonly [name: string]: { readonly kind: string } }).every(isWriter);
}

/** One slot per kind of setting, most influential first. */
function kindsOf({ readable, sensorUnit }: Described, world: WorldSpec, isBorne: IsBorne) {
  if (isOfWriters(readable)) return [networkOf(readable), lossOf(readable)];
  return [
    listeningOf(readable, sleepersIn(world)),
    reportsOf(readable, sensorUnit),
    borne(presetOf(readable), isBorne),
    batteryOf(readable),
    borne(countOf(readable), isBorne),
    lossOf(readable),
  ];
}

/** For numeric settings only the adjacent steps are tested; each stands for all steps on its side. */
function borne(setting: MovableSetting | undefined, isBorne: IsBorne): MovableSetting | undefined {
  if (setting === undefined) return undefined;
  const { steps, own, isOrdered } = setting;
  const isNextBorne = [own - 1, own + 1].map((next) => steps[next] === undefined || isBorne(steps[next].set));
  const kept = steps.filter((step, i) => {
    if (i === own) return true;
    return isOrdered ? isNextBorne[i < own ? 0 : 1] : isBorne(step.set);
  });
  return kept.length < 2 ? undefined : { ...setting, steps: kept, own: kept.indexOf(steps[own]!) };
}

/** Builds the world with further overrides; `undefined` on any error. */
function worldWith(asked: Asked, set: readonly string[]): (Described & { readonly world: WorldSpec }) | undefined {
  try {
    const { scenario, text } = openAsked({ ...asked, set: [...(asked.set ?? []), ...set] }).opened;
    return { ...scenario, world: build(scenario, text).world };
  } catch {
    return undefined;
  }
}

/** Merges the settings for both kinds of relay power. Those that differ depend on the relay switch. */
function eitherOf(
  own: readonly (MovableSetting | undefined)[],
  others: readonly (MovableSetting | undefined)[],
  relays: MovableSetting,
): readonly MovableSetting[] {
  const isSame = (i: number) => JSON.stringify(own[i]) === JSON.stringify(others[i]);
  const place = isSame(0)
    ? Number(own[0] !== undefined)
    : [own[0], others[0]].filter((one) => one !== undefined).length;
  const only = (some: MovableSetting | undefined, step: number) =>
    some === undefined ? [] : [{ ...some, onlyWith: { setting: place, step } }];
  const all = own.flatMap((one, i) =>
    isSame(i) ? (one ?? []) : [...only(one, relays.own), ...only(others[i], 1 - relays.own)],
  );
  return all.toSpliced(place, 0, relays);
}
