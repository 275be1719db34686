/** Plans the second run of `lifetime: followed`: how far it goes, and what restricts its skips. */

import { sumBy } from "../../../models/base/sums.ts";
import { S_PER_DAY, US_PER_DAY, US_PER_S } from "../../../models/base/units.ts";
import { boundingBox } from "../../../models/placement/placement.ts";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import type { NodeSpec, WorldSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { MAXIMUM_TIME_US } from "../../scenario/units.ts";
import { visitSettings } from "../../scenario/visit-settings.ts";
import { SetupError } from "../base/setup-error.ts";
import { EPISODES_MAX, type NodeSource } from "../site/node-sources.ts";
import { durationForSeries } from "../site/nodes.ts";
import type { AssignedTracks } from "../site/track-site.ts";

const US_PER_YEAR = 365 * US_PER_DAY;
/** The default horizon is at most this: longer than any built-in shelf life. Our choice. */
const HORIZON_MAX_US = 30 * US_PER_YEAR;
/** The default horizon where inputs follow the calendar: every season once. Our choice. */
const DATED_HORIZON_US = US_PER_YEAR;
/** Samples are numbered with 32-bit integers. */
const SAMPLES_MAX = 2 ** 30;
/** The kinds of fault that `survivesSkips` accepts, as scenarios name them. */
const SKIPPABLE_FAULTS = ["down", "jammed", "partition", "duplicated", "delayed", "corrupted"];

/** Times are in µs. */
export interface LifePlan {
  /** Calendar time at which the life ends at the latest. */
  readonly horizonUs: number;
  /** Whether recorded data end there, so that a longer horizon would not help. */
  readonly endsWithData: boolean;
  readonly maySkip: boolean;
  /** The longest time scale of a random process or of sampling. */
  readonly cycleUs: number;
  /** The most simulation time for which samples can be drawn. */
  readonly sampledMaxUs: number;
  /** The world with samples for this much simulation time, and with faults up to the horizon. */
  worldFor(sampledUs: number): WorldSpec;
}

interface LifeSite {
  /** The world of the ordinary run. */
  readonly world: WorldSpec;
  /** The source of each node that is no gateway. */
  readonly senders: readonly NodeSource[];
  readonly trackFiles: readonly AssignedTracks[];
  populate(sampledUs: number, calendarUs: number): { nodes: readonly NodeSpec[]; faults: readonly WorldFault[] };
}

/**
 * Returns `undefined` unless the life is followed.
 * @throws SetupError if no node has a battery, or the horizon lies within the ordinary run
 */
export function planLife(settings: Settings, { world, senders, trackFiles, populate }: LifeSite): LifePlan | undefined {
  const { lifetime } = settings;
  if (lifetime?.kind !== "followed") return undefined;
  if (world.nodes.every(({ battery }) => battery === undefined))
    throw new SetupError(["lifetime"], "followed, but no node has a battery", "projected", "see nodes.mains");
  if (lifetime.horizon !== undefined && lifetime.horizon * US_PER_DAY < world.durationUs)
    throw new SetupError(["lifetime", "horizon"], "a time within the ordinary run", "at least duration");
  const sensors = [...new Set(senders.map(({ sensor }) => sensor))];
  const dataEndsUs = [
    ...sensors.flatMap((sensor) => durationForSeries(sensor, settings.nodes) ?? []),
    ...trackFiles.map(({ file }) => file.rows.reduce((lastUs, { atUs }) => Math.max(lastUs, atUs), 0)),
  ];
  const dataEndUs = dataEndsUs.length === 0 ? Infinity : Math.max(...dataEndsUs);
  const shelfLifeS = world.nodes.reduce((most, { battery }) => Math.max(most, battery?.shelfLifeS ?? 0), 0);
  const wantedUs = Math.min(writtenHorizonUs(settings), shelfLifeS * US_PER_S);
  const horizonUs = Math.ceil(Math.max(world.durationUs, Math.min(wantedUs, dataEndUs)));
  const episodesPerUs = sumBy(senders, ({ sensor }) => 1 / (sensor.episodeCycleUs ?? Infinity));
  let latest: WorldSpec | undefined;
  return {
    horizonUs,
    endsWithData: dataEndUs <= wantedUs,
    maySkip: lifetime.skip && dataEndsUs.length === 0 && findDatedInput(settings) === undefined,
    cycleUs: Math.max(longestTimeScaleUs(settings), crossingUs(world)),
    sampledMaxUs: Math.min(
      MAXIMUM_TIME_US,
      EPISODES_MAX / episodesPerUs,
      ...sensors.map(({ periodUs }) => periodUs * SAMPLES_MAX),
    ),
    worldFor(sampledUs) {
      if (latest?.durationUs === sampledUs) return latest;
      const { nodes, faults } = populate(sampledUs, horizonUs);
      latest = {
        ...world,
        nodes,
        ...(faults.length > 0 && { faults }),
        durationUs: sampledUs,
        digestWindowUs: sampledUs,
      };
      return latest;
    },
  };
}

/** A part of a followed life that cannot be skipped. */
export interface DirectSpan {
  /** In words, such as "solar panels". */
  readonly cause: string;
  readonly path: string;
  /** The latest time at which it ends, counted from the start of the life. */
  readonly spanUs: number;
}

/** Finds from the settings alone what prevents skips; `undefined` if nothing does, or if the life is not followed. */
export function findDirectSpan(settings: Settings): DirectSpan | undefined {
  const { lifetime, faults = [], battery, duration = 0 } = settings;
  if (lifetime?.kind !== "followed") return undefined;
  const shelfLifeUs = "shelfLife" in battery ? battery.shelfLife * S_PER_DAY * US_PER_S : Infinity;
  const horizonUs = Math.min(writtenHorizonUs(settings), shelfLifeUs);
  const whole = lifetime.skip ? findDatedInput(settings) : { cause: "skip: false", path: "lifetime.skip" };
  if (whole !== undefined) return { ...whole, spanUs: horizonUs };
  const spans = faults.flatMap((fault, entry) => {
    if (SKIPPABLE_FAULTS.includes(fault.kind)) return [];
    const endUs = (typeof fault.at === "number" ? fault.at : Infinity) + (("for" in fault && fault.for) || 0);
    return { cause: `a fault of the kind ${fault.kind}`, path: `faults.${entry}`, spanUs: Math.min(endUs, horizonUs) };
  });
  return spans.filter(({ spanUs }) => spanUs > duration).sort((a, b) => b.spanUs - a.spanUs)[0];
}

function writtenHorizonUs(settings: Settings): number {
  const { lifetime } = settings;
  if (lifetime?.kind === "followed" && lifetime.horizon !== undefined) return lifetime.horizon * US_PER_DAY;
  return findDatedInput(settings) === undefined ? HORIZON_MAX_US : DATED_HORIZON_US;
}

/** Finds an input that depends on the date. It prevents skips, which advance the date only for batteries and faults. */
function findDatedInput({ battery, sensor, nodes }: Settings): Omit<DirectSpan, "spanUs"> | undefined {
  const owners = [{ battery, sensor, mobility: nodes.mobility }, ...(nodes.groups ?? [])];
  const has = (settings: object | undefined, key: string) =>
    (settings as { [key: string]: unknown })?.[key] !== undefined;
  if (owners.some((owner) => has(owner.battery, "solar"))) return { cause: "solar panels", path: "battery.solar" };
  if (owners.some((owner) => has(owner.sensor, "file"))) return { cause: "recorded data", path: "sensor.file" };
  if (owners.some((owner) => owner.mobility?.kind === "file"))
    return { cause: "recorded tracks", path: "nodes.mobility" };
  return undefined;
}

function longestTimeScaleUs(settings: Settings): number {
  let longestUs = 0;
  visitSettings(settings, (parameter, path, owner) => {
    const value = owner[path.at(-1)!];
    if (parameter.type === "quantity" && parameter.isTimeScale && typeof value === "number")
      longestUs = Math.max(longestUs, value);
  });
  return longestUs;
}

/** The time in which the slowest moving node could cross the site. */
function crossingUs({ movement, positions = [] }: WorldSpec): number {
  if (movement === undefined) return 0;
  const speedMps = movement.tracks.reduce((least, track) => Math.min(least, track?.speedMaxMps || Infinity), Infinity);
  const { left, right, bottom, top } = boundingBox(positions);
  return (Math.max(right - left, top - bottom) / speedMps) * US_PER_S;
}
