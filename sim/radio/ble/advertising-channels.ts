/** The three Bluetooth LE advertising channels, each a separate `WirelessChannel`, and the scanners' hopping between them. */

import { type RngKeyArray, uniformBelow } from "../../../models/base/random.ts";
import { sumBy } from "../../../models/base/sums.ts";
import {
  RADIO_MODE,
  type RadioMode,
  TO_ALL,
  type WirelessChannelListener,
  type WirelessChannelOptions,
} from "../../net/air/channel-types.ts";
import { findLink, longestRow } from "../../net/air/power-rows.ts";
import { WirelessChannel } from "../../net/air/wireless-channel.ts";
import { type FrameOutcome, frameOutcomeIndex } from "../../net/frame-outcome.ts";
import { layer } from "./phy.ts";
import { type BleSpec, SCAN } from "./spec.ts";
import { CHANNELS } from "./standard.ts";

/** A scanner's mode on a channel. Index: 4 × its own mode, plus 2 if locked on any channel, plus 1 if tuned to this one. */
const SCANNING = Uint8Array.from(
  Object.values(RADIO_MODE).flatMap((mode) =>
    mode === RADIO_MODE.listening
      ? [RADIO_MODE.asleep, mode, RADIO_MODE.receiving, RADIO_MODE.receiving]
      : [mode, mode, mode, mode],
  ),
);
const LAST_CHANNEL = CHANNELS - 1;
const BELOW_SENSITIVITY = frameOutcomeIndex("below-sensitivity");
/** Why a scanner in range misses a packet, by its {@link RADIO_MODE}. */
const MISS_REASONS = Uint8Array.from(
  ["receiver-down", "not-listening", "collision", "receiver-busy", "half-duplex", "half-duplex"] as const,
  frameOutcomeIndex,
);

export interface ScannerListener extends Pick<WirelessChannelListener, "ended"> {
  /** A link's receiver missed a packet on the last channel, which determines the loss reason. */
  missed(link: number, outcome: number): void;
}

export interface AdvertisingChannelOptions
  extends Pick<WirelessChannelOptions, "clock" | "frameErrorKeys" | "isTaken"> {
  /** Its rows contain only scanning nodes. */
  readonly spec: BleSpec;
  /** The first draw of each node's key is its scan phase. */
  readonly phaseKeys: RngKeyArray;
  /** Positive if the clock runs fast. */
  readonly clockDriftPpm: (node: number) => number;
}

export class AdvertisingChannels {
  private readonly channels: readonly WirelessChannel[];
  private readonly spec: BleSpec;
  private readonly clock: AdvertisingChannelOptions["clock"];
  private readonly phaseUs: Float64Array;
  private readonly clockRate: Float64Array;
  /** Per node: listening, transmitting or down. */
  private readonly mode: Uint8Array;
  /** Current scan window per node; 0 if not scanning. */
  private readonly windowUs: Float64Array;
  /** Results of {@link tune}: the mode of each node in range, and the links to those that listen. */
  private readonly tunedModes: Uint8Array;
  private readonly idleLinks: Int32Array;
  private readonly listener: ScannerListener;

  constructor({ spec, phaseKeys, clockDriftPpm, ...air }: AdvertisingChannelOptions, listener: ScannerListener) {
    const { rows, scanIntervalUs } = spec;
    const options = { ...air, rows, layer, errorRule: "physical" } as const;
    const thresholds = { lockThresholdDb: layer.captureDb, ccaAboveNoiseDb: layer.captureDb };
    this.spec = spec;
    this.clock = air.clock;
    this.listener = listener;
    this.channels = Array.from({ length: CHANNELS }, (_, channel) => {
      const missed: WirelessChannelListener["missed"] = (node, from, why) => {
        if (channel === LAST_CHANNEL) listener.missed(findLink(rows, from, node), frameOutcomeIndex(why));
      };
      return new WirelessChannel({ ...options, ...thresholds }, { ended: listener.ended, missed });
    });
    this.tunedModes = new Uint8Array(rows.nodes);
    this.idleLinks = new Int32Array(longestRow(rows));
    this.phaseUs = Float64Array.from({ length: rows.nodes }, (_, node) =>
      uniformBelow(phaseKeys.at(node), 0, CHANNELS * scanIntervalUs),
    );
    this.clockRate = Float64Array.from({ length: rows.nodes }, (_, node) => 1 + clockDriftPpm(node) / 1e6);
    this.mode = new Uint8Array(rows.nodes);
    this.windowUs = Float64Array.from(spec.scans, (scan) => (scan === SCAN.always ? spec.scanWindowUs : 0));
  }

  /** Replaces the RNG keys for frame errors. */
  rekey(keys: RngKeyArray): void {
    for (const air of this.channels) air.rekey(keys);
  }

  /** Sets a node's mode. Transmitting or going down aborts any reception, with reason `why`. */
  setMode(node: number, mode: typeof RADIO_MODE.listening): void;
  setMode(node: number, mode: typeof RADIO_MODE.transmitting | typeof RADIO_MODE.down, why: FrameOutcome): void;
  setMode(node: number, mode: RadioMode, why?: FrameOutcome): void {
    this.mode[node] = mode;
    if (mode === RADIO_MODE.down && this.spec.scans[node] === SCAN.onRequest) this.windowUs[node] = 0;
    if (why !== undefined && this.spec.scans[node] !== SCAN.never) this.drop(node, why);
  }

  /** Starts or stops on-demand scanning. */
  setScanning(node: number, isOn: boolean): void {
    this.windowUs[node] = isOn ? this.spec.scanIntervalUs : 0;
    if (!isOn) this.drop(node, "not-listening");
  }

  /** Whether a node scans when it is not transmitting. */
  isScanning(node: number): boolean {
    return this.windowUs[node] > 0;
  }

  /**
   * Starts a packet on a channel.
   * @param to the destination, or −1 for broadcast
   */
  begin(node: number, channel: number, bytes: number, to: number): void {
    const idleCount = this.tune(node, channel);
    if (channel === LAST_CHANNEL) this.reportMisses(node, bytes, to);
    this.channels[channel].beginAmong(node, bytes, to, this.idleLinks, idleCount);
  }

  /** @param isWhole false if the packet was truncated */
  end(node: number, channel: number, isWhole: boolean): void {
    this.channels[channel].end(node, isWhole);
  }

  /** Total time that a node has spent receiving. */
  lockedUs(node: number): number {
    return sumBy(this.channels, (air) => air.lockedUs(node));
  }

  private drop(node: number, why: FrameOutcome): void {
    for (const air of this.channels) air.dropLock(node, why);
  }

  /**
   * Finds the mode on this channel of every node in range, lists the listening ones in {@link idleLinks} and returns their number. A scanner
   * hops on schedule, but first finishes a reception in progress. The loop avoids branches, which would be unpredictable.
   */
  private tune(transmitter: number, channel: number): number {
    const { channels, mode, clockRate, phaseUs, windowUs, idleLinks, tunedModes } = this;
    const { scanIntervalUs, rows } = this.spec;
    const { start, split, receiver } = rows;
    const { nowUs } = this.clock;
    const { listening, receiving } = RADIO_MODE;
    const first = channels[0].mode;
    const second = channels[1].mode;
    const third = channels[2].mode;
    const roundUs = CHANNELS * scanIntervalUs;
    let count = 0;
    for (let link = start[transmitter], end = split[transmitter]; link < end; link++) {
      const node = receiver[link];
      const clockUs = nowUs * clockRate[node] + phaseUs[node];
      // Avoids `%`, which is a function call for non-integers.
      const sinceUs = clockUs - Math.floor(clockUs / roundUs) * roundUs - channel * scanIntervalUs;
      const isTuned = +(sinceUs >= 0) & +(sinceUs < windowUs[node]);
      const isBusy = +(first[node] === receiving) | +(second[node] === receiving) | +(third[node] === receiving);
      const tunedMode = SCANNING[4 * mode[node] + 2 * isBusy + isTuned];
      tunedModes[node] = tunedMode;
      idleLinks[count] = link;
      count += +(tunedMode === listening);
    }
    return count;
  }

  /** Reports the intended receivers that are not listening. Call it after {@link tune}. */
  private reportMisses(transmitter: number, bytes: number, to: number): void {
    const { start, split, receiver, power } = this.spec.rows;
    const inRangeUnits = this.channels[LAST_CHANNEL].thresholds.inRangeUnits(bytes);
    for (let link = start[transmitter], end = split[transmitter]; link < end; link++) {
      const mode = this.tunedModes[receiver[link]];
      const isInRange = power[link] >= inRangeUnits;
      if (mode === RADIO_MODE.listening || !(to === TO_ALL ? isInRange : receiver[link] === to)) continue;
      this.listener.missed(link, isInRange || mode === RADIO_MODE.down ? MISS_REASONS[mode] : BELOW_SENSITIVITY);
    }
  }
}
