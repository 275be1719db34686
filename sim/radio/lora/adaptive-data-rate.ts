/** LoRaWAN adaptive data rate (ADR): each device's data rate and power, as set by the network server during a run. */

import { fromDecibel } from "../../../models/base/maths.ts";
import type { EnergyLedger } from "../../energy/ledger.ts";
import { ADR_HISTORY_LENGTH } from "../../lorawan/adr-algorithms.ts";
import type { DataRates, LorawanRadio } from "../../lorawan-host.ts";
import { demodulationThresholdDb } from "./demodulation.ts";

/** The range that ADR chooses from. */
export interface RateRange {
  /** Spreading factors of the slowest and the fastest data rate. */
  readonly slowest: number;
  readonly fastest: number;
  /** Maximum frame length including the header, by spreading factor. */
  readonly longestFrameBytes: readonly number[];
  /** ADR lowers no device's power below this. */
  readonly weakestDbm: number;
  readonly joinShares?: readonly number[] | undefined;
}

/** Transmit power step (LoRaWAN Regional Parameters 1.0.3, TXPower). */
const POWER_STEP_DB = 2;
/** The highest TXPower of any region (LoRaMac-node, RegionUS915.h: MIN_TX_POWER). */
const POWER_INDEX_MAX = 14;

export class AdrState {
  /** When each node whose rate was raised first used its fastest. */
  readonly adaptedUs = new Map<number, number>();
  private readonly dataRates: DataRates;
  private readonly range: RateRange;
  private readonly ledger: Pick<EnergyLedger, "setPowerBelowFull">;
  private readonly spreadingFactors: Uint8Array;
  private readonly powers: Uint8Array;
  /** Per node: from its full power to the weakest. */
  private readonly spansDb: Float64Array;
  /** Per node: spreading factor of its last frame. */
  private readonly lastFactor: Uint8Array;
  private readonly isJoining: Uint8Array;
  /** Per node: the fastest data rate commanded, and the fastest used. */
  private readonly commandedRates: Uint8Array;
  private readonly sentRates: Uint8Array;
  /** Per node: frames and airtime since reaching that rate. */
  private readonly frames: Uint32Array;
  private readonly airtimesUs: Float64Array;
  /** The same before reaching it; join requests add only airtime. */
  private readonly earlierFrames: Uint32Array;
  private readonly earlierUs: Float64Array;

  /**
   * @param factors initial spreading factors
   * @param fullDbm a node's power at index 0
   */
  constructor(
    range: RateRange,
    factors: Uint8Array,
    fullDbm: (node: number) => number,
    ledger: Pick<EnergyLedger, "setPowerBelowFull">,
  ) {
    const { slowest, fastest, weakestDbm, joinShares } = range;
    this.spansDb = Float64Array.from(factors, (_, node) => Math.max(0, fullDbm(node) - weakestDbm));
    const widestDb = this.spansDb.reduce((most, spanDb) => Math.max(most, spanDb), 0);
    this.range = range;
    this.ledger = ledger;
    this.spreadingFactors = factors.slice();
    this.lastFactor = factors.slice();
    this.powers = new Uint8Array(factors.length);
    this.isJoining = new Uint8Array(factors.length);
    this.commandedRates = new Uint8Array(factors.length);
    this.sentRates = new Uint8Array(factors.length);
    this.frames = new Uint32Array(factors.length);
    this.airtimesUs = new Float64Array(factors.length);
    this.earlierFrames = new Uint32Array(factors.length);
    this.earlierUs = new Float64Array(factors.length);
    this.dataRates = {
      thresholdsDb: Array.from({ length: slowest - fastest + 1 }, (_, rate) => demodulationThresholdDb(slowest - rate)),
      weakestPower: Math.min(POWER_INDEX_MAX, Math.ceil(widestDb / POWER_STEP_DB)),
      joinShares: joinShares?.slice(0, slowest - fastest + 1),
    };
  }

  /** The interface that a node's protocol uses. */
  radioFor(node: number): LorawanRadio {
    return {
      dataRates: this.dataRates,
      set: (dataRate, power, isToJoin = false) => this.set(node, dataRate, power, isToJoin),
      dataRateOf: (from) => this.range.slowest - this.lastFactor[from],
    };
  }

  private set(node: number, dataRate: number, power: number, isToJoin: boolean): void {
    const { slowest, fastest } = this.range;
    this.spreadingFactors[node] = Math.max(fastest, slowest - dataRate);
    this.powers[node] = power;
    this.isJoining[node] = isToJoin ? 1 : 0;
    if (!isToJoin) this.commandedRates[node] = Math.max(this.commandedRates[node], dataRate);
  }

  /** The node's spreading factor, or the slowest one that fits the frame. */
  factorFor(node: number, bytes: number): number {
    const { fastest, longestFrameBytes } = this.range;
    let factor = this.spreadingFactors[node];
    while (factor > fastest && bytes > longestFrameBytes[factor]) factor--;
    return factor;
  }

  recordUplink(node: number, spreadingFactor: number, airtimeUs: number, nowUs: number): void {
    this.lastFactor[node] = spreadingFactor;
    this.ledger.setPowerBelowFull(node, this.powerReductionDb(node));
    if (this.isJoining[node] === 1) {
      // Only the first join is a one-off cost; rejoins may recur.
      if (this.frames[node] === 0) this.earlierUs[node] += airtimeUs;
      return;
    }
    if (this.commandedRates[node] > this.sentRates[node]) this.recordNewRate(node, nowUs);
    this.frames[node]++;
    this.airtimesUs[node] += airtimeUs;
  }

  /** Records a new fastest rate. Servers converge in several steps. */
  private recordNewRate(node: number, nowUs: number): void {
    if (this.frames[node] > 0) this.adaptedUs.set(node, nowUs);
    this.sentRates[node] = this.commandedRates[node];
    this.earlierFrames[node] += this.frames[node];
    this.earlierUs[node] += this.airtimesUs[node];
    this.frames[node] = 0;
    this.airtimesUs[node] = 0;
  }

  /**
   * When a node will have sent a full history of uplinks at its present rate, if it goes on as so far. Only then does a server drop its
   * caution. `undefined` if the node has done so, or has the fastest rate.
   */
  nextStepUs(node: number, nowUs: number): number | undefined {
    const missing = ADR_HISTORY_LENGTH + 1 - this.frames[node];
    const isFastest = this.commandedRates[node] === this.dataRates.thresholdsDb.length - 1;
    if (missing <= 0 || this.frames[node] === 0 || isFastest) return undefined;
    return nowUs + (missing * nowUs) / (this.earlierFrames[node] + this.frames[node]);
  }

  /** Extra airtime spent before ADR converged, relative to the mean frame since. */
  settlingUs(node: number): number {
    if (this.frames[node] === 0) return 0;
    return Math.max(0, this.earlierUs[node] - (this.earlierFrames[node] * this.airtimesUs[node]) / this.frames[node]);
  }

  /** Transmit power reduction. */
  powerReductionDb(node: number): number {
    return Math.min(this.powers[node] * POWER_STEP_DB, this.spansDb[node]);
  }

  /** Transmit power as a fraction of the maximum. */
  powerFraction(node: number): number {
    return fromDecibel(-this.powerReductionDb(node));
  }
}
