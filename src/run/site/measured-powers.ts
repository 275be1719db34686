/** Converts the qualities of measured links to received powers. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { fromDecibel, toDecibel } from "../../../models/base/maths.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import type { Fading } from "../../../models/channel/fading.ts";
import type { MeasuredGraph } from "../../../models/topology/topology.ts";
import type { PhysicalLayer } from "../../../sim/net/air/physical-layer.ts";
import type { RadioRows } from "../../../sim/net/air/power-rows.ts";
import { radioCatalogue } from "../../../sim/radio/catalogue.ts";
import { findRadio, type RadioChoice } from "../../../sim/radio/medium-factory.ts";
import type { RadioPowers } from "../../../sim/radio/radio-site.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";

/** Frame size that loss rates refer to unless the file states one, as for sensitivity. */
const FRAME_BYTES = 20;
/** Every radio goes from total loss to none within this SNR range. */
const SNR_RANGE_DB = [-60, 60] as const;
const BISECTION_STEPS = 50;
/** No finite power is free of loss under fading. Own choice: what a test of 1,000 frames cannot tell from none. */
const LEAST_FADED_LOSS = 0.001;
/** This margin keeps a power above a threshold when it is rounded. */
const ROUNDING_DB = 0.01;

/** Received power on the edges of a graph. */
export interface EdgePowers {
  /** The power at each neighbour of each vertex, parallel to the graph's `neighbours`. */
  receivedDbm(radios: RadioPowers): readonly (readonly number[])[];
  /** Computes {@link RadioRows.residualLoss}, if links have both a measured power and a measured loss. */
  residualLoss?(radios: RadioPowers): ReadonlyMap<number, number>;
  /** Whether the powers follow the transmit power. Otherwise the scenario's radio fixes them for other radios at the site. */
  readonly followsPower?: boolean;
  readonly assumptions: readonly string[];
}

/** The radio's PHY. Each kind takes its own settings. */
export function buildLayer(radio: RadioChoice): PhysicalLayer {
  return withSetupErrors(["radio"], () => radioCatalogue[radio.kind].build(radio as never));
}

/** The radios of a site, with the transmit powers that groups set. */
export type SitePowers = RadioPowers & Pick<RadioRows, "ownPowersDbm">;

/** Returns {@link EdgePowers.receivedDbm} for the radios of one site. A node's own power shifts its links by its difference from the radio's. */
export function powersAtSite({ receivedDbm, followsPower }: EdgePowers) {
  let base: { readonly rows: ReturnType<typeof receivedDbm>; readonly atDbm: number } | undefined;
  return (radios: SitePowers): ReturnType<typeof receivedDbm> => {
    if (base === undefined || followsPower) base = { rows: receivedDbm(radios), atDbm: radios.transmitPowerDbm };
    const { rows, atDbm } = base;
    return rows.map((row, from) => {
      const ownDbm = radios.ownPowersDbm?.get(from);
      return ownDbm === undefined ? row : row.map((dbm) => dbm + ownDbm - atDbm);
    });
  };
}

/** Adds the edges' {@link RadioRows.residualLoss} to rows, if they have one. */
export function withResidualLoss(rows: RadioRows, edges: EdgePowers | undefined, radios: RadioPowers): RadioRows {
  return edges?.residualLoss === undefined ? rows : { ...rows, residualLoss: edges.residualLoss(radios) };
}

/**
 * Gives a site's rows their {@link RadioRows.measuredOn}, if a graph has qualities by channel. A channel's rows are built on first use.
 * @param rowsOfGraph like `rowsOf`, for the graph of one channel
 */
export function withMeasuredChannels(
  rowsOf: (radios: SitePowers) => RadioRows,
  graph: MeasuredGraph | undefined,
  rowsOfGraph: (graph: MeasuredGraph) => (radios: SitePowers) => RadioRows,
): (radios: SitePowers) => RadioRows {
  const { measured } = graph ?? {};
  if (measured?.byChannel === undefined) return rowsOf;
  return (radios) => {
    const rows = rowsOf(radios);
    const built = new Map<number, RadioRows>();
    const build = (channel: number, qualities = measured.byChannel!.get(channel)) =>
      qualities ? rowsOfGraph({ ...graph!, measured: { ...measured, qualities, channel } })(radios) : rows;
    const measuredOn = (channel: number) => built.getOrInsertComputed(channel, () => build(channel));
    return { ...rows, measuredOn };
  };
}

/** Warns if links were measured by channel, but not on that of a MAC that does not hop. */
export function unmeasuredChannelWarnings({ measured }: MeasuredGraph, radio: RadioChoice): Diagnostic[] {
  const channel = findRadio(radio.kind)!.fixedChannel?.(radio);
  if (channel === undefined || measured?.byChannel === undefined || measured.byChannel.has(channel)) return [];
  const channels = [...measured.byChannel.keys()].sort((a, b) => a - b);
  const text = `No link was measured on channel ${channel}, so each link takes its value over all channels (in a K7 trace, its mean loss). Set radio.channel to a measured one: ${channels.join(", ")}.`;
  return [
    diagnose("unmeasured-channel", text, {
      path: "radio.channel",
      values: { channel, channels: channels.map(String) },
    }),
  ];
}

/**
 * Interprets the qualities of a graph that has them. A loss stays the link's mean loss under fading.
 * @param source the section that names the file, and its path
 * @throws SetupError if its `snrBandwidth` does not apply to the radio
 */
export function measuredPowers(
  { order, neighbours, measured }: MeasuredGraph,
  radio: RadioChoice,
  fading: Fading | undefined,
  source: { readonly path: readonly string[]; readonly snrBandwidth: number | undefined },
): EdgePowers {
  const { kind, qualities, channel, frameBytes = FRAME_BYTES } = measured!;
  const layer = buildLayer(radio);
  const path = [...source.path, "snrBandwidth"];
  const correction = kind === "snr" ? bandwidthCorrection(radio, layer, source.snrBandwidth, path) : undefined;
  const chance = (snrDb: number) => layer.chanceInNoise(frameBytes, snrDb);
  const fades = (channel === undefined ? undefined : fading?.onChannel?.(channel)) ?? fading;
  const meanChance = fades?.average(chance) ?? ((_from: number, _to: number, snrDb: number) => chance(snrDb));
  // The levels of K7 traces and of Cooja are those of IEEE 802.15.4, and say nothing about another radio.
  const levelsDbm = kind === "loss" && findRadio(radio.kind)!.hasChannels ? measured!.levelsDbm : undefined;
  const levelOf = (loss: number, link: number) =>
    loss < 1 ? (levelsDbm?.get(channel)?.get(link) ?? levelsDbm?.get(undefined)?.get(link)) : undefined;
  const residualLoss = ({ noiseDbm }: RadioPowers) => {
    const losses = new Map<number, number>();
    for (const [from, row] of neighbours.entries())
      for (const [i, to] of row.entries()) {
        const levelDbm = levelOf(qualities[from][i], from * order + to);
        if (levelDbm === undefined) continue;
        const loss = 1 - (1 - qualities[from][i]) / meanChance(from, to, levelDbm - noiseDbm(to));
        if (loss > 0) losses.set(from * order + to, loss);
      }
    return losses;
  };
  const powerDbm = (value: number, from: number, to: number, radios: RadioPowers) => {
    if (kind === "rssi") return value;
    if (kind === "pathLoss") return radios.transmitPowerDbm - value;
    if (kind === "snr") return (correction?.addedDb ?? 0) + (radios.noiseDbm(to) + value);
    const levelDbm = levelOf(value, from * order + to);
    if (levelDbm !== undefined) return levelDbm;
    const loss = fading === undefined ? value : Math.max(value, LEAST_FADED_LOSS);
    const fittedDb = snrForLoss((snrDb) => meanChance(from, to, snrDb), loss);
    // A loss of zero sets only a lower bound on the power, so such a link also wakes its receiver.
    const wakingDb = value === 0 && radios.wakeSnrDb !== undefined ? radios.wakeSnrDb[to] + ROUNDING_DB : fittedDb;
    return radios.noiseDbm(to) + Math.max(fittedDb, wakingDb);
  };
  const underFading =
    fading === undefined ? "" : ` They are means over the fades, of ${formatShare(LEAST_FADED_LOSS)} or more.`;
  const aboutLosses = levelsDbm
    ? "Links have the levels that were read with the file, such as a trace's mean RSSI. The part of their loss that noise does not explain hits frames of every length alike."
    : `The file's losses are taken as those of ${frameBytes}-byte frames: longer frames are lost more often.${underFading}`;
  return {
    receivedDbm: (radios) =>
      qualities.map((row, from) => row.map((value, i) => powerDbm(value, from, neighbours[from][i], radios))),
    ...(levelsDbm && { residualLoss }),
    followsPower: kind === "pathLoss",
    assumptions: [
      ...(correction === undefined ? [] : [correction.assumption]),
      ...(kind === "loss" ? [aboutLosses] : []),
    ],
  };
}

/** The SNR at which a link has this frame loss; −∞ for total loss. */
function snrForLoss(chance: (snrDb: number) => number, loss: number): number {
  if (loss >= 1) return Number.NEGATIVE_INFINITY;
  let [low, high]: readonly number[] = SNR_RANGE_DB;
  for (let halving = 0; halving < BISECTION_STEPS; halving++) {
    const middle = (low + high) / 2;
    if (1 - chance(middle) > loss) low = middle;
    else high = middle;
  }
  return high;
}

/** Thermal noise at 290 K in 1 Hz, dBm (Semtech AN1200.22, 3.4). */
const THERMAL_DBM_PER_HZ = -174;
/** Most of Meshtastic's presets have 250 kHz, and none less than 125 kHz (MeshRadio.h). */
const MESHTASTIC = { usualHz: 250e3, leastHz: 125e3 };
const KHZ = 1000;

/**
 * Corrects for the bandwidth at which SNRs were measured: a wider channel has more noise but the same signal.
 * @param configuredHz the scenario's `snrBandwidth`, if set
 * @returns `addedDb`, which converts the file's SNR to the radio's bandwidth; `undefined` if that is fixed
 * @throws SetupError if it is set for such a radio
 */
function bandwidthCorrection(
  radio: RadioChoice,
  layer: PhysicalLayer,
  configuredHz: number | undefined,
  path: readonly string[],
): { readonly addedDb: number; readonly assumption: string } | undefined {
  const model = findRadio(radio.kind)!;
  if (!("bandwidth" in model.parameters)) {
    if (configuredHz === undefined) return undefined;
    throw new SetupError(
      path,
      `${configuredHz / KHZ} kHz, but this radio has a fixed bandwidth`,
      "nothing",
      "leave it out",
    );
  }
  const radioHz = Math.round(fromDecibel(layer.thermalNoiseDbm - THERMAL_DBM_PER_HZ));
  const usesRadioHz =
    ("bandwidth" in radio && radio.bandwidth !== undefined) ||
    model.uplinkMode?.(radio) === "server" ||
    radioHz < MESHTASTIC.leastHz;
  const bandwidthHz = configuredHz ?? (usesRadioHz ? radioHz : MESHTASTIC.usualHz);
  return {
    addedDb: toDecibel(bandwidthHz / radioHz),
    assumption: `The file's signal-to-noise ratios are taken as measured at ${bandwidthHz / KHZ} kHz (${path.join(".")}): in a channel twice as wide they are 3 dB lower.`,
  };
}
