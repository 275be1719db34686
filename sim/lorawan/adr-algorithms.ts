/**
 * ADR algorithms of network servers: choose each device's data rate, power and NbTrans from SNR and loss. A server version that behaves
 * differently gets its own entry.
 */

import { US_PER_S } from "../../models/base/units.ts";
import type { DataRates } from "../lorawan-host.ts";
import { FCNT_MODULUS, type LinkSettings } from "./link-adr-commands.ts";

/** An uplink's FCnt and best SNR. */
export type UplinkRecord = readonly [counter: number, signalToNoiseDb: number];

/** A server's view of one device's link. */
export type LinkRecord = {
  readonly current: LinkSettings;
  /** The last {@link ADR_HISTORY_LENGTH} uplinks with these settings, oldest first; never empty. */
  readonly history: readonly UplinkRecord[];
};

interface NetworkServer {
  readonly summary: string;
  readonly source: string;
  /** From the end of an uplink to RX1. The server sets it at the join. */
  readonly rx1DelayUs: number;
  /** Whether it answers another copy of a frame that it has received, such as a confirmed one whose ACK was lost. */
  readonly answersRepeats: boolean;
  /** The device's next settings. */
  choose(link: LinkRecord, rates: DataRates): LinkSettings;
}

/** Uplinks that ADR considers (recentUplinkCount; required_history_count). */
export const ADR_HISTORY_LENGTH = 20;
const POWER_STEP_DB = 2;
const NB_TRANS_MAX = 3;

export const networkServers = {
  "the-things-stack": {
    summary: "The Things Stack 3: 15 dB ADR margin, from the first uplink",
    source: "TheThingsNetwork/lorawan-stack v3, pkg/networkserver/mac/adr.go; config.go: DesiredRx1Delay",
    rx1DelayUs: 5 * US_PER_S,
    answersRepeats: true,
    choose: theThingsStack,
  },
  chirpstack: {
    summary: "ChirpStack 4: 10 dB ADR margin, in steps of 3 dB",
    source:
      "chirpstack/chirpstack v4, src/adr/default.rs; config.rs: installation_margin, rx1_delay; uplink/data.rs: handle_retransmission_reset",
    rx1DelayUs: US_PER_S,
    answersRepeats: false,
    choose: chirpstack,
  },
} as const satisfies { readonly [name: string]: NetworkServer };

export type NetworkServerName = keyof typeof networkServers;

/** The server of every protocol that does not choose one. */
export const DEFAULT_NETWORK_SERVER = "the-things-stack" satisfies NetworkServerName;

/** Best SNR above the data rate's demodulation floor, dB. */
function marginDb({ current, history }: LinkRecord, { thresholdsDb }: DataRates): number {
  const best = history.reduce((max, [, signalToNoiseDb]) => Math.max(max, signalToNoiseDb), Number.NEGATIVE_INFINITY);
  return best - thresholdsDb[current.dataRate];
}

function counterSpan(history: readonly UplinkRecord[]): number {
  const [first] = history[0];
  const [last] = history[history.length - 1];
  return ((last - first + FCNT_MODULUS) % FCNT_MODULUS) + 1;
}

/** Extra margin while the history is short. */
const SHORT_HISTORY_MARGIN_DB = 2.5;
const RATE_STEP_DB = 2.5;

function theThingsStack(link: LinkRecord, rates: DataRates): LinkSettings {
  const { current, history } = link;
  const hasFullHistory = history.length >= ADR_HISTORY_LENGTH;
  let spareDb = marginDb(link, rates) - 15 - (hasFullHistory ? 0 : SHORT_HISTORY_MARGIN_DB);
  const steps = Math.max(0, Math.trunc(spareDb / RATE_STEP_DB));
  const dataRate = Math.min(rates.thresholdsDb.length - 1, current.dataRate + steps);
  spareDb -= (dataRate - current.dataRate) * RATE_STEP_DB;
  const previous = dataRate > current.dataRate ? 0 : current.power;
  return {
    dataRate,
    power: choosePower(previous, spareDb, rates.weakestPower, hasFullHistory),
    transmissions: theThingsNbTrans(current.transmissions, history),
  };
}

/** The lowest power that keeps the margin. With a short history, small increases are skipped. */
function choosePower(previous: number, spareDb: number, maxIndex: number, hasFullHistory: boolean): number {
  let power = maxIndex;
  while (power > 0 && (power - previous) * POWER_STEP_DB > spareDb) power--;
  const increaseDb = (previous - power) * POWER_STEP_DB;
  return !hasFullHistory && increaseDb > 0 && increaseDb <= SHORT_HISTORY_MARGIN_DB ? previous : power;
}

function theThingsNbTrans(previous: number, history: readonly UplinkRecord[]): number {
  if (history.length < ADR_HISTORY_LENGTH / 2) return previous;
  const lossRatio = (counterSpan(history) - history.length) / counterSpan(history);
  if (lossRatio < 0.05) return 1 + Math.trunc(previous / 3);
  if (lossRatio < 0.1) return previous;
  return lossRatio < 0.3 ? 2 + Math.trunc(previous / 2) : NB_TRANS_MAX;
}

/** By upper bound on the loss ratio: the next NbTrans after 1, 2 and 3. */
const CHIRPSTACK_NB_TRANS = [
  [0.05, [1, 1, 2]],
  [0.1, [1, 2, 3]],
  [0.3, [2, 3, 3]],
  [Number.POSITIVE_INFINITY, [3, 3, 3]],
] as const;

function chirpstack(link: LinkRecord, rates: DataRates): LinkSettings {
  const { current, history } = link;
  const lossRatio = history.length < ADR_HISTORY_LENGTH ? 0 : (counterSpan(history) - history.length) / history.length;
  const [, nextNbTrans] = CHIRPSTACK_NB_TRANS.find(([below]) => lossRatio < below)!;
  const transmissions = nextNbTrans[Math.min(NB_TRANS_MAX, current.transmissions) - 1];
  const steps = Math.trunc((marginDb(link, rates) - 10) / 3);
  if (steps < 0) {
    const power = history.length < ADR_HISTORY_LENGTH ? current.power : Math.max(0, current.power + steps);
    return { ...current, power, transmissions };
  }
  const dataRate = Math.min(rates.thresholdsDb.length - 1, current.dataRate + steps);
  const power = Math.min(rates.weakestPower, current.power + steps - (dataRate - current.dataRate));
  return { dataRate, power, transmissions };
}
