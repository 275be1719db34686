/** Builds the nodes of a network: names, hardware, boot times, clocks and sensors. */

import type { Sensor } from "../../../models/sensor/sensor.ts";
import { deriveKey, type RngKey, streamKey, uniform } from "../../../sim/base/chance.ts";
import { US_PER_MS } from "../../../sim/base/units.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { Equipment } from "./equipment.ts";
import { withSetupErrors } from "./setup-error.ts";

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
 * @param equipmentOf returns a node's hardware for its groups
 */
export function buildNodes(
  vertices: readonly Vertex[],
  sensor: Sensor,
  equipmentOf: (groups: readonly number[]) => Equipment,
  settings: NodeSettings,
): NodeSpec[] {
  const bootKey = streamKey(settings.seed, "boot");
  const clockKey = streamKey(settings.seed, "clock");
  const sensorKey = streamKey(settings.dataSeed ?? settings.seed, "sensor");
  const phaseKey = streamKey(settings.seed, "sensor-phase");
  let sensing = 0;
  // Relays boot first: leaves would otherwise spend years of lifetime calling parents that are still down.
  const hasLeaves = vertices.some(({ isLeaf }) => isLeaf);
  return vertices.map(({ name, isGateway, isOnMains = isGateway, isLeaf = false, groups = [] }) => {
    const { board, accelerator, parts, awake, battery, panel } = equipmentOf(groups);
    const bootUs = hasLeaves && !isLeaf ? 0 : Math.floor(uniform(deriveKey(bootKey, name), 0) * settings.bootSpreadUs);
    const clockDriftPpm = (2 * uniform(deriveKey(clockKey, name), 0) - 1) * settings.clockDriftPpm;
    if (isGateway) return { name, isGateway, board, battery: undefined, sensor: undefined, bootUs, clockDriftPpm };
    const phase = settings.samplingPhase === "aligned" ? 0 : uniform(deriveKey(phaseKey, name), 0);
    const phaseUs = Math.floor(phase * sensor.periodUs);
    const key = deriveKey(sensorKey, name);
    const original = settings.originals?.get(name);
    const turnUs = original === undefined ? 0 : logOffsetUs(key, sensor);
    const startUs = bootUs + phaseUs + turnUs;
    const series = withSetupErrors(["sensor"], () =>
      sensor.series(original ?? name, sensing++, key, startUs, settings.durationUs),
    );
    const power = isOnMains ? { battery: undefined } : { battery, panel };
    return {
      name,
      isGateway,
      isLeaf,
      board,
      accelerator,
      parts,
      awake,
      ...power,
      sensor: series,
      bootUs,
      clockDriftPpm,
    };
  });
}

/** A random offset within the log's length, so that a copy is not in phase with its original. */
function logOffsetUs(key: RngKey, { durationUs = 0 }: Sensor): number {
  return Math.floor(uniform(deriveKey(key, "copy"), 0) * durationUs);
}

/** The run length, in whole ms, that lets every node take every sample of a series. */
export function durationForSeries(seriesUs: number, periodUs: number, bootSpreadUs: number): number {
  return Math.ceil((seriesUs + periodUs + bootSpreadUs) / US_PER_MS + 1) * US_PER_MS;
}
