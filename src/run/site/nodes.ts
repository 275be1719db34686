/** Builds the nodes of a network: names, hardware, boot times, clocks and sensors. */

import { deriveKey, type RngKey, streamKey, uniform } from "../../../models/base/random.ts";
import { US_PER_MS } from "../../../models/base/units.ts";
import type { Position } from "../../../models/placement/placement.ts";
import type { Sensor } from "../../../models/sensor/sensor.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import type { Equipment } from "./equipment.ts";
import type { Sender } from "./node-sources.ts";

export interface NodeSettings {
  readonly seed: string;
  /** Seed of the sensor data. Default: `seed`. */
  readonly dataSeed?: string;
  readonly bootSpreadUs: number;
  readonly clockDriftPpm: number;
  readonly samplingPhase: "random" | "aligned";
  readonly durationUs: number;
  /** Maps a copied node to the original whose readings it replays with a time offset. */
  readonly originals?: ReadonlyMap<string, string>;
  /** In vertex order, if there are any. */
  readonly positions?: readonly Position[] | undefined;
}

/** A vertex of the network that becomes a node. */
export interface Vertex {
  readonly name: string;
  readonly isGateway: boolean;
  /** Whether it has no battery. Default: true only for gateways. */
  readonly isOnMains?: boolean;
  /** Whether it never relays. Default: false. */
  readonly isLeaf?: boolean;
  /** Its group indices, ascending. */
  readonly groups?: readonly number[];
}

/**
 * Builds the nodes in vertex order. Boot time, clock drift and sampling phase are drawn by name. A series starts at boot plus phase, so
 * that none loses its beginning.
 * @param senderOf returns a node's source, if it has one
 * @param equipmentOf returns a node's hardware for its groups
 */
export function buildNodes(
  vertices: readonly Vertex[],
  senderOf: (vertex: number) => Sender | undefined,
  equipmentOf: (groups: readonly number[]) => Equipment,
  settings: NodeSettings,
): NodeSpec[] {
  const bootKey = streamKey(settings.seed, "boot");
  const clockKey = streamKey(settings.seed, "clock");
  const sensorKey = streamKey(settings.dataSeed ?? settings.seed, "sensor");
  const sharedKey = deriveKey(deriveKey(sensorKey, ""), "shared");
  const phaseKey = streamKey(settings.seed, "sensor-phase");
  let sensing = 0;
  // Relays boot first: leaves would otherwise spend years of lifetime calling parents that are still down.
  const hasLeaves = vertices.some(({ isLeaf }) => isLeaf);
  return vertices.map(({ name, isGateway, isOnMains = isGateway, isLeaf = false, groups = [] }, vertex) => {
    const { battery, panel, boot, ...hardware } = equipmentOf(groups);
    const { board } = hardware;
    // A message to a gateway that has yet to boot would count against connectionless protocols.
    const bootsFirst = isGateway || (hasLeaves && !isLeaf);
    const bootUs = bootsFirst ? 0 : Math.floor(uniform(deriveKey(bootKey, name), 0) * settings.bootSpreadUs);
    const clockDriftPpm = (2 * uniform(deriveKey(clockKey, name), 0) - 1) * settings.clockDriftPpm;
    const power = isOnMains ? { battery: undefined } : { battery, panel, ...(boot && { boot }) };
    const node: NodeSpec = isGateway
      ? { name, isGateway, board, battery: undefined, sensor: undefined, bootUs, clockDriftPpm }
      : { name, isGateway, isLeaf, ...hardware, ...power, sensor: undefined, bootUs, clockDriftPpm };
    const sender = senderOf(vertex);
    const index = isGateway ? 0 : sensing++;
    if (sender === undefined) return node;
    const { sensor, path, destinations, others } = sender;
    // A log of messages or of changes has no period, and so no phase.
    const lacksPeriod = sensor.holdsValues || (sensor.hasRecordedTimes && sensor.texts !== undefined);
    const isAligned = settings.samplingPhase === "aligned" || lacksPeriod;
    const phase = isAligned ? 0 : uniform(deriveKey(phaseKey, name), 0);
    const phaseUs = Math.floor(phase * sensor.periodUs);
    const key = deriveKey(sensorKey, name);
    const original = settings.originals?.get(name);
    const offsetUs = original === undefined ? 0 : logOffsetUs(key, sensor);
    const startUs = sensor.isSynchronous ? settings.bootSpreadUs : bootUs + phaseUs + offsetUs;
    const position = settings.positions?.[vertex];
    const site = { sharedKey, bootUs, clockRate: clockRateOf(clockDriftPpm), ...(position && { position }) };
    const series = withSetupErrors(path, () =>
      sensor.series(original ?? name, index, key, startUs, settings.durationUs, site),
    );
    const otherSensors = others?.map(({ settings: { name: own }, sensor: other }) => {
      const ownSite = { ...site, sharedKey: deriveKey(sharedKey, own) };
      // A log starts at an offset, whereas generated readings start with the node.
      const ownStartUs = other.durationUs === undefined ? bootUs + phaseUs : startUs;
      return other.series(original ?? name, index, deriveKey(key, own), ownStartUs, settings.durationUs, ownSite);
    });
    return { ...node, sensor: series, ...(otherSensors && { otherSensors }), ...(destinations && { destinations }) };
  });
}

/** A random offset within the log's length, so that a copy is not in phase with its original. */
function logOffsetUs(key: RngKey, { durationUs = 0 }: Sensor): number {
  return Math.floor(uniform(deriveKey(key, "copy"), 0) * durationUs);
}

function clockRateOf(driftPpm: number): number {
  return 1 + driftPpm / 1e6;
}

/** The run length, in whole ms, that lets every node take every sample of a series; `undefined` if that is unbounded. */
export function durationForSeries(
  { durationUs: seriesUs, periodUs, hasRecordedTimes }: Sensor,
  { bootSpread, clockDrift }: Pick<Settings["nodes"], "bootSpread" | "clockDrift">,
): number | undefined {
  if (seriesUs === undefined) return undefined;
  const slowestLastUs = (seriesUs - periodUs) / clockRateOf(hasRecordedTimes ? 0 : -clockDrift);
  return Math.ceil((Math.max(seriesUs, slowestLastUs) + periodUs + bootSpread) / US_PER_MS + 1) * US_PER_MS;
}

/** The sensing nodes: numbered, or named by a log and copied if the scenario has more. */
export interface SensingNodes {
  readonly names: readonly string[];
  /** Maps a copy's name to the log's node whose readings it replays. */
  readonly originals: ReadonlyMap<string, string>;
}

/**
 * Names the sensing nodes.
 * @param site names from a placement or topology file, if any
 * @throws SetupError if there are fewer nodes than the log has
 */
export function nameSensingNodes(
  { count, prefix }: Settings["nodes"],
  { nodeNames }: Sensor,
  site?: readonly string[],
): SensingNodes {
  if (nodeNames === undefined) {
    if (site !== undefined) return { names: site, originals: new Map() };
    return { names: Array.from({ length: count ?? 1 }, (_, i) => `${prefix}-${i + 1}`), originals: new Map() };
  }
  if (count !== undefined && count < nodeNames.length) {
    throw new SetupError(
      ["nodes", "count"],
      String(count),
      `at least ${nodeNames.length}, the number of distinct nodes in the sensor's file`,
      "omit the count; above that number, nodes are copied",
    );
  }
  return withCopies(nodeNames, count ?? nodeNames.length);
}

/** Copies round-robin ("pump-2" is the first copy of "pump"), so adding one changes no other name. */
function withCopies(logNames: readonly string[], count: number): SensingNodes {
  const names = [...logNames];
  const originals = new Map<string, string>();
  const taken = new Set(logNames);
  const numbers = logNames.map(() => 2);
  for (let i = 0; names.length < count; i = (i + 1) % logNames.length) {
    while (taken.has(`${logNames[i]}-${numbers[i]}`)) numbers[i]++;
    const name = `${logNames[i]}-${numbers[i]}`;
    taken.add(name);
    names.push(name);
    originals.set(name, logNames[i]);
  }
  return { names, originals };
}

/** Describes the copied nodes. */
export function copyAssumptions({ names, originals }: SensingNodes): string[] {
  if (originals.size === 0) return [];
  const [first] = originals;
  return [
    `The log has ${names.length - originals.size} nodes, the scenario ${names.length}: ${originals.size} are copies (${first[0]} of ${first[1]}), each with its original's readings from a random offset in the log, wrapping around at its end.`,
  ];
}
