/** Builds what each node has to send: the scenario's sensor or traffic generator, or that of its group. */

import { sumBy } from "../../../models/base/sums.ts";
import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { Sensor } from "../../../models/sensor/sensor.ts";
import { trafficGenerators } from "../../../models/sensor/traffic.ts";
import type { Destinations } from "../../../sim/destinations.ts";
import { nodeCurrents } from "../../../sim/energy/ledger.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import type { FileTexts } from "./file-texts.ts";
import { buildOtherSensors, type OtherSensor, readTogether } from "./other-sensors.ts";
import { buildSensor } from "./sensor.ts";

/** A sensor or traffic generator, with the path of its settings. */
export interface NodeSource extends Partial<Pick<NonNullable<Settings["traffic"]>, "from" | "to">> {
  readonly sensor: Sensor;
  readonly path: SettingPath;
  /** The sensors that are read together with it. */
  readonly others?: readonly OtherSensor[] | undefined;
}

/** What a node sends, and where. */
export interface Sender extends NodeSource {
  readonly destinations?: Destinations;
}

export interface NodeSources {
  /** The first sensor or, without one, the first generator. It decides what samples are for all protocols. */
  readonly main: Sensor;
  /** The scenario's own, then those of the groups; without `none`. */
  readonly all: readonly NodeSource[];
  /** A node's source by its groups, unless a generator's `from` selects it; later groups take precedence. */
  of(groups: readonly number[]): NodeSource;
}

/**
 * Builds the sources.
 * @throws SetupError for invalid settings, or if the samples of a group are of another type than the others
 */
export function buildNodeSources(settings: Settings, text: FileTexts): NodeSources {
  const buildSensing = (own: Settings["sensor"], path: SettingPath) => {
    const first = { settings: own, sensor: buildSensor(own, text, path), path };
    const isEmpty = own.kind === "none";
    const others = isEmpty ? undefined : settings.otherSensors && buildOtherSensors(settings.otherSensors, first, text);
    return { ...(others ? readTogether(first.sensor, others) : { sensor: first.sensor, others }), path, isEmpty };
  };
  const build = (
    { sensor, traffic }: { readonly [K in "sensor" | "traffic"]?: Settings[K] | undefined },
    at: SettingPath,
  ): (NodeSource & { readonly isEmpty?: boolean })[] => {
    const sensorPath = [...at, "sensor"];
    const path = [...at, "traffic"];
    const sensors = sensor === undefined ? [] : [buildSensing(sensor, sensorPath)];
    if (traffic === undefined) return sensors;
    // The settings were decoded with this kind's description.
    const generator = withSetupErrors(path, () => trafficGenerators[traffic.kind].build(traffic as never, undefined));
    return [...sensors, { sensor: generator, path, from: traffic.from, to: traffic.to }];
  };
  const common = build(settings, []);
  const byGroup = (settings.nodes.groups ?? []).map((group, index) => build(group, ["nodes", "groups", index]));
  const used = [common, ...byGroup].flat().filter(({ isEmpty }) => !isEmpty);
  const main = used.find(({ sensor }) => sensor.traffic === undefined) ?? used[0] ?? common[0];
  if (settings.otherSensors !== undefined && main.others === undefined)
    throw new SetupError(["otherSensors"], "other sensors without a first one", "a sensor", "make one of them sensor");
  for (const source of used) if (source !== common[0]) checkFurtherSource(source, main);
  const of = (groups: readonly number[]) =>
    [common, ...groups.map((group) => byGroup[group])].flat().findLast(({ from }) => from === undefined)!;
  const ungrouped = of([]);
  return { main: main.sensor, all: used, of: (groups) => (groups.length === 0 ? ungrouped : of(groups)) };
}

/** All nodes share one encoder and list of node names, and all messages to the subscribers one format. */
function checkFurtherSource({ sensor, path, to }: NodeSource, main: NodeSource): void {
  if (sensor.traffic !== undefined && main.sensor.traffic === undefined && to === undefined)
    throw new SetupError(
      path,
      `traffic without destinations beside ${main.path.join(".")}`,
      "either sensors or traffic generators in one scenario, unless the traffic has a to",
      "a protocol's messages to the subscribers have one format for all nodes; sensor: none silences a group",
    );
  if (isSymbolic(sensor) || isSymbolic(main.sensor))
    throw new SetupError(
      path,
      `${sensor.traffic ? "traffic" : "a group's own sensor"} in a scenario with texts, windows or several quantities`,
      "sensors that give single readings, or none",
      "all nodes share the table by which such samples are encoded",
    );
  if (sensor.nodeNames !== undefined)
    throw new SetupError(
      path,
      "a log that names its nodes",
      "a log of one node, or a synthetic sensor",
      "only the scenario's own sensor can name the nodes",
    );
}

/**
 * Our choice: about 5 GB. It holds on every machine, since random arrivals are drawn before `checkMemory` can run, and saturated traffic is
 * known only as it is sent.
 */
const MESSAGES_MAX = 20_000_000;

/**
 * @param saturated the messages of the saturated nodes, once the network is known
 * @throws SetupError if the generators of these nodes would make more messages than a run can record
 */
export function checkMessageCount(sources: readonly NodeSource[], durationUs: number, saturated = 0): void {
  const generators = sources.filter(({ sensor: { traffic } }) => traffic !== undefined && !traffic.isSaturated);
  const messages = generators.reduce((sum, { sensor }) => sum + durationUs / sensor.periodUs, saturated);
  if (messages <= MESSAGES_MAX) return;
  if (saturated > 0)
    throw new SetupError(
      ["duration"],
      `over ${Math.floor(messages / 1e6)} million messages in a run with saturated traffic`,
      `at most ${MESSAGES_MAX / 1e6} million`,
      "shorten duration; minutes suffice to measure a saturated channel",
    );
  const fastest = generators.reduce((a, b) => (b.sensor.periodUs < a.sensor.periodUs ? b : a));
  throw new SetupError(
    [...fastest.path, "every"],
    `about ${Math.round(messages / 1e6)} million messages in the run`,
    `at most ${MESSAGES_MAX / 1e6} million`,
    "shorten duration or lengthen every; for an overloaded channel, use kind: saturated",
  );
}

/** Our choice: at some 90 bytes each, more do not fit in V8's largest default heap, of 4 GB. */
export const EPISODES_MAX = 50_000_000;

/** @throws SetupError if the sensors of these nodes would draw more episodes than the heap holds */
export function checkEpisodeTotal(sources: readonly NodeSource[], durationUs: number): void {
  const episodesOf = ({ sensor }: NodeSource) => durationUs / (sensor.episodeCycleUs ?? Number.POSITIVE_INFINITY);
  const episodes = sumBy(sources, episodesOf);
  if (episodes <= EPISODES_MAX) return;
  const busiest = sources.reduce((a, b) => (episodesOf(b) > episodesOf(a) ? b : a));
  throw new SetupError(
    [...busiest.path, "episode", "every"],
    `about ${Math.round(episodes / 1e6)} million episodes in the network`,
    `at most ${EPISODES_MAX / 1e6} million`,
    "make episodes rarer or longer, or shorten duration",
  );
}

/** From a node's boot until the first fault, or until its radio could have emptied its battery. */
export function undisturbedUs({ nodes, medium, durationUs, faults = [] }: WorldSpec, node: number): number {
  const { battery, board, bootUs } = nodes[node];
  const { receiveA, transmitA } = nodeCurrents(board, medium.kind);
  const largestA = Math.max(receiveA, ...transmitA.map(([, currentA]) => currentA));
  const endUs = faults.reduce((first, { atUs }) => Math.min(first, atUs), durationUs);
  return Math.min(endUs - bootUs, ((battery?.capacityC ?? Infinity) / largestA) * US_PER_S);
}
