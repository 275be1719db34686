/** The three Bluetooth LE advertising channels, each a separate `Air`, and the scanners' hopping between them. */

import type { RngKeyArray } from "../../../models/base/random.ts";
import { uniformBelow } from "../../../models/base/random.ts";
import {
  RADIO_MODE,
  type RadioMode,
  type WirelessChannelListener,
  type WirelessChannelOptions,
} from "../../net/air/channel-types.ts";
import { WirelessChannel } from "../../net/air/wireless-channel.ts";
import type { FrameOutcome } from "../../net/frame-outcome.ts";
import { layer } from "./phy.ts";
import { type BleSpec, SCAN } from "./spec.ts";
import { CHANNELS } from "./standard.ts";

const NO_LOCK = -1;
/** A scanner's mode on a channel. Index: 1 if tuned to it, plus 2 if locked on any channel. */
const SCANNING = Uint8Array.of(RADIO_MODE.asleep, RADIO_MODE.listening, RADIO_MODE.receiving, RADIO_MODE.receiving);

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

  /** @param listener gets misses on the last channel only: the last packet determines the loss reason */
  constructor(
    { spec, phaseKeys, clockDriftPpm, ...air }: AdvertisingChannelOptions,
    listener: WirelessChannelListener,
  ) {
    const { rows, scanIntervalUs } = spec;
    const options = { ...air, rows, layer, errorRule: "physical" } as const;
    const thresholds = { lockThresholdDb: layer.captureDb, ccaAboveNoiseDb: layer.captureDb };
    this.spec = spec;
    this.clock = air.clock;
    const ignoringMisses = { ...listener, missed: () => {} };
    this.channels = Array.from(
      { length: CHANNELS },
      (_, channel) =>
        new WirelessChannel({ ...options, ...thresholds }, channel === CHANNELS - 1 ? listener : ignoringMisses),
    );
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
    if (mode === RADIO_MODE.down && this.spec.scans[node] === SCAN.told) this.windowUs[node] = 0;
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
    this.tune(node, channel);
    this.channels[channel].begin(node, bytes, to);
  }

  /** @param isWhole false if the packet was truncated */
  end(node: number, channel: number, isWhole: boolean): void {
    this.channels[channel].end(node, isWhole);
  }

  /** Total time that a node has spent receiving. */
  lockedUs(node: number): number {
    return this.channels.reduce((sum, air) => sum + air.lockedUs(node), 0);
  }

  private drop(node: number, why: FrameOutcome): void {
    for (const air of this.channels) air.dropLock(node, why);
  }

  /**
   * Updates the mode on this channel of every node in range. A scanner hops on schedule, but first finishes a reception in progress. The
   * loop avoids branches, which would be unpredictable.
   */
  private tune(transmitter: number, channel: number): void {
    const { channels, mode, clockRate, phaseUs, windowUs } = this;
    const { scanIntervalUs, rows } = this.spec;
    const { start, split, receiver } = rows;
    const { nowUs } = this.clock;
    const [air, second, third] = [
      channels[channel],
      channels[(channel + 1) % CHANNELS],
      channels[(channel + 2) % CHANNELS],
    ];
    const roundUs = CHANNELS * scanIntervalUs;
    for (let link = start[transmitter], end = split[transmitter]; link < end; link++) {
      const node = receiver[link];
      const clockUs = nowUs * clockRate[node] + phaseUs[node];
      // Avoids `%`, which is a function call for non-integers.
      const sinceUs = clockUs - Math.floor(clockUs / roundUs) * roundUs - channel * scanIntervalUs;
      const isTuned = Number(sinceUs >= 0) & Number(sinceUs < windowUs[node]);
      const isBusy = Number((air.lockOf(node) & second.lockOf(node) & third.lockOf(node)) !== NO_LOCK);
      air.mode[node] = mode[node] === RADIO_MODE.listening ? SCANNING[2 * isBusy + isTuned] : mode[node];
    }
  }
}
